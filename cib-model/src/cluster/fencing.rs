//! Fence devices: their targets, endpoints and delays.

mod attempt;
pub(crate) mod coverage;
pub(crate) mod device;
mod eligibility;
mod executors;
pub(crate) mod expired_bans;
mod index;
pub(super) mod libvirt;
pub(super) mod logic;
pub(crate) mod named_nodes;
pub(crate) mod node_machines;
pub(crate) mod race;
pub(crate) mod reboot_command;
pub(crate) mod scsi_update;
mod shortcuts;
mod split;
pub(crate) mod steps;
mod topology;
mod weakness;

pub use attempt::{FencingStep, StepDevice, WATCHDOG};
pub use coverage::{FencingVerdict, NodeFencing};
pub use device::action::RequestedAction;
pub use device::condition::TargetCondition;
pub use device::connection::{Connection, RefusedAddress, is_connection_parameter};
pub use device::delay::{
    CappedDelay, base_delay, base_delay_is_read, base_delay_may_be_map, delay_is_read,
    delay_uses_up_timeout,
};
pub use device::endpoint::Endpoint;
use device::host_list::{self, HostEntry};
pub use device::own_target::OnOwnTarget;
pub use device::plugs::Plug;
use device::targets::TargetResolver;
pub(crate) use executors::Executors;
pub(crate) use index::DeviceIndex;
pub use split::{Partition, Split, SplitOutcome};
pub(crate) use topology::Topology;
pub use weakness::Weakness;
pub use weakness::hypervisor::Hypervisor;

use super::Cluster;
use super::resources::ResolvedPrimitive;
use crate::cib::{Attr, Setting};
use crate::facts::{self, FenceAction, FenceAgent, TargetSyntax};
use crate::libvirt::uri::parse_hypervisor_uri;
use crate::libvirt::{LibvirtUri, UriError};
use crate::text::Span;
use crate::value::{Duration, Version};

/// A fence device: a primitive of class `stonith`.
#[derive(Debug, Clone)]
pub struct FenceDevice<'c> {
    /// The primitive.
    pub resource: ResolvedPrimitive<'c>,
    /// Built-in facts about the fence agent that its metadata lacks.
    pub known: Option<&'static FenceAgent>,
    /// The nodes that the device can fence.
    pub targets: Targets<'c>,
}

/// The nodes that a fence device can fence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Targets<'c> {
    /// Exactly these nodes.
    Known(Vec<Target<'c>>),
    /// Any node, because of `pcmk_host_check="none"`.
    Any,
    /// The targets are known only at run time, by querying the agent.
    Unknown,
}

/// A node that a fence device's parameters list as a target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Target<'c> {
    /// The node's name as written.
    pub name: &'c str,
    /// The agent's name for the node, such as a port or a domain, if the list specifies one.
    pub plug: Option<&'c str>,
    /// The span of the node name.
    pub span: Span,
    /// The name of the parameter that lists the node.
    pub parameter: &'c str,
}

/// The parsed `hypervisor_uri` of a fence device.
#[derive(Debug, Clone)]
pub struct HypervisorUri<'d, 'c> {
    /// The device.
    pub device: &'d FenceDevice<'c>,
    /// The `hypervisor_uri` parameter.
    pub setting: Setting<'c>,
    /// The parsed URI, or the reason why it is invalid.
    pub uri: Result<LibvirtUri<'c>, UriError>,
}

impl<'c> FenceDevice<'c> {
    /// Returns the resource id of the device.
    pub fn id(&self) -> &'c str {
        self.resource.id()
    }

    /// Returns the agent's name, as in `<primitive type="...">`.
    pub fn agent(&self) -> &'c str {
        self.resource.agent().map_or("", Attr::as_str)
    }

    /// Returns the effective value of a parameter, like [`ResolvedPrimitive::parameter`].
    pub fn parameter(&self, name: &str) -> Option<Setting<'c>> {
        self.resource.parameter(name)
    }

    /// Returns every parameter value that may take effect, including conditional ones.
    pub fn parameters(&self) -> &[Setting<'c>] {
        self.resource.parameters()
    }

    /// Returns the nodes that the device can fence: a list, any node, or unknown.
    pub fn targets(&self) -> &Targets<'c> {
        &self.targets
    }

    /// Returns the span for findings about the whole device: its id, or else its tag.
    pub fn span(&self) -> Span {
        self.resource.span()
    }

    /// Returns whether the fencer considers the device able to fence `node`, or `None` if that depends on querying the
    /// agent.
    pub fn can_fence(&self, node: &str) -> Option<bool> {
        match &self.targets {
            Targets::Known(_) => Some(
                self.accepted_target_names()
                    .any(|name| name.eq_ignore_ascii_case(node)),
            ),
            Targets::Any => Some(true),
            Targets::Unknown => None,
        }
    }

    /// Returns whether the agent is known not to support `action`.
    pub fn lacks(&self, action: FenceAction) -> bool {
        let agent = self.resource.known_agent();
        agent.is_some_and(|agent| !agent.can(action.name()))
    }

    /// Returns the target entry for `node`, if the targets are known and include it.
    pub fn target(&self, node: &str) -> Option<&Target<'c>> {
        self.known_targets().iter().find(|target| target.is(node))
    }

    /// Returns the listed targets, or an empty slice for [`Targets::Any`] and [`Targets::Unknown`].
    pub fn known_targets(&self) -> &[Target<'c>] {
        match &self.targets {
            Targets::Known(targets) => targets,
            Targets::Any | Targets::Unknown => &[],
        }
    }

    /// Returns the names that the fencer accepts as targets of this device: the listed nodes, and also the plugs in
    /// `pcmk_host_map` (`build_port_aliases` in `daemons/fenced/fenced_commands.c`; tested with a live fencer).
    fn accepted_target_names(&self) -> impl Iterator<Item = &'c str> {
        self.known_targets().iter().flat_map(|target| {
            let is_mapped = target.parameter.starts_with("pcmk_");
            let plug = target.plug.filter(|_| is_mapped);
            std::iter::once(target.name).chain(plug)
        })
    }

    /// Returns whether the device is known to fence more than one node.
    pub fn fences_several(&self) -> bool {
        match &self.targets {
            Targets::Known(targets) => !targets.is_empty() && self.only_target().is_none(),
            Targets::Any => true,
            Targets::Unknown => false,
        }
    }

    /// Returns the device's target if it is known to have exactly one.
    pub fn only_target(&self) -> Option<&Target<'c>> {
        let targets = self.known_targets();
        let first = targets.first()?;
        targets
            .iter()
            .all(|target| target.is(first.name))
            .then_some(first)
    }
}

impl<'c> Target<'c> {
    /// Returns the node's name as written.
    pub fn name(&self) -> &'c str {
        self.name
    }

    /// Returns whether this target is `node`, ignoring case as the fencer does.
    pub fn is(&self, node: &str) -> bool {
        self.name.eq_ignore_ascii_case(node)
    }
}

pub(crate) fn collect_devices<'c>(
    primitives: &[ResolvedPrimitive<'c>],
    version: Version,
) -> Vec<FenceDevice<'c>> {
    let stonith = primitives
        .iter()
        .filter(|primitive| primitive.class() == "stonith");
    let device = |resource: &ResolvedPrimitive<'c>| {
        let agent = resource.agent().map_or("", Attr::as_str);
        let known = facts::fence_agent(agent);
        let targets = TargetResolver { resource, version }.targets(agent, known);
        FenceDevice {
            resource: resource.clone(),
            known,
            targets,
        }
    };
    let mut devices = Vec::with_capacity(stonith.clone().count());
    devices.extend(stonith.map(device));
    devices
}

/// # Fence devices: lookup and delays
impl<'c> Cluster<'c> {
    /// Looks up a fence device by its resource id.
    pub fn fence_device(&self, id: &str) -> Option<&FenceDevice<'c>> {
        self.devices.get(self.device_index_by_id(id)?)
    }

    /// Returns the devices that use `agent` and set `parameter`, each with the value.
    pub fn devices_with(
        &self,
        agent: &str,
        parameter: &str,
    ) -> impl Iterator<Item = (&FenceDevice<'c>, Setting<'c>)> {
        let devices = self
            .devices
            .iter()
            .filter(move |device| device.agent() == agent);
        devices.filter_map(move |device| Some((device, device.parameter(parameter)?)))
    }

    /// Returns the first of several alternative parameters that the device sets.
    pub fn first_parameter(&self, device: &FenceDevice<'c>, names: &[&str]) -> Option<Setting<'c>> {
        names.iter().find_map(|name| device.parameter(name))
    }

    /// Returns the `hypervisor_uri` of every device whose agent takes one. Hidden values are skipped, and conditional
    /// sets can give a device several.
    pub fn hypervisor_uris(&self) -> impl Iterator<Item = HypervisorUri<'_, 'c>> {
        let takes_one = |device: &&FenceDevice<'c>| {
            device
                .known
                .is_some_and(|agent| agent.endpoint.contains(&"hypervisor_uri"))
        };
        self.devices.iter().filter(takes_one).flat_map(|device| {
            let settings = self
                .possible_parameters(&device.resource, "hypervisor_uri")
                .into_iter();
            settings
                .filter(|setting| !setting.is_hidden())
                .map(move |setting| HypervisorUri {
                    device,
                    setting,
                    uri: parse_hypervisor_uri(setting.value.as_str()),
                })
        })
    }

    /// Returns the parsed `hostlist` of every device whose agent reads it as `host[:domain]`. Conditional sets can give
    /// a device several.
    pub fn host_domain_lists(
        &self,
    ) -> impl Iterator<Item = (&FenceDevice<'c>, Setting<'c>, Vec<HostEntry<'c>>)> {
        self.devices.iter().flat_map(|device| {
            let parameter = device.known.and_then(|agent| agent.targets);
            let parameter =
                parameter.filter(|parameter| parameter.syntax == TargetSyntax::HostDomain);
            let settings = parameter
                .map(|parameter| self.possible_parameters(&device.resource, parameter.name));
            let settings = settings
                .unwrap_or_default()
                .into_iter()
                .filter(|setting| !setting.is_hidden());
            settings.map(move |setting| {
                let entries = host_list::host_domain_entries(setting.value.as_str());
                (device, setting, entries)
            })
        })
    }

    /// Returns the minimum and maximum delay before a device fences a node, from `pcmk_delay_base` and
    /// `pcmk_delay_max`.
    ///
    /// An invalid value means no delay. Returns `None` if a value depends on a rule.
    pub fn fencing_delay(
        &self,
        device: &FenceDevice<'c>,
        node: &str,
    ) -> Option<(Duration, Duration)> {
        let base = self.fencer_parameter(device, "pcmk_delay_base");
        let max = self.fencer_parameter(device, "pcmk_delay_max");
        if [base, max]
            .iter()
            .flatten()
            .any(|setting| setting.conditional)
        {
            return None;
        }

        let base = base.map_or(Duration::ZERO, |base| {
            base_delay(base.value.as_str(), node, self.version)
        });
        let max = max.map_or(Duration::ZERO, |max| {
            device::delay::parse_delay(max.value.as_str())
        });
        // The fencer caps the base delay at `pcmk_delay_max`.
        let base = if max > Duration::ZERO {
            base.min(max)
        } else {
            base
        };
        Some((base, base.max(max)))
    }

    /// Returns the minimum and maximum total delay before a node is fenced: [`Cluster::fencing_delay`] plus the `delay`
    /// parameter of a `fence_*` agent.
    ///
    /// Returns `None` if a value depends on a rule, or the agent's `delay` is invalid.
    ///
    /// Source: fence-agents, `lib/fencing.py.py`, `run_delay()`.
    pub fn delay_with_agent(
        &self,
        device: &FenceDevice<'c>,
        node: &str,
    ) -> Option<(Duration, Duration)> {
        let (least, most) = self.fencing_delay(device, node)?;
        let waits = device.agent().starts_with("fence_");
        if !waits || device.parameter("delay").is_none() {
            return Some((least, most));
        }
        let (seconds, _) = self.agent_seconds(device, "delay")?;
        let own = Duration::from_seconds(seconds);
        Some((least.plus(own), most.plus(own)))
    }

    /// Returns a device's longest delay for any node, with the parameter that causes it. `None` if there is no delay or
    /// the nodes are unknown.
    pub fn longest_delay(&self, device: &FenceDevice<'c>) -> Option<(Setting<'c>, Duration)> {
        self.first_parameter(device, &["pcmk_delay_base", "pcmk_delay_max"])?;
        let nodes = self.nodes()?;
        let base = self.fencer_parameter(device, "pcmk_delay_base");
        let is_same_for_all =
            base.is_none_or(|it| device::delay::is_single_delay(it.value.as_str(), self.version));
        let sample_size = if is_same_for_all { 1 } else { usize::MAX };
        let targets: Vec<_> = match &device.targets {
            Targets::Known(_) => device
                .accepted_target_names()
                .filter_map(|name| self.node(name))
                .take(sample_size)
                .collect(),
            Targets::Any | Targets::Unknown => nodes.iter().take(sample_size).collect(),
        };
        let targets = targets.into_iter();
        let delays = targets.map(|node| self.fencing_delay(device, &node.name));
        let (base, most) = delays.flatten().max_by_key(|(_, most)| *most)?;
        if most == Duration::ZERO {
            return None;
        }

        let name = if most > base {
            "pcmk_delay_max"
        } else {
            "pcmk_delay_base"
        };
        Some((device.parameter(name)?, most))
    }
}
