//! Determines the plug (outlet, port or machine) that a device switches to fence a node.

use super::machines::{PlugSource, SwitchedMachine, switched_machines};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::facts;
use crate::facts::fence_parameters::node_parameter;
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
    /// Pacemaker passes the target in `port`, or in the parameter that `pcmk_host_argument` names, unless that
    /// parameter is already set. With `none`, it passes nothing. Of `port` and `plug`, an agent uses the one that it
    /// reads last, which is `plug` (tested with a live 2.1.5 fencer and fence-agents 4.12.1). The value `dynamic` is a
    /// placeholder for the target. Some agents have their own parameter that overrides both.
    pub fn fixed_plug(&self, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
        let own = facts::plug_parameter(device.agent());
        let own = own.and_then(|name| self.device_parameter(device, name));
        if !device.agent().starts_with("fence_") {
            return own.filter(|setting| !setting.conditional);
        }
        if let Some(name) = node_parameter(device.agent()) {
            let setting = own.or_else(|| self.device_parameter(device, name))?;
            return (setting.value.as_str() != "dynamic" && !setting.conditional)
                .then_some(setting);
        }
        let argument = self.device_parameter(device, "pcmk_host_argument");
        if argument.is_some_and(|argument| argument.conditional || argument.is_hidden()) {
            return None;
        }
        let argument = argument.map_or("port", |argument| argument.value.as_str());
        let fixing = match argument {
            "plug" => &["plug"][..],
            "port" => &["plug", "port"],
            none if none.eq_ignore_ascii_case("none") => &["plug", "port"],
            other => &[other, "plug", "port"],
        };
        let setting = own.or_else(|| self.first_parameter(device, fixing))?;
        (setting.value.as_str() != "dynamic" && !setting.conditional).then_some(setting)
    }
}
