//! Decides whether one status is newer than another. The epoch cannot tell that, because each edit of a copy raises it.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use crate::cib::{Attr, Cib, LrmOperation, NodeState};

/// The controller's id in the operations that `crm_simulate` writes, with the time of the simulation.
const SIMULATOR: &str = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

/// Returns whether the status of `new` is certainly newer than that of `old`.
pub(super) fn is_newer(new: &Cib<'_>, old: &Cib<'_>) -> bool {
    // `crm_ticket` also stamps a ticket that it grants on a file, so a grant can only speak against `new`.
    if last_grant(old) > last_grant(new).max(Progress::of(new, &|_| true).time) {
        return false;
    }

    let compare = |counts: &dyn Fn(&NodeState<'_>) -> bool| {
        Progress::of(new, counts).compare(&Progress::of(old, counts))
    };
    if compare(&|_| true) != Ordering::Greater {
        return false;
    }

    // Fencing erases the history of a node. An export from before the fencing thus looks like one from after the node has
    // returned, unless something has happened on the other nodes.
    let common = &nodes_with_history(new) & &nodes_with_history(old);
    match compare(&|state| name(state).is_some_and(|name| common.contains(name))) {
        Ordering::Equal => !may_have_earlier_version(new, old),
        order => order == Ordering::Greater,
    }
}

/// The latest activity in a status section.
#[derive(Default)]
struct Progress<'c> {
    /// The time of the latest operation, in seconds since the epoch.
    time: Option<i64>,
    /// The highest transition number of each controller. A new controller starts counting again.
    transitions: BTreeMap<&'c str, u64>,
}

impl<'c> Progress<'c> {
    /// Reads the history of the nodes that `counts` selects.
    fn of(cib: &'c Cib<'_>, counts: &dyn Fn(&NodeState<'_>) -> bool) -> Self {
        let mut progress = Self::default();
        for state in node_states(cib).filter(|state| counts(state)) {
            for operation in operations(state) {
                progress.time = progress.time.max(operation.time());
                if let Some((controller, number)) = operation.transition() {
                    let highest = progress.transitions.entry(controller).or_default();
                    *highest = number.max(*highest);
                }
            }
        }
        progress
    }

    /// Returns `Equal` also if the order cannot be told.
    fn compare(&self, other: &Self) -> Ordering {
        if let (Some(time), Some(other_time)) = (self.time, other.time)
            && time != other_time
        {
            return time.cmp(&other_time);
        }

        let mut order = Ordering::Equal;
        for (controller, number) in &self.transitions {
            match other.transitions.get(controller) {
                Some(other_number) if number < other_number => return Ordering::Less,
                Some(other_number) if number > other_number => order = Ordering::Greater,
                _ => {}
            }
        }
        order
    }
}

/// Returns the time at which a ticket was last granted, in seconds since the epoch.
fn last_grant(cib: &Cib<'_>) -> Option<i64> {
    let tickets = cib.status.iter().flat_map(|status| &status.tickets);
    let states = tickets.flat_map(|tickets| &tickets.states);
    states
        .filter_map(|ticket| ticket.last_granted.as_ref()?.as_str().parse().ok())
        .max()
}

/// Returns whether `new` has a lower version, or may have had one: a tool that edits a copy raises the epoch, and resets
/// `num_updates`.
fn may_have_earlier_version(new: &Cib<'_>, old: &Cib<'_>) -> bool {
    let [admin_epoch, epoch, updates] = new.version();
    let old_version = old.version();
    let is_edited = updates == 0 && [admin_epoch, epoch] != old_version[..2];
    is_edited || new.version() < old_version
}

fn node_states<'c, 'a>(cib: &'c Cib<'a>) -> impl Iterator<Item = &'c NodeState<'a>> {
    cib.status.iter().flat_map(|status| &status.node_states)
}

fn name<'c>(state: &'c NodeState<'_>) -> Option<&'c str> {
    state.uname.as_ref().or(state.id.as_ref()).map(Attr::as_str)
}

fn nodes_with_history<'c>(cib: &'c Cib<'_>) -> BTreeSet<&'c str> {
    let states = node_states(cib).filter(|state| operations(state).next().is_some());
    states.filter_map(name).collect()
}

/// Returns whether `crm_simulate` has written all operations of a status.
pub(super) fn is_simulated(cib: &Cib<'_>) -> bool {
    nodes_with_history(cib).is_empty()
        && node_states(cib)
            .flat_map(recorded_operations)
            .next()
            .is_some()
}

/// Returns the operations that have really run.
fn operations<'c, 'a>(state: &'c NodeState<'a>) -> impl Iterator<Item = &'c LrmOperation<'a>> {
    recorded_operations(state).filter(|operation| {
        let key = operation.transition_key.as_ref();
        key.is_none_or(|key| !key.as_str().ends_with(SIMULATOR))
    })
}

fn recorded_operations<'c, 'a>(
    state: &'c NodeState<'a>,
) -> impl Iterator<Item = &'c LrmOperation<'a>> {
    let lists = state.lrm.iter().flat_map(|lrm| &lrm.resources);
    let resources = lists.flat_map(|list| &list.resources);
    resources.flat_map(|resource| &resource.operations)
}
