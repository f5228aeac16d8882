//! Describes why an instance cannot start or be promoted on its assigned node.

use super::phrases::ReasonFormatter;
use crate::cib::Attr;
use crate::cluster::OrderAction;
use crate::simulation::drill::outcome::{ScorePart, parenthesized_names, remark};
use crate::simulation::drill::transition::Blocker;

use crate::value::Role;

impl<'v> ReasonFormatter<'_, 'v> {
    /// Describes what blocks the start or promotion of an instance on its assigned node.
    pub(super) fn describe_blocker(&self, blocker: Blocker) -> ScorePart<'v> {
        match blocker {
            Blocker::Ordering(at) => self.describe_blocking_ordering(at),
            Blocker::Colocation(at) => self.describe_blocking_colocation(at),
            Blocker::Connection => remark("the connection to the node does not start", None, None),
            Blocker::Container(first) => {
                let name = self.name(first);
                remark(
                    &format!("it needs `{name}`, which does not start"),
                    None,
                    Some(name),
                )
            }
            Blocker::Quorum => remark("the cluster has no quorum", None, None),
        }
    }

    fn describe_blocking_ordering(&self, at: usize) -> ScorePart<'v> {
        let order = &self.model.orderings[at];
        let first = order.first.iter().find(|(_, action)| action.is_upward());
        let first = first.map(|(unit, action)| (self.name(*unit), *action));
        let Some((first, action)) = first else {
            return remark("an order keeps it from starting", None, None);
        };

        let id = order.order.id.as_ref();
        let does = match action {
            OrderAction::Promote => "has to be promoted first, and is not",
            _ => "has to start first, and does not",
        };
        let is_for_promotion = order.then_action == OrderAction::Promote;
        let words = format!(
            "{}`{first}` {does}{}",
            promotion_prefix(is_for_promotion),
            parenthesized_names(id.map(Attr::as_str).as_slice())
        );
        remark(&words, id.map(Attr::span), Some(first))
    }

    fn describe_blocking_colocation(&self, at: usize) -> ScorePart<'v> {
        let colocation = &self.model.colocations[at];
        let other = self.name(colocation.primary);
        let id = colocation.constraint.and_then(|it| it.id.as_ref());
        let with = if colocation.constraint.is_some() {
            "it must run with"
        } else {
            "its group has"
        };
        let does = if colocation.primary_role == Some(Role::Promoted) {
            "is not promoted"
        } else {
            "does not start"
        };
        let is_for_promotion = colocation.dependent_role == Some(Role::Promoted);
        let words = format!(
            "{}{with} `{other}`, which {does}{}",
            promotion_prefix(is_for_promotion),
            parenthesized_names(id.map(Attr::as_str).as_slice())
        );
        remark(&words, id.map(Attr::span), Some(other))
    }
}

fn promotion_prefix(is_for_promotion: bool) -> &'static str {
    if is_for_promotion {
        "it is not promoted: "
    } else {
        ""
    }
}
