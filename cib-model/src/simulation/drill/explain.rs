//! Explains the placement of a resource by breaking its node scores down into parts.

mod answer;
mod blocked;
mod names;
mod phrases;
mod reasons;

use answer::Explainer;

use reasons::Reasons;

use super::assumptions::Assumptions;
use super::index::{NodeId, UnitId};
use super::model::{Model, UnitKind};
use super::outcome::{Event, NodeScore, NotKnown, Possibility, ScorePart, remark};
use super::scheduler::trace::selection::TracedResources;
use super::simulator::Drill;
use super::state::NodeState;
use super::what_if::alternatives::alternatives;
use crate::value::Score;

impl<'v> Drill<'v, '_> {
    /// Explains the placement of a resource after an event: returns its score on each node, with the parts of that
    /// score.
    ///
    /// For a group, these are the scores of its first member; for a clone, those of its instances; for a promotable
    /// clone, those that decide which instance is promoted.
    pub fn why(
        &self,
        event: &Event<'v>,
        resource: &str,
    ) -> Result<Vec<NodeScore<'v>>, NotKnown<'v>> {
        self.why_in(None, event, resource)
    }

    /// Like [`Drill::why`], but explains one of the alternative results in
    /// [`Outcome::otherwise`](super::Outcome::otherwise). `None` selects the result with the assumed promotion scores.
    pub fn why_in(
        &self,
        result: Option<&Possibility<'v>>,
        event: &Event<'v>,
        resource: &str,
    ) -> Result<Vec<NodeScore<'v>>, NotKnown<'v>> {
        let assumptions = result.map(|it| it.assumptions).unwrap_or_default();
        self.explain_scores(assumptions, event, resource, true)
    }

    /// Explains the scores of a resource. `with_choices` also tries other promotion scores, which takes much longer.
    pub(super) fn explain_scores(
        &self,
        assumptions: Assumptions,
        event: &Event<'v>,
        resource: &str,
        with_choices: bool,
    ) -> Result<Vec<NodeScore<'v>>, NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        let units: Vec<UnitId> = model
            .units
            .ids()
            .filter(|at| model.units[*at].id == resource)
            .flat_map(|at| deciding_primitives(model, at))
            .collect();
        if units.is_empty() {
            return Err(NotKnown::new(format!("there is no resource `{resource}`")));
        }

        let traced = TracedResources::new(model, units);
        let after = self.simulate_with(model, event, &traced, assumptions)?;
        let others = if with_choices {
            self.what_if_results(model, event, &after)
        } else {
            Vec::new()
        };
        let explainer = Explainer {
            model,
            after: &after,
            reasons: Reasons::new(model, &after.decision, &traced),
            units: &traced.queried,
            resource,
            choices: alternatives(model, &after.state, &others),
            restarted: after.log.restarted(model, &after.state),
        };
        let is_connected = |node: NodeId| {
            let needed = [model.nodes[node].connection, model.nodes[node].container];
            needed
                .into_iter()
                .flatten()
                .all(|it| after.decision.nodes[it].is_some())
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
            let mut units = traced.queried.iter();
            units.any(|it| model.runs_in_bundle(*it) == model.is_bundle_node(*node))
        });
        Ok(nodes.filter_map(score).collect())
    }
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
