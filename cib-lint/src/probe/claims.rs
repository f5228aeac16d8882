//! The machines that nodes and fence devices already use, which a remedy must not propose.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::internal::{PlugSource, suggest_name, switched_machines};
use cib_model::libvirt::{is_readable_uuid, same_uuid};

/// The names under which a configuration refers to machines.
#[derive(Debug, Clone, Default)]
pub struct Claims {
    /// The node names, in lower case.
    nodes: BTreeSet<String>,
    /// The plugs and domains of all devices, each after its node, if that is known.
    plugs: BTreeSet<(Option<String>, String)>,
    /// Whether a plug is hidden or depends on a rule, so that it could be any domain.
    has_unknown_plug: bool,
}

/// A domain that exists on a hypervisor.
#[derive(Debug, Clone, Copy)]
pub(super) struct ListedDomain<'l> {
    pub(super) name: &'l str,
    /// The UUID, which `fence_virtd` lists and `virsh list` does not.
    pub(super) uuid: Option<&'l str>,
}

impl Claims {
    /// Collects the nodes of a configuration, and the machines of its devices.
    pub fn of(cluster: &Cluster<'_>) -> Self {
        let mut claims = Self::default();
        claims.add(cluster);
        claims
    }

    /// Adds the nodes and the machines of another configuration.
    pub fn add(&mut self, cluster: &Cluster<'_>) {
        for node in cluster.nodes().into_iter().flatten() {
            self.nodes.insert(node.name.to_ascii_lowercase());
        }

        for device in cluster.fence_devices() {
            let machines = switched_machines(cluster, device);
            if let Some(setting) = cluster.fixed_plug(device) {
                self.has_unknown_plug |= setting.is_hidden();
                let node = match &machines[..] {
                    [only] => Some(only.node),
                    _ => None,
                };
                self.add_plug(node, setting.value.as_str());
            }
            let is_for_libvirt = device.known.is_some_and(|agent| agent.libvirt);

            for machine in machines {
                self.nodes.insert(machine.node.to_ascii_lowercase());
                match machine.source {
                    PlugSource::Listed(plug) => self.add_plug(Some(machine.node), plug.name),
                    PlugSource::Unknown => self.has_unknown_plug |= is_for_libvirt,
                    _ => {}
                }
            }
        }

        for machine in cluster.fenced_machines() {
            self.add_plug(Some(machine.node), machine.domain);
        }
    }

    fn add_plug(&mut self, node: Option<&str>, plug: &str) {
        // Agents accept several plugs separated by commas.
        for name in plug.split(',') {
            self.plugs
                .insert((node.map(str::to_ascii_lowercase), name.to_owned()));
        }
    }

    /// Returns the unused domain that was probably meant by the `missing` domain of a node: one with a similar name, or
    /// else one with the name of the node.
    pub(super) fn likely_domain<'l>(
        &self,
        node: &str,
        missing: &str,
        domains: &[ListedDomain<'l>],
    ) -> Option<&'l str> {
        let names = || domains.iter().map(|domain| domain.name);
        let meant = suggest_name(missing, names())
            .or_else(|| names().find(|name| name.eq_ignore_ascii_case(node)))?;
        let domain = domains.iter().find(|domain| domain.name == meant)?;
        (!self.may_be_used(domain, node, missing)).then_some(meant)
    }

    /// Returns whether a domain may belong to another node than `node`, or to a device.
    fn may_be_used(&self, domain: &ListedDomain<'_>, node: &str, missing: &str) -> bool {
        let short_name = |name: &str| name.split('.').next().map(str::to_ascii_lowercase);
        let is_other_node = |other: &String| {
            !other.eq_ignore_ascii_case(node) && short_name(other) == short_name(domain.name)
        };
        let may_name_domain = |(_, plug): &(_, String)| {
            if is_readable_uuid(plug) {
                return domain.uuid.is_none_or(|uuid| same_uuid(uuid, plug));
            }
            // A plug that differs only in case is misspelled too, and means this domain.
            plug.eq_ignore_ascii_case(domain.name)
        };
        let own_plug = (Some(node.to_ascii_lowercase()), missing.to_owned());
        let mut other_plugs = self.plugs.iter().filter(|plug| **plug != own_plug);
        self.has_unknown_plug
            || self.nodes.iter().any(is_other_node)
            || other_plugs.any(may_name_domain)
    }
}
