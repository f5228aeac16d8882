//! What becomes of all services, as one sentence.

use std::collections::BTreeMap;

use super::change::{Change, Telling, Way, not_kept};
use super::node_event::{Course, MOST_NAMES, NOTHING};
use super::places::Part;
use super::restart_nodes::Spot;
use crate::drill::{EventKind, PlayedEvent, Role};
use crate::text::phrases::short_list;

/// What fails, where all of it shares one fate.
const IT: &str = "it";
const BOTH: &str = "both";
const ALL: &str = "all ";

fn is_several(pronoun: &str) -> bool {
    pronoun == BOTH || pronoun.starts_with(ALL)
}

/// What stands behind the name of a service whose promoted instance is meant.
pub(in crate::drill) const PROMOTED: &str = " (promoted)";

/// What happens to which services: first to those where something fails, then to those that move although nothing failed there.
#[derive(Debug, Default)]
pub(in crate::drill) struct Changes<'r> {
    pub(in crate::drill) by_kind: BTreeMap<(bool, Change<'r>), Vec<String>>,
}

impl<'r> Changes<'r> {
    pub(in crate::drill) fn add(
        &mut self,
        event: &PlayedEvent,
        part: &Part<'r>,
        changes: &[Change<'r>],
    ) {
        let ran_here = part.before.iter().any(|(node, role)| {
            *node == event.at() && (!part.service.is_clone || *role == Role::Promoted)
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
                // Several instances of a clone may do the same on a node.
                if !known.iter().any(|it| it == name) {
                    known.push((*name).to_owned());
                }
            }
        }
    }

    /// What runs as before, and was stopped in between.
    pub(in crate::drill) fn add_restarts(
        &mut self,
        telling: &Telling<'r>,
        part: &Part<'r>,
        change: fn(Spot<'r>) -> Change<'r>,
    ) {
        // Of a clone, other instances may come and go at the same time.
        let has_moved = !part.service.is_clone && part.before != part.after;
        if part.service.is_fence_device || has_moved {
            return;
        }
        let mut alike: BTreeMap<Vec<&str>, Vec<&str>> = BTreeMap::new();
        for resource in &part.resources {
            let nodes = telling.event.restarted_nodes(resource);
            let is_promoted = |node: &str| {
                let is_there = |places: &[_]| places.contains(&(node, Role::Promoted));
                is_there(part.after) && !is_there(part.before)
            };
            let is_told = matches!(nodes[..], [node] if is_promoted(node));
            if !nodes.is_empty() && !is_told {
                alike.entry(nodes).or_default().push(resource);
            }
        }
        for (nodes, restarted) in alike {
            let names = if restarted.len() == part.resources.len() {
                &part.names
            } else {
                &restarted
            };
            let spot = Spot::new(telling.event, part, &nodes, telling.nodes);
            let via = |resource: &&str| {
                let mut restarts = telling.event.restarts.iter();
                restarts.find(|it| it.resource == *resource)?.via.as_deref()
            };
            let change = restarted
                .iter()
                .find_map(via)
                .map_or(change(spot), Change::Detours);
            let known = self.by_kind.entry((false, change)).or_default();
            known.extend(names.iter().map(|&name| name.to_owned()));
        }
    }

    /// Puts a pronoun for what the first column names already, where the same happens to all of it.
    pub(in crate::drill) fn rename(&mut self, subjects: &[&str]) {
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

    /// Takes out what goes to a node with what failed.
    pub(in crate::drill) fn take_along(&mut self, node: &'r str) -> Vec<String> {
        let mut take = |change| self.by_kind.remove(&(false, change)).unwrap_or_default();
        let promoted = take(Change::Promoted(node)).into_iter();
        let mut along: Vec<_> = promoted.map(|name| name + PROMOTED).collect();
        along.extend(take(Change::Moves(Way::to(node))));
        along
    }

    /// The sentence. Where all that ran on a node goes the same way, it is counted, and so are many that move from others.
    pub(in crate::drill) fn course(&self, here: &str, there: usize) -> Course {
        let displaced = self.by_kind.iter().filter(|((is_elsewhere, change), _)| {
            *is_elsewhere && matches!(change, Change::Moves(_))
        });
        let displaced = displaced.map(|(_, names)| names.len()).sum::<usize>();
        let clauses = self
            .by_kind
            .iter()
            .filter_map(|((is_elsewhere, change), names)| {
                let is_move = matches!(change, Change::Moves(_));
                if *is_elsewhere && is_move && displaced > MOST_NAMES {
                    return None;
                }
                let is_all = !is_elsewhere && names.len() == there && there > MOST_NAMES + 1;
                let are_many = names.len() > 1 || names.iter().any(|it| is_several(it));
                let names = if is_all && is_move {
                    format!("all {there} services")
                } else {
                    short_list(names, MOST_NAMES)
                };
                Some(change.words(&names, are_many, here))
            });
        let mut words: Vec<_> = clauses.collect();
        if displaced > MOST_NAMES {
            let moves = self.by_kind.keys();
            let mut moves = moves.filter(|(is_elsewhere, _)| *is_elsewhere);
            let are_free = moves.all(|(_, it)| matches!(it, Change::Moves(way) if way.is_free));
            let why = if are_free { not_kept(true) } else { "" };
            words.push(format!("{displaced} services on other nodes move too{why}"));
        }
        Course {
            words: match words[..] {
                [] => NOTHING.to_owned(),
                _ => words.join("; "),
            },
            is_bad: self.by_kind.keys().any(|(_, change)| change.is_bad()),
        }
    }
}
