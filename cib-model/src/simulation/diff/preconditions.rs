//! Finds the state that an outage depends on, such as an offline node. Each candidate is removed in a copy: it counts only if
//! the service then works.

mod candidates;

use std::collections::{BTreeMap, BTreeSet};

use candidates::Candidate;

use super::new_status::{has_fresh_status, is_unwanted};
use super::normal_operation::{overwrite_option, without_maintenance};
use super::outages::working_in_copy;
use super::phases::predictions;
use super::{Diff, DiffOptions, retired, sections};
use crate::cib::{Location, Parsed};
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;

/// The maximum number of candidates. Each takes up to two simulations.
const MAX_CANDIDATES: usize = 16;

/// A state that is no part of a change, but without which it would cause no outage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Precondition {
    /// The status has this node offline.
    Offline(String),
    /// The change adds this node, and the old status does not know it.
    NotJoined(String),
    /// This node is in standby before and after the change.
    Standby(String),
    /// The status has a failure that bans a resource.
    Failure {
        /// The primitive that has failed.
        resource: String,
        /// The node on which it has failed.
        node: String,
    },
    /// The files do not show this ticket as granted.
    MissingTicket(String),
    /// The files show this attribute on no node.
    MissingAttribute(String),
    /// Something else in the status, such as a promotion score.
    OtherStatus,
}

/// The preconditions of one outage.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Preconditions {
    /// The states. Empty if the change alone causes the outage.
    pub states: Vec<Precondition>,
    /// Whether the outage remains until all of them end. Otherwise, it is enough that one ends.
    pub must_all_end: bool,
    /// Whether they are states of the new export, and not of the old one.
    pub are_new: bool,
}

/// Returns the preconditions of the outages in `diff` that have any, by primitive.
pub fn outage_preconditions(
    diff: &Diff,
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    options: &DiffOptions,
) -> BTreeMap<String, Preconditions> {
    let effects = predictions(diff).flat_map(|prediction| prediction.effects);
    let outages = effects.flat_map(|effects| &effects.outages);
    let down: BTreeSet<_> = outages
        .filter(|outage| is_unwanted(outage))
        .map(|outage| outage.resource.clone())
        .collect();
    if down.is_empty() {
        return BTreeMap::new();
    }

    let mut applied = sections::apply(old.parsed(), new.parsed());
    retired::remove_nodes(&mut applied, old, new.parsed(), options);
    let (mut found, _) = preconditions_in(&applied, &down, old, new, options);

    // The old state may have ended. If the service is down with the new status too, that has the reason.
    if has_fresh_status(old, new) {
        let (now, still_down) = preconditions_in(new.parsed(), &down, old, new, options);
        found.retain(|id, _| !still_down.contains(id));
        for (id, preconditions) in now {
            found.insert(
                id,
                Preconditions {
                    are_new: true,
                    ..preconditions
                },
            );
        }
    }
    found
}

/// Grants the missing tickets in a copy of `original`, sets the missing node attributes, and removes the location constraints
/// with dates.
pub(super) fn end_waiting(copy: &mut Parsed<'_>, original: &Cluster<'_>, options: &DiffOptions) {
    let unchanged = copy.with_cib(copy.cib.clone());
    let cluster = with_files_of(
        changed_cluster(original, &unchanged, &options.agents),
        original,
    );
    for candidate in candidates::find(&cluster, &cluster) {
        candidate.end(&mut copy.cib, &cluster);
    }

    let has_date = |location: &mut Location<'_>| {
        location
            .rules
            .iter()
            .any(|rule| rule.date_expressions().next().is_some())
    };
    let sections = copy
        .cib
        .configuration
        .iter_mut()
        .flat_map(|all| &mut all.constraints);
    let removed: usize = sections
        .map(|section| section.locations.extract_if(.., has_date).count())
        .sum();
    // In an opt-in cluster, such a constraint may be the one that allows a node.
    if removed > 0 {
        overwrite_option(&mut copy.cib, "symmetric-cluster", "true");
    }
}

/// Finds the preconditions in `applied`, which is the new configuration with one of the statuses. Also returns those of the
/// services `down` that do not work there.
pub(super) fn preconditions_in(
    applied: &Parsed<'_>,
    down: &BTreeSet<String>,
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    options: &DiffOptions,
) -> (BTreeMap<String, Preconditions>, BTreeSet<String>) {
    let applied = without_maintenance(applied);
    let applied = with_files_of(changed_cluster(old, &applied, &options.agents), new);
    let mut candidates = candidates::find(old, &applied);
    candidates.truncate(MAX_CANDIDATES);

    let working_without = |ended: &[&Candidate]| {
        let mut copy = applied.parsed().with_cib(applied.cib.clone());
        for candidate in ended {
            candidate.end(&mut copy.cib, &applied);
        }
        let working = working_in_copy(&copy, &applied, options);
        working.unwrap_or_default()
    };
    // A service that works without any help has its outage for another reason, such as a node that returns.
    let still_down = down - &working_without(&[]);
    let mut open = still_down.clone();
    let mut found: BTreeMap<_, Preconditions> = BTreeMap::new();

    for candidate in &candidates {
        for id in &open & &working_without(&[candidate]) {
            let states = &mut found.entry(id).or_default().states;
            states.push(candidate.state.clone());
        }
    }
    open.retain(|id| !found.contains_key(id));

    // A ticket does not help a service whose only node is offline.
    if candidates.len() > 1 && !open.is_empty() {
        let all: Vec<_> = candidates.iter().collect();
        let helped = &open & &working_without(&all);
        for (index, candidate) in all.iter().enumerate().filter(|_| !helped.is_empty()) {
            let others = [&all[..index], &all[index + 1..]].concat();
            for id in &helped - &working_without(&others) {
                let preconditions = found.entry(id).or_default();
                preconditions.states.push(candidate.state.clone());
                preconditions.must_all_end = true;
            }
        }
        open.retain(|id| !found.contains_key(id));
    }

    if !open.is_empty() && !applied.node_statuses().is_empty() {
        let whole_status = Candidate::new(Precondition::OtherStatus);
        for id in &open & &working_without(&[&whole_status]) {
            let states = &mut found.entry(id).or_default().states;
            states.push(Precondition::OtherStatus);
        }
    }
    (found, still_down)
}
