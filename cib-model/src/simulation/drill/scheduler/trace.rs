//! Records score changes and their causes, so that a placement can be explained.

pub(super) mod path;

use std::collections::BTreeMap;

use path::{PropagatedScore, PropagationLog};

use super::Scheduler;
use crate::cib::{Location, Ticket};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::scores::Scores;
use crate::value::Score;

/// Whether a scheduler run records its score changes. That takes longer, and changes no assignment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum Tracing {
    Off,
    On,
}

/// The cause of a score change.
#[derive(Debug, Clone, Copy)]
pub(in crate::simulation::drill) enum Cause<'v> {
    /// A location constraint.
    Location(Option<&'v Location<'v>>),
    /// A location rule that tests a node attribute, and the resource that would set the attribute if it ran on the
    /// node.
    Attribute(Option<&'v Location<'v>>, UnitId),
    /// The resource is already running on the node.
    Stickiness,
    /// The resource is running on the node, but its stickiness is 0.
    NoStickiness,
    /// The resource has failed on the node, and is banned from it.
    Failed,
    /// The resource has failed on the node, but may restart there without limit.
    FailedAndRetried,
    /// `resource-discovery="exclusive"` limits the resource to other nodes.
    Exclusive,
    /// `target-role` or `on-fail` keeps the resource stopped.
    Stopped,
    /// The resource is not managed, and stays where it runs.
    Unmanaged,
    /// The `#health` attributes of the node.
    Health,
    /// `shutdown-lock` keeps the resource for the given node, which was shut down.
    Locked(NodeId),
    /// The resource is active on several nodes, and `multiple-active` stops it.
    MultipleActive,
    /// The cluster is opt-in (`symmetric-cluster="false"`), and no constraint allows the node.
    NotOptedIn,
    /// The resource cannot run on a remote node.
    Remote,
    /// The clone is banned from the node, or already has the maximum number of instances there.
    InstanceLimit,
    /// The promotion score that the agent set on the node.
    Promotion,
    /// The instance cannot be promoted.
    NotPromotable,
    /// The node lacks the utilization capacity for the resource.
    Capacity,
    /// The resource needs a ticket that is not granted.
    Ticket(&'v Ticket<'v>),
    /// The colocation with this index, whose primary is already assigned.
    Colocation(usize),
    /// A score propagated from a colocated resource.
    Propagated(PropagatedScore),
    /// The given node has the same score, and won the tie-break.
    LostTieBreak(NodeId, TieBreaker),
}

/// The criterion that decided between two nodes with the same score.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum TieBreaker {
    /// The resource already runs on the chosen node.
    Current,
    /// The chosen node has more free capacity.
    FreeCapacity,
    /// The chosen node had fewer resources assigned.
    Load,
    /// The chosen node sorts first by name.
    Name,
}

/// One recorded change to the score of a resource on a node.
#[derive(Debug, Clone, Copy)]
pub(in crate::simulation::drill) struct ScoreChange<'v> {
    pub(in crate::simulation::drill) unit: UnitId,
    pub(in crate::simulation::drill) node: NodeId,
    pub(in crate::simulation::drill) score: Score,
    pub(in crate::simulation::drill) cause: Cause<'v>,
}

/// The score changes recorded during one scheduler run.
#[derive(Debug, Default)]
pub(in crate::simulation::drill) struct ScoreTrace<'v> {
    /// Changes to node scores.
    pub(in crate::simulation::drill) placing: Vec<ScoreChange<'v>>,
    /// Changes to promotion priorities.
    pub(in crate::simulation::drill) promoting: Vec<ScoreChange<'v>>,
    /// The final promotion priorities, keyed by instance and node.
    pub(in crate::simulation::drill) promotion: BTreeMap<(UnitId, NodeId), Score>,
    pub(in crate::simulation::drill) propagation_log: PropagationLog,
}

impl<'v> Scheduler<'_, 'v> {
    pub(super) fn is_traced(&self) -> bool {
        self.tracing == Tracing::On
    }

    /// Returns a copy of a resource's scores for [`Self::record_changes`], or `None` without tracing.
    pub(super) fn snapshot_scores(&self, unit: UnitId) -> Option<Scores> {
        self.is_traced().then(|| self.scores[unit].clone())
    }

    /// Records each score that differs from the snapshot `before`, with its cause.
    #[expect(
        clippy::needless_pass_by_value,
        reason = "nobody needs the old scores any more"
    )]
    pub(super) fn record_changes(
        &mut self,
        unit: UnitId,
        before: Option<Scores>,
        cause: Cause<'v>,
    ) {
        for (node, old) in before.iter().flat_map(Scores::entries) {
            let new = self.scores[unit][node].unwrap_or(old);
            if new != old {
                self.trace.placing.push(ScoreChange {
                    unit,
                    node,
                    score: difference(old, new),
                    cause,
                });
            }
        }
    }

    /// Records a cause that does not change the score of the node.
    pub(super) fn record_remark(&mut self, unit: UnitId, node: NodeId, cause: Cause<'v>) {
        if self.is_traced() {
            self.trace.placing.push(ScoreChange {
                unit,
                node,
                score: Score::ZERO,
                cause,
            });
        }
    }

    /// Records the scores that were just propagated to a resource.
    pub(super) fn record_propagated_scores(&mut self, unit: UnitId) {
        let propagated_scores = self.trace.propagation_log.end().into_iter();
        let trace = propagated_scores.map(|(node, score, propagated)| ScoreChange {
            unit,
            node,
            score,
            cause: Cause::Propagated(propagated),
        });
        self.trace.placing.extend(trace);
    }

    /// Records a change to the promotion priority of an instance on its node.
    pub(super) fn record_promotion_change(
        &mut self,
        (instance, node): (UnitId, NodeId),
        score: Score,
        cause: Cause<'v>,
    ) {
        if self.is_traced() {
            self.trace.promoting.push(ScoreChange {
                unit: instance,
                node,
                score,
                cause,
            });
        }
    }

    /// Records the scores that were just propagated to the instances eligible for promotion.
    pub(super) fn record_propagated_priorities(
        &mut self,
        candidates: &[(UnitId, Option<NodeId>, Score)],
    ) {
        for (node, score, propagated) in self.trace.propagation_log.end() {
            let may =
                |it: &&(UnitId, Option<NodeId>, Score)| it.1 == Some(node) && it.2 >= Score::ZERO;
            for (instance, ..) in candidates.iter().filter(may) {
                self.record_promotion_change(
                    (*instance, node),
                    score,
                    Cause::Propagated(propagated),
                );
            }
        }
    }

    /// Records the final promotion priority of an instance.
    pub(super) fn record_final_priority(&mut self, place: (UnitId, NodeId), score: Score) {
        if self.is_traced() {
            self.trace.promotion.insert(place, score);
        }
    }

    /// Discards the records of a resource and its descendants from index `since` onwards, before it is assigned again.
    pub(super) fn discard_records(&mut self, unit: UnitId, since: usize) {
        if self.trace.placing.len() > since {
            let mut later = self.trace.placing.split_off(since);
            later.retain(|change| change.unit != unit);
            self.trace.placing.append(&mut later);
            for child in self.model.children(unit) {
                self.discard_records(*child, since);
            }
        }
    }
}

/// Returns the change from `old` to `new`. If `new` is infinite, the change is that infinity, regardless of `old`.
pub(super) fn difference(old: Score, new: Score) -> Score {
    if new.is_ban() || new == Score::INFINITY {
        new
    } else {
        Score::new(i64::from(new.number()) - i64::from(old.number()))
    }
}
