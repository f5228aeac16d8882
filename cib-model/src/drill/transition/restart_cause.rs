//! What makes others restart that could have stayed, in words.

use super::Again;
use crate::cib::Attr;
use crate::cluster::OrderAction;
use crate::drill::explain::{in_brackets, remark};
use crate::drill::model::{Kind, Plan};
use crate::drill::outcome::{Restart, ScorePart};
use crate::drill::state::Situation;
use crate::text::Span;

/// What starts or stops, so that others have to restart.
#[derive(Debug, Clone)]
pub(in crate::drill) struct Trigger {
    unit: usize,
    node: usize,
    does: Does,
    /// The orders from there to what restarts.
    orders: Vec<usize>,
    /// The clone to which it would not matter with `interleave`, because it is on another node.
    not_interleaved: Option<usize>,
}

#[derive(Debug, Clone, Copy)]
enum Does {
    Fail,
    Start,
    Promote,
    Stop,
    /// The instance goes to the node, and another one comes where it was.
    GiveWay,
    /// It goes to the node, and comes back when everything has settled.
    Leave,
}

impl Trigger {
    /// What is behind the restart of an instance. None if it has failed itself.
    pub(in crate::drill) fn new(
        plan: &Plan<'_>,
        (now, next): (&Situation, &Situation),
        restarts: &[Option<Again>],
        unit: usize,
    ) -> Option<Self> {
        let mut at = unit;
        let mut orders = Vec::new();
        let mut not_interleaved = None;
        // Whatever makes another restart was to start or stop before: the way never comes back.
        while let Some(Again::After { order, first }) = restarts[at] {
            if is_held_by_another_node(plan, next, order, (first, at)) {
                not_interleaved = Some(plan.orders[order].then);
            }
            orders.push(order);
            at = first;
        }
        orders.reverse();
        let old = now.running[at].map(|it| it.node);
        let new = next.running[at].map(|it| it.node);
        let Some(first) = orders.first().map(|it| &plan.orders[*it]) else {
            return Self::moved(plan, next, (unit, old?, new?));
        };
        let does = match first.then_action {
            _ if restarts[at].is_some() && old == new => Does::Fail,
            OrderAction::Stop => Does::Stop,
            _ if old == new => Does::Promote,
            _ => Does::Start,
        };
        let node = match does {
            Does::Fail | Does::Stop => old,
            Does::Start | Does::Promote | Does::GiveWay | Does::Leave => new,
        };
        Some(Self {
            unit: at,
            node: node?,
            does,
            orders,
            not_interleaved,
        })
    }

    /// An instance that moves, although it or another one runs there in the end.
    fn moved(
        plan: &Plan<'_>,
        next: &Situation,
        (unit, old, new): (usize, usize, usize),
    ) -> Option<Self> {
        let mut others = next.running.iter().zip(&plan.units);
        let is_replaced = others.any(|(running, other)| {
            other.id == plan.units[unit].id && running.is_some_and(|it| it.node == old)
        });
        let does = if is_replaced {
            Does::GiveWay
        } else {
            Does::Leave
        };
        (old != new).then(|| Self {
            unit,
            node: new,
            does,
            orders: Vec::new(),
            not_interleaved: None,
        })
    }

    /// The reason, to stand behind `it restarts, because`.
    fn words(&self, plan: &Plan<'_>) -> String {
        let does = match self.does {
            Does::Fail => "fails",
            Does::Start => "starts",
            Does::Promote => "is promoted",
            Does::Stop => "stops",
            Does::GiveWay => {
                let node = plan.nodes[self.node].name;
                return format!("its instance moves to {node} and another one takes its place");
            }
            Does::Leave => {
                let node = plan.nodes[self.node].name;
                return format!("Pacemaker first moves it to {node}, and then back");
            }
        };
        let ids = self.orders.iter();
        let ids = ids.filter_map(|it| plan.orders[*it].order.id.as_ref());
        let names: Vec<_> = ids.map(Attr::as_str).collect();
        let node = plan.nodes[self.node].name;
        let also = self.not_interleaved.map_or_else(String::new, |clone| {
            format!(" and `interleave` is off for `{}`", plan.units[clone].id)
        });
        let unit = self.name(plan);
        format!("`{unit}` {does} on {node}{also}{}", in_brackets(&names))
    }

    /// What the first order calls it, or the primitive that fails.
    fn name<'v>(&self, plan: &Plan<'v>) -> &'v str {
        let order = self
            .orders
            .first()
            .filter(|_| !matches!(self.does, Does::Fail));
        let mut first = order.into_iter().flat_map(|it| &plan.orders[*it].first);
        let named = first.find(|(unit, _)| plan.leaves(*unit).contains(&self.unit));
        named.map_or(plan.units[self.unit].id, |(unit, _)| plan.name_of(*unit))
    }

    /// The order that the restarted resource is in.
    fn span(&self, plan: &Plan<'_>) -> Option<Span> {
        let last = self.orders.last()?;
        plan.orders[*last].order.id.as_ref().map(Attr::span)
    }

    /// The same beside the scores of a resource that restarts.
    pub(in crate::drill) fn part<'v>(&self, plan: &Plan<'v>) -> ScorePart<'v> {
        let words = format!("it restarts, because {}", self.words(plan));
        remark(&words, self.span(plan), None)
    }

    pub(in crate::drill) fn restart<'v>(
        of: Option<&Self>,
        plan: &Plan<'v>,
        place: (&'v str, usize),
    ) -> Restart<'v> {
        Restart {
            resource: place.0,
            node: plan.nodes[place.1].name,
            reason: of.map(|it| it.words(plan)),
            via: None,
            span: of.and_then(|it| it.span(plan)),
        }
    }
}

/// Whether an order of clones makes an instance wait for one on another node.
fn is_held_by_another_node(
    plan: &Plan<'_>,
    next: &Situation,
    order: usize,
    (first, then): (usize, usize),
) -> bool {
    let is_interleaved = matches!(
        plan.units[plan.orders[order].then].kind,
        Kind::Primitive
            | Kind::Group { .. }
            | Kind::Clone {
                interleave: true,
                ..
            }
    );
    let node = |unit: usize| next.running[unit].map(|it| it.node);
    !is_interleaved && plan.clone_of(first).is_some() && node(first) != node(then)
}
