//! Finds the existing device that corresponds to a planned one, whether or not cib-gen created it.

use cib_model::Cluster;
use cib_model::cib::Resource;
use cib_model::cluster::FenceDevice;
use cib_rules::internal::{IntendedList, node_of_copy};

use super::doubts::CrossedDevices;
use super::settings::DAEMON_SELECTORS;
use super::targets::{has_no_list, is_mapped_domain, targets_of};
use super::{ownership, stale};
use crate::agent::{Agent, Layout};
use crate::base::ids;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::plan::device::{Device, Foreign, Target, is_planned};
use crate::spec::{Hypervisor, Spec};

/// An existing device that corresponds to a planned one, although its parameters may differ.
pub(in crate::plan) struct MatchedDevice {
    pub(in crate::plan) id: String,
    /// Set if cib-gen did not create the device.
    pub(in crate::plan) foreign: Option<Foreign>,
}

pub(in crate::plan) const DUPLICATE_REASON: &str = "so does another device";

/// Looks for a planned first-level device in the base.
pub(in crate::plan) struct DeviceMatcher<'w, 'c> {
    pub(in crate::plan) spec: &'w Spec,
    pub(in crate::plan) hypervisor: &'w Hypervisor,
    /// The guest or host name from which cib-gen derives the device's id.
    pub(in crate::plan) name: &'w str,
    pub(in crate::plan) targets: &'w [Target],
    pub(in crate::plan) is_for_migration: bool,
    /// The devices that are planned so far.
    pub(in crate::plan) planned: &'w [Device],
    pub(in crate::plan) crossed: &'w CrossedDevices,
    pub(in crate::plan) cluster: &'w Cluster<'c>,
}

impl<'w, 'c> DeviceMatcher<'w, 'c> {
    /// Finds the existing device for the targets. Fails if several devices match.
    pub(in crate::plan) fn find(&self) -> Result<Option<MatchedDevice>, Error> {
        let candidates = self.candidates();
        let owned = candidates.iter().find(|device| self.is_generated(device));
        let Some(found) = owned.or(candidates.first()) else {
            return Ok(None);
        };

        let node = self
            .targets
            .first()
            .map_or(self.name, |target| &target.node);
        if let Some(other) = candidates.iter().find(|device| device.id() != found.id()) {
            return Err(self.second_device_error(found, other, node));
        }
        if let Some(hidden) = unpredictable_reason(found) {
            return Err(foreign_device_error(found, node, hidden));
        }

        Ok(Some(MatchedDevice {
            id: found.id().to_owned(),
            foreign: self.foreign_status(found),
        }))
    }

    /// Returns the error for a further matching device: either it duplicates the first, or each has its own guest.
    fn second_device_error(
        &self,
        first: &FenceDevice<'_>,
        second: &FenceDevice<'_>,
        default_node: &str,
    ) -> Error {
        let lists = |device: &FenceDevice<'_>, target: &Target| {
            let listed = targets_of(device, self.cluster);
            listed
                .iter()
                .any(|entry| entry.node == target.node || entry.domain == target.domain)
        };
        let Some(target) = self.targets.iter().find(|target| lists(second, target)) else {
            return foreign_device_error(second, default_node, DUPLICATE_REASON);
        };
        let is_per_guest =
            self.targets.len() > 1 && !self.is_for_migration && !second.fences_several();
        if !is_per_guest || lists(first, target) {
            return foreign_device_error(second, &target.node, DUPLICATE_REASON);
        }

        let problem = Problem::OtherLayout {
            id: second.id().to_owned(),
            node: target.node.clone(),
            layout: Layout::Guest,
        };
        problem.at(Input::Base, second.span())
    }

    /// Returns the matching devices. One that cib-gen created for the other layout is used only as a fallback.
    fn candidates(&self) -> Vec<&'w FenceDevice<'c>> {
        let agent = self.hypervisor.agent.name();
        let devices = self.cluster.fence_devices().iter();
        let same = devices
            .filter(|device| device.agent() == agent && self.is_match(device))
            .filter(|device| {
                !self.is_named_for_other_host(device) && !is_planned(device, self.planned)
            });
        let (other_layout, named): (Vec<_>, Vec<_>) =
            same.partition(|device| self.is_of_other_layout(device));
        if named.is_empty() {
            return other_layout.into_iter().take(1).collect();
        }

        // Prefer a device that fences one of the guests over one that only has a matching id.
        let fencing: Vec<_> = named
            .iter()
            .copied()
            .filter(|device| self.shares_target(device))
            .collect();
        if fencing.is_empty() { named } else { fencing }
    }

    fn is_match(&self, device: &FenceDevice<'c>) -> bool {
        let hypervisor = self.hypervisor;
        if ownership::is_named_for_migration(device, self.cluster) {
            return self.is_for_migration && connects_to(device, hypervisor, self.cluster);
        }
        if self.is_for_migration {
            // The user's device must have no other targets, for which a missing domain would count as off.
            return self.shares_target(device)
                && connects_to(device, hypervisor, self.cluster)
                && !ownership::is_surely_generated(device, self.cluster)
                && device
                    .known_targets()
                    .iter()
                    .all(|target| self.spec.migrates(target.name));
        }
        if let Some(node) = self.crossed.get(device.id()) {
            return matches!(self.targets, [target] if target.node == *node);
        }
        if self.has_inferred_targets(device) {
            return self.is_match_by_inferred_targets(device);
        }
        if let Some(node) = node_of_copy(self.cluster, device)
            && self.spec.entries_of(node).next().is_some()
        {
            return matches!(self.targets, [target] if target.node == node);
        }
        if self.lists_domains(device) {
            return true;
        }

        match (hypervisor.layout, self.targets) {
            (Layout::Guest, _) => device.only_target().is_some_and(|only| only.is(self.name)),
            (Layout::Hypervisor, [target]) if device.only_target().is_some() => {
                device.target(&target.node).is_some()
                    || (self.is_named_for_host(device) && !self.fences_other_guests(device))
            }
            (Layout::Hypervisor, _) if self.is_named_for_host(device) => {
                self.shares_target(device) || !self.fences_other_guests(device)
            }
            (Layout::Hypervisor, _) => {
                device.fences_several()
                    && self.shares_target(device)
                    && (connects_to(device, hypervisor, self.cluster)
                        || self.has_no_hypervisor(device))
            }
        }
    }

    /// Whether the list of a device has the domains of these targets, but none of their nodes, as in `hostlist=vm1`.
    fn lists_domains(&self, device: &FenceDevice<'_>) -> bool {
        let is_domain = |entry: &Target| {
            self.cluster.node(&entry.node).is_none()
                && self
                    .targets
                    .iter()
                    .any(|target| target.domain == entry.domain)
        };
        let listed = targets_of(device, self.cluster);
        self.cluster.nodes().is_some()
            && !listed.is_empty()
            && listed.iter().all(is_domain)
            && (connects_to(device, self.hypervisor, self.cluster)
                || self.has_no_hypervisor(device))
    }

    /// Whether a device reaches no other host, as with `qemu:///system` or a URI in `ip`. It is then not meant for another
    /// hypervisor.
    fn has_no_hypervisor(&self, device: &FenceDevice<'_>) -> bool {
        self.cluster
            .endpoint(device)
            .is_none_or(|endpoint| endpoint.host.contains(['/', '@']))
    }

    /// Whether a device has no host list, one with the domains of its map, or a malformed one with an evident meaning.
    fn has_inferred_targets(&self, device: &FenceDevice<'_>) -> bool {
        let mut listed = device.known_targets().iter();
        has_no_list(device)
            || listed.any(|target| is_mapped_domain(target.name, device, self.cluster))
            || IntendedList::of(self.cluster, device).is_some_and(|list| list.entries.is_some())
    }

    /// Whether such a device is meant for these targets. One without a list must also ask this hypervisor.
    fn is_match_by_inferred_targets(&self, device: &FenceDevice<'_>) -> bool {
        let asks_same_daemon = DAEMON_SELECTORS.into_iter().all(|name| {
            let setting = device.parameter(name);
            setting.map(|setting| setting.value.as_str()) == self.hypervisor.parameter(name)
        });
        let suits_layout = self.hypervisor.layout == Layout::Hypervisor
            || targets_of(device, self.cluster).len() == 1;

        let asks_hypervisor = connects_to(device, self.hypervisor, self.cluster)
            && (asks_same_daemon || self.hypervisor.agent == Agent::Virsh);

        suits_layout && self.shares_target(device) && (asks_hypervisor || !has_no_list(device))
    }

    /// Whether the device's id shows that cib-gen created it for the other layout.
    fn is_of_other_layout(&self, device: &FenceDevice<'_>) -> bool {
        match self.hypervisor.layout {
            _ if self.is_for_migration => false,
            Layout::Guest => self.is_named_for_host(device),
            Layout::Hypervisor => is_named_for_guest(device),
        }
    }

    /// Whether the id is derived from the host name. Excludes guests with names such as `HOST-2`, whose ids look the
    /// same.
    fn is_named_for_host(&self, device: &FenceDevice<'_>) -> bool {
        ids::is_device_id(device.id(), self.hypervisor.host()) && !is_named_for_guest(device)
    }

    /// Whether cib-gen created the device for another hypervisor. It belongs to that host even if its guest has moved
    /// away.
    fn is_named_for_other_host(&self, device: &FenceDevice<'_>) -> bool {
        ownership::is_named_for_host(device, self.cluster)
            && !is_named_for_guest(device)
            && !(connects_to(device, self.hypervisor, self.cluster)
                && ownership::is_id_for_host(device, self.hypervisor, self.spec, ids::device_id))
    }

    fn shares_target(&self, device: &FenceDevice<'_>) -> bool {
        let mut targets = self.targets.iter();
        if self.has_inferred_targets(device) && !self.is_for_migration {
            let assumed = targets_of(device, self.cluster);
            return targets.any(|target| assumed.iter().any(|other| other.node == target.node));
        }
        targets.any(|target| device.target(&target.node).is_some())
    }

    /// Whether the device fences guests of the specification, but none of these targets.
    fn fences_other_guests(&self, device: &FenceDevice<'_>) -> bool {
        let mut guests = self.spec.guests.iter();
        !self.shares_target(device) && guests.any(|guest| device.target(&guest.node).is_some())
    }

    fn is_generated(&self, device: &FenceDevice<'_>) -> bool {
        self.foreign_status(device).is_none()
    }

    fn foreign_status(&self, device: &FenceDevice<'_>) -> Option<Foreign> {
        let is_own_id = if self.is_for_migration {
            ownership::is_named_for_migration(device, self.cluster)
        } else {
            ids::is_device_id(device.id(), self.name) || self.is_of_other_layout(device)
        };
        let (reason, is_adoptable) = match foreign_reason(device, is_own_id) {
            Some(reason) => reason,
            None if ownership::has_foreign_settings(device, self.cluster) => {
                ("it has settings that cib-gen did not generate", true)
            }
            None => return None,
        };
        // A device for several guests gets no ban, and its clone has nothing else.
        let is_shared_clone = self.targets.len() > 1
            && matches!(device.resource.container, Some(Resource::Clone(_)))
            && device.resource.inner_group.is_none();
        Some(Foreign {
            reason,
            is_adoptable: is_adoptable || is_shared_clone,
            adopt_requested: self.spec.adopt,
        })
    }
}

/// Returns why a device is foreign, and whether it can be adopted without side effects. `None` if cib-gen created it.
pub(in crate::plan) fn foreign_reason(
    device: &FenceDevice<'_>,
    is_own_id: bool,
) -> Option<(&'static str, bool)> {
    if device.resource.container.is_some() {
        // Banning the device would also ban the rest of its group, clone or bundle.
        Some(("it is in a group, clone or bundle", false))
    } else if device.resource.template.is_some() {
        Some(("it is based on a template", true))
    } else {
        (!is_own_id).then_some(("its id was not generated by cib-gen", true))
    }
}

fn is_named_for_guest(device: &FenceDevice<'_>) -> bool {
    let only = device.only_target();
    only.is_some_and(|only| ids::is_device_id(device.id(), only.name))
}

/// Rejects foreign devices that already fence a guest with the other layout: shared instead of per guest, or the
/// reverse.
pub(in crate::plan) fn check_layouts(
    spec: &Spec,
    devices: &[Device],
    cluster: &Cluster<'_>,
) -> Result<(), Error> {
    let stale = stale::stale_devices(cluster, devices);
    for other in cluster.fence_devices() {
        let is_stale = stale.iter().any(|device| device.id() == other.id());
        let is_stopped = cluster.is_stopped(&other.resource).is_some();
        if is_stale || is_stopped || is_planned(other, devices) {
            continue;
        }

        let same = spec.guests.iter().find(|guest| {
            let hypervisor = spec.hypervisor_of(guest);
            !guest.migrates
                && hypervisor.agent.name() == other.agent()
                && other.target(&guest.node).is_some()
                && connects_to(other, hypervisor, cluster)
        });
        if let Some(guest) = same {
            let problem = Problem::OtherLayout {
                id: other.id().to_owned(),
                node: guest.node.clone(),
                layout: match spec.hypervisor_of(guest).layout {
                    Layout::Guest => Layout::Hypervisor,
                    Layout::Hypervisor => Layout::Guest,
                },
            };
            return Err(problem.at(Input::Base, other.span()));
        }
    }
    Ok(())
}

/// Whether the device connects to this hypervisor. Assumes so for the fence-virt agents, which do not name their host.
fn connects_to(device: &FenceDevice<'_>, hypervisor: &Hypervisor, cluster: &Cluster<'_>) -> bool {
    match hypervisor.agent {
        Agent::Xvm | Agent::Virt => true,
        Agent::Libvirt | Agent::Virsh => cluster
            .endpoint(device)
            .is_some_and(|endpoint| endpoint.host.eq_ignore_ascii_case(hypervisor.host())),
    }
}

/// Returns a reason if a rule controls the device's parameters, which makes its behaviour unpredictable.
pub(crate) fn unpredictable_reason(device: &FenceDevice<'_>) -> Option<&'static str> {
    let mut settings = device.parameters().iter();
    let has_rules = settings.any(|setting| setting.conditional);
    has_rules.then_some("a rule controls its parameters")
}

/// Returns the error for a foreign device that conflicts with the plan.
pub(in crate::plan) fn foreign_device_error(
    device: &FenceDevice<'_>,
    node: &str,
    reason: &'static str,
) -> Error {
    let problem = Problem::Foreign {
        id: device.id().to_owned(),
        node: node.to_owned(),
        reason,
        adoptable: Box::default(),
    };
    problem.at(Input::Base, device.span())
}
