//! Combines the changes of all services into one sentence.

use std::collections::BTreeMap;

use super::change::{Change, EventContext, Move, no_stickiness_note};
use super::node_event::{Description, MAX_NAMES, NOTHING_MOVES};
use super::placement_index::ServicePart;
use super::restart_nodes::RestartNodes;
use crate::drill::{EventKind, PlayedEvent, Role};
use crate::text::phrases::short_list;

/// The pronouns that replace the names of the failing services.
const IT: &str = "it";
const BOTH: &str = "both";
const ALL: &str = "all ";

fn is_several(pronoun: &str) -> bool {
    pronoun == BOTH || pronoun.starts_with(ALL)
}

/// The suffix that marks the promoted instance of a service.
pub(in crate::drill) const PROMOTED: &str = " (promoted)";

/// Service names, grouped by change. The flag in the key is set for moves away from unaffected nodes, which sort last.
#[derive(Debug, Default)]
pub(in crate::drill) struct Changes<'r> {
    pub(in crate::drill) by_kind: BTreeMap<(bool, Change<'r>), Vec<String>>,
}

impl<'r> Changes<'r> {
    pub(in crate::drill) fn add(
        &mut self,
        event: &PlayedEvent,
        part: &ServicePart<'r>,
        changes: &[Change<'r>],
    ) {
        let ran_here = part.before.iter().any(|(node, role)| {
            *node == event.affected_node() && (!part.service.is_clone || *role == Role::Promoted)
        });
        for change in changes {
            let is_elsewhere = !ran_here
                && event.event != EventKind::NodeReturns
                && matches!(
                    change,
                    Change::Moves(_) | Change::Promoted(_) | Change::RestartsPromoted(_)
                );
            let known = self.by_kind.entry((is_elsewhere, *change)).or_default();
            for name in &part.names {
                // Several instances of a clone may have the same change on one node.
                if !known.iter().any(|it| it == name) {
                    known.push((*name).to_owned());
                }
            }
        }
    }

    /// Adds the resources that restart on the same node.
    pub(in crate::drill) fn add_restarts(
        &mut self,
        context: &EventContext<'r>,
        part: &ServicePart<'r>,
        change: fn(RestartNodes<'r>) -> Change<'r>,
    ) {
        // For a clone, other instances may start or stop at the same time.
        let has_moved = !part.service.is_clone && part.before != part.after;
        if part.service.is_fence_device || has_moved {
            return;
        }
        let mut alike: BTreeMap<Vec<&str>, Vec<&str>> = BTreeMap::new();
        for resource in &part.resources {
            let nodes = context.event.restarted_nodes(resource);
            let is_promoted = |node: &str| {
                let is_there = |places: &[_]| places.contains(&(node, Role::Promoted));
                is_there(part.after) && !is_there(part.before)
            };
            let is_reported = matches!(nodes[..], [node] if is_promoted(node));
            if !nodes.is_empty() && !is_reported {
                alike.entry(nodes).or_default().push(resource);
            }
        }
        for (nodes, restarted) in alike {
            let names = if restarted.len() == part.resources.len() {
                &part.names
            } else {
                &restarted
            };
            let restart_nodes = RestartNodes::new(context.event, part, &nodes, context.nodes);
            let via = |resource: &&str| {
                let mut restarts = context.event.restarts.iter();
                restarts.find(|it| it.resource == *resource)?.via.as_deref()
            };
            let change = restarted
                .iter()
                .find_map(via)
                .map_or(change(restart_nodes), Change::Detours);
            let known = self.by_kind.entry((false, change)).or_default();
            known.extend(names.iter().map(|&name| name.to_owned()));
        }
    }

    /// Replaces the names with a pronoun where a change affects exactly the subjects in the first column.
    pub(in crate::drill) fn use_pronouns(&mut self, subjects: &[&str]) {
        let pronoun = match subjects {
            [_] => IT.to_owned(),
            [_, _] => BOTH.to_owned(),
            _ => format!("{ALL}{}", subjects.len()),
        };
        for names in self.by_kind.values_mut() {
            if names.len() == subjects.len() && names.iter().all(|it| subjects.contains(&&**it)) {
                *names = vec![pronoun.clone()];
            }
        }
    }

    /// Removes and returns the services that follow the failed one to `node`.
    pub(in crate::drill) fn take_followers(&mut self, node: &'r str) -> Vec<String> {
        let mut take = |change| self.by_kind.remove(&(false, change)).unwrap_or_default();
        let promoted = take(Change::Promoted(node)).into_iter();
        let mut along: Vec<_> = promoted.map(|name| name + PROMOTED).collect();
        along.extend(take(Change::Moves(Move::new(node))));
        along
    }

    /// Builds the sentence. Long lists are replaced by a count: if all `there` services of the node move together, or
    /// if many move from other nodes.
    pub(in crate::drill) fn describe(&self, here: &str, there: usize) -> Description {
        let displaced = self.by_kind.iter().filter(|((is_elsewhere, change), _)| {
            *is_elsewhere && matches!(change, Change::Moves(_))
        });
        let displaced = displaced.map(|(_, names)| names.len()).sum::<usize>();
        let clauses = self
            .by_kind
            .iter()
            .filter_map(|((is_elsewhere, change), names)| {
                let is_move = matches!(change, Change::Moves(_));
                if *is_elsewhere && is_move && displaced > MAX_NAMES {
                    return None;
                }
                let is_all = !is_elsewhere && names.len() == there && there > MAX_NAMES + 1;
                let are_many = names.len() > 1 || names.iter().any(|it| is_several(it));
                let names = if is_all && is_move {
                    format!("all {there} services")
                } else {
                    short_list(names, MAX_NAMES)
                };
                Some(change.describe(&names, are_many, here))
            });
        let mut words: Vec<_> = clauses.collect();
        if displaced > MAX_NAMES {
            let moves = self.by_kind.keys();
            let mut moves = moves.filter(|(is_elsewhere, _)| *is_elsewhere);
            let are_free =
                moves.all(|(_, it)| matches!(it, Change::Moves(way) if way.is_avoidable));
            let why = if are_free {
                no_stickiness_note(true)
            } else {
                ""
            };
            words.push(format!("{displaced} services on other nodes move too{why}"));
        }
        Description {
            words: match words[..] {
                [] => NOTHING_MOVES.to_owned(),
                _ => words.join("; "),
            },
            is_bad: self.by_kind.keys().any(|(_, change)| change.is_bad()),
        }
    }
}
