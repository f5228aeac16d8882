//! Reads the fencing delays that a cluster already has, so that no default replaces them.

use std::collections::BTreeMap;

use cib_model::Cluster;
use cib_model::internal::StableSort as _;
use cib_model::value::Duration;

use super::doubts::{CrossedDevices, crossed_devices};
use super::targets::{libvirt_devices, targets_of};
use crate::plan::device::Device;
use crate::plan::devices::parameter::{DELAY, DELAY_MAX, Parameter};
use crate::spec::{ClusterDelay, Spec};

/// The delay before a node is fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NodeDelay {
    /// The shortest and the longest delay, including the agent's own.
    pub(crate) range: (Duration, Duration),
    /// The part of it that `pcmk_delay_base` contributes.
    pub(crate) base: Duration,
}

/// Returns the longest delay that a libvirt device has for each node, by its name in lower case. Omits nodes without one.
///
/// The delay of a `crossed` device belongs to the node whose machine it stops.
pub(crate) fn node_delays(
    cluster: &Cluster<'_>,
    crossed: &CrossedDevices,
) -> BTreeMap<String, NodeDelay> {
    let mut delays = BTreeMap::new();
    for device in libvirt_devices(cluster) {
        for target in targets_of(device, cluster) {
            if let Some(range) = cluster.delay_with_agent(device, &target.node)
                && let Some((base, _)) = cluster.fencing_delay(device, &target.node)
                && range.1 > Duration::ZERO
            {
                let delay = NodeDelay { range, base };
                let node = crossed.get(device.id()).unwrap_or(&target.node);
                let longest = delays.entry(node.to_ascii_lowercase()).or_insert(delay);
                *longest = delay.max(*longest);
            }
        }
    }
    delays
}

/// Returns the way in which the delays of the libvirt devices decide a split.
pub(crate) fn cluster_delay(spec: &Spec, cluster: &Cluster<'_>) -> ClusterDelay {
    let mut delays = Vec::from_iter(node_delays(cluster, &crossed_devices(spec, cluster)));
    if let Some(members) = cluster.members() {
        delays.retain(|(name, _)| members.iter().any(|member| member.is_named(name)));
    }
    delays.stable_sort_by_key(|(_, delay)| *delay);
    let Some((
        node,
        NodeDelay {
            range: (least, most),
            base,
        },
    )) = delays.pop()
    else {
        return ClusterDelay::None;
    };

    let most_of_others = delays
        .iter()
        .map(|(_, delay)| delay.range.1)
        .max()
        .unwrap_or(Duration::ZERO);

    if least > most_of_others {
        let delay = if base > Duration::ZERO { base } else { least };
        return ClusterDelay::Protects {
            node,
            delay: delay.to_string(),
        };
    }
    if delays.iter().all(|(_, delay)| delay.range == (most, most)) && least == most {
        return ClusterDelay::None;
    }
    ClusterDelay::Random(most.max(most_of_others).to_string())
}

/// Returns the fencer's two delays of an existing device. `None` if they would mean something else in the plan: a
/// delay for one node must not apply to a further target, or be repeated in a level that changes.
pub(in crate::plan) fn current_parameters(
    device: &Device,
    cluster: &Cluster<'_>,
) -> Option<[Parameter; 2]> {
    let existing = device.existing_device(cluster)?;
    let targets = targets_of(existing, cluster);
    let has_same_targets = targets.len() == device.targets.len()
        && targets.iter().all(|target| device.has_target(&target.node));
    let is_shared = targets.len() > 1 && device.targets.len() > 1;
    if !(has_same_targets || is_shared) || (device.is_for_migration && device.foreign.is_none()) {
        return None;
    }

    Some([DELAY, DELAY_MAX].map(|name| {
        let setting = existing.parameter(name);
        Parameter::optional(name, setting.map(|setting| setting.value.as_str()))
    }))
}
