//! What is still wrong once a running cluster has done its pending actions.

use cib_model::drill::HarmKind;
use cib_model::internal::{Judgement, Shortfall, StableSort as _};

use super::build::Redactor;
use super::effect::{Effect, Kind, Place, Severity};
use super::{DrillReport, EventKind, PlacedInstance, Role};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};

/// The outages that need no further failure. Each has a primitive, and [`Kind::Nowhere`] or [`Kind::NonePromoted`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Pending {
    /// The outages that remain if all pending actions succeed.
    lasting: Vec<(String, Kind)>,
    /// The nodes whose fencing is due.
    to_fence: Vec<String>,
    /// The outages that last until that fencing succeeds.
    waiting: Vec<(String, Kind)>,
    /// The nodes whose fencing is due, but broken.
    pub(super) unfenceable: Vec<String>,
}

impl Pending {
    pub(super) fn new(judgement: &Judgement<'_, '_, '_>, redactor: &Redactor<'_>) -> Self {
        let convert = |(id, shortfall): (&str, Shortfall<'_>)| match shortfall {
            Shortfall::Unpromoted => (redactor.name(id), Kind::NonePromoted),
            _ => (redactor.name(id), Kind::Nowhere),
        };
        let (to_fence, waiting) = judgement.pending_fencing();
        Self {
            lasting: judgement
                .lasting_outages()
                .into_iter()
                .map(convert)
                .collect(),
            to_fence: redactor.names(&to_fence),
            waiting: waiting.into_iter().map(convert).collect(),
            unfenceable: Vec::new(),
        }
    }
}

impl DrillReport {
    /// Undoes the pending actions if they wait for a node that cannot be fenced.
    pub(super) fn apply_verdicts_to_pending(&mut self, verdicts: &[NodeVerdict]) {
        // The simulation counts the votes itself.
        let broken = verdicts.iter().filter(|node| {
            node.verdict == Fenceability::Broken
                && !node.is_decided_by_quorum
                && self.pending.to_fence.contains(&node.node)
        });
        let broken: Vec<_> = broken.cloned().collect();
        self.pending.unfenceable = broken.iter().map(|node| node.node.clone()).collect();
        if broken.is_empty() {
            return;
        }

        if !self.found.is_empty() {
            let is_down = |instance: &PlacedInstance| {
                self.pending
                    .waiting
                    .contains(&(instance.member().to_owned(), Kind::Nowhere))
            };
            self.running.clone_from(&self.found);
            for instance in self.running.iter_mut().filter(|instance| is_down(instance)) {
                (instance.node, instance.host, instance.role) = (None, None, Role::Stopped);
            }
            self.running.dedup();
        }
        for event in self
            .events
            .iter_mut()
            .filter(|it| it.event == EventKind::Now)
        {
            event.placement.clone_from(&self.running);
            event.fencing.clone_from(&broken);
        }
    }

    /// Returns what is wrong after the pending actions, unless a placement shows it as a stopped resource. The events that start
    /// from another state do not inherit it.
    pub(super) fn pending_effects(&self) -> Vec<Effect<'_>> {
        let has_event =
            |is_wanted: fn(EventKind) -> bool| self.events.iter().any(|it| is_wanted(it.event));
        let mut outages = Vec::new();
        if self.is_overview() || has_event(|kind| kind == EventKind::Now) {
            outages.extend(
                self.pending
                    .lasting
                    .iter()
                    .filter(|(id, _)| !self.is_reported(id)),
            );
        }

        let mut effects = Vec::new();
        if !self.pending.unfenceable.is_empty()
            && has_event(|kind| !matches!(kind, EventKind::Start | EventKind::NodeReturns))
        {
            outages.extend(
                self.pending
                    .waiting
                    .iter()
                    .filter(|(id, _)| !self.disabled.contains(id)),
            );
            effects.extend(self.pending.unfenceable.iter().map(|node| Effect {
                kind: Kind::Unfenceable,
                place: Place::Node(node),
                resource: "",
            }));
        }
        outages.stable_sort();
        outages.dedup();
        effects.extend(outages.into_iter().map(|(resource, kind)| Effect {
            kind: *kind,
            place: Place::Unnamed,
            resource,
        }));
        effects
    }

    /// Returns the primitives that do not work after the pending actions.
    pub(super) fn pending_outages(&self) -> Vec<&str> {
        let stopped = self
            .running
            .iter()
            .filter(|it| self.is_overview() && self.is_gap(it));
        let mut effects = self.pending_effects();
        effects.retain(|effect| effect.kind.severity() == Severity::Outage);
        stopped
            .map(PlacedInstance::member)
            .chain(effects.iter().map(|effect| effect.resource))
            .collect()
    }

    fn is_overview(&self) -> bool {
        self.start().is_some() && self.events.len() > 1
    }

    /// Returns whether the placement has a primitive as stopped, or a cold start leaves it unpromoted too.
    fn is_reported(&self, id: &str) -> bool {
        let mut harms = self.start().into_iter().flat_map(|start| &start.harms);
        self.running
            .iter()
            .any(|it| it.member() == id && it.node.is_none())
            || harms.any(|harm| harm.kind == HarmKind::NotPromoted && harm.subject == id)
    }
}
