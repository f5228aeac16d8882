//! Resolves which machine a device switches for each target: the plug that its agent receives.
//!
//! Source: `make_args` in Pacemaker's `lib/fencing/st_actions.c`; tested with a live fencer.

use std::borrow::Cow;

use super::host_list::{self, HostEntry};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::{FenceDevice, Plug, Targets};
use crate::cluster::nodes::lowercase_key;
use crate::facts::FenceAgent;
use crate::facts::fence_parameters::{node_parameter, plug_names};
use crate::facts::fence_values::has_machine_list;
use crate::facts::{TargetSyntax, plug_parameter};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};

/// The way in which an agent learns which machine to switch.
#[derive(Debug, Clone, Copy)]
pub enum PlugSource<'c> {
    /// A parameter such as `plug`, which is the same for every target.
    Fixed(Setting<'c>),
    /// An entry of `pcmk_host_map`, or of the agent's own host list.
    Listed(Plug<'c>),
    /// The name of the node is the plug.
    NodeName,
    /// The agent looks for the node in this list of its own, and does not find it.
    NotListed(Setting<'c>),
    /// Pacemaker passes no plug: `pcmk_host_argument` is `none`.
    Nothing,
    /// A value is hidden, or depends on a rule.
    Unknown,
}

/// A target of a device, and the source of its plug. [`Cluster::endpoint`] gives the host that has this plug.
#[derive(Debug, Clone, Copy)]
pub struct SwitchedMachine<'c> {
    /// The node name as written.
    pub node: &'c str,
    /// The span of the node name, in a host list or a fencing level.
    pub node_span: Span,
    /// The source of the plug.
    pub source: PlugSource<'c>,
}

impl<'c> SwitchedMachine<'c> {
    /// Returns the plug that the agent receives, which may be the name of the node.
    pub fn plug(&self) -> Option<Plug<'c>> {
        let (name, span) = match self.source {
            PlugSource::Listed(plug) => return Some(plug),
            PlugSource::Fixed(setting) if !setting.is_hidden() => {
                (setting.value.as_str(), setting.value.span())
            }
            PlugSource::NodeName => (self.node, self.node_span),
            _ => return None,
        };
        Some(Plug {
            node: self.node,
            name,
            span,
        })
    }
}

/// The plugs of one device.
#[derive(Debug, Clone)]
pub(in crate::cluster::fencing) struct PlugTable<'c> {
    /// The entries of the list that has the plugs, including repeated ones.
    pub(super) entries: Vec<SwitchedMachine<'c>>,
    /// The source for each listed node, by its name in lower case.
    by_node: HashMap<String, PlugSource<'c>>,
    /// The source for all other nodes.
    otherwise: PlugSource<'c>,
}

impl<'c> PlugTable<'c> {
    pub(in crate::cluster::fencing) fn new(
        cluster: &Cluster<'c>,
        device: &FenceDevice<'c>,
    ) -> Self {
        // A fixed plug wins over the map: `plug=vm1 pcmk_host_map=node1:vm2` fences vm1.
        if let Some(fixed) = cluster.fixed_plug(device) {
            return Self::uniform(PlugSource::Fixed(fixed));
        }
        if device.resource.is_of_cluster_glue() {
            return Self::of_cluster_glue(device);
        }

        let mut settings = device.parameters().iter();
        let deciding = ["pcmk_host_argument", "pcmk_host_map"];
        let own = [
            plug_parameter(device.agent()),
            node_parameter(device.agent()),
        ];
        let decides = |name| {
            deciding.contains(&name)
                || plug_names(device.agent()).contains(&name)
                || own.contains(&Some(name))
        };
        if settings.any(|setting| decides(setting.name) && !is_certain(setting)) {
            return Self::uniform(PlugSource::Unknown);
        }

        let argument = device.parameter("pcmk_host_argument");
        let argument = argument.map(|argument| argument.value.as_str());
        // Pacemaker always passes the name of the node as `nodename`, and the plug from the map only on request.
        if node_parameter(device.agent()).is_some()
            && (argument.is_none() || !own.contains(&argument))
        {
            return Self::uniform(PlugSource::NodeName);
        }
        if argument.is_some_and(|argument| argument.eq_ignore_ascii_case("none")) {
            return Self::uniform(PlugSource::Nothing);
        }

        let mut table = Self::uniform(PlugSource::NodeName);
        if let Some(map) = device.parameter("pcmk_host_map") {
            for entry in host_list::host_map_entries(map.value.as_str(), cluster.version) {
                table.add(map, &entry);
            }
        }
        table
    }

    /// Creates the table of a cluster-glue agent, which receives only the node name and never `pcmk_host_map`.
    fn of_cluster_glue(device: &FenceDevice<'c>) -> Self {
        let has_machines = has_machine_list(device.agent());
        let name = match device.known.and_then(|agent| agent.targets) {
            Some(list) if has_machines || list.syntax == TargetSyntax::HostDomain => list.name,
            _ => return Self::uniform(PlugSource::NodeName),
        };
        let Some(list) = device.parameter(name).filter(is_certain) else {
            return Self::uniform(PlugSource::Unknown);
        };

        let mut table = Self::uniform(PlugSource::NotListed(list));
        if has_machines {
            for entry in host_list::host_machine_entries(list.value.as_str()) {
                table.add(list, &entry);
            }
        } else {
            // Only `external/libvirt` uses the first of two entries for a node.
            for entry in host_list::host_domain_entries(list.value.as_str())
                .iter()
                .rev()
            {
                table.add(list, entry);
            }
            table.entries.reverse();
        }
        table
    }

    fn uniform(source: PlugSource<'c>) -> Self {
        Self {
            entries: Vec::new(),
            by_node: HashMap::default(),
            otherwise: source,
        }
    }

    /// Adds an entry, which overrides earlier ones for its node.
    fn add(&mut self, list: Setting<'c>, entry: &HostEntry<'c>) {
        let machine = machine_of_entry(list, entry);
        self.by_node
            .insert(entry.host.to_ascii_lowercase(), machine.source);
        self.entries.push(machine);
    }

    pub(super) fn source(&self, node: &str) -> PlugSource<'c> {
        if self.by_node.is_empty() {
            return self.otherwise;
        }
        *self
            .by_node
            .get(&node.to_ascii_lowercase())
            .unwrap_or(&self.otherwise)
    }
}

pub(super) fn is_certain(setting: &Setting<'_>) -> bool {
    !setting.conditional && !setting.is_hidden()
}

/// Returns the machine of a list entry. An entry without a plug names both the node and the machine.
pub(in crate::cluster::fencing) fn machine_of_entry<'c>(
    list: Setting<'c>,
    entry: &HostEntry<'c>,
) -> SwitchedMachine<'c> {
    let source = match entry.plug.zip(entry.plug_range()) {
        Some((name, range)) => PlugSource::Listed(Plug {
            node: entry.host,
            name,
            span: list.value.part(&range),
        }),
        None => PlugSource::NodeName,
    };
    SwitchedMachine {
        node: entry.host,
        node_span: list.value.part(&entry.host_range),
        source,
    }
}

impl<'c> Cluster<'c> {
    pub(super) fn plug_table(&self, device: &FenceDevice<'c>) -> Cow<'_, PlugTable<'c>> {
        let index = self.index_of_device(device);
        match index.and_then(|index| self.device_index.plugs.get(index)) {
            Some(table) => Cow::Borrowed(table),
            None => Cow::Owned(PlugTable::new(self, device)),
        }
    }
}

/// Returns whether a device switches the same machine for every target, as a BMC or a fixed plug does.
pub fn has_one_machine<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    device.known.is_some_and(FenceAgent::is_onboard) || cluster.fixed_plug(device).is_some()
}

/// Returns the machine that a device switches for each of its targets.
///
/// If only the agent knows the targets, these are the nodes in the device's host map and those whose levels use it.
pub fn switched_machines<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Vec<SwitchedMachine<'c>> {
    let table = cluster.plug_table(device);
    let machine = |node, node_span| SwitchedMachine {
        node,
        node_span,
        source: table.source(node),
    };
    let mut machines = Vec::new();
    if let Targets::Known(targets) = &device.targets {
        machines.extend(
            targets
                .iter()
                .map(|target| machine(target.name, target.span)),
        );
    } else {
        machines.extend(
            table
                .entries
                .iter()
                .map(|entry| machine(entry.node, entry.node_span)),
        );

        for level in cluster.levels_with(device) {
            if let Some(target) = &level.target {
                machines.push(machine(target.as_str(), target.span()));
            }
        }
    }
    if machines.len() > 1 {
        let mut seen = HashSet::default();
        seen.reserve(machines.len());
        machines.retain(|machine| seen.insert(lowercase_key(machine.node)));
    }
    machines
}
