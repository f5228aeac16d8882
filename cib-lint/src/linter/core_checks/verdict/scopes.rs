//! Finds the devices, levels and nodes whose fencing a finding disputes.
//!
//! A rule declares only the kind of harm, its [`FencingEffect`]. The harmed objects follow from the subject of the finding
//! and from the spans of its labels, so that no rule has to list them a second time:
//!
//! | effect | the finding points to | scope |
//! |---|---|---|
//! | a device fails | `vm2` in `pcmk_host_map="node1:vm1;node2:vm2"` | that device, only for `node2` |
//! | a device fails | its `hypervisor_uri` | that device, for all its targets |
//! | a level fails | the level, with a related label at `node1` | that level, only for `node1` |
//! | a node is not fenced | `stonith-enabled`, and no node | the whole cluster |
//!
//! Two things follow for the author of a rule. A related label can change a verdict: one in a second device blames that
//! device too. And a finding without a scope is still reported, but breaks no node.

use std::collections::BTreeMap;

use cib_model::cluster::{FenceDevice, FencingStep, Target, host_name};
use cib_model::input::FileId;
use cib_model::internal::{plug_conflict, switched_machines};
use cib_model::{Cluster, Span};
use cib_rules::Rule;
use cib_rules::finding::{Finding, Label};
use cib_rules::internal::{FencingEffect, traits};
use foldhash::HashMap;

/// Something on which the fencing of a node can depend.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Scope {
    /// The device with this id, for one of its targets in lower case, or for all.
    Device(String, Option<String>),
    /// The level that starts at this offset, for the node with this name, or for all its targets. An id would not do,
    /// because it can be missing or repeated.
    Level(u32, Option<String>),
    /// The node with this name.
    Node(String),
    /// The reset of a node by its own watchdog.
    Watchdog,
    /// The fencing of all nodes.
    Cluster,
}

impl Scope {
    pub(super) fn device(id: &str) -> Self {
        Self::Device(id.to_owned(), None)
    }

    pub(super) fn target(id: &str, node: &str) -> Self {
        Self::Device(id.to_owned(), Some(node.to_ascii_lowercase()))
    }

    pub(super) fn levels(step: &FencingStep<'_, '_>, node: &str) -> Vec<Self> {
        let Some(level) = step.level else {
            return Vec::new();
        };
        let start = level.place.whole.start();
        vec![
            Self::Level(start, Some(node.to_owned())),
            Self::Level(start, None),
        ]
    }
}

/// The locations of the parts of a cluster that a finding can point to.
#[derive(Default)]
pub(super) struct ScopeIndex {
    /// The device and target of each name in a host list or map.
    entries: HashMap<Span, Scope>,
    /// For `vm1` in the reversed pair `vm1:node1`, the target that was meant: `node1`. A rule may report only the first
    /// such pair of a list, so that one has the targets of all.
    reversed: HashMap<Span, Vec<Scope>>,
    /// The span and id of each device, by its start.
    devices: BTreeMap<u32, (Span, String)>,
    /// The name of each node.
    nodes: HashMap<Span, String>,
    /// The span of each level, by its start.
    levels: BTreeMap<u32, Span>,
}

impl ScopeIndex {
    pub(super) fn new(cluster: &Cluster<'_>) -> Self {
        let mut index = Self::default();
        for device in cluster.fence_devices() {
            index.add_device(cluster, device);
        }
        for node in cluster.fencing_nodes().unwrap_or_default() {
            index.nodes.insert(node.span, node.name.to_string());
        }
        for level in cluster.cib.fencing_levels() {
            index
                .levels
                .insert(level.place.whole.start(), level.place.whole);
        }
        index
    }

    fn add_device<'c>(&mut self, cluster: &Cluster<'c>, device: &FenceDevice<'c>) {
        let id = device.id();
        let whole = device.resource.primitive.place.whole;
        self.devices.insert(whole.start(), (whole, id.to_owned()));

        for plug in cluster.plugs(device) {
            self.entries.insert(plug.span, Scope::target(id, plug.node));
        }

        let mut first_reversed = None;
        for machine in switched_machines(cluster, device) {
            self.entries
                .insert(machine.node_span, Scope::target(id, machine.node));

            // A pair is reversed if only the plug is a node, that node has no entry of its own, and the two are not one host.
            if let Some(plug) = machine.plug()
                && cluster.node(machine.node).is_none()
                && cluster.node(plug.name).is_some()
                && device.target(plug.name).is_none()
                && host_name(machine.node) != host_name(plug.name)
            {
                let meant = Scope::target(id, plug.name);
                // In `vm1:node1;vm2:node2`, a finding at `vm2` concerns `node2`, and one at `vm1` both nodes.
                let first = *first_reversed.get_or_insert(machine.node_span);
                self.reversed.entry(first).or_default().push(meant.clone());
                self.reversed
                    .entry(machine.node_span)
                    .or_default()
                    .push(meant);
            }
        }
    }

    /// Returns what a finding with this effect disputes. If that is empty, the finding changes no verdict.
    pub(super) fn find(
        &self,
        cluster: &Cluster<'_>,
        rule: &Rule,
        finding: &Finding,
        effect: FencingEffect,
    ) -> Vec<Scope> {
        let devices = cluster.fence_devices().iter();
        let all_targets = |device: &FenceDevice<'_>| Scope::device(device.id());
        match effect {
            FencingEffect::None | FencingEffect::Unreliable | FencingEffect::KnownToModel => {
                Vec::new()
            }
            FencingEffect::DeviceFails | FencingEffect::FalseSuccess => {
                // With `port=vm1` for two targets, the device still fences the one whose machine is `vm1`.
                let device = cluster
                    .fence_device(&finding.subject.id)
                    .filter(|_| traits(rule).spares_owner_of_plug);
                device
                    .and_then(|device| targets_beside_owner(cluster, device))
                    .unwrap_or_else(|| self.devices_of(rule, finding))
            }
            FencingEffect::LevelFails => self.levels_of(finding),
            FencingEffect::HypervisorFails => devices
                .filter(|device| device.known.is_some_and(|agent| agent.libvirt))
                .map(all_targets)
                .collect(),
            FencingEffect::SbdFails => {
                let watchdogs = devices.filter(|device| device.agent() == "fence_watchdog");
                let scopes = cluster
                    .sbd_fence_devices()
                    .chain(watchdogs)
                    .map(all_targets);
                scopes.chain([Scope::Watchdog]).collect()
            }
            FencingEffect::NodeUnfenced => self.nodes_of(finding),
            FencingEffect::CorosyncFails => vec![Scope::Cluster],
        }
    }

    /// Returns the targets whose entries a finding points to, or else all targets of the devices that it points to.
    fn devices_of(&self, rule: &Rule, finding: &Finding) -> Vec<Scope> {
        let mut scopes: Vec<_> = finding
            .related
            .iter()
            .filter_map(|label| self.device_at(label))
            .collect();
        if finding.subject.kind == "primitive" {
            let subject = &finding.subject.id;
            scopes.extend(
                self.reversed
                    .get(&finding.primary.span)
                    .into_iter()
                    .flatten()
                    .cloned(),
            );
            // The span can be outside the device, as in its template. So the subject names the device, and the span can
            // only narrow that to one target.
            scopes.push(match self.device_at(&finding.primary) {
                Some(Scope::Device(id, target))
                    if id == *subject && !traits(rule).concerns_whole_list =>
                {
                    Scope::Device(id, target)
                }
                _ => Scope::device(subject),
            });
        }
        scopes
    }

    fn related_nodes(&self, finding: &Finding) -> impl Iterator<Item = String> {
        let labels = finding
            .related
            .iter()
            .filter(|label| label.file == FileId::Cib);
        labels.filter_map(|label| self.nodes.get(&label.span).cloned())
    }

    /// Returns the node that a finding is about, or else those that it points to, or else the whole cluster.
    fn nodes_of(&self, finding: &Finding) -> Vec<Scope> {
        let nodes: Vec<_> = self.related_nodes(finding).map(Scope::Node).collect();

        // A node of `corosync.conf` can have another name in the CIB, to which the finding then points.
        if finding.subject.kind == "node"
            && (finding.primary.file == FileId::Cib || nodes.is_empty())
        {
            return vec![Scope::Node(finding.subject.id.clone())];
        }
        if nodes.is_empty() {
            return vec![Scope::Cluster];
        }
        nodes
    }

    /// Returns the level that a finding points to: for the nodes that it also points to, or else for all.
    fn levels_of(&self, finding: &Finding) -> Vec<Scope> {
        let Some(start) = self.level_at(&finding.primary) else {
            return Vec::new();
        };
        let nodes = self.related_nodes(finding);
        let mut scopes: Vec<_> = nodes.map(|node| Scope::Level(start, Some(node))).collect();
        if scopes.is_empty() {
            scopes.push(Scope::Level(start, None));
        }
        scopes
    }

    fn level_at(&self, label: &Label) -> Option<u32> {
        let (start, whole) = self.levels.range(..=label.span.start()).next_back()?;
        (label.span.end() <= whole.end()).then_some(*start)
    }

    /// Returns the target whose entry a label marks, or else the device whose element contains the label.
    fn device_at(&self, label: &Label) -> Option<Scope> {
        if label.file != FileId::Cib {
            return None;
        }
        if let Some(scope) = self.entries.get(&label.span) {
            return Some(scope.clone());
        }

        let (_, (whole, id)) = self.devices.range(..=label.span.start()).next_back()?;
        (label.span.end() <= whole.end()).then(|| Scope::device(id))
    }
}

/// Returns the targets for which a fixed plug switches the wrong machine: `node2`, for `port=node1` and
/// `pcmk_host_list="node1 node2"`. `None` unless the plug is right for exactly one target, its owner.
fn targets_beside_owner<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<Vec<Scope>> {
    let plug = cluster.fixed_plug(device)?.value.as_str();
    // In a two-node cluster, a device with `port=node1` and no host list is used for both nodes, and is right for
    // `node1`. In a larger cluster, the finding counts against all nodes.
    if device.known_targets().is_empty() {
        let owner = cluster.node(plug)?;
        let others = cluster
            .nodes()?
            .iter()
            .filter(|node| node.name != owner.name);
        let scopes = others.map(|node| Scope::target(device.id(), &node.name));
        let is_right =
            cluster.nodes()?.len() == 2 && plug_conflict(cluster, device, plug).is_none();
        return is_right.then(|| scopes.collect());
    }

    let is_owner = |target: &&Target<'_>| target.plug.unwrap_or(target.name) == plug;
    let (owners, others): (Vec<&Target<'_>>, Vec<_>) =
        device.known_targets().iter().partition(is_owner);

    let [owner] = owners[..] else {
        return None;
    };
    if others.is_empty() || plug_conflict(cluster, device, owner.name).is_some() {
        return None;
    }
    Some(
        others
            .iter()
            .map(|target| Scope::target(device.id(), target.name))
            .collect(),
    )
}
