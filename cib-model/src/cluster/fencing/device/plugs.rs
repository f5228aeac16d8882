//! Determines the plug (outlet, port or machine) that a device switches to fence a node.

use super::arguments::{Argument, PREFERS_PORT_UNTIL, device_arguments};
use super::machines::{PlugSource, SwitchedMachine, switched_machines};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::facts;
use crate::facts::fence_parameters::{exclusive_plug_names, node_parameter, plug_names};
use crate::text::Span;

/// The outlet, port or machine that a device switches to fence a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Plug<'c> {
    /// The node name as written.
    pub node: &'c str,
    /// The plug name that is passed to the agent.
    pub name: &'c str,
    /// The span of the plug name.
    pub span: Span,
}

/// # Fence devices: plugs
impl<'c> Cluster<'c> {
    /// Returns a device's plug for each node, from `pcmk_host_map`, the agent's own host list, or `plug` if there is
    /// only one target.
    pub fn plugs(&self, device: &FenceDevice<'c>) -> Vec<Plug<'c>> {
        if self.fixed_plug(device).is_some() {
            return match switched_machines(self, device)[..] {
                [only] => Vec::from_iter(only.plug()),
                _ => Vec::new(),
            };
        }
        let table = self.plug_table(device);
        let entries = table.entries.iter();
        let listed = entries.filter(|entry| matches!(entry.source, PlugSource::Listed(_)));
        listed.filter_map(SwitchedMachine::plug).collect()
    }

    /// Returns the plug that a device switches to fence `node`: its fixed plug, or else the node's entry in its host
    /// map.
    ///
    /// Returns `None` if the agent receives only the node's name.
    pub fn plug(&self, device: &FenceDevice<'c>, node: &str) -> Option<&'c str> {
        match self.plug_table(device).source(node) {
            PlugSource::Fixed(setting) => Some(setting.value.as_str()),
            PlugSource::Listed(plug) => Some(plug.name),
            _ => None,
        }
    }

    /// Returns the plug parameter that a device uses regardless of the target.
    ///
    /// Pacemaker passes the target in `port`, in `plug` with release 3.0.1 and later, or in the parameter that
    /// `pcmk_host_argument` names, unless that parameter is set. Of `port` and `plug`, most agents use `plug`. Some have
    /// their own parameter that overrides both. If the release is unknown, a configured `port` counts.
    pub fn fixed_plug(&self, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
        let own = [
            facts::plug_parameter(device.agent()),
            node_parameter(device.agent()),
        ];
        let mut setting = own.into_iter().find_map(|name| device.parameter(name?));

        if setting.is_none()
            && device.agent().starts_with("fence_")
            && node_parameter(device.agent()).is_none()
        {
            setting = self.configured_plug(device);
        }
        setting.filter(|setting| !setting.conditional)
    }

    /// Returns the configured plug of a `fence_*` agent, unless the one from the fencer overrides it.
    fn configured_plug(&self, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
        let names = plug_names(device.agent());

        // `pcmk_host_argument=uuid uuid=1234` names a parameter of the agent that selects the machine.
        if let Some(argument) = device.parameter("pcmk_host_argument")
            && let Some(setting) = device.parameter(argument.value.as_str())
            && !argument.conditional
            && !matches!(setting.name, "plug" | "port" | "domain" | "nodename")
        {
            return Some(setting);
        }

        let first = self.first_parameter(device, names)?;
        let release = self.known_version.unwrap_or(PREFERS_PORT_UNTIL);
        let arguments = device_arguments(device, release)?;
        if exclusive_plug_names(device.agent()).is_some() {
            return Some(first);
        }

        let (last, _) = received_plugs(device, &arguments).pop()?;
        device.parameter(last)
    }
}

/// Returns the arguments that the agent reads as its plug, in the order of [`plug_names`].
pub(super) fn received_plugs<'c>(
    device: &FenceDevice<'c>,
    arguments: &[(&'c str, Argument)],
) -> Vec<(&'c str, Argument)> {
    let names = plug_names(device.agent()).iter();
    names
        .filter_map(|name| arguments.iter().find(|(sent, _)| sent == name).copied())
        .collect()
}

/// Returns whether the agent is known to select the machine by `port` or `plug`.
pub(super) fn uses_plug<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let metadata = device.resource.known_agent();
    let has = |name| metadata.is_some_and(|agent| agent.parameter(name).is_some());

    // An agent for one machine, such as that of a BMC, reads the plug only as its address.
    if has("port_as_ip") {
        return cluster.port_as_ip(device).is_some();
    }

    let own = facts::plug_parameter(device.agent());
    has("port")
        && has("plug")
        && node_parameter(device.agent()).is_none()
        && own.is_none_or(|name| device.parameter(name).is_none())
}

/// Returns the fixed plug of a device if it is empty, and the agent needs it.
pub(super) fn empty_plug<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<Setting<'c>> {
    let plug = cluster.fixed_plug(device)?;
    let value = device.resource.known_agent()?.unquoted(plug.value.as_str());
    let is_needed = || uses_plug(cluster, device) || exclusive_plug_names(device.agent()).is_some();
    (value.trim().is_empty() && is_needed()).then_some(plug)
}
