//! Withholds "can be fenced" from a node if a finding disputes it.
//!
//! The verdict of the model rests on what is certain. Rules also weigh names, usual setups and related files, so their
//! findings can only make the answer unknown.

use std::collections::{BTreeMap, BTreeSet};

use cib_model::cluster::{FenceDevice, FencingStep, FencingVerdict, NodeFencing, StepDevice};
use cib_model::input::FileId;
use cib_model::internal::{fencing_nodes, switched_machines, uses_reservations};
use cib_model::{Cluster, Span};
use cib_rules::Rule;
use cib_rules::finding::{Finding, Label};
use cib_rules::internal::{FencingEffect, meaning, traits};
use foldhash::HashMap;

/// The way in which a device may not fence a node, from the mildest to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Doubt {
    /// The device may fail. The fencer then tries the next one.
    Failure,
    /// The device may report success while the node keeps running. The fencer then tries no other.
    FalseSuccess,
}

/// The id of a device, and one of its targets in lower case, or `None` for all.
type Scope = (String, Option<String>);

/// Something on which the fencing of a node can depend.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Disputed {
    /// The device with this id.
    Device(String),
    /// The level that starts at this offset.
    Level(u32),
    /// The node with this name.
    Node(String),
    /// The reset of a node by its own watchdog.
    Watchdog,
    /// The fencing of all nodes.
    Cluster,
}

impl Disputed {
    /// Returns what the fencing of a node depends on.
    pub(super) fn for_node(fencing: &NodeFencing<'_, '_>) -> BTreeSet<Self> {
        let mut all = BTreeSet::from([Self::Cluster, Self::Node(fencing.node.name.to_string())]);
        if fencing.verdict == FencingVerdict::ByWatchdog {
            all.insert(Self::Watchdog);
        }
        for step in &fencing.steps {
            all.extend(Self::for_level(step));
            all.extend(
                step.devices
                    .iter()
                    .map(|device| Self::Device(device.name.to_owned())),
            );
        }
        all
    }

    fn for_level(step: &FencingStep<'_, '_>) -> Option<Self> {
        Some(Self::Level(step.level?.place.whole.start()))
    }
}

/// The doubts about the fencing of a cluster.
#[derive(Default)]
pub(super) struct Doubts {
    /// The span of each target and plug, by its start.
    scopes: BTreeMap<u32, (Span, Scope)>,
    /// The span and id of each device, by its start.
    devices: BTreeMap<u32, (Span, String)>,
    by_scope: HashMap<Scope, Doubt>,
    /// The name of each node, by its span.
    nodes: BTreeMap<Span, String>,
    /// The span of each level, by its start.
    levels: BTreeMap<u32, Span>,
    disputed: BTreeSet<Disputed>,
}

impl Doubts {
    pub(super) fn new(cluster: &Cluster<'_>) -> Self {
        let mut doubts = Self::default();
        for device in cluster.fence_devices() {
            let whole = device.resource.primitive.place.whole;
            doubts
                .devices
                .insert(whole.start(), (whole, device.id().to_owned()));
            let mut add = |span: Span, node: Option<&str>| {
                let scope = (device.id().to_owned(), node.map(str::to_ascii_lowercase));
                doubts.scopes.insert(span.start(), (span, scope));
            };
            for plug in cluster.plugs(device) {
                add(plug.span, Some(plug.node));
            }
            for machine in switched_machines(cluster, device) {
                // A finding about `vm1:node1` stands for all reversed pairs, whose plugs the fencer accepts as targets.
                let is_reversed = cluster.node(machine.node).is_none()
                    && machine.plug().is_some_and(|plug| {
                        cluster.node(plug.name).is_some() && device.target(plug.name).is_none()
                    });
                add(machine.node_span, (!is_reversed).then_some(machine.node));
            }
        }
        for node in fencing_nodes(cluster).unwrap_or_default() {
            doubts.nodes.insert(node.span, node.name.to_string());
        }
        for level in cluster.cib.fencing_levels() {
            doubts
                .levels
                .insert(level.place.whole.start(), level.place.whole);
        }
        doubts
    }

    /// Records a finding, and returns what it disputes.
    pub(super) fn add(
        &mut self,
        cluster: &Cluster<'_>,
        rule: &Rule,
        finding: &Finding,
    ) -> Vec<Disputed> {
        let all_targets = |device: &FenceDevice<'_>| (device.id().to_owned(), None);
        let disputed = match meaning(cluster, rule, finding).effect {
            FencingEffect::None | FencingEffect::Unreliable | FencingEffect::InVerdict => {
                Vec::new()
            }
            FencingEffect::DeviceFails => {
                self.add_devices(self.scopes_of(rule, finding), Doubt::Failure)
            }
            FencingEffect::FalseSuccess => {
                self.add_devices(self.scopes_of(rule, finding), Doubt::FalseSuccess)
            }
            FencingEffect::LevelFails => Vec::from_iter(self.level_at(&finding.primary)),
            FencingEffect::HypervisorFails => {
                let devices = cluster.fence_devices().iter();
                let devices =
                    devices.filter(|device| device.known.is_some_and(|agent| agent.libvirt));
                self.add_devices(devices.map(all_targets).collect(), Doubt::Failure)
            }
            FencingEffect::SbdFails => {
                let devices = cluster.fence_devices().iter();
                let watchdogs = devices.filter(|device| device.agent() == "fence_watchdog");
                let scopes = cluster
                    .sbd_fence_devices()
                    .chain(watchdogs)
                    .map(all_targets);
                let mut disputed = self.add_devices(scopes.collect(), Doubt::FalseSuccess);
                disputed.push(Disputed::Watchdog);
                disputed
            }
            FencingEffect::NodeUnfenced => self.nodes_of(finding),
        };
        self.disputed.extend(disputed.iter().cloned());
        disputed
    }

    fn add_devices(&mut self, scopes: Vec<Scope>, doubt: Doubt) -> Vec<Disputed> {
        for scope in &scopes {
            let known = self.by_scope.entry(scope.clone()).or_insert(doubt);
            *known = doubt.max(*known);
        }
        scopes
            .into_iter()
            .map(|(device, _)| Disputed::Device(device))
            .collect()
    }

    /// Returns the targets whose entries a finding points to, or else all targets of the devices that it points to.
    fn scopes_of(&self, rule: &Rule, finding: &Finding) -> Vec<Scope> {
        let mut scopes: Vec<_> = finding
            .related
            .iter()
            .filter_map(|label| self.scope_at(label))
            .collect();
        if finding.subject.kind == "primitive" {
            let id = &finding.subject.id;
            scopes.push(match self.scope_at(&finding.primary) {
                Some(scope) if scope.0 == *id && !traits(rule).concerns_whole_list => scope,
                _ => (id.clone(), None),
            });
        }
        scopes
    }

    fn nodes_of(&self, finding: &Finding) -> Vec<Disputed> {
        if finding.subject.kind == "node" {
            return vec![Disputed::Node(finding.subject.id.clone())];
        }
        let labels = finding
            .related
            .iter()
            .filter(|label| label.file == FileId::Cib);
        let nodes = labels.filter_map(|label| self.nodes.get(&label.span));
        let nodes: Vec<_> = nodes.cloned().map(Disputed::Node).collect();
        if nodes.is_empty() {
            return vec![Disputed::Cluster];
        }
        nodes
    }

    fn level_at(&self, label: &Label) -> Option<Disputed> {
        let (start, whole) = self.levels.range(..=label.span.start()).next_back()?;
        (label.span.end() <= whole.end()).then_some(Disputed::Level(*start))
    }

    fn scope_at(&self, label: &Label) -> Option<Scope> {
        if label.file != FileId::Cib {
            return None;
        }
        if let Some((entry, scope)) = self.scopes.get(&label.span.start())
            && *entry == label.span
        {
            return Some(scope.clone());
        }
        let (_, (whole, id)) = self.devices.range(..=label.span.start()).next_back()?;
        (label.span.end() <= whole.end()).then(|| (id.clone(), None))
    }

    fn about(&self, device: &StepDevice<'_, '_>, node: &str) -> Option<Doubt> {
        // With a wrong key, such a device cannot fence, but still reports success.
        let is_tried =
            device.is_usable() != Some(false) || device.device.is_some_and(uses_reservations);
        if self.by_scope.is_empty() || !is_tried {
            return None;
        }
        let find = |node| self.by_scope.get(&(device.name.to_owned(), node)).copied();
        find(None).max(find(Some(node.to_ascii_lowercase())))
    }

    /// Returns the verdict of the model, or "undecided" if no undisputed device or level is sure to stop the node.
    pub(super) fn verdict(&self, fencing: &NodeFencing<'_, '_>) -> FencingVerdict {
        let is_disputed = Disputed::for_node(fencing).iter().any(|part| {
            !matches!(part, Disputed::Device(_) | Disputed::Level(_))
                && self.disputed.contains(part)
        });
        if fencing.verdict.can_be_fenced() == Some(true) && is_disputed {
            return FencingVerdict::Undecided;
        }
        if fencing.verdict != FencingVerdict::Covered {
            return fencing.verdict;
        }
        let doubt = |device: &StepDevice<'_, '_>| self.about(device, &fencing.node.name);
        for step in &fencing.steps {
            let worst = step.devices.iter().filter_map(doubt).max();
            let may_work = step.works() != Some(false);
            if worst == Some(Doubt::FalseSuccess) && (may_work || step.devices.len() == 1) {
                break;
            }
            if !may_work {
                continue;
            }
            let stops = |device: &StepDevice<'_, '_>| {
                device.is_usable() == Some(true)
                    && !device.stops_nothing()
                    && doubt(device).is_none()
            };
            // A level needs all its devices.
            let may_fail = Disputed::for_level(step).is_some_and(|level| {
                worst.is_some() || step.works().is_none() || self.disputed.contains(&level)
            });
            if !may_fail && step.devices.iter().any(stops) {
                return FencingVerdict::Covered;
            }
        }
        FencingVerdict::Undecided
    }
}
