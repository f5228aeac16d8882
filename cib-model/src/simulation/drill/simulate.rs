//! Simulates one event and assembles its [`Outcome`].

use super::assumptions::Assumptions;
use super::harm::Judge;
use super::model::Model;
use super::on_fail::Recovery;
use super::outcome::{Event, Harm, HarmKind, NotKnown, Outcome, Placement, Possibility, Restart};
use super::simulator::Drill;
use super::simulator::events::fenced_remote;
use super::simulator::placement::placement;
use super::state::ClusterState;
use super::transition::Settled;
use super::transition::restart_cause::RestartCause;
use super::what_if::alternatives;
use crate::cluster::FencingVerdict;

impl<'v> Drill<'v, '_> {
    /// Simulates an event and returns its outcome.
    pub fn simulate(&self, event: &Event<'v>) -> Outcome<'v> {
        let mut outcome = self.immediate_reaction(event);
        outcome.after = self.complete_outcome(event, &mut outcome);
        outcome
    }

    /// Returns the placement and the harms after an event, without trying other promotion scores.
    pub(crate) fn assumed_result(
        &self,
        event: &Event<'v>,
    ) -> Result<(Placement<'v>, Vec<Harm<'v>>), NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        let after = self.settled_after(model, event)?;
        let harms = self.harms_in(model, event, Assumptions::default(), &after);
        Ok((placement(model, &after.state), harms))
    }

    /// Returns the harms of one kind that an event does whatever the promotion scores are.
    pub fn certain_harms(
        &self,
        event: &Event<'v>,
        kind: HarmKind,
    ) -> Result<Vec<Harm<'v>>, NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        let after = self.settled_after(model, event)?;
        let mut harms = self.harms_in(model, event, Assumptions::default(), &after);
        harms.retain(|harm| harm.kind == kind);
        if harms.is_empty() || is_always_certain(event) {
            return Ok(harms);
        }

        for (assumptions, other) in self.what_if_results(model, event, &after) {
            let others = self.harms_in(model, event, assumptions, &other);
            harms.retain(|harm| {
                others
                    .iter()
                    .any(|it| it.kind == kind && it.subject == harm.subject)
            });
        }
        Ok(harms)
    }

    fn harms_in(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
        assumptions: Assumptions,
        after: &Settled<'v>,
    ) -> Vec<Harm<'v>> {
        let judge = Judge {
            drill: self,
            model,
            event,
            after,
            unforced: &self.avoidable_moves(model, event, assumptions, after),
        };
        judge.harms()
    }

    /// Returns whether the cluster has resources, but manages none, as in maintenance mode. It then fences no node.
    pub fn manages_nothing(&self) -> bool {
        let Ok(model) = &self.model else { return false };
        let manages_any = match self.initial_state() {
            Ok(state) => state.manages_any(model),
            Err(_) => ClusterState::cold_start(model).manages_any(model),
        };
        !model.units.is_empty() && !manages_any
    }

    /// Returns whether the cluster manages every instance of a primitive.
    pub(crate) fn manages(&self, id: &str) -> bool {
        let (Ok(model), Ok(state)) = (&self.model, self.initial_state()) else {
            return false;
        };
        model
            .instances_of(id)
            .iter()
            .all(|it| state.is_managed(model, *it))
    }

    /// Returns an outcome with only the immediate reaction to an event, such as fencing, before any resource is
    /// assigned.
    fn immediate_reaction(&self, event: &Event<'v>) -> Outcome<'v> {
        let reaction = self.reaction(event).and_then(Result::ok);
        let recovery = reaction.map(|it| it.recovery);
        let to_fence = match (event, recovery) {
            (Event::NodeFails(name), _) if self.model.is_ok() => Some(*name),
            (_, Some(Recovery::Fence)) => event.failing_resource().map(|(.., node)| node),
            (_, Some(Recovery::Stay | Recovery::Block)) => None,
            _ => self.model.as_ref().ok().and_then(|model| {
                let (unit, _) = self.failing_instance(event)?;
                Some(model.nodes[fenced_remote(model, &model.units[unit])?].name)
            }),
        };
        Outcome {
            before: match (&self.model, self.initial_state()) {
                (Ok(model), Ok(initial_state)) if *event != Event::Start => {
                    placement(model, initial_state)
                }
                _ => Placement::default(),
            },
            restarted: Vec::new(),
            restarts: Vec::new(),
            unforced: Vec::new(),
            migrated: Vec::new(),
            alternatives: Vec::new(),
            after: Ok(Placement::default()),
            doubt: None,
            otherwise: Vec::new(),
            fenced_by: self.fence_devices_for(to_fence.filter(|_| !self.manages_nothing())),
            is_left_alone: matches!(recovery, Some(Recovery::Stay | Recovery::Block)),
            is_standby_forced: recovery == Some(Recovery::Standby),
            to_fence,
            is_at_once: reaction.is_some_and(|it| it.is_at_once),
            harms: Vec::new(),
            variants: Vec::new(),
        }
    }

    /// Returns the placement after an event, and adds the restarts, avoidable moves and alternative results to
    /// `outcome`.
    fn complete_outcome(
        &self,
        event: &Event<'v>,
        outcome: &mut Outcome<'v>,
    ) -> Result<Placement<'v>, NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        let after = self.settled_after(model, event)?;
        let others = self.what_if_results(model, event, &after);
        outcome.alternatives = alternatives::alternatives(model, &after.state, &others);
        if !others.is_empty() && !is_always_certain(event) {
            let doubt = alternatives::uncertainty_reason(model, &after.state, &others);
            let blamed = doubt
                .resource
                .and_then(|it| self.cluster.resolved(self.cluster.resource(it)?));
            outcome.doubt = Some(doubt);
            let only_preference_matters = alternatives::only_preference_matters(&others);
            let others = others.iter().map(|(assumptions, other)| {
                let unforced = self.avoidable_moves(model, event, *assumptions, other);
                Possibility {
                    scores: assumptions
                        .agent_scores
                        .filter(|_| !only_preference_matters)
                        .map(|it| it.describe(|node| model.nodes[node].name)),
                    is_default: assumptions
                        .agent_scores
                        .zip(blamed)
                        .is_some_and(|(scores, primitive)| scores.are_default_for(primitive)),
                    assumptions: *assumptions,
                    before: match event {
                        Event::NodeReturns(_) => {
                            placement(model, &other.state.with_running(other.log.first.clone()))
                        }
                        _ => outcome.before.clone(),
                    },
                    after: placement(model, &other.state),
                    restarts: restarts(model, other),
                    harms: Judge {
                        drill: self,
                        model,
                        event,
                        after: other,
                        unforced: &unforced,
                    }
                    .harms(),
                    unforced,
                    migrated: self.migrated(other),
                }
            });
            outcome.otherwise = others.collect();
        }
        outcome.unforced = self.avoidable_moves(model, event, Assumptions::default(), &after);
        let judge = Judge {
            drill: self,
            model,
            event,
            after: &after,
            unforced: &outcome.unforced,
        };
        (outcome.harms, outcome.variants) = (judge.harms(), judge.variants());
        outcome.migrated = self.migrated(&after);
        outcome.restarts = restarts(model, &after);
        outcome.restarted = outcome.restarts.iter().map(|it| it.resource).collect();
        outcome.restarted.dedup();
        Ok(placement(model, &after.state))
    }

    /// Returns the primitives whose live migration works. Pacemaker also tries it with an agent that lacks the actions.
    fn migrated(&self, after: &Settled<'v>) -> Vec<&'v str> {
        let can_migrate = |id: &&str| {
            let resource = self.cluster.resource(id);
            let Some(primitive) = resource.and_then(|it| self.cluster.resolved(it)) else {
                return false;
            };
            primitive.class() == "ocf"
                && primitive
                    .known_agent()
                    .is_none_or(|agent| agent.can("migrate_to") && agent.can("migrate_from"))
        };
        after.log.migrated().filter(can_migrate).collect()
    }

    /// Returns the fence devices that Pacemaker would try first for a node.
    fn fence_devices_for(&self, node: Option<&'v str>) -> Vec<&'v str> {
        let Some(node) = node.and_then(|it| self.cluster.node(it)) else {
            return Vec::new();
        };
        let fencing = self.cluster.fencing_of(node);
        let devices = match fencing.verdict {
            FencingVerdict::Covered => fencing.tried_first().unwrap_or_default(),
            // Only the agent knows the targets of such a device, as with a shared disk. The drill assumes that fencing
            // works, so a sole candidate must be the one that fences.
            FencingVerdict::Undecided => fencing.assumed_first_devices(),
            _ => Vec::new(),
        };
        let is_clear = fencing.verdict == FencingVerdict::Covered || devices.len() == 1;
        let devices = devices.into_iter().filter(|_| is_clear);
        devices.map(|device| device.name).collect()
    }
}

/// `Start` is never reported as uncertain, because all other events need it as their baseline.
fn is_always_certain(event: &Event<'_>) -> bool {
    *event == Event::Start
}

fn restarts<'v>(model: &Model<'v>, after: &Settled<'v>) -> Vec<Restart<'v>> {
    let restarted = after.log.restarted(model, &after.state).into_iter();
    let restarts = restarted.map(|(id, node, by)| Restart {
        via: after
            .log
            .intermediate_node(id, node)
            .map(|it| model.nodes[it].name),
        ..RestartCause::to_restart(by, model, (id, node))
    });
    restarts.collect()
}
