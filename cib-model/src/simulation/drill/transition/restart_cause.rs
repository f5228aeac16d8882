//! Finds and describes the root cause of a restart.

use super::RestartReason;
use crate::cib::Attr;
use crate::cluster::OrderAction;
use crate::simulation::drill::index::{NodeId, PerUnit, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::{
    HarmCause, Restart, ScorePart, parenthesized_names, remark,
};
use crate::simulation::drill::state::ClusterState;
use crate::text::Span;

/// The root cause of a restart: an action of one instance, and the orderings that propagate it.
#[derive(Debug, Clone)]
pub(in crate::simulation::drill) struct RestartCause {
    unit: UnitId,
    node: NodeId,
    action: CausingAction,
    /// The chain of orderings from the causing instance to the restarted one, as indexes of `Model::orderings`.
    orderings: Vec<usize>,
    /// The clone that would not have restarted with `interleave`, because the cause is on another node.
    not_interleaved: Option<UnitId>,
}

#[derive(Debug, Clone, Copy)]
enum CausingAction {
    Fail,
    Start,
    Promote,
    Stop,
    /// The instance moves to the node, and another instance takes its place.
    MoveAndBeReplaced,
    /// The instance moves to the node, and returns before the cluster settles.
    MoveAndReturn,
}

impl RestartCause {
    /// Traces the restart of an instance back to its root cause. Returns `None` if the instance itself failed.
    pub(in crate::simulation::drill) fn new(
        model: &Model<'_>,
        (state, next): (&ClusterState, &ClusterState),
        restarts: &PerUnit<Option<RestartReason>>,
        unit: UnitId,
    ) -> Option<Self> {
        let mut cause = unit;
        let mut orderings = Vec::new();
        let mut not_interleaved = None;
        // Orderings can form a cycle through a promotion, so the length of the chain is limited.
        for _ in 0..restarts.len() {
            cause = match restarts[cause] {
                Some(RestartReason::Ordered { order, first }) => {
                    if model.orderings[order].then_action != OrderAction::Stop
                        && waits_for_other_node(model, next, order, (first, cause))
                    {
                        not_interleaved = Some(model.orderings[order].then);
                    }
                    orderings.push(order);
                    first
                }
                Some(RestartReason::InGroup { first } | RestartReason::InContainer { first }) => {
                    first
                }
                _ => break,
            };
        }

        orderings.reverse();
        let old = state.running[cause].map(|it| it.node);
        let new = next.running[cause].map(|it| it.node);
        if cause == unit {
            return Self::from_move(model, next, (unit, old?, new?));
        }

        let action = match orderings.first().map(|it| model.orderings[*it].then_action) {
            _ if restarts[cause].is_some() && old == new => CausingAction::Fail,
            Some(OrderAction::Stop) => CausingAction::Stop,
            _ if old == new => CausingAction::Promote,
            _ => CausingAction::Start,
        };
        let node = match action {
            CausingAction::Fail | CausingAction::Stop => old,
            CausingAction::Start
            | CausingAction::Promote
            | CausingAction::MoveAndBeReplaced
            | CausingAction::MoveAndReturn => new,
        };
        Some(Self {
            unit: cause,
            node: node?,
            action,
            orderings,
            not_interleaved,
        })
    }

    /// Returns the cause for an instance that moves from `old` to `new`, or `None` if the node is the same.
    fn from_move(
        model: &Model<'_>,
        next: &ClusterState,
        (unit, old, new): (UnitId, NodeId, NodeId),
    ) -> Option<Self> {
        if old == new {
            return None;
        }

        let is_replaced = model
            .instances_of(model.units[unit].id)
            .iter()
            .any(|other| next.running[*other].is_some_and(|it| it.node == old));
        let action = if is_replaced {
            CausingAction::MoveAndBeReplaced
        } else {
            CausingAction::MoveAndReturn
        };
        Some(Self {
            unit,
            node: new,
            action,
            orderings: Vec::new(),
            not_interleaved: None,
        })
    }

    /// Describes the cause, phrased to follow `it restarts, because`.
    fn describe(&self, model: &Model<'_>) -> String {
        let action = match self.action {
            CausingAction::Fail => "fails",
            CausingAction::Start => "starts",
            CausingAction::Promote => "is promoted",
            CausingAction::Stop => "stops",
            CausingAction::MoveAndBeReplaced => {
                let node = model.nodes[self.node].name;
                return format!("its instance moves to {node} and another one takes its place");
            }
            CausingAction::MoveAndReturn => {
                let node = model.nodes[self.node].name;
                return format!("Pacemaker first moves it to {node}, and then back");
            }
        };
        let ids = self
            .orderings
            .iter()
            .filter_map(|it| model.orderings[*it].order.id.as_ref());
        let names: Vec<_> = ids.map(Attr::as_str).collect();
        let node = model.nodes[self.node].name;
        let also = self.not_interleaved.map_or_else(String::new, |clone| {
            format!(" and `interleave` is off for `{}`", model.units[clone].id)
        });
        let unit = self.name(model);
        format!(
            "`{unit}` {action} on {node}{also}{}",
            parenthesized_names(&names)
        )
    }

    /// Returns the name of the causing resource as the first ordering gives it, or the id of the failed primitive.
    fn name<'v>(&self, model: &Model<'v>) -> &'v str {
        let order = self
            .orderings
            .first()
            .filter(|_| !matches!(self.action, CausingAction::Fail));
        let mut first = order.into_iter().flat_map(|it| &model.orderings[*it].first);
        let named = first.find(|(unit, _)| model.leaves(*unit).contains(&self.unit));
        named.map_or(model.units[self.unit].id, |(unit, _)| {
            model.display_name(*unit)
        })
    }

    /// Returns the span of the order constraint that names the restarted resource.
    fn span(&self, model: &Model<'_>) -> Option<Span> {
        let last = self.orderings.last()?;
        model.orderings[*last].order.id.as_ref().map(Attr::span)
    }

    /// Returns the line that restarts the instance although it does not depend on the cause, if there is one.
    pub(in crate::simulation::drill) fn needless<'v>(
        &self,
        model: &Model<'v>,
    ) -> Option<(HarmCause<'v>, Option<Span>)> {
        let mut orderings = self.orderings.iter().map(|it| &model.orderings[*it]);
        let ordering = orderings.find(|ordering| {
            ordering.then_action == OrderAction::Stop || Some(ordering.then) == self.not_interleaved
        })?;
        let id = ordering.order.id.as_ref();
        let cause = match ordering.then_action {
            OrderAction::Stop => HarmCause::StopOrder(id.map_or("", Attr::as_str)),
            _ => HarmCause::NotInterleaved(model.units[ordering.then].id),
        };
        Some((cause, id.map(Attr::span)))
    }

    /// Returns the cause as a remark to show with the scores of the restarted resource.
    pub(in crate::simulation::drill) fn to_score_part<'v>(
        &self,
        model: &Model<'v>,
    ) -> ScorePart<'v> {
        let words = format!("it restarts, because {}", self.describe(model));
        remark(&words, self.span(model), None)
    }

    pub(in crate::simulation::drill) fn to_restart<'v>(
        cause: Option<&Self>,
        model: &Model<'v>,
        (resource, node): (&'v str, NodeId),
    ) -> Restart<'v> {
        Restart {
            resource,
            node: model.nodes[node].name,
            reason: cause.map(|it| it.describe(model)),
            via: None,
            span: cause.and_then(|it| it.span(model)),
        }
    }
}

/// Returns whether an ordering between non-interleaved clones makes an instance wait for one on another node.
fn waits_for_other_node(
    model: &Model<'_>,
    next: &ClusterState,
    order: usize,
    (first, then): (UnitId, UnitId),
) -> bool {
    let clone = model.orderings[order].then;
    let node = |unit: UnitId| next.running[unit].map(|it| it.node);
    model.is_clone(clone)
        && !model.is_interleaved(clone)
        && model.clone_of(first).is_some()
        && node(first) != node(then)
}
