//! Plans the fencing delays that decide which of two nodes survives a split: the one whose fencing is delayed.

use std::collections::HashSet;

use cib_model::cluster::{FenceDevice, base_delay, base_delay_may_be_map};
use cib_model::value::{Duration, Scalar as _, Score};
use cib_model::{Cluster, Version};

use super::device::{Device, is_planned};
use super::devices::parameter::{DELAY, DELAY_MAX, Parameter};
use super::existing::stale;
use super::options::{self, ClusterOption, quorum};
use super::topology::Topology;
use crate::base::Base;
use crate::base::membership::Membership;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::spec::{DELAY as USUAL, Spec};

/// The `pcmk_delay_max` of a shared device if the release has no per-node delays. It is long enough to make a tie rare,
/// and half of the default fencing timeout.
const FALLBACK_RANDOM_DELAY: &str = "30s";

/// The first release that supports `pcmk_delay_base` (`ChangeLog` of Pacemaker 1.1.18).
const DELAY_BASE_SINCE: Version = Version::new(1, 1, 18);

/// Chooses the delays that prevent a fence race between two nodes.
pub(super) struct DelayPlanner<'r, 'c> {
    pub(super) spec: &'r Spec,
    pub(super) membership: &'r Membership<'r, 'c>,
    pub(super) version: Version,
    pub(super) topology: Topology<'r, 'c>,
}

impl DelayPlanner<'_, '_> {
    /// In a two-node cluster, delays the devices that fence the protected node. With `delay-max`, gives all devices a
    /// random delay instead.
    pub(super) fn assign_delays(
        &self,
        devices: &mut [Device],
        notes: &mut Vec<Note>,
    ) -> Result<(), Error> {
        if let Some(most) = &self.spec.delay_max {
            self.assign_random_delays(most, devices, notes);
            return Ok(());
        }
        let protected = self.protected_node(devices, notes);
        if let (Some((node, delay)), Some(cluster)) = (&protected, self.membership.cluster) {
            self.note_competing_delays(cluster, node, delay, devices, notes);
        }
        let mut is_first = true;
        for device in devices.iter_mut() {
            let own = protected
                .as_ref()
                .filter(|(node, _)| device.has_target(node));
            let parameters = match own {
                // The delays of one level add up, and would give a guest time to migrate between its devices.
                Some((node, delay)) if is_first || !device.is_for_migration => {
                    self.delay_parameters(device, node, delay, is_first, notes)?
                }
                _ => vec![Parameter::absent(DELAY)],
            };
            is_first &= own.is_none();
            device.parameters.extend(parameters);
        }
        let mut delays = devices.iter().filter_map(|own| own.parameter(DELAY));
        if self.version < DELAY_BASE_SINCE && delays.next().is_some() {
            for device in devices {
                device.parameters.retain(|own| own.name != DELAY);
            }
            let version = self.version.to_string();
            notes.push(Note::DelayNotRead { version });
        }
        Ok(())
    }

    /// Gives every device a random delay. The node whose fencing is delayed longer survives.
    fn assign_random_delays(&self, most: &str, devices: &mut [Device], notes: &mut Vec<Note>) {
        let helps = members_if_two_node_cluster(self.membership, devices).is_some();
        if !helps {
            notes.push(Note::RandomDelayLeftOut);
        }
        let mut delayed = HashSet::new();
        for device in devices {
            let count = delayed.len();
            delayed.extend(device.targets.iter().map(|target| target.node.clone()));
            let starts_level = !device.is_for_migration || delayed.len() > count;
            let random = if helps && starts_level {
                Parameter::new(DELAY_MAX, most)
            } else {
                Parameter::absent(DELAY_MAX)
            };
            device.parameters.extend([Parameter::absent(DELAY), random]);
        }
    }

    /// Returns the parameters that delay a device's fencing of `node`. Every level needs them: if the first fails for
    /// both nodes, as when the hosts lose contact, the next is a race again.
    fn delay_parameters(
        &self,
        device: &Device,
        node: &str,
        delay: &str,
        is_first: bool,
        notes: &mut Vec<Note>,
    ) -> Result<Vec<Parameter>, Error> {
        if let [_] = device.targets.as_slice() {
            return Ok(vec![Parameter::new(DELAY, delay)]);
        }
        if base_delay_may_be_map(self.version) {
            let map = per_node_delay(device, node, delay, self.version);
            return Ok(vec![Parameter::new(DELAY, map)]);
        }
        // The random delay of the previous level already separates the two nodes.
        if !is_first {
            return Ok(vec![Parameter::absent(DELAY)]);
        }
        let guest = self.spec.guests.iter().find(|guest| guest.delay.is_some());
        if guest.is_some() || self.spec.delay != USUAL {
            let problem = Problem::DelayOfShared {
                version: self.version.to_string(),
                node: node.to_owned(),
                device: device.id.clone(),
            };
            return Err(problem.in_spec(guest.and_then(|guest| guest.span)));
        }
        notes.push(Note::LeftToChance {
            device: device.id.clone(),
        });
        Ok(vec![
            Parameter::absent(DELAY),
            Parameter::new(DELAY_MAX, FALLBACK_RANDOM_DELAY),
        ])
    }

    /// Adds notes about other delays that could keep the protected node from surviving.
    fn note_competing_delays(
        &self,
        cluster: &Cluster<'_>,
        node: &str,
        delay: &str,
        devices: &[Device],
        notes: &mut Vec<Note>,
    ) {
        if self.spec.priority_delay.is_none() {
            note_priority_delay(cluster, delay, notes);
        }
        let random = devices.iter().filter(|device| {
            let mut targets = device.targets.iter();
            targets.any(|target| target.node != *node) && has_random_delay(cluster, device)
        });
        notes.extend(random.map(|device| Note::DelayNotCertain {
            device: device.id.clone(),
        }));
    }

    /// Returns the node that should survive a split, and the delay for fencing it.
    fn protected_node(
        &self,
        devices: &[Device],
        notes: &mut Vec<Note>,
    ) -> Option<(String, String)> {
        let Self {
            spec, membership, ..
        } = self;
        let explicit = spec.guests.iter().find(|guest| guest.delay.is_some());
        let cluster = membership.cluster;
        let members = members_if_two_node_cluster(membership, devices);
        let targets = || devices.iter().flat_map(|device| &device.targets);
        let is_member = |node: &str| {
            let mut members = members.iter().flatten();
            members.any(|member| member.eq_ignore_ascii_case(node))
        };
        let mut guests = spec.guests.iter();
        let guest = guests.find(|guest| match explicit {
            Some(explicit) => explicit.node == guest.node && is_member(&guest.node),
            None => is_member(&guest.node),
        });
        let Some((members, guest)) = members.as_ref().zip(guest) else {
            notes.extend(explicit.map(|guest| Note::DelayLeftOut {
                node: guest.node.clone(),
            }));
            return None;
        };
        if let Some(other) =
            cluster.and_then(|cluster| self.foreign_device_with_delay(cluster, devices, members))
        {
            let device = other.id().to_owned();
            notes.push(Note::DelayElsewhere { device });
            return None;
        }
        let heeds_quorum = !quorum::is_ignored(spec, cluster);
        if guest.delay.is_none() && membership.has_quorum_device() && heeds_quorum {
            notes.push(Note::QuorumDeviceDecides);
            return None;
        }
        let delay = guest.delay.as_ref().unwrap_or(&spec.delay);
        let target = targets().find(|target| target.node.eq_ignore_ascii_case(&guest.node))?;
        Some((target.node.clone(), delay.clone()))
    }

    /// Returns a device that cib-gen did not create and whose delay decides a split. It counts only if Pacemaker is
    /// certain to use it first: without levels, it can choose a planned device instead.
    fn foreign_device_with_delay<'d, 'c>(
        &self,
        cluster: &'d Cluster<'c>,
        devices: &[Device],
        members: &[String],
    ) -> Option<&'d FenceDevice<'c>> {
        let others = cluster.fence_devices().iter();
        let stale = stale::stale_devices(cluster, devices);
        let mut others = others.filter(|device| {
            let is_stale = stale.iter().any(|own| own.id() == device.id());
            !is_stale && !is_planned(device, devices)
        });
        others.find(|device| {
            members.iter().any(|member| {
                let delay = cluster.fencing_delay(device, member);
                device.can_fence(member) != Some(false)
                    && self
                        .topology
                        .is_tried_no_later_than_planned(device.id(), devices, member)
                    && delay.is_some_and(|(_, most)| most > Duration::ZERO)
            })
        })
    }
}

/// Builds a per-node `pcmk_delay_base` value, such as `a2:0s;a:10s`.
///
/// Releases before 3.0.2 match names by prefix, so `a` would also apply to `a2`. The first match wins, so such nodes
/// come first with `0s`.
fn per_node_delay(device: &Device, node: &str, delay: &str, version: Version) -> String {
    let own = format!("{node}:{delay}");
    let others = device.targets.iter().filter(|target| target.node != node);
    let alike = others.filter(|target| base_delay(&own, &target.node, version) > Duration::ZERO);
    let alike = alike.map(|target| format!("{}:0s", target.node));
    let entries: Vec<_> = alike.chain([own.clone()]).collect();
    entries.join(";")
}

/// Returns the member names if the cluster has exactly two members.
fn members_if_two_node_cluster(
    membership: &Membership<'_, '_>,
    devices: &[Device],
) -> Option<Vec<String>> {
    let count = membership.count();
    if count.is_some_and(|count| count != 2) {
        return None;
    }
    let members = member_names(membership, devices);
    (members.len() == 2 || count.is_some()).then_some(members)
}

/// Returns the member names. If they are unknown, uses the guests and the targets of existing devices.
pub(super) fn member_names(membership: &Membership<'_, '_>, devices: &[Device]) -> Vec<String> {
    if let Some(members) = membership.members() {
        return members;
    }
    let mut members: Vec<String> = Vec::new();
    let planned = devices.iter().flat_map(|device| &device.targets);
    let theirs = membership
        .cluster
        .into_iter()
        .flat_map(Cluster::fence_devices)
        // Skip planned devices, whose targets may change.
        .filter(|device| !is_planned(device, devices));
    let theirs = theirs.flat_map(FenceDevice::known_targets);
    let names = planned
        .map(|target| target.node.as_str())
        .chain(theirs.map(|target| target.name));
    for name in names {
        if !members
            .iter()
            .any(|member| member.eq_ignore_ascii_case(name))
        {
            members.push(name.to_owned());
        }
    }
    members
}

/// Adds a note for each existing device that loses its delay.
pub(super) fn note_removed(cluster: &Cluster<'_>, devices: &[Device], notes: &mut Vec<Note>) {
    let without = devices.iter();
    for device in without.filter(|device| device.parameter(DELAY).is_none()) {
        let waits = device.existing_device(cluster).is_some_and(|own| {
            let delay = cluster.device_parameter(own, DELAY);
            let mut targets = device.targets.iter();
            delay.is_some()
                && targets
                    .any(|target| current_delay(cluster, own, &target.node) != Some(Duration::ZERO))
        });
        if waits {
            let device = device.id.clone();
            notes.push(Note::DelayRemoved { device });
        }
    }
}

/// Returns an existing device's fixed delay for a node. `None` if it is missing or invalid.
pub(crate) fn current_delay(
    cluster: &Cluster<'_>,
    own: &FenceDevice<'_>,
    node: &str,
) -> Option<Duration> {
    let setting = cluster.device_parameter(own, DELAY)?;
    let delays = cluster.fencing_delay(own, node);
    let whole = || Duration::read(setting.value.as_str()).ok();
    delays.map(|(base, _)| base).or_else(whole)
}

/// Whether the user gave the device a `pcmk_delay_max`, which the merge keeps.
fn has_random_delay(cluster: &Cluster<'_>, device: &Device) -> bool {
    let own = device.existing_device(cluster);
    let most = own.and_then(|own| cluster.device_parameter(own, DELAY_MAX));
    let most = most.and_then(|most| Duration::read(most.value.as_str()).ok());
    most.is_some_and(|most| most > Duration::ZERO)
}

/// Adds a note if `priority-fencing-delay` is less than twice the device's delay, as Pacemaker recommends
/// (`lib/common/options.c`).
fn note_priority_delay(cluster: &Cluster<'_>, delay: &str, notes: &mut Vec<Note>) {
    let priority = cluster.priority_fencing_delay().milliseconds();
    let delay = Duration::read(delay).map_or(0, Duration::milliseconds);
    if priority > 0 && priority < delay.saturating_mul(2) {
        notes.push(Note::DelayBesidePriority);
    }
}

const PRIORITY_DELAY: &str = "priority-fencing-delay";

/// Plans `priority-fencing-delay`, if the specification requests it.
pub(super) fn plan_priority_delay(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    notes: &mut Vec<Note>,
) -> Result<Vec<ClusterOption>, Error> {
    let Some(delay) = &spec.priority_delay else {
        return Ok(Vec::new());
    };
    if options::option_name(PRIORITY_DELAY, version).is_none() {
        let problem = Problem::NoSuchOption {
            name: PRIORITY_DELAY,
            version: version.to_string(),
        };
        return Err(problem.in_spec(None));
    }
    if base.is_some_and(|base| has_no_priorities(&base.cluster)) {
        notes.push(Note::NoPriorities);
    }
    options::plan_option(base, version, PRIORITY_DELAY, delay)
}

/// Whether there are resources but none has a `priority`, so that all nodes rank equally.
fn has_no_priorities(cluster: &Cluster<'_>) -> bool {
    let mut resources = cluster.primitives().iter();
    let mut priorities = cluster.metas_in_force("priority");
    resources.any(|primitive| primitive.class() != "stonith")
        && !priorities.any(|(_, priority)| {
            priority.conditional || Score::read(priority.value.as_str()) != Ok(Score::ZERO)
        })
}
