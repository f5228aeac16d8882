//! Judges the result of an event. The lint, the drill's report and `diff` all use this judgement.

mod causes;

use std::cell::LazyCell;

use super::index::{NodeId, PerUnit, UnitId};
use super::judgement::{self, Shortfall, configured_role};
use super::model::Model;
use super::on_fail::{Reaction, Recovery};
use super::outcome::{Event, Harm, HarmCause, HarmKind, InstanceRole};
use super::simulator::Drill;
use super::state::{ClusterState, FencingCause, Running};
use super::transition::Settled;
use crate::cluster::ResolvedPrimitive;
use crate::text::sort::StableSort as _;
use crate::value::Score;

/// One result of an event, with all that is needed to judge it.
pub(super) struct Judge<'d, 'v, 'c> {
    pub(super) drill: &'d Drill<'v, 'c>,
    pub(super) model: &'d Model<'v>,
    pub(super) event: &'d Event<'v>,
    pub(super) after: &'d Settled<'v>,
    /// The primitives that moved, but would have stayed with any positive stickiness.
    pub(super) unforced: &'d [&'v str],
}

/// The machine and role of each running instance of a primitive.
type Locations = Vec<(NodeId, InstanceRole)>;

impl<'v> Judge<'_, 'v, '_> {
    /// Returns the harms, sorted by kind and subject.
    pub(super) fn harms(&self) -> Vec<Harm<'v>> {
        let mut harms = self.fenced_nodes();
        match (self.event, self.drill.initial_state()) {
            (Event::Start, _) => harms.extend(self.unstarted()),
            (Event::Now, _) | (_, Err(_)) => return Vec::new(),
            (_, Ok(before)) => {
                harms.extend(self.unrecovered());
                harms.extend(self.needless_restarts());
                harms.extend(self.displaced(before));
            }
        }
        harms.stable_sort_by_key(|it| (it.kind, it.subject));
        harms.dedup_by_key(|it| (it.kind, it.subject));
        harms
    }

    /// Returns the other failures of the same resource that can end differently from an [`Event::ResourceFails`].
    pub(super) fn variants(&self) -> Vec<Event<'v>> {
        let (
            &Event::ResourceFails {
                resource,
                instance,
                node,
            },
            Some((unit, running, reaction)),
        ) = (self.event, self.failure())
        else {
            return Vec::new();
        };

        let before = self.locations(&self.after.log.first, resource);
        let after = self.locations(&self.after.state.running, resource);
        let fails_over = after
            .iter()
            .any(|it| it.1 >= running.role && !before.contains(it));
        let options = self.model.units[unit].recovery;
        let keeps_failing = Event::ResourceKeepsFailing {
            resource,
            instance,
            node,
        };
        let stays = || {
            let reaction = self.drill.reaction(&keeps_failing).and_then(Result::ok);
            reaction.is_some_and(|reaction| {
                reaction.recovery == Recovery::Restart && !reaction.bans(&self.model.units[unit])
            })
        };
        let is_down = after.is_empty() && !self.model.units[unit].is_replica;
        let is_start_relevant = (is_down && reaction.recovery == Recovery::Restart)
            || (fails_over && options.failure_timeout.is_some());
        let stays = fails_over && self.is_service(resource) && stays();
        let start = is_start_relevant.then_some(Event::StartFailsOnce {
            resource,
            instance,
            node,
        });
        stays
            .then_some(keeps_failing)
            .into_iter()
            .chain(start)
            .collect()
    }

    /// Returns the failing instance, its state before the event, and the cluster's reaction.
    fn failure(&self) -> Option<(UnitId, Running, Reaction)> {
        let (unit, running) = self.drill.failing_instance(self.event)?;
        Some((unit, running, self.drill.reaction(self.event)?.ok()?))
    }

    /// Returns whether users need a primitive: it is configured, and no fence device.
    fn is_service(&self, id: &str) -> bool {
        let cluster = self.drill.cluster;
        let primitive = cluster.resource(id).and_then(|it| cluster.resolved(it));
        primitive
            .map(ResolvedPrimitive::class)
            .is_some_and(|it| it != "stonith")
    }

    fn locations(&self, running: &PerUnit<Option<Running>>, id: &str) -> Locations {
        let instances = self
            .model
            .instances_of(id)
            .iter()
            .filter_map(|it| running[*it]);
        instances
            .map(|it| (ClusterState::machine(running, self.model, it.node), it.role))
            .collect()
    }

    /// Returns the healthy nodes that are fenced: by `on-fail`, or because their remote connection cannot start.
    fn fenced_nodes(&self) -> Vec<Harm<'v>> {
        let failure = self.failure();
        let fenced = self.after.log.fenced.iter().filter_map(|(at, cause)| {
            let node = &self.model.nodes[*at];
            let harm = Harm::new(HarmKind::NodeFenced, node.name);
            match failure {
                Some((unit, ..)) if node.connection == Some(unit) => None,
                Some((_, running, reaction))
                    if reaction.recovery == Recovery::Fence && running.node == *at =>
                {
                    Some(harm.by_on_fail(reaction))
                }
                // Otherwise a guest only goes down with its machine.
                _ if node.container.is_some() => None,
                _ => (*cause == FencingCause::ConnectionLost).then_some(harm),
            }
        });
        fenced.collect()
    }

    /// Returns the services that a cold start should start or promote, but does not.
    fn unstarted(&self) -> impl Iterator<Item = Harm<'v>> {
        let model = self.model;
        model.primitives.iter().filter_map(move |(id, units)| {
            let expected_role = configured_role(model, *units.first()?);
            let kind = outage(
                expected_role,
                &self.locations(&self.after.state.running, id),
            )?;
            self.is_service(id).then(|| Harm::new(kind, id))
        })
    }

    /// Returns the harm if the cluster does not complete the recovery of the failing resource.
    fn unrecovered(&self) -> Option<Harm<'v>> {
        let (index, running, reaction) = self.failure()?;
        let unit = &self.model.units[index];
        let after = self.locations(&self.after.state.running, unit.id);
        let machine = ClusterState::machine(&self.after.log.first, self.model, running.node);
        let is_lasting = unit.recovery.failure_timeout.is_none();
        let cleanup = Harm::new(HarmKind::NeedsCleanup, unit.id);
        match (reaction.recovery, self.event) {
            _ if !unit.is_managed => None,
            (Recovery::Block, _) => Some(cleanup.by_on_fail(reaction)),
            (Recovery::Stop | Recovery::Standby, _) if is_lasting => {
                Some(cleanup.by_on_fail(reaction))
            }
            (Recovery::Restart, Event::StartFailsOnce { .. }) => (is_lasting && after.is_empty())
                .then(|| self.drill.by_setting(cleanup, unit.id, "failure-timeout")),
            (Recovery::Restart, Event::FailsOnce { .. }) => None,
            (Recovery::Restart, _)
                if !reaction.bans(unit) && after.iter().any(|it| it.0 == machine) =>
            {
                let harm = Harm::new(HarmKind::NeverMoves, unit.id);
                Some(self.drill.by_setting(harm, unit.id, "migration-threshold"))
            }
            _ => None,
        }
    }

    /// Returns the restarts in place that only a stop order or a missing `interleave` causes, and the moves to another
    /// node and back.
    fn needless_restarts(&self) -> impl Iterator<Item = Harm<'v>> {
        let log = &self.after.log;
        let restarted = log.restarted(self.model, &self.after.state).into_iter();
        restarted
            .filter(|(id, ..)| self.is_service(id))
            .filter_map(|(id, node, cause)| {
                if matches!(self.event, Event::StartFailsOnce { resource, .. } if *resource == id) {
                    let harm = log
                        .intermediate_node(id, node)
                        .map(|_| Harm::new(HarmKind::MovesAgain, id));
                    return harm.map(|it| self.drill.by_setting(it, id, "failure-timeout"));
                }

                let (cause, span) = cause?.needless(self.model)?;
                Some(Harm {
                    cause: Some(cause),
                    span,
                    ..Harm::new(HarmKind::Interrupted, id)
                })
            })
    }

    /// Returns whether a primitive belongs to SAP's ERS, and leaves the node of the instance whose locks it copies.
    fn is_replicator_moving_away(&self, unit: UnitId) -> bool {
        let model = self.model;
        let cluster = self.drill.cluster;
        let top = model.units[unit].parent.unwrap_or(unit);
        let old_node = self.after.log.first[unit].map(|running| running.node);
        let avoids_partner = || {
            model.colocations.iter().any(|colocation| {
                (colocation.dependent == top
                    || model.units[colocation.dependent].parent == Some(top))
                    && colocation.score < Score::ZERO
                    && self.after.state.node_of(model, colocation.primary) == old_node
            })
        };
        let instance_name = |leaf: &UnitId| {
            cluster
                .resolved(cluster.resource(model.units[*leaf].id)?)?
                .parameter("InstanceName")
        };
        model
            .leaves(top)
            .iter()
            .filter_map(instance_name)
            .any(|name| name.value.as_str().contains("_ERS"))
            && avoids_partner()
    }

    /// Returns whether a primitive is the connection to the remote node that has failed, and stays stopped only for its
    /// `reconnect_interval`. The services of that node are judged on their own.
    fn waits_for_failed_node(&self, unit: UnitId) -> bool {
        let connection = &self.model.units[unit];
        if !connection.recovery.waits_to_reconnect {
            return false;
        }

        match self.event {
            Event::NodeFails(node) => connection.connects_to == self.model.node_index(node),
            _ => self.failure().is_some_and(|(failing, _, reaction)| {
                failing == unit && reaction.recovery == Recovery::Restart
            }),
        }
    }

    /// Returns the services that are down, and those that leave a node although nothing that they need has failed.
    fn displaced(&self, initial: &ClusterState) -> Vec<Harm<'v>> {
        let model = self.model;
        let first = &self.after.log.first;
        let last = &self.after.state.running;
        let failure = self.failure();
        let is_affected = LazyCell::new(|| {
            let is_emptied = failure.is_some_and(|(.., it)| it.recovery == Recovery::Standby);
            let is_lost = |node: NodeId| {
                self.after.log.fenced.contains_key(&node)
                    || (!is_emptied && !self.after.state.is_up(node))
            };
            let on_lost_nodes = initial
                .running
                .indexed()
                .filter(|(_, it)| it.is_some_and(|it| is_lost(it.node)));
            let failed = on_lost_nodes
                .map(|(unit, _)| unit)
                .chain(failure.map(|(unit, ..)| unit));
            self.drill
                .dependents(model)
                .reached_from(model, initial, failed)
        });
        let loses_quorum = initial.no_quorum.is_none() && self.after.state.no_quorum.is_some();

        let mut harms = Vec::new();
        for (id, units) in &model.primitives {
            let is_same = |candidate: &UnitId| {
                last[*candidate] == first[*candidate]
                    && last[*candidate] == initial.running[*candidate]
                    && !model.units[*candidate].is_replica
            };
            if (!loses_quorum && units.iter().all(is_same))
                || !self.is_service(id)
                || self.waits_for_failed_node(units[0])
            {
                continue;
            }

            let before = self.locations(first, id);
            let mut after = self.locations(last, id);
            // Without quorum, a dead node is not fenced, so Pacemaker still lists its resources as started.
            if loses_quorum {
                after.retain(|(node, _)| self.after.state.is_online(*node));
            }

            let expected_role = self
                .locations(&initial.running, id)
                .iter()
                .map(|it| it.1)
                .max();
            // An unpromoted instance serves no user while another one is promoted.
            let serving = |it: &&(NodeId, InstanceRole)| Some(it.1) >= expected_role;
            let leaves = before.iter().filter(serving).any(|it| !after.contains(it));
            let unit = &model.units[units[0]];
            let kind = match (expected_role.and_then(|it| outage(it, &after)), self.event) {
                (Some(kind), _) => kind,
                // The connection to a remote node moves without an interruption.
                _ if !leaves || unit.connects_to.is_some() => continue,
                _ if self.is_replicator_moving_away(units[0]) => continue,
                (_, Event::NodeReturns(_)) => HarmKind::MovesAgain,
                _ if unit.allow_migrate || self.after.state.no_quorum.is_some() => continue,
                _ if self.unforced.contains(id) || !is_affected[units[0]] => HarmKind::Interrupted,
                _ => continue,
            };
            let harm = Harm::new(kind, id);
            harms.push(match failure {
                _ if loses_quorum && kind.is_outage() => Harm {
                    cause: Some(HarmCause::NoQuorum),
                    ..harm
                },
                Some((.., it)) if it.recovery == Recovery::Stop && kind.is_outage() => {
                    harm.by_on_fail(it)
                }
                _ if !kind.is_outage() && self.unforced.contains(id) => {
                    self.drill.by_setting(harm, id, "resource-stickiness")
                }
                Some((.., it)) if it.recovery == Recovery::Standby && !kind.is_outage() => {
                    harm.by_on_fail(it)
                }
                _ => harm,
            });
        }
        harms
    }
}

/// Returns the outage of a primitive that should have the role `expected_role`, if it has one.
fn outage(expected_role: InstanceRole, locations: &Locations) -> Option<HarmKind> {
    match judgement::outage(expected_role, locations)? {
        Shortfall::Unpromoted => Some(HarmKind::NotPromoted),
        _ => Some(HarmKind::RunsNowhere),
    }
}

impl<'v> Harm<'v> {
    fn new(kind: HarmKind, subject: &'v str) -> Self {
        Self {
            kind,
            subject,
            cause: None,
            span: None,
        }
    }

    fn by_on_fail(self, reaction: Reaction) -> Self {
        Self {
            cause: Some(HarmCause::Setting("on-fail")),
            span: reaction.span,
            ..self
        }
    }
}
