//! Why a resource runs where it runs: the parts of its scores.

mod answer;
mod blocked;
mod names;
mod reasons;
mod words;

use answer::Answer;
pub(super) use blocked::remark;
use reasons::Reasons;
pub(super) use words::in_brackets;

use super::Drill;
use super::model::{Kind, Plan};
use super::outcome::{Event, NodeScore, NotKnown, Possibility, ScorePart};
use super::scheduler::trace::watched::Watched;
use super::state::NodeState;
use super::what_if::alternatives::alternatives;
use crate::value::Score;

impl<'v> Drill<'v, '_> {
    /// How much a resource is drawn to each node after an event, and by what: why it runs where it runs.
    ///
    /// Of a group these are the scores of its first member, of a clone those of its instances, and of a promotable clone those
    /// that decide which instance is promoted.
    pub fn why(
        &self,
        event: &Event<'v>,
        resource: &str,
    ) -> Result<Vec<NodeScore<'v>>, NotKnown<'v>> {
        self.why_in(None, event, resource)
    }

    /// The same for one of the other results of the event; without one, for that of the assumed promotion scores.
    pub fn why_in(
        &self,
        result: Option<&Possibility<'v>>,
        event: &Event<'v>,
        resource: &str,
    ) -> Result<Vec<NodeScore<'v>>, NotKnown<'v>> {
        let assumed = result.map(|it| it.assumed).unwrap_or_default();
        let plan = self.plan.as_ref().map_err(Clone::clone)?;
        let units: Vec<usize> = (0..plan.units.len())
            .filter(|at| plan.units[*at].id == resource)
            .flat_map(|at| deciding(plan, at))
            .collect();
        if units.is_empty() {
            return Err(NotKnown {
                reason: format!("there is no resource `{resource}`"),
                span: None,
                resource: None,
            });
        }
        let watched = Watched::new(plan, units);
        let after = self.after_if(plan, event, &watched, assumed)?;
        let answer = Answer {
            plan,
            after: &after,
            reasons: Reasons::new(plan, &after.decision, &watched),
            units: &watched.asked,
            resource,
            choices: alternatives(plan, &after.now, &self.other_endings(plan, event, &after)),
            restarted: after.log.restarted(plan, &after.now),
        };
        let is_connected = |node: usize| {
            let connection = plan.nodes[node].connection;
            connection.is_none_or(|it| after.decision.nodes[it].is_some())
        };
        let score = |node: usize| match after.now.nodes[node] {
            NodeState::Up if !is_connected(node) => {
                Some(absent(plan, node, "the remote node is not connected"))
            }
            NodeState::Up => answer.for_node(node),
            NodeState::Standby if plan.nodes[node].in_maintenance => {
                Some(absent(plan, node, "the node is in maintenance mode"))
            }
            NodeState::Standby => Some(absent(plan, node, "the node is in standby")),
            NodeState::Down => Some(absent(plan, node, "the node is down")),
        };
        Ok((0..plan.nodes.len()).filter_map(score).collect())
    }
}

/// The primitives whose scores decide where a resource runs.
fn deciding(plan: &Plan<'_>, unit: usize) -> Vec<usize> {
    match &plan.units[unit].kind {
        Kind::Primitive => vec![unit],
        Kind::Group { members } => members.iter().take(1).copied().collect(),
        Kind::Clone { instances, .. } => {
            let instances = instances.iter();
            instances.flat_map(|it| deciding(plan, *it)).collect()
        }
    }
}

/// The score for a node that runs nothing, whatever draws the resource there.
fn absent<'v>(plan: &Plan<'v>, node: usize, reason: &str) -> NodeScore<'v> {
    let score = Score::MINUS_INFINITY.number();
    NodeScore {
        node: plan.nodes[node].name,
        score,
        parts: vec![ScorePart {
            words: reason.to_owned(),
            score,
            span: None,
            through: None,
            follows: None,
        }],
    }
}
