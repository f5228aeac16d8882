//! Determines the plug (outlet, port or machine) that a device switches to fence a node.

use crate::cib::Setting;
use crate::cluster::fencing::device::host_list;
use crate::cluster::fencing::{FenceDevice, Targets};
use crate::cluster::{Cluster, HostEntry};
use crate::facts::{self, TargetSyntax};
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

impl<'c> Cluster<'c> {
    /// Returns a device's plug for each node, from `pcmk_host_map`, the agent's own host list, or `plug` if there is
    /// only one target.
    pub fn plugs(&self, device: &FenceDevice<'c>) -> Vec<Plug<'c>> {
        if device.targets == Targets::Unknown {
            return Vec::new();
        }
        let certain = |setting: &Setting<'c>| !setting.conditional && !setting.is_hidden();
        let list = device.known.and_then(|agent| agent.targets);
        if let Some(list) = list {
            // A cluster-glue agent never receives `pcmk_host_map`.
            let own = self.device_parameter(device, list.name).filter(certain);
            let own = own.filter(|_| list.syntax == TargetSyntax::HostDomain);
            return own.map_or_else(Vec::new, |list| {
                let entries = host_list::host_domain_entries(list.value.as_str());
                plugs_from_entries(list, &entries)
            });
        }
        if !device.agent().starts_with("fence_") {
            return Vec::new();
        }
        if let Some(fixed) = self.fixed_plug(device).filter(certain) {
            let only = device.only_target().map(|target| Plug {
                node: target.name,
                name: fixed.value.as_str(),
                span: fixed.value.span(),
            });
            return only.into_iter().collect();
        }
        let argument = self.device_parameter(device, "pcmk_host_argument");
        if argument.is_some_and(|argument| argument.value.as_str().eq_ignore_ascii_case("none")) {
            return Vec::new();
        }
        let map = self
            .device_parameter(device, "pcmk_host_map")
            .filter(certain);
        map.map_or_else(Vec::new, |map| {
            let entries = host_list::host_map_entries(map.value.as_str(), self.version);
            plugs_from_entries(map, &entries)
        })
    }

    /// Returns the plug that a device switches to fence `node`: its fixed plug, or else the node's entry in its host
    /// map.
    ///
    /// Returns `None` if the agent receives only the node's name.
    pub fn plug(&self, device: &FenceDevice<'c>, node: &str) -> Option<&'c str> {
        if let Some(fixed) = self.fixed_plug(device) {
            return Some(fixed.value.as_str());
        }
        let mut plugs = self.plugs(device).into_iter();
        let plug = plugs.find(|plug| plug.node.eq_ignore_ascii_case(node));
        plug.map(|plug| plug.name)
    }

    /// Returns the plug parameter that a device uses regardless of the target.
    ///
    /// Pacemaker passes the target in `port`, or in the parameter that `pcmk_host_argument` names, unless that
    /// parameter is already set. With `none`, it passes nothing. Of `port` and `plug`, an agent uses the one that it
    /// reads last, which is `plug` (tested with a live 2.1.5 fencer and fence-agents 4.12.1). The value `dynamic` is a
    /// placeholder for the target. Some agents have their own parameter that overrides both.
    pub fn fixed_plug(&self, device: &FenceDevice<'c>) -> Option<Setting<'c>> {
        if !device.agent().starts_with("fence_") {
            return None;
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
            other => &[other],
        };
        let own = facts::plug_parameter(device.agent());
        let own = own.and_then(|name| self.device_parameter(device, name));
        let setting = own.or_else(|| self.first_parameter(device, fixing))?;
        (setting.value.as_str() != "dynamic" && !setting.conditional).then_some(setting)
    }
}

fn plugs_from_entries<'c>(setting: Setting<'c>, entries: &[HostEntry<'c>]) -> Vec<Plug<'c>> {
    let plug = |entry: &HostEntry<'c>| {
        Some(Plug {
            node: entry.host,
            name: entry.plug?,
            span: setting.value.part(&entry.plug_range()?),
        })
    };
    entries.iter().filter_map(plug).collect()
}
