//! The reasons for a score in words.

use super::reasons::Reason;
use crate::cib::Attr;
use crate::drill::model::{Most, Plan, Tie};
use crate::drill::outcome::ScorePart;
use crate::drill::scheduler::{Advantage, Cause, Decision};
use crate::value::{Role, Score};

/// More nodes are not listed.
const MOST_NODES: usize = 2;
/// More constraints are counted.
const MOST_NAMES: usize = 5;

/// Says the reasons for the scores of a resource.
pub(super) struct Words<'d, 'v> {
    pub(super) plan: &'d Plan<'v>,
    pub(super) decision: &'d Decision<'v>,
    /// The primitive whose scores these are.
    pub(super) unit: usize,
    /// What was asked about: the same, or what it is in.
    pub(super) resource: &'d str,
    /// Whether it ran on this node before the event.
    pub(super) was_there: bool,
}

impl<'v> Words<'_, 'v> {
    pub(super) fn part(&self, reason: &Reason<'v>) -> ScorePart<'v> {
        let colocations = self.ties(reason).filter_map(|tie| tie.colocation);
        let constraints = colocations.map(|it| it.id.as_ref());
        let mut constraints: Vec<_> = constraints.flatten().collect();
        let is_own = constraints.is_empty();
        if let Cause::Location(Some(location)) | Cause::Attribute(Some(location), _) = reason.cause
        {
            constraints.extend(location.id.as_ref());
        }
        let span = match reason.cause {
            Cause::Ticket(ticket) => ticket.ticket.as_ref().map(Attr::span),
            _ => constraints.first().map(|id| id.span()),
        };
        let names = constraints.iter().map(|id| id.as_str());
        let names: Vec<_> = names.chain(self.setting(reason)).collect();
        let words = match reason.cause {
            Cause::Location(_) if is_own => match names.first() {
                Some(id) => format!("the constraint `{id}`"),
                None => "a constraint without an id".to_owned(),
            },
            Cause::Attribute(_, setter) if is_own => {
                let name = self.name(setter);
                let constraint = names.first().copied().unwrap_or_default();
                format!("the constraint `{constraint}`, because `{name}` does not run there")
            }
            Cause::With(at) => self.with(reason, &self.plan.ties[at]) + &in_brackets(&names),
            Cause::Equal(node, advantage) => self.equal(node, advantage),
            Cause::Loose => "nothing keeps it there: its `resource-stickiness` is 0".to_owned(),
            Cause::Promotion if reason.own < Score::ZERO => {
                "its agent has not set a promotion score yet".to_owned()
            }
            Cause::Promotion => "the promotion score of its agent".to_owned(),
            _ => {
                let subject = self.subject(reason, is_own);
                format!("{subject} {}{}", self.verb(reason), in_brackets(&names))
            }
        };
        ScorePart {
            words,
            score: reason.score.number(),
            span,
            through: self.through(reason),
            follows: self.follows(reason),
        }
    }

    pub(super) fn ties(&self, reason: &Reason<'v>) -> impl Iterator<Item = &Tie<'v>> {
        reason.ties.iter().map(|at| &self.plan.ties[*at])
    }

    /// The resource at the other end of the first colocation.
    fn through(&self, reason: &Reason<'v>) -> Option<&'v str> {
        let first = self.ties(reason).find(|tie| tie.colocation.is_some());
        let first = first.or_else(|| self.ties(reason).next())?;
        let is_dependent = self.is_within(self.unit, first.dependent);
        let other = if is_dependent {
            first.primary
        } else {
            first.dependent
        };
        Some(self.name(other))
    }

    /// The resource that was placed before and takes this one along: its own scores tell why.
    fn follows(&self, reason: &Reason<'v>) -> Option<&'v str> {
        let Cause::With(at) = reason.cause else {
            return None;
        };
        let is_drawn = self.plan.ties[at].score > Score::ZERO;
        is_drawn.then(|| self.service(reason.unit))
    }

    /// Who it is, and why that matters: `` `shop`, which must run with it, ``
    fn subject(&self, reason: &Reason<'v>, is_own: bool) -> String {
        let unit = &self.plan.units[reason.unit];
        if !is_own {
            return format!("`{}`, {},", self.end(reason), self.relation(reason));
        }
        let is_cloned = self.plan.clone_of(reason.unit).is_some();
        let is_asked = unit.id == self.resource || is_cloned && reason.ties.is_empty();
        // All members of a group run there, or none.
        let is_alike = is_asked || matches!(reason.cause, Cause::Stickiness);
        let group = unit.parent.filter(|_| self.plan.is_member(reason.unit));
        match group.filter(|_| !is_alike) {
            Some(group) => format!("`{}` in the group `{}`", unit.id, self.plan.units[group].id),
            None => "it".to_owned(),
        }
    }

    /// `which must run with it`
    fn relation(&self, reason: &Reason<'v>) -> String {
        let mut ties = self.ties(reason).filter(|tie| tie.colocation.is_some());
        let must = self.must(reason);
        let Some(first) = ties.next() else {
            return format!("which {must} run with it");
        };
        let is_dependent = self.is_within(self.unit, first.dependent);
        let role = if is_dependent {
            first.dependent_role
        } else {
            first.primary_role
        };
        match (is_dependent, role == Some(Role::Promoted)) {
            (true, true) => format!("with which its promoted instance {must} run"),
            (true, false) => format!("with which it {must} run"),
            (false, true) => format!("which {must} run with its promoted instance"),
            (false, false) => format!("which {must} run with it"),
        }
    }

    /// How binding colocations are, one behind the other.
    fn must(&self, reason: &Reason<'v>) -> &'static str {
        let is_against = self.ties(reason).any(|tie| tie.score < Score::ZERO);
        let is_binding = self
            .ties(reason)
            .all(|tie| matches!(tie.score, Score::INFINITY | Score::MINUS_INFINITY));
        match (is_binding, is_against) {
            (true, false) => "must",
            (true, true) => "must not",
            (false, false) => "should",
            (false, true) => "should not",
        }
    }

    /// What a resource does that is a reason for others.
    fn verb(&self, reason: &Reason<'v>) -> String {
        let words = match reason.cause {
            Cause::Location(_) | Cause::Attribute(..) | Cause::Wish(_) => match reason.own {
                Score::MINUS_INFINITY => "may not run there",
                own if own < Score::ZERO => "avoids this node",
                _ => "prefers this node",
            },
            Cause::Stickiness if !self.was_there && reason.unit == self.unit => {
                "has just started there"
            }
            Cause::Stickiness => "runs there already",
            Cause::Failed => "has failed there",
            Cause::Again => "has failed there, and is started again",
            Cause::Exclusive => return self.excluded(reason),
            Cause::Unlisted => "has no constraint that allows this node",
            Cause::Remote => "cannot run on a remote node",
            Cause::Capacity => "needs more than the node has left",
            Cause::Stopped if self.is_disabled(reason) => "is told to stay stopped",
            Cause::Stopped => "is not to start after its failure",
            Cause::Full => "has enough instances there",
            Cause::Unpromoted => "may not be promoted",
            Cause::Ticket(ticket) => {
                let name = ticket.ticket.as_ref().map_or("", Attr::as_str);
                return format!("needs the ticket `{name}`, which is not granted");
            }
            Cause::With(_) | Cause::Equal(..) | Cause::Loose | Cause::Promotion => "runs elsewhere",
        };
        words.to_owned()
    }

    /// Why exclusive constraints keep a resource off a node.
    fn excluded(&self, reason: &Reason<'v>) -> String {
        let exclusive = self.plan.units[reason.unit].exclusive.as_ref();
        let Some(empty) = exclusive.filter(|it| it.nodes.is_empty()) else {
            return "may run only on other nodes, because of `resource-discovery=exclusive`"
                .to_owned();
        };
        let why = match empty.missing {
            Some(name) => format!("has the attribute `{name}`"),
            None => "does".to_owned(),
        };
        format!(
            "may run only on nodes that match `{}` (resource-discovery=exclusive), and no node {why}",
            empty.constraint
        )
    }

    /// The setting that is behind it.
    fn setting(&self, reason: &Reason<'v>) -> Option<&'static str> {
        match reason.cause {
            Cause::Stickiness => Some("resource-stickiness"),
            Cause::Unlisted => Some("symmetric-cluster"),
            Cause::Capacity => Some("utilization"),
            Cause::Again => Some("migration-threshold"),
            Cause::Stopped if self.is_disabled(reason) => Some("target-role"),
            Cause::Stopped => Some("on-fail"),
            _ => None,
        }
    }

    fn is_disabled(&self, reason: &Reason<'v>) -> bool {
        self.plan.units[reason.unit].most == Most::Stopped
    }

    /// Why another node with the same score is taken.
    fn equal(&self, node: usize, advantage: Advantage) -> String {
        let node = self.plan.nodes[node].name;
        let because = match advantage {
            Advantage::Current => "it runs there already",
            Advantage::Room => "more capacity left",
            Advantage::Load => "fewer resources, fence devices included",
            Advantage::Name => "comes first by name",
        };
        format!("`{node}` has the same score, and {because}")
    }

    /// `it must run with `db`, which is promoted on web2`
    fn with(&self, reason: &Reason<'v>, tie: &Tie<'v>) -> String {
        let must = self.must(reason);
        let is_promoted = tie.primary_role == Some(Role::Promoted);
        let does = if is_promoted { "is promoted" } else { "runs" };
        let nodes = self.nodes_of(tie.primary, is_promoted);
        let is_against = tie.score < Score::ZERO;
        let place = match &nodes[..] {
            [] => "nowhere".to_owned(),
            _ if is_against || reason.score > Score::ZERO => "there".to_owned(),
            nodes if nodes.len() <= MOST_NODES => format!("on {}", nodes.join(" and ")),
            _ => "on other nodes".to_owned(),
        };
        if self.ties(reason).all(|tie| tie.colocation.is_none()) {
            return format!("its group {does} {place}");
        }
        let role = self.ties(reason).find(|tie| tie.colocation.is_some());
        let is_promoted = role.is_some_and(|tie| tie.dependent_role == Some(Role::Promoted));
        let who = if is_promoted {
            "its promoted instance"
        } else {
            "it"
        };
        format!(
            "{who} {must} run with `{}`, which {does} {place}",
            self.end(reason)
        )
    }
}

/// The names of constraints and settings behind a reason. Of many the first and the last tell most.
pub(in crate::drill) fn in_brackets(names: &[&str]) -> String {
    let mut shown: Vec<String> = Vec::new();
    for name in names {
        let name = format!("`{name}`");
        if !shown.contains(&name) {
            shown.push(name);
        }
    }
    if shown.len() > MOST_NAMES {
        let left_out = shown.len() - MOST_NAMES + 1;
        let from = MOST_NAMES / 2;
        shown.splice(from..from + left_out, [format!("{left_out} more")]);
    }
    if shown.is_empty() {
        return String::new();
    }
    format!(" ({})", shown.join(", "))
}
