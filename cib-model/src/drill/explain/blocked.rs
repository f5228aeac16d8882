//! Why nothing starts where the scores would have it, in words.

use super::words::{Words, in_brackets};
use crate::cib::Attr;
use crate::cluster::OrderAction;
use crate::drill::outcome::ScorePart;
use crate::drill::transition::Held;
use crate::text::Span;
use crate::value::Role;

impl<'v> Words<'_, 'v> {
    /// What keeps an instance from starting, or from being promoted, on the node that it got.
    pub(super) fn held(&self, held: Held) -> ScorePart<'v> {
        match held {
            Held::Order(at) => self.held_by_order(at),
            Held::Tie(at) => self.held_by_tie(at),
            Held::Connection => remark("the connection to the node does not start", None, None),
        }
    }

    fn held_by_order(&self, at: usize) -> ScorePart<'v> {
        let order = &self.plan.orders[at];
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
            prefix(is_for_promotion),
            in_brackets(id.map(Attr::as_str).as_slice())
        );
        remark(&words, id.map(Attr::span), Some(first))
    }

    fn held_by_tie(&self, at: usize) -> ScorePart<'v> {
        let tie = &self.plan.ties[at];
        let other = self.name(tie.primary);
        let id = tie.colocation.and_then(|it| it.id.as_ref());
        let with = if tie.colocation.is_some() {
            "it must run with"
        } else {
            "its group has"
        };
        let does = if tie.primary_role == Some(Role::Promoted) {
            "is not promoted"
        } else {
            "does not start"
        };
        let is_for_promotion = tie.dependent_role == Some(Role::Promoted);
        let words = format!(
            "{}{with} `{other}`, which {does}{}",
            prefix(is_for_promotion),
            in_brackets(id.map(Attr::as_str).as_slice())
        );
        remark(&words, id.map(Attr::span), Some(other))
    }
}

/// A part that adds nothing to the score.
pub(in crate::drill) fn remark<'v>(
    words: &str,
    span: Option<Span>,
    follows: Option<&'v str>,
) -> ScorePart<'v> {
    ScorePart {
        words: words.to_owned(),
        score: 0,
        span,
        through: follows,
        follows,
    }
}

fn prefix(is_for_promotion: bool) -> &'static str {
    if is_for_promotion {
        "it is not promoted: "
    } else {
        ""
    }
}
