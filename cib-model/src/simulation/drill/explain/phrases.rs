//! Formats the reasons for a score as text.

use super::reasons::Reason;
use crate::cib::Attr;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{Model, ModelColocation, TargetRole};
use crate::simulation::drill::outcome::ScorePart;
use crate::simulation::drill::outcome::parenthesized_names;
use crate::simulation::drill::scheduler::{Cause, Decision, TieBreaker};
use crate::text::Span;
use crate::value::{Role, Score};

/// The maximum number of nodes that an explanation lists by name.
const MAX_NODES: usize = 2;
/// Formats the reasons for one resource's scores as text.
pub(super) struct ReasonFormatter<'d, 'v> {
    pub(super) model: &'d Model<'v>,
    pub(super) decision: &'d Decision<'v>,
    /// The primitive whose scores are explained.
    pub(super) unit: UnitId,
    /// The id of the queried resource: the primitive itself, or its group or clone.
    pub(super) resource: &'d str,
    /// Whether the primitive ran on this node before the event.
    pub(super) was_there: bool,
    /// Whether the promotion score on this node is assumed, while those on others are recorded.
    pub(super) is_score_assumed: bool,
}

impl<'v> ReasonFormatter<'_, 'v> {
    pub(super) fn score_part(&self, reason: &Reason<'v>) -> ScorePart<'v> {
        let colocations = self
            .colocations(reason)
            .filter_map(|colocation| colocation.constraint);
        let mut constraints: Vec<_> = colocations.filter_map(|it| it.id.as_ref()).collect();
        let is_own = constraints.is_empty();
        if let Cause::Location(Some(location)) | Cause::Attribute(Some(location), _) = reason.cause
        {
            constraints.extend(location.id.as_ref());
        }
        let span = match reason.cause {
            Cause::Ticket(ticket) => ticket.ticket.as_ref().map(Attr::span),
            _ => constraints.first().map(|id| id.span()),
        };
        let names: Vec<_> = constraints
            .iter()
            .map(|id| id.as_str())
            .chain(self.setting_name(reason))
            .collect();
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
            Cause::Colocation(at) => {
                self.describe_colocation(reason, &self.model.colocations[at])
                    + &parenthesized_names(&names)
            }
            Cause::LostTieBreak(node, tie_breaker) => self.describe_tie_break(node, tie_breaker),
            Cause::NoStickiness => {
                "nothing keeps it there: its `resource-stickiness` is 0".to_owned()
            }
            Cause::Promotion if self.is_score_assumed => {
                "an assumed promotion score: its agent has set none there yet".to_owned()
            }
            Cause::Promotion if reason.own < Score::new(-1) => {
                "its agent does not allow a promotion there".to_owned()
            }
            Cause::Promotion if reason.own < Score::ZERO => {
                "its agent has set no promotion score of 0 or more".to_owned()
            }
            Cause::Promotion => "the promotion score of its agent".to_owned(),
            _ => {
                let subject = self.subject(reason, is_own);
                format!(
                    "{subject} {}{}",
                    self.predicate(reason),
                    parenthesized_names(&names)
                )
            }
        };
        let clause = match reason.cause {
            Cause::Location(_) if is_own && reason.score < Score::ZERO => {
                Some(format!("{words} does not allow it"))
            }
            Cause::Attribute(_, setter) if is_own && reason.score < Score::ZERO => Some(format!(
                "the constraint `{}` does not allow it, because `{}` does not run there",
                names.first().copied().unwrap_or_default(),
                self.name(setter)
            )),
            _ => None,
        };
        ScorePart {
            words,
            clause,
            score: reason.score.number(),
            span,
            through: self.first_colocated_resource(reason),
            follows: self.followed_primary(reason),
            setting: self.setting_name(reason),
            origin: self.origin_span(reason),
        }
    }

    /// Returns the span of the location, ticket or negative colocation that a score comes from.
    fn origin_span(&self, reason: &Reason<'v>) -> Option<Span> {
        match reason.cause {
            Cause::Location(location) | Cause::Attribute(location, _) => {
                location?.id.as_ref().map(Attr::span)
            }
            Cause::Ticket(ticket) => ticket.ticket.as_ref().map(Attr::span),
            Cause::Colocation(at) if self.model.colocations[at].score < Score::ZERO => {
                self.model.colocations[at]
                    .constraint?
                    .id
                    .as_ref()
                    .map(Attr::span)
            }
            _ => None,
        }
    }

    pub(super) fn colocations(
        &self,
        reason: &Reason<'v>,
    ) -> impl Iterator<Item = &ModelColocation<'v>> {
        reason
            .colocations
            .iter()
            .map(|at| &self.model.colocations[*at])
    }

    /// Returns the resource at the other end of the first colocation in the chain.
    fn first_colocated_resource(&self, reason: &Reason<'v>) -> Option<&'v str> {
        let first = self
            .colocations(reason)
            .find(|colocation| colocation.constraint.is_some());
        let first = first.or_else(|| self.colocations(reason).next())?;
        let is_dependent = self.is_within(self.unit, first.dependent);
        let other = if is_dependent {
            first.primary
        } else {
            first.dependent
        };
        Some(self.name(other))
    }

    /// Returns the primary of a positive colocation. It was assigned first, so its own scores explain the placement.
    fn followed_primary(&self, reason: &Reason<'v>) -> Option<&'v str> {
        let Cause::Colocation(at) = reason.cause else {
            return None;
        };
        let is_drawn = self.model.colocations[at].score > Score::ZERO;
        is_drawn.then(|| self.group_or_own_name(self.model.role_holder(reason.unit)))
    }

    /// Returns the subject of the sentence, such as `it` or `` `shop`, which must run with it, ``.
    fn subject(&self, reason: &Reason<'v>, is_own: bool) -> String {
        let unit = &self.model.units[reason.unit];
        if !is_own {
            return format!(
                "`{}`, {},",
                self.origin_name(reason),
                self.relative_clause(reason)
            );
        }

        let is_cloned = self.model.clone_of(reason.unit).is_some();
        let is_asked = unit.id == self.resource || (is_cloned && reason.colocations.is_empty());
        // All members of a group run on the same node, so stickiness need not name a member.
        let is_alike = is_asked || matches!(reason.cause, Cause::Stickiness);
        let group = unit
            .parent
            .filter(|_| self.model.is_group_member(reason.unit));
        match group.filter(|_| !is_alike) {
            Some(group) => format!(
                "`{}` in the group `{}`",
                unit.id, self.model.units[group].id
            ),
            None => "it".to_owned(),
        }
    }

    /// Returns a relative clause that describes the colocation, such as `which must run with it`.
    fn relative_clause(&self, reason: &Reason<'v>) -> String {
        let mut colocations = self
            .colocations(reason)
            .filter(|colocation| colocation.constraint.is_some());
        let must = self.modal_verb(reason);
        let Some(first) = colocations.next() else {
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

    /// Returns `must`, `must not`, `should` or `should not`, depending on the scores in the chain of colocations.
    fn modal_verb(&self, reason: &Reason<'v>) -> &'static str {
        let is_against = self
            .colocations(reason)
            .any(|colocation| colocation.score < Score::ZERO);
        let is_binding = self
            .colocations(reason)
            .all(|colocation| matches!(colocation.score, Score::INFINITY | Score::MINUS_INFINITY));
        match (is_binding, is_against) {
            (true, false) => "must",
            (true, true) => "must not",
            (false, false) => "should",
            (false, true) => "should not",
        }
    }

    /// Returns the predicate of the sentence, such as `prefers this node`.
    fn predicate(&self, reason: &Reason<'v>) -> String {
        let words = match reason.cause {
            Cause::Location(_) | Cause::Attribute(..) | Cause::Propagated(_) => match reason.own {
                Score::MINUS_INFINITY => "may not run there",
                own if own < Score::ZERO => "avoids this node",
                _ => "prefers this node",
            },
            Cause::Stickiness if !self.was_there && reason.unit == self.unit => {
                "has just started there"
            }
            Cause::Stickiness => "runs there already",
            Cause::Failed => "has failed there",
            Cause::FailedAndRetried => "has failed there, and is started again",
            Cause::Exclusive => return self.describe_exclusive(reason),
            Cause::NotOptedIn => "has no constraint that allows this node",
            Cause::Remote => "cannot run on a remote node",
            Cause::Capacity => "needs more than the node has left",
            Cause::Stopped if self.is_disabled(reason) => "is told to stay stopped",
            Cause::Stopped => "is not to start after its failure",
            Cause::Unmanaged => "is not managed, and stays there",
            Cause::Health if reason.own < Score::ZERO => "avoids this unhealthy node",
            Cause::Health => "prefers this healthy node",
            Cause::MultipleActive => "is active on several nodes",
            Cause::Locked(node) => {
                return format!("waits for {} to return", self.model.nodes[node].name);
            }
            Cause::InstanceLimit => "has enough instances there",
            Cause::NotPromotable => "may not be promoted",
            Cause::Ticket(ticket) => {
                let name = ticket.ticket.as_ref().map_or("", Attr::as_str);
                return format!("needs the ticket `{name}`, which is not granted");
            }
            Cause::Colocation(_)
            | Cause::LostTieBreak(..)
            | Cause::NoStickiness
            | Cause::Promotion => "runs elsewhere",
        };
        words.to_owned()
    }

    /// Describes why `resource-discovery="exclusive"` keeps a resource off a node.
    fn describe_exclusive(&self, reason: &Reason<'v>) -> String {
        let exclusive = self.model.units[reason.unit].exclusive.as_ref();
        let Some(empty) = exclusive.filter(|it| it.nodes.is_empty()) else {
            return "may run only on other nodes, because of `resource-discovery=exclusive`"
                .to_owned();
        };
        let why = match empty.missing_attribute {
            Some(name) => format!("has the attribute `{name}`"),
            None => "does".to_owned(),
        };
        format!(
            "may run only on nodes that match `{}` (resource-discovery=exclusive), and no node {why}",
            empty.constraint
        )
    }

    /// Returns the name of the option or meta-attribute responsible for a reason, if any.
    fn setting_name(&self, reason: &Reason<'v>) -> Option<&'static str> {
        match reason.cause {
            Cause::Stickiness => Some("resource-stickiness"),
            Cause::NotOptedIn => Some("symmetric-cluster"),
            Cause::Health => Some("node-health-strategy"),
            Cause::Locked(_) => Some("shutdown-lock"),
            Cause::MultipleActive => Some("multiple-active"),
            Cause::Capacity => Some("utilization"),
            Cause::FailedAndRetried => Some("migration-threshold"),
            Cause::Stopped if self.is_disabled(reason) => Some("target-role"),
            Cause::Stopped => Some("on-fail"),
            _ => None,
        }
    }

    fn is_disabled(&self, reason: &Reason<'v>) -> bool {
        self.model.units[reason.unit].target_role == TargetRole::Stopped
    }

    /// Describes why another node with the same score was chosen.
    fn describe_tie_break(&self, node: NodeId, tie_breaker: TieBreaker) -> String {
        let node = self.model.nodes[node].name;
        let because = match tie_breaker {
            TieBreaker::Current => "it runs there already",
            TieBreaker::FreeCapacity => "more capacity left",
            TieBreaker::Load => "fewer resources, fence devices included",
            TieBreaker::Name => "comes first by name",
        };
        format!("`{node}` has the same score, and {because}")
    }

    /// Describes a colocation with an assigned primary, such as ``it must run with `db`, which is promoted on web2``.
    fn describe_colocation(&self, reason: &Reason<'v>, colocation: &ModelColocation<'v>) -> String {
        let must = self.modal_verb(reason);
        let is_promoted = colocation.primary_role == Some(Role::Promoted);
        let does = if is_promoted { "is promoted" } else { "runs" };
        let nodes = self.nodes_of(colocation.primary, is_promoted);
        let is_against = colocation.score < Score::ZERO;
        let place = match &nodes[..] {
            [] => "nowhere".to_owned(),
            _ if is_against || reason.score > Score::ZERO => "there".to_owned(),
            nodes if nodes.len() <= MAX_NODES => format!("on {}", nodes.join(" and ")),
            _ => "on other nodes".to_owned(),
        };
        if self
            .colocations(reason)
            .all(|colocation| colocation.constraint.is_none())
        {
            if !self.model.is_group_member(colocation.dependent) {
                return format!("`{}` {does} {place}", self.name(colocation.primary));
            }
            return format!("its group {does} {place}");
        }

        let role = self
            .colocations(reason)
            .find(|colocation| colocation.constraint.is_some());
        let is_promoted =
            role.is_some_and(|colocation| colocation.dependent_role == Some(Role::Promoted));
        let who = if is_promoted {
            "its promoted instance"
        } else {
            "it"
        };
        format!(
            "{who} {must} run with `{}`, which {does} {place}",
            self.origin_name(reason)
        )
    }
}
