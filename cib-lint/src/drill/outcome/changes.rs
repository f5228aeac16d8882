//! Compares the placements before and after an event.

use cib_model::internal::StableSort as _;
use foldhash::HashSet;

use crate::drill::effect::{Effect, Kind, Place};
use crate::drill::locations::{Location, Locations, ServicePart, split_service};
use crate::drill::{DrillReport, EventKind, PlayedEvent, Reaction, Role, Service};

/// An effect without its resource.
type Change<'r> = (Kind, Place<'r>);

/// The facts that all results of one event share.
pub(super) struct Context<'r> {
    report: &'r DrillReport,
    event: &'r PlayedEvent,
    /// The service of the failing primitive.
    failing: Option<&'r Service>,
    /// For a returning node: the placement before it failed. Otherwise empty.
    origin: Locations<'r>,
}

impl<'r> Context<'r> {
    pub(super) fn new(report: &'r DrillReport, event: &'r PlayedEvent) -> Self {
        Self {
            report,
            event,
            failing: report.failing_service(event),
            origin: match event.event {
                EventKind::NodeReturns => Locations::new(&report.running),
                _ => Locations::default(),
            },
        }
    }

    /// Returns the place for a node. The label of a resource failure names the node only for a clone.
    pub(super) fn place(&self, node: &'r str) -> Place<'r> {
        if node == self.event.affected_node() && self.failing.is_none_or(|it| it.is_clone) {
            Place::Affected
        } else {
            Place::Node(node)
        }
    }

    /// Returns the changes to all resources in one result of the event, in display order.
    pub(super) fn changes(&self, result: &'r PlayedEvent) -> Vec<Effect<'r>> {
        let before = Locations::new(&result.before);
        let after = Locations::new(
            result
                .placement
                .iter()
                .filter(|instance| !self.event.strands(instance)),
        );
        let restarted: HashSet<_> = result.restarts.iter().map(|it| &*it.resource).collect();
        let mut effects = Vec::new();
        let mut add = |mut changes: Vec<Change<'r>>, names: &[&'r str]| {
            // Several instances of a clone may have the same change on one node.
            changes.dedup();
            for (kind, place) in changes {
                effects.extend(names.iter().map(|&resource| Effect {
                    kind,
                    place,
                    resource,
                }));
            }
        };

        for service in &self.report.services {
            for part in split_service(service, &before, &after) {
                if service.is_fence_device {
                    add(self.device_changes(&part), &part.names);
                    continue;
                }

                add(self.moves(result, &part), &part.names);
                if !part.resources.iter().any(|it| restarted.contains(it)) {
                    continue;
                }
                let resources = part.resources.iter();
                let restarts: Vec<_> = resources
                    .map(|it| self.restarts(result, &part, it))
                    .collect();
                if restarts.iter().all(|it| *it == restarts[0]) {
                    add(restarts[0].clone(), &part.names);
                } else {
                    for (changes, resource) in restarts.into_iter().zip(&part.resources) {
                        add(changes, &[*resource]);
                    }
                }
            }
        }

        effects.extend(self.remaining_group(&after));
        effects.extend(super::harms::effects(self.report, result));
        effects.extend(
            result
                .apart
                .iter()
                .filter(|it| it.is_new)
                .map(|separation| Effect {
                    kind: Kind::Apart,
                    place: Place::Without(&separation.needs, separation.promoted),
                    resource: &separation.resource,
                }),
        );
        if effects.iter().any(|it| it.kind == Kind::StaysDown) {
            let restart = (Kind::Restarts, Place::Unnamed);
            for effect in effects
                .iter_mut()
                .filter(|it| (it.kind, it.place) == restart)
            {
                effect.kind = Kind::Waits;
            }
        }
        effects.stable_sort_by_key(|it| (it.kind, it.place));
        effects
    }

    /// Returns whether any primitive of `part` ran on the node before the failure that a return follows.
    fn ran_on(&self, part: &ServicePart<'_, 'r>, node: &str) -> bool {
        let mut resources = part.resources.iter();
        resources.any(|it| self.origin.runs_on(it, node))
    }

    fn is_failing(&self, part: &ServicePart<'_, 'r>) -> bool {
        self.failing.is_some_and(|it| it.name == part.service.name)
    }

    /// Returns a change for each node, or a single one for all nodes or all other nodes.
    fn on_nodes(&self, kind: Kind, mut nodes: Vec<&'r str>) -> Vec<Change<'r>> {
        nodes.sort_unstable();
        nodes.dedup();
        let places: Vec<_> = nodes.into_iter().map(|it| self.place(it)).collect();
        let has_affected = self.place(self.event.affected_node()) == Place::Affected;
        match self.report.all_nodes().count().saturating_sub(places.len()) {
            0 if places.len() > 1 => vec![(kind, Place::All)],
            1 if places.len() > 1 && has_affected && !places.contains(&Place::Affected) => {
                vec![(kind, Place::Others)]
            }
            _ => places.into_iter().map(|place| (kind, place)).collect(),
        }
    }

    /// Returns where a service stops, starts, moves or is promoted.
    fn moves(&self, result: &PlayedEvent, part: &ServicePart<'_, 'r>) -> Vec<Change<'r>> {
        let mut resources = part.resources.iter();
        match (part.before, part.after) {
            ([], []) if resources.any(|it| !self.origin.get(it).is_empty()) => {
                vec![(Kind::StillNowhere, Place::Unnamed)]
            }
            ([], []) => Vec::new(),
            ([_, _, ..], []) if self.failing.is_some() => {
                vec![(Kind::StopsEverywhere, Place::Unnamed)]
            }
            (_, [])
                if self
                    .report
                    .waits_to_reconnect(self.event, &part.service.name) =>
            {
                vec![(Kind::Reconnects, Place::Unnamed)]
            }
            (_, []) => vec![(Kind::Nowhere, Place::Unnamed)],
            ([], after) => self.on_nodes(Kind::Starts, after.iter().map(|it| it.0).collect()),
            // A clone with a single instance moves like a primitive.
            ([(from, _)], [(to, _)]) if from != to => {
                let is_unforced = |it: &&str| result.unforced.iter().any(|free| free == it);
                // After a failure, Pacemaker can stop a dependent before it knows that a restart fails.
                let is_planned = matches!(
                    self.event.event,
                    EventKind::NodeReturns | EventKind::NodeStandby
                );
                let is_live = |it: &&str| result.migrated.iter().any(|live| live == it);
                let kind = if !part.service.is_clone && part.resources.iter().all(is_unforced) {
                    Kind::Rebalances
                } else if is_planned && part.resources.iter().all(is_live) {
                    Kind::Migrates
                } else if self.ran_on(part, to) {
                    Kind::MovesBack
                } else {
                    Kind::Moves
                };
                vec![(kind, self.place(to))]
            }
            _ if part.service.is_clone => self.clone_changes(result, part),
            (before, after) if before == after => Vec::new(),
            (_, after) => self.on_nodes(Kind::Moves, after.iter().map(|it| it.0).collect()),
        }
    }

    /// Returns the changes of a fence device. It can fence wherever it runs, so only two cases are reported: it stops
    /// while there are still nodes to fence, or it fails and moves, which can move others too.
    fn device_changes(&self, part: &ServicePart<'_, 'r>) -> Vec<Change<'r>> {
        match (part.before, part.after) {
            ([_, ..], []) if self.failing.is_some() || self.report.nodes.len() > 2 => {
                vec![(Kind::DeviceStops, Place::Unnamed)]
            }
            ([(from, _)], [(to, _)]) if from != to && self.is_failing(part) => {
                vec![(Kind::Moves, self.place(to))]
            }
            _ => Vec::new(),
        }
    }

    /// Returns the changes of a clone. An instance that stops and starts with its node is not reported.
    fn clone_changes(&self, result: &PlayedEvent, part: &ServicePart<'_, 'r>) -> Vec<Change<'r>> {
        let event = self.event;
        let before = part.before;
        let after = part.after;
        let here = event.affected_node();
        let promoted =
            |all: &[Location<'_>]| all.iter().filter(|it| it.1 == Role::Promoted).count();
        let mut changes = Vec::new();
        if promoted(before) > 0 && promoted(after) == 0 {
            changes.push((Kind::NonePromoted, Place::Unnamed));
        }
        // If several instances are promoted, the returning one only restores the earlier state.
        let is_restored = promoted(before) > 0 && promoted(after) > promoted(before);
        let restarted = result.restarted_nodes(part.resources[0]);

        for (node, _) in after.iter().filter(|it| part.is_newly_promoted(it.0)) {
            if restarted.contains(node) {
                changes.push((Kind::RestartsPromoted, self.place(node)));
            } else if !(is_restored && self.ran_on(part, node)) {
                changes.push((Kind::Promoted, self.place(node)));
            }
        }

        let only_in = |one: &[Location<'r>], other: &[Location<'r>], is_expected_here: bool| {
            let nodes = one
                .iter()
                .map(|it| it.0)
                .filter(|node| other.iter().all(|it| it.0 != *node))
                .filter(|node| !(is_expected_here && *node == here));
            nodes.collect::<Vec<_>>()
        };
        let is_lost = matches!(event.event, EventKind::NodeFails | EventKind::NodeStandby)
            || event.reaction == Reaction::Standby
            || (event.lost_remote.is_none()
                && (!event.fenced_by.is_empty() || event.not_fenced.is_some()));
        let ran_here = self.ran_on(part, here);
        changes.extend(self.on_nodes(Kind::Stops, only_in(before, after, is_lost)));
        changes.extend(self.on_nodes(Kind::Starts, only_in(after, before, ran_here)));
        if ran_here && after.iter().all(|it| it.0 != here) {
            changes.push((Kind::DoesNotReturn, Place::Affected));
        }
        changes
    }

    /// Returns the restarts of a primitive that ends up on the same node.
    fn restarts(
        &self,
        result: &'r PlayedEvent,
        part: &ServicePart<'_, 'r>,
        resource: &str,
    ) -> Vec<Change<'r>> {
        let mut nodes = result.restarted_nodes(resource);
        nodes.retain(|node| !part.is_newly_promoted(node));
        if nodes.is_empty() || (!part.service.is_clone && part.before != part.after) {
            return Vec::new();
        }

        let mut restarts = result.restarts.iter().filter(|it| it.resource == resource);
        match restarts.find_map(|it| it.via.as_deref()) {
            Some(via) => vec![(Kind::Detours, self.place(via))],
            None if part.service.is_clone => self.on_nodes(Kind::Restarts, nodes),
            None if self.is_failing(part) && !self.event.event.is_variant() => {
                vec![(Kind::StaysDown, Place::Unnamed)]
            }
            None => vec![(Kind::Restarts, Place::Unnamed)],
        }
    }

    /// Returns the effect for a group that keeps running without its failed member.
    fn remaining_group(&self, after: &Locations<'_>) -> Option<Effect<'r>> {
        let group = self.failing.filter(|it| !it.is_clone)?;
        let node = self.event.affected_node();
        let is_stopped = after.get(self.event.subject.as_deref()?).is_empty();
        (is_stopped && after.runs_on(group.resources.first()?, node)).then_some(Effect {
            kind: Kind::GroupStays,
            place: Place::Node(node),
            resource: &group.name,
        })
    }
}
