//! Detects nodes that are virtual machines on the same host.

use crate::cluster::{Cluster, FenceDevice};
use crate::facts::Through;
use crate::text::hash::HashSet;
use crate::text::sort::StableSort as _;

/// # libvirt: guests
impl Cluster<'_> {
    /// Returns whether the fence devices show that all these nodes are virtual machines on one host, so that powering
    /// off that host stops them all.
    ///
    /// Each node must be fenceable through the same host, or through identically configured libvirt devices.
    pub fn are_guests_of_one_host(&self, nodes: &[&str]) -> bool {
        let mut hosts = nodes.iter().map(|node| self.hypervisors_of(node));
        let mut common = hosts.next().unwrap_or_default();
        while !common.is_empty() {
            match hosts.next() {
                Some(other) => common.retain(|host| other.contains(host)),
                None => return true,
            }
        }
        false
    }

    /// Returns the hypervisors of a node's devices. A device that names no host is represented by its
    /// connection parameters.
    fn hypervisors_of(&self, node: &str) -> HashSet<String> {
        let devices = self.devices_known_to_target(node);
        let devices = devices.filter(|device| {
            device
                .known
                .is_some_and(|agent| agent.libvirt || agent.through == Some(Through::Hypervisor))
        });
        let host = devices.map(|device| {
            let endpoint = self.endpoint(device);
            endpoint.map_or_else(|| connection_key(device), |endpoint| endpoint.host)
        });
        host.collect()
    }
}

/// Returns a key made of a device's agent and parameters. It omits the target domain, and the `pcmk_*` parameters,
/// which Pacemaker consumes itself.
fn connection_key(device: &FenceDevice<'_>) -> String {
    let of_target = ["domain", "plug", "port"];
    let settings = device.parameters().iter();
    let mut passed: Vec<_> = settings
        .filter(|setting| !setting.name.starts_with("pcmk_") && !of_target.contains(&setting.name))
        .map(|setting| format!("{}={}", setting.name, setting.value.as_str()))
        .collect();
    passed.stable_sort();
    format!("{} {}", device.agent(), passed.join("\n"))
}
