//! Explains the placement of a resource by breaking its node scores down into parts.

mod answer;
mod blocked;
mod names;
mod phrases;
mod reasons;

use std::cell::OnceCell;

use answer::NodeExplainer;
use reasons::{ChangeIndex, Reasons};

use super::assumptions::Assumptions;
use super::index::{NodeId, UnitId};
use super::model::{Model, UnitKind};
use super::outcome::{Alternative, Event, NodeScore, NotKnown, Possibility, ScorePart, remark};
use super::simulator::Drill;
use super::state::NodeState;
use super::transition::Settled;
use super::transition::restart_cause::RestartCause;
use super::transition::traced::deciding_transition;
use super::what_if::alternatives::alternatives;
use crate::text::hash::HashMap;
use crate::value::Score;

/// Explains the placement of any number of resources after one event. The first question simulates the event.
pub struct Explainer<'d, 'v, 'c> {
    drill: &'d Drill<'v, 'c>,
    event: Event<'v>,
    assumptions: Assumptions,
    units_by_id: OnceCell<HashMap<&'v str, Vec<UnitId>>>,
    simulation: OnceCell<Result<Simulation<'v>, NotKnown<'v>>>,
    /// The promotions that could go to another node with other promotion scores.
    choices: OnceCell<Vec<Alternative<'v>>>,
}

/// The traced result of an event.
struct Simulation<'v> {
    after: Settled<'v>,
    /// The score changes of each transition, once it has explained a resource.
    changes: Vec<OnceCell<ChangeIndex<'v>>>,
    /// The primitives that restarted in place, each with its node and the cause.
    restarted: Vec<(&'v str, NodeId, Option<RestartCause>)>,
}

impl<'v, 'c> Drill<'v, 'c> {
    /// Returns the explainer of an event. `result` selects one of the alternative results in
    /// [`Outcome::otherwise`](super::Outcome::otherwise), and `None` the one with the assumed promotion scores.
    pub fn explainer(
        &self,
        result: Option<&Possibility<'v>>,
        event: &Event<'v>,
    ) -> Explainer<'_, 'v, 'c> {
        Explainer {
            drill: self,
            event: event.clone(),
            assumptions: result.map_or_default(|it| it.assumptions),
            units_by_id: OnceCell::new(),
            simulation: OnceCell::new(),
            choices: OnceCell::new(),
        }
    }
}

impl<'v> Explainer<'_, 'v, '_> {
    /// Leaves out the remarks about other promotion scores, which take further simulations.
    pub(super) fn without_choices(self) -> Self {
        Self {
            choices: Vec::new().into(),
            ..self
        }
    }

    fn simulate(&self, model: &Model<'v>) -> Result<Simulation<'v>, NotKnown<'v>> {
        let state = self
            .drill
            .apply_event(model, &self.event, self.assumptions)?;
        let after = self.drill.settle_traced(model, &state)?;
        let restarted = after.log.restarted(model, &after.state).into_iter();
        Ok(Simulation {
            changes: after.traced.iter().map(|_| OnceCell::new()).collect(),
            restarted: restarted
                .map(|(id, node, cause)| (id, node, cause.cloned()))
                .collect(),
            after,
        })
    }

    fn choices(&self, model: &Model<'v>, after: &Settled<'v>) -> &[Alternative<'v>] {
        self.choices.get_or_init(|| {
            let others = self.drill.what_if_results(model, &self.event, after);
            alternatives(model, &after.state, &others)
        })
    }

    /// Returns the score of a resource on each node, with the parts of that score.
    ///
    /// For a group, these are the scores of its first member; for a clone, those of its instances; for a promotable
    /// clone, those that decide which instance is promoted.
    pub fn scores(&self, resource: &str) -> Result<Vec<NodeScore<'v>>, NotKnown<'v>> {
        let model = self.drill.model.as_ref().map_err(Clone::clone)?;
        let named = self
            .units_by_id
            .get_or_init(|| units_by_id(model))
            .get(resource);
        let named = named.into_iter().flatten();
        let units: Vec<_> = named
            .flat_map(|unit| deciding_primitives(model, *unit))
            .collect();
        if units.is_empty() {
            return Err(NotKnown::new(format!("there is no resource `{resource}`")));
        }

        let simulation = self.simulation.get_or_init(|| self.simulate(model));
        let Simulation {
            after,
            changes,
            restarted,
        } = simulation.as_ref().map_err(Clone::clone)?;
        let deciding = deciding_transition(&after.traced, &units);
        let transition = &after.traced[deciding];
        let decision = &transition.decision;
        let changes = changes[deciding].get_or_init(|| ChangeIndex::new(model, decision));
        let is_cloned = units.iter().any(|unit| model.clone_of(*unit).is_some());
        let explainer = NodeExplainer {
            model,
            after,
            transition,
            reasons: Reasons::new(model, decision, changes),
            units: &units,
            resource,
            choices: if is_cloned {
                self.choices(model, after)
            } else {
                &[]
            },
            restarted,
        };
        let is_connected = |node: NodeId| {
            let needed = [model.nodes[node].connection, model.nodes[node].container];
            needed
                .into_iter()
                .flatten()
                .all(|it| decision.nodes[it].is_some())
        };
        let score =
            |node: NodeId| match after.state.nodes[node] {
                NodeState::Up if !is_connected(node) => Some(unavailable_node_score(
                    model,
                    node,
                    "the remote node is not connected",
                )),
                NodeState::Up => explainer.explain_node(node),
                NodeState::Standby if model.nodes[node].in_maintenance => Some(
                    unavailable_node_score(model, node, "the node is in maintenance mode"),
                ),
                NodeState::Standby => Some(unavailable_node_score(
                    model,
                    node,
                    "the node is in standby",
                )),
                NodeState::Down => Some(unavailable_node_score(model, node, "the node is down")),
            };
        // A bundle's primitive runs only on bundle nodes, and nothing else does.
        let nodes = model.nodes.ids().filter(|node| {
            let mut deciding = units.iter();
            deciding.any(|it| model.runs_in_bundle(*it) == model.is_bundle_node(*node))
        });
        Ok(nodes.filter_map(score).collect())
    }
}

fn units_by_id<'v>(model: &Model<'v>) -> HashMap<&'v str, Vec<UnitId>> {
    let mut by_id = HashMap::<_, Vec<_>>::default();
    for (at, unit) in model.units.indexed() {
        by_id.entry(unit.id).or_default().push(at);
    }
    by_id
}

/// Returns the primitives whose scores decide where a resource runs.
fn deciding_primitives(model: &Model<'_>, unit: UnitId) -> Vec<UnitId> {
    match &model.units[unit].kind {
        UnitKind::Primitive => vec![unit],
        UnitKind::Group { members } => members.iter().take(1).copied().collect(),
        UnitKind::Clone { instances, .. } => {
            let instances = instances.iter();
            instances
                .flat_map(|it| deciding_primitives(model, *it))
                .collect()
        }
    }
}

/// Returns a `-INFINITY` score for a node that cannot run any resource, with `reason` as its only part.
fn unavailable_node_score<'v>(model: &Model<'v>, node: NodeId, reason: &str) -> NodeScore<'v> {
    let score = Score::MINUS_INFINITY.number();
    NodeScore {
        node: model.nodes[node].name,
        score,
        parts: vec![ScorePart {
            score,
            ..remark(reason, None, None)
        }],
    }
}
