//! The data from which the checklist is built.

use cib_model::facts::DirectDriver;
use cib_model::internal::RebootCommand;
use cib_model::libvirt::LibvirtUri;
use foldhash::HashSet;

use crate::agent::Agent;
use crate::plan::{Device, Plan, Target};
use crate::spec::{Hypervisor, Spec};

/// The specification, plan and members from which the checklist is built.
pub(super) struct ChecklistInput<'a> {
    pub(super) spec: &'a Spec,
    pub(super) plan: &'a Plan,
    pub(super) members: Vec<Member>,
    /// Whether the user has a corosync.conf: otherwise the checklist prints one.
    pub(super) has_corosync_conf: bool,
    /// Whether a pair uses a quorum device instead of `two_node`, as it must if sbd runs without a disk.
    pub(super) needs_quorum_device: bool,
    /// The command that fences a node, once the plan is applied.
    pub(super) reboot: RebootCommand,
}

/// A node that runs corosync.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Member {
    pub(super) name: String,
    /// The corosync node id.
    pub(super) id: u64,
    /// The node's addresses from `corosync.conf`, if known.
    pub(super) addresses: Vec<String>,
}

/// A hypervisor with its fence devices.
pub(super) struct Host<'a> {
    pub(super) hypervisor: &'a Hypervisor,
    pub(super) uri: LibvirtUri<'a>,
    pub(super) devices: Vec<&'a Device>,
    /// The guests that run only here.
    pub(super) targets: Vec<&'a Target>,
    pub(super) migrating: Vec<&'a Target>,
    /// The device that fences the hypervisor itself, and its plug.
    pub(super) board: Option<(&'a Device, Option<&'a str>)>,
}

impl<'a> ChecklistInput<'a> {
    /// Returns the hypervisors that have guests.
    pub(super) fn hosts(&self) -> Vec<Host<'a>> {
        let hypervisors = self.spec.hypervisors().iter().enumerate();
        let hosts = hypervisors.filter_map(|(at, hypervisor)| {
            let guests = self
                .spec
                .guests()
                .iter()
                .filter(|guest| guest.hypervisor == at);
            let here: HashSet<_> = guests
                .map(|guest| guest.node.to_ascii_lowercase())
                .collect();
            let is_here = |target: &Target| here.contains(&target.node.to_ascii_lowercase());
            let second = hypervisor.second_level.as_ref();
            let board = second.and_then(|second| {
                let mut devices = self.plan.devices.iter();
                let own = |device: &&Device| {
                    device.agent == second.agent && device.targets.iter().any(is_here)
                };
                Some((devices.find(own)?, second.plug.as_deref()))
            });
            let devices: Vec<_> = self
                .plan
                .devices
                .iter()
                .filter(|device| device.hypervisor == Some(at))
                .collect();
            let targets = devices.iter().flat_map(|device| &device.targets);
            let (migrating, targets): (Vec<_>, Vec<_>) = targets
                .filter(|target| is_here(target))
                .partition(|target| self.spec.migrates(&target.node));
            // Cannot fail: the specification's URIs are already validated.
            let uri = LibvirtUri::parse(&hypervisor.uri).ok()?;
            (!devices.is_empty()).then_some(Host {
                hypervisor,
                uri,
                devices,
                targets,
                migrating,
                board,
            })
        });
        hosts.collect()
    }

    /// Returns the nodes with a fence device, followed by the other members.
    pub(super) fn nodes(&self) -> Vec<String> {
        let mut nodes = self.plan.nodes();
        let mut known: HashSet<_> = nodes.iter().map(|node| node.to_ascii_lowercase()).collect();
        let members = self.members.iter().map(|member| &member.name);
        let others = members.filter(|name| known.insert(name.to_ascii_lowercase()));
        nodes.extend(others.cloned());
        nodes
    }

    /// Returns nftables rules that open a port for the nodes, with placeholders for unknown addresses.
    pub(super) fn firewall_rules(&self, protocol: &str, port: &str) -> String {
        let nodes = self.nodes();
        let addresses: Vec<_> = nodes.iter().flat_map(|node| self.addresses(node)).collect();
        let (six, four): (Vec<_>, Vec<_>) = addresses.into_iter().partition(|a| a.contains(':'));
        let families = [("ip", four), ("ip6", six)]
            .into_iter()
            .filter(|(_, addresses)| !addresses.is_empty());
        let rules = families.map(|(family, addresses)| {
            format!(
                "{family} saddr {{ {} }} {protocol} dport {port} accept\n",
                addresses.join(", ")
            )
        });
        rules.collect()
    }

    pub(super) fn addresses(&self, node: &str) -> Vec<String> {
        let mut members = self.members.iter();
        let member = members.find(|member| member.name.eq_ignore_ascii_case(node));
        let known = member.filter(|member| !member.addresses.is_empty());
        known.map_or_else(
            || vec![address_placeholder(node)],
            |member| member.addresses.clone(),
        )
    }
}

/// The caption of a firewall rule in the checklist.
pub(super) const FIREWALL_CAPTION: &str = "Rule for nftables, in an input chain";

/// Returns the placeholder for a node's unknown address.
pub(super) fn address_placeholder(node: &str) -> String {
    format!("ADDRESS_OF_{node}")
}

impl Host<'_> {
    pub(super) fn agent(&self) -> Agent {
        self.hypervisor.agent
    }

    pub(super) fn name(&self) -> &str {
        self.hypervisor.host()
    }

    /// Returns the driver if libvirt connects to the host directly, without a daemon there (ESX, Hyper-V).
    pub(super) fn daemonless_driver(&self) -> Option<&'static DirectDriver> {
        let direct = self.uri.direct();
        direct.filter(|_| self.agent().talks_to_libvirt())
    }

    /// Names the machine on which the user runs `virsh` to list the guests.
    pub(super) fn machine_running_virsh(&self) -> &str {
        if self.uri.direct().is_some() {
            "a node"
        } else {
            self.name()
        }
    }

    pub(super) fn port(&self) -> Option<u16> {
        let written = self
            .uri
            .port
            .as_ref()
            .and_then(|port| port.text.parse().ok());
        let usual = self.uri.transport().and_then(|transport| transport.port);
        let direct = self.uri.direct().map(|direct| direct.port);
        written.or(usual).or(direct)
    }

    pub(super) fn user(&self) -> &str {
        self.hypervisor.user()
    }

    /// Returns the URI to use on the hypervisor itself, such as `qemu:///system`.
    pub(super) fn local_uri(&self) -> String {
        self.hypervisor.local_uri()
    }

    pub(super) fn domains(&self) -> Vec<&str> {
        let targets = self.targets.iter();
        targets.map(|target| target.domain.as_str()).collect()
    }

    /// Returns the value of a query parameter of the URI.
    pub(super) fn uri_parameter(&self, name: &str) -> Option<&str> {
        let mut parameters = self.uri.parameters.iter();
        let own = parameters.find(|parameter| parameter.name.text == name);
        own.map(|own| own.value.text)
    }

    /// Returns the path of the agent's SSH key, if set.
    pub(super) fn key_file(&self) -> Option<&str> {
        let identity = self.parameter("identity_file");
        identity.or_else(|| self.uri_parameter("keyfile"))
    }

    /// Whether `fence_virsh` uses a password instead of a key.
    pub(super) fn logs_in_by_password(&self) -> bool {
        let mut secrets = self.devices.iter().flat_map(|device| &device.parameters);
        self.agent() == Agent::Virsh
            && self.key_file().is_none()
            && secrets.any(|own| own.name.starts_with("passw") && own.value.is_some())
    }

    /// Returns a parameter's value from the first of the host's devices that has it.
    pub(super) fn parameter(&self, name: &str) -> Option<&str> {
        let mut devices = self.devices.iter();
        devices.find_map(|device| device.parameter(name))
    }

    /// Returns the column flags for `virsh list`, including `--uuid` if the specification identifies domains by UUID.
    pub(super) fn list_column_flags(&self) -> &'static str {
        let mut domains = self.targets.iter().map(|target| target.domain.as_str());
        if domains.any(cib_model::libvirt::is_readable_uuid) {
            "--uuid --name"
        } else {
            "--name"
        }
    }
}
