//! Finds the nodes that fail with each hypervisor, and those that then cannot be fenced.

use super::stopping_paths;
use crate::cluster::fencing::{Endpoint, FenceDevice, FencingVerdict, StepDevice};
use crate::cluster::quorum::Quorum;
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::facts::fence_parameters::hypervisor_parameters;
use crate::input::Companions;
use crate::libvirt::is_loopback;
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};

/// A host that fence devices name as the hypervisor of their targets, and the consequences of its failure.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Hypervisor<'c> {
    /// The host name or address, as the first device writes it.
    pub host: &'c str,
    /// The span of the host in the first device.
    pub span: Span,
    /// The nodes that run on this host: no device fences them through another one.
    pub guests: Vec<ClusterNode<'c>>,
    /// The nodes that may run on this host, and can be fenced only through a hypervisor.
    pub dependents: Vec<ClusterNode<'c>>,
}

impl Hypervisor<'_> {
    /// Returns the guests that cannot be fenced after the host has failed.
    pub fn unfenceable_guests(&self) -> impl Iterator<Item = &ClusterNode<'_>> {
        let dependents: HashSet<_> = self.dependents.iter().map(|node| &node.name).collect();
        self.guests
            .iter()
            .filter(move |guest| dependents.contains(&guest.name))
    }
}

/// # Fencing: dependence on a hypervisor
impl<'c> Cluster<'c> {
    /// Returns the hypervisors through which nodes are fenced, in the order of the devices. If the document lists no nodes,
    /// the targets of the devices are used instead.
    pub fn hypervisors(&self) -> Vec<Hypervisor<'c>> {
        let mut hypervisors: Vec<Hypervisor<'c>> = Vec::new();
        let mut indexes: HashMap<String, usize> = HashMap::default();
        for node in self.guest_targets() {
            let steps = self.fencing_steps(&node).unwrap_or_default();
            let devices = steps.iter().flat_map(|step| &step.devices);
            let mut hosts: Vec<_> = devices
                .filter_map(|device| self.usable_hypervisor(device))
                .collect();
            let mut seen = HashSet::default();
            hosts.retain(|host| seen.insert(host.host.clone()));
            // Without levels, the fencer waits for the node's watchdog after all devices have failed.
            let has_fallback =
                self.is_fenced_by_watchdog(&node) && steps.iter().all(|step| step.level.is_none());
            let uses_hypervisor = |path: &&[_]| {
                let mut devices = path.iter();
                devices.any(|device| self.usable_hypervisor(device).is_some())
            };
            let needs_hypervisor = !has_fallback
                && stopping_paths(&steps).iter().all(uses_hypervisor)
                && self.fencing_enabled() != Some(false)
                && match self.verdict(Some(&steps), &node, &Companions::default()) {
                    FencingVerdict::Covered => self.nodes().is_some() || self.knows_fence_devices(),
                    // Without the nodes, the text is only a part, and a second level may be elsewhere.
                    FencingVerdict::Undecided => self.nodes().is_some(),
                    _ => false,
                };

            for host in &hosts {
                let at = *indexes
                    .entry(host.host.clone())
                    .or_insert(hypervisors.len());
                if at == hypervisors.len() {
                    hypervisors.push(Hypervisor {
                        host: host.host_as_written(),
                        span: host.span(),
                        guests: Vec::new(),
                        dependents: Vec::new(),
                    });
                }
                if hosts.len() == 1 {
                    hypervisors[at].guests.push(node.clone());
                }
                if needs_hypervisor {
                    hypervisors[at].dependents.push(node.clone());
                }
            }
        }
        hypervisors
    }

    /// Returns the hypervisor of a usable device, unless that is the node that runs the device.
    fn usable_hypervisor(&self, device: &StepDevice<'_, 'c>) -> Option<Endpoint<'c>> {
        if device.can_fence != Some(true) || device.is_usable() == Some(false) {
            return None;
        }
        let host = self.hypervisor_of(device.device?)?;
        (!is_loopback(&host.host)).then_some(host)
    }

    /// Returns the targets of the devices whose agent can name a hypervisor.
    fn guest_targets(&self) -> Vec<ClusterNode<'c>> {
        let devices = self
            .devices
            .iter()
            .filter(|device| hypervisor_parameters(device.agent()).is_some());
        let mut seen = HashSet::default();
        let targets = devices
            .flat_map(FenceDevice::known_targets)
            .filter(|target| seen.insert(target.name.to_ascii_lowercase()));
        let nodes = targets.filter_map(|target| self.target_node(target));
        nodes
            .filter(|node| matches!(node.kind, NodeKind::Member | NodeKind::Remote))
            .collect()
    }

    /// Returns whether the cluster nodes that survive the failure of a hypervisor may fence, because they have quorum or
    /// ignore it. Returns `None` if the nodes are unknown, or if exactly half survive and `corosync.conf` is not given.
    pub fn has_quorum_without(&self, hypervisor: &Hypervisor<'_>) -> Option<bool> {
        let total = self.nodes().and(Some(self.nodes.members().len()))?;
        let mut lost: Vec<_> = hypervisor
            .guests
            .iter()
            .chain(self.node(hypervisor.host))
            .filter(|node| node.kind == NodeKind::Member)
            .map(|node| &*node.name)
            .collect();
        if lost.len() >= total {
            return Some(false);
        }

        // The host may also run the quorum device.
        lost.push(hypervisor.host);
        Quorum::new(self, &Companions::default()).may_act_without(&lost)
    }
}
