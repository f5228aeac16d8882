//! What applying a change does, in a few words and in a few lines, for the summary of a pull request.

use std::collections::BTreeSet;
use std::io::{self, Write};

use cib_model::diff::ActionKind;
use cib_model::internal::{Phase, StableSort as _};
use cib_model::text::quote_value;

use super::concerns::PROBE_ADVICE;
use super::markdown::labelled;
use super::{
    Action, Cause, ChangeKind, ConsequenceKind, DiffReport, NodeAction, NodeActionKind, Start,
    reasons, rows, script,
};
use crate::report::not_checked::NotChecked;
use crate::report::objects::quoted_names;

/// The verbs of a headline, the most serious first. Other actions, such as starts, disturb nothing.
const DISRUPTIONS: [&str; 11] = [
    "deletes",
    "stops",
    "renames",
    "restarts",
    MOVES_PROMOTION,
    "moves",
    "demotes",
    MAY_MOVE_PROMOTION,
    MAY_MOVE,
    "migrates",
    "stops instances of",
];
const MAY_MOVE: &str = "may move";
const MOVES_PROMOTION: &str = "moves the promoted role of";
const MAY_MOVE_PROMOTION: &str = "may move the promoted role of";
const MAX_VERBS: usize = 2;

/// The effects that a headline names.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    All,
    /// Neither starts, nor moves that depend on where the resources run.
    CertainDisruptions,
}

impl DiffReport {
    /// Returns whether the actions are all that the change does.
    pub(crate) fn is_fully_predicted(&self) -> bool {
        self.unfollowed.is_empty() && !self.gaps().any(NotChecked::is_about_prediction)
    }

    /// Returns whether the nodes on which the resources run are only a guess.
    fn lacks_status(&self) -> bool {
        self.start == Some(Start::ColdStart)
    }

    /// Returns whether a start follows from the end of a maintenance, and no status shows the resource as stopped. It
    /// usually runs, but a cold start leaves it stopped while it is not managed.
    pub(super) fn may_already_run(&self, action: &Action) -> bool {
        let is_about_management = |cause: &Cause| {
            let properties = &self.changes[cause.change].properties;
            cause.property.is_some_and(|index| {
                let name = properties[index].name.as_str();
                matches!(name, "maintenance" | "maintenance-mode" | "is-managed")
            })
        };
        action.action == ActionKind::Start
            && self.lacks_status()
            && !action.causes.is_empty()
            && action.causes.iter().all(is_about_management)
    }

    /// Returns the primitives that may move if they run elsewhere than the prediction assumes.
    fn possible_moves(&self) -> &[String] {
        if self.lacks_status() {
            &self.services.may_move
        } else {
            &[]
        }
    }

    /// Returns the most serious effects, such as "stops `db` and restarts `vip`". `None` if no service is affected.
    pub(crate) fn main_effects(&self, detail: Detail) -> Option<String> {
        let may_move = self.possible_moves();
        let mut clauses = self.clauses(&self.actions, &self.fencing, may_move, detail);
        if let Some(later) = &self.after_maintenance {
            let deferred = self.clauses(&later.actions, &later.fencing, &[], detail);
            clauses.extend(
                deferred
                    .iter()
                    .map(|clause| Phase::AfterMaintenance.qualify(clause)),
            );
        }
        let services = &self.services;
        if !services.unmanaged.is_empty() {
            clauses.push(format!(
                "leaves {} unmanaged",
                services.list(&services.unmanaged)
            ));
        }
        clauses.truncate(MAX_VERBS);
        clauses.splice(..0, self.node_clauses());
        (!clauses.is_empty()).then(|| clauses.join(", and "))
    }

    /// Returns a clause such as "demotes `db`", for the demotions that are neither a switchover nor an outage.
    pub(crate) fn demotions(&self) -> Option<String> {
        let has_outage = |id: &String| {
            self.services
                .outages
                .iter()
                .any(|outage| outage.primitives.contains(id))
        };
        let mut ids = Vec::new();
        for action in &self.actions {
            if action.action == ActionKind::Demote
                && !is_switchover(action, &self.actions)
                && !has_outage(&action.resource)
            {
                ids.push(&action.resource);
            }
        }
        (!ids.is_empty()).then(|| format!("demotes {}", self.services.list(ids)))
    }

    /// Returns whether a service stops, or is no longer promoted.
    pub(crate) fn ends_a_service(&self) -> bool {
        let mut stops = self
            .actions
            .iter()
            .filter(|action| action.action == ActionKind::Stop);
        stops.any(|action| !self.services.is_fence_device(&action.resource))
            || self.demotions().is_some()
    }

    /// Returns the failures that end a little worse, as with a failback. They get no warning.
    pub(crate) fn minor_consequences(&self) -> Vec<String> {
        rows::list_consequences(self.of_kind(ConsequenceKind::MinorFailure), "new")
    }

    /// Returns the nodes that Pacemaker fences, now or when the maintenance ends.
    pub(super) fn fenced_nodes(&self) -> impl Iterator<Item = &String> {
        let later = self.after_maintenance.iter().flat_map(|all| &all.fencing);
        let actions = self.fencing.iter().chain(later);
        let fencings = actions.filter(|action| action.action == NodeActionKind::Fence);
        fencings.map(|action| &action.node)
    }

    /// Returns the new nodes that Pacemaker fences, because the old status does not know them.
    pub(super) fn fenced_new_nodes(&self) -> Vec<String> {
        let is_new = |node: &&String| self.services.added_nodes.contains(node);
        self.fenced_nodes().filter(is_new).cloned().collect()
    }

    /// Returns clauses such as "adds node `n3`".
    fn node_clauses(&self) -> Vec<String> {
        let services = &self.services;
        let mut clauses = Vec::new();
        for (verb, nodes) in [
            ("removes", &services.removed_nodes),
            ("adds", &services.added_nodes),
        ] {
            if !nodes.is_empty() {
                let noun = if nodes.len() == 1 { "node" } else { "nodes" };
                clauses.push(format!("{verb} {noun} {}", quoted_names(nodes)));
            }
        }
        if let Some(added) = clauses.last_mut()
            && !self.fenced_new_nodes().is_empty()
        {
            added.push_str(" (fenced unless started first)");
        }
        clauses
    }

    /// Returns one clause for each verb, the most serious first. Each resource has only one.
    fn clauses(
        &self,
        actions: &[Action],
        fencing: &[NodeAction],
        may_move: &[String],
        detail: Detail,
    ) -> Vec<String> {
        let mut verbs: Vec<_> = actions
            .iter()
            .filter_map(|action| Some((self.verb(action, actions)?, &action.resource)))
            .collect();
        verbs.extend(may_move.iter().map(|id| (MAY_MOVE.to_owned(), id)));
        verbs.stable_sort_by_key(|(verb, _)| {
            let rank = DISRUPTIONS.iter().position(|known| known == verb);
            (rank.unwrap_or(usize::MAX), verb.clone())
        });
        let mut seen = BTreeSet::new();
        verbs.retain(|(_, id)| seen.insert(*id));
        if detail == Detail::CertainDisruptions {
            verbs.retain(|(verb, _)| {
                DISRUPTIONS.contains(&verb.as_str())
                    && verb != MAY_MOVE
                    && verb != MAY_MOVE_PROMOTION
            });
        }

        let mut clauses = Vec::new();
        let fenced = fencing.iter().filter(|action| {
            action.action == NodeActionKind::Fence
                && !self.services.added_nodes.contains(&action.node)
        });
        let fenced: Vec<_> = fenced.map(|action| action.node.clone()).collect();
        if !fenced.is_empty() {
            clauses.push(format!("fences {}", quoted_names(&fenced)));
        }
        for alike in verbs.chunk_by(|(verb, _), (next, _)| verb == next) {
            let names = self.services.list(alike.iter().map(|(_, id)| *id));
            clauses.push(format!("{} {names}", alike[0].0));
        }
        clauses
    }

    /// Returns the verb for a headline. `None` for an action that is not worth one. `actions` has all of its phase.
    fn verb(&self, action: &Action, actions: &[Action]) -> Option<String> {
        if self.is_harmless(action) {
            return None;
        }

        let id = &action.resource;
        let verb = match (action.action, self.own_change(action)) {
            (ActionKind::Stop, Some(ChangeKind::Renamed)) => "renames",
            (_, Some(ChangeKind::Renamed)) => return None,
            (ActionKind::Stop, Some(ChangeKind::Removed)) => "deletes",
            (ActionKind::Stop, _) if self.services.stopped.contains(id) => "stops",
            (ActionKind::Stop, _) => "stops instances of",
            (ActionKind::Start, _) if self.may_already_run(action) => "may start",
            (ActionKind::Move | ActionKind::Migrate, _) if self.lacks_status() => MAY_MOVE,
            (ActionKind::Demote, _) if is_switchover(action, actions) && self.lacks_status() => {
                MAY_MOVE_PROMOTION
            }
            (ActionKind::Demote, _) if is_switchover(action, actions) => MOVES_PROMOTION,
            (kind, _) => &format!("{}s", kind.name()),
        };
        Some(if self.services.is_fence_device(id) {
            format!("{verb} fence device")
        } else {
            verb.to_owned()
        })
    }

    /// Names the changed lines that stop or demote one of these primitives, if they are known.
    pub(crate) fn cause_of_outage(&self, primitives: &[String]) -> Option<String> {
        let later = self
            .after_maintenance
            .iter()
            .flat_map(|later| &later.actions);
        let mut actions = self.actions.iter().chain(later);
        let causes = match actions
            .find(|action| primitives.contains(&action.resource) && !action.causes.is_empty())
        {
            Some(action) => action.causes.clone(),
            // A small change is itself the cause.
            None if matches!(self.changes.len(), 1 | 2) => (0..self.changes.len())
                .map(|change| Cause {
                    change,
                    property: None,
                })
                .collect(),
            None => return None,
        };
        Some(reasons::locate_causes(self, &causes))
    }

    /// Returns one line for each action. The members of a group share one.
    fn action_lines(&self, actions: &[Action], fencing: &[NodeAction]) -> Vec<String> {
        let mut actions: Vec<_> = actions.iter().collect();
        let service = |action: &Action| {
            (
                self.services.service_of(&action.resource).to_owned(),
                action.action.name(),
            )
        };
        actions.stable_sort_by_key(|action| (service(action), action.sequence));
        let mut groups: Vec<_> = actions
            .chunk_by(|one, next| service(one) == service(next))
            .collect();
        groups.stable_sort_by_key(|group| group[0].sequence);

        let of_nodes = fencing.iter().map(|action| {
            format!(
                "{} node {}",
                action.action.name(),
                quote_value(&action.node)
            )
        });
        let mut lines: Vec<_> = of_nodes.collect();
        for group in groups {
            let first = group[0];
            let names = self
                .services
                .list(group.iter().map(|action| &action.resource));
            let place = if !self.lacks_status() {
                describe_nodes(group)
            } else if first.action == ActionKind::Stop
                && !self.services.stopped.contains(&first.resource)
            {
                " on some nodes".to_owned()
            } else {
                String::new()
            };
            let is_single = group.iter().all(|action| action.resource == first.resource);
            let subject = is_single.then_some(first.resource.as_str());
            let reason = reasons::describe_reason(self, first, subject);
            let colon = if reason.is_empty() { "" } else { ": " };
            lines.push(format!(
                "{} {names}{place}{colon}{reason}",
                first.action.name()
            ));
        }
        lines
    }

    /// Writes the actions, the minor consequences and the assumptions. The review has the findings, [concerns](Self::concerns) and
    /// [gaps](Self::gaps).
    pub(crate) fn write_brief(&self, out: &mut dyn Write) -> io::Result<()> {
        let mut lines = self.action_lines(&self.actions, &self.fencing);
        let acting: BTreeSet<_> = self.actions.iter().map(|action| &action.resource).collect();
        let mut others = self
            .possible_moves()
            .iter()
            .filter(|id| !acting.contains(id))
            .peekable();
        if others.peek().is_some() {
            lines.push(format!("{} {MAY_MOVE}", self.services.list(others)));
        }

        let repairs = self.other_retargets().filter(|retarget| retarget.is_repair);
        let mut notes: Vec<_> = repairs
            .map(|repair| format!("{}; {PROBE_ADVICE}", repair.message))
            .collect();
        notes.extend_from_slice(&self.remarks);
        if !self.unfollowed.is_empty() {
            notes.push(format!("not followed: {}", script::names(&self.unfollowed)));
        }
        let has_moves = self
            .actions
            .iter()
            .any(|action| action.action == ActionKind::Move);
        if !self.possible_moves().is_empty() || (self.lacks_status() && has_moves) {
            notes.push("the files have no status section, so what moves depends on where the resources run".to_owned());
        }
        if self.lacks_status() && !self.services.added_nodes.is_empty() {
            let added = quoted_names(&self.services.added_nodes);
            notes.push(format!("start {added} before you apply this, because Pacemaker can fence a node that it has never seen"));
        }
        // Otherwise the review says what is not predicted.
        if lines.is_empty() && self.is_fully_predicted() {
            lines.push("no resource starts, stops or moves".to_owned());
        }
        labelled("When you apply this", &lines, out)?;

        if let Some(later) = &self.after_maintenance {
            let lines = self.action_lines(&later.actions, &later.fencing);
            labelled("When the maintenance ends", &lines, out)?;
        }

        let label = if self.lacks_status() {
            "Worse, if the resources run where a cold start puts them"
        } else {
            "Worse"
        };
        labelled(label, &self.minor_consequences(), out)?;
        labelled("Note", &notes, out)
    }
}

/// Returns whether another node is promoted in place of the demoted one.
fn is_switchover(demotion: &Action, actions: &[Action]) -> bool {
    actions.iter().any(|other| {
        other.action == ActionKind::Promote
            && other.resource == demotion.resource
            && other.to != demotion.from
    })
}

/// Returns " from `a` to `b`", or " on `a` and `b`".
fn describe_nodes(actions: &[&Action]) -> String {
    let nodes = |side: fn(&Action) -> &Option<String>| {
        let names: BTreeSet<_> = actions
            .iter()
            .flat_map(|action| side(action))
            .cloned()
            .collect();
        Vec::from_iter(names)
    };
    let (from, to) = (nodes(|action| &action.from), nodes(|action| &action.to));
    if from.is_empty() {
        format!(" on {}", quoted_names(&to))
    } else if to.is_empty() || from == to {
        format!(" on {}", quoted_names(&from))
    } else {
        format!(" from {} to {}", quoted_names(&from), quoted_names(&to))
    }
}
