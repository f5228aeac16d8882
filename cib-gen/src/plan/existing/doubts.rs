//! Finds the targets of existing devices that may have the domain of another node, and keeps a merge from hiding them.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::internal::other_banned_node;
use cib_rules::internal::{Doubt, DoubtKind, TargetEvidence, node_of_copy};
use foldhash::HashMap;

use super::targets::{libvirt_devices, targets_of};
use crate::diagnostic::error::{Error, Input, Problem};
use crate::plan::device::{Device, Target};
use crate::plan::devices::ban;
use crate::spec::Spec;

/// A node and domain that a device lists, although its id, domain or ban points to another node.
pub(crate) struct DoubtfulTarget<'c> {
    device: &'c FenceDevice<'c>,
    pub(crate) target: Target,
    pub(crate) doubt: Doubt,
}

impl DoubtfulTarget<'_> {
    /// Describes the contradiction.
    pub(crate) fn reason(&self) -> String {
        let Target { node, domain } = &self.target;
        let Doubt {
            witnesses, other, ..
        } = &self.doubt;
        let id = self.device.id();
        format!("`{id}` fences `{node}` as domain `{domain}`, but {witnesses} `{other}`")
    }

    /// Returns whether this is the doubtful pair.
    pub(crate) fn is(&self, node: &str, domain: &str) -> bool {
        self.target.node.eq_ignore_ascii_case(node) && self.target.domain == domain
    }

    fn to_error(&self) -> Error {
        let Target { node, domain } = &self.target;
        let other = &self.doubt.other;
        let id = self.device.id();
        let help = format!(
            "check which node runs in `{domain}`; if it is `{other}`, correct the guest to `{other}:{domain}`; \
             if it is `{node}`, correct the constraints to ban `{id}` from `{node}`, and run cib-gen again"
        );
        let problem = Problem::DoubtfulTarget {
            device: id.to_owned(),
            reason: self.reason(),
            help,
        };
        problem.at(Input::Base, self.device.span())
    }
}

/// Returns the doubtful targets of all libvirt devices.
pub(crate) fn doubtful_targets<'c>(cluster: &'c Cluster<'c>) -> Vec<DoubtfulTarget<'c>> {
    let evidence = TargetEvidence::new(cluster);
    let mut all = Vec::new();
    for device in libvirt_devices(cluster) {
        for target in targets_of(device, cluster) {
            // An unedited copy is meant for another node, and casts no doubt on the original.
            if let Some(doubt) = evidence.doubt(device, &target.node, &target.domain)
                && node_of_copy(cluster, device).is_none()
            {
                all.push(DoubtfulTarget {
                    device,
                    target,
                    doubt,
                });
            }
        }
    }
    all
}

/// Fails if the merge would ban a device from a doubtful target that it keeps, and so erase evidence against that target.
pub(crate) fn check_new_bans(planned: &[Device], cluster: &Cluster<'_>) -> Result<(), Error> {
    for doubtful in doubtful_targets(cluster) {
        // The lint reports the name of a domain with any ban.
        let has_other_ban =
            || other_banned_node(cluster, doubtful.device, &doubtful.target.node).is_some();
        if doubtful.doubt.kind == DoubtKind::Domain && !has_other_ban() {
            continue;
        }

        let id = doubtful.device.id();
        let Some(device) = planned.iter().find(|own| own.exists && own.id == id) else {
            continue;
        };

        let mut targets = device.targets.iter();
        let is_kept = targets.any(|target| doubtful.is(&target.node, &target.domain));
        let mut bans = device.bans.iter();
        if is_kept && bans.any(|node| !ban::is_banned(cluster, device, node)) {
            return Err(doubtful.to_error());
        }
    }
    Ok(())
}

/// The right node for each device whose host list is crossed with another one, by the id of the device.
pub(crate) type CrossedDevices = HashMap<String, String>;

/// Returns the devices whose host lists the specification shows to be crossed. They keep their domains, delays and bans,
/// and exchange their lists.
pub(in crate::plan) fn crossed_devices(spec: &Spec, cluster: &Cluster<'_>) -> CrossedDevices {
    let mut crossed = HashMap::default();
    let mut listed = Vec::new();
    for DoubtfulTarget {
        device,
        target,
        doubt,
    } in doubtful_targets(cluster)
    {
        let mut entries = spec.entries_of(&doubt.other);
        if doubt.kind == DoubtKind::Node && entries.any(|guest| guest.domain == target.domain) {
            listed.push(target.node);
            crossed.insert(device.id().to_owned(), doubt.other);
        }
    }

    // Unless the devices only exchange their nodes, one node would get two of them.
    let mut meant: Vec<_> = crossed.values().cloned().collect();
    meant.sort();
    listed.sort();
    if meant != listed {
        crossed.clear();
    }
    crossed
}
