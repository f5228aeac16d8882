//! Counts the services that are down, stopping or stopped, and collects their causes.

use cib_model::text::prose_list;

use super::causes::{Explanation, Investigator, Subject};
use super::diagnosis::Diagnosis;
use super::wording::names_are;
use super::{Cause, State};

/// The maximum number of intended causes in one clause, apart from disabled resources.
const MAX_CAUSES: usize = 2;

/// Returns whether a state means that the service is not available.
pub(super) fn is_outage(investigator: &Investigator<'_, '_>, index: usize, state: State) -> bool {
    let snapshot = investigator.snapshot;
    let service = &snapshot.services[index];
    match state {
        State::Down | State::Stopped | State::Starting | State::Lost | State::Unpromoted => true,
        State::Failed | State::Blocked if investigator.is_promotable(service) => {
            !snapshot.is_promoted(service)
        }
        State::Failed | State::Blocked => !snapshot.runs(service),
        _ => false,
    }
}

/// Returns whether a service is down only because of the `target-role` of another one, which is its root cause.
pub(super) fn is_side_effect(root: &Diagnosis<'_>, diagnosis: &Diagnosis<'_>) -> bool {
    root.explanation.cause == Cause::TargetRole
        && !diagnosis.is_alarm
        && !diagnosis.explanation.is_intended
}

/// The services in each state. Fence devices do not count.
#[derive(Default)]
pub(super) struct Outages<'g, 'v> {
    pub(super) total: usize,
    /// The indexes of those that should run, but do not.
    pub(super) down: Vec<usize>,
    /// The number of those that are stopped on purpose.
    pub(super) stopped: usize,
    /// The indexes of those that are not disabled, but need a resource that is.
    pub(super) side_effects: Vec<usize>,
    /// The number of those that are not probed yet, or were left running on a node on which the cluster is stopped.
    pub(super) unknown: usize,
    /// The indexes of those that still run but are about to stop or be demoted, each with its root cause.
    pub(super) stopping: Vec<(usize, &'g Diagnosis<'v>)>,
    /// The root cause of each service that is stopped on purpose, or as a side effect.
    pub(super) stopped_roots: Vec<&'g Explanation<'v>>,
    /// The root cause of each side effect.
    pub(super) side_effect_roots: Vec<&'g Explanation<'v>>,
}

impl<'g, 'v> Outages<'g, 'v> {
    pub(super) fn count(
        investigator: &Investigator<'_, '_>,
        groups: &'g [Vec<Diagnosis<'v>>],
    ) -> Self {
        let snapshot = investigator.snapshot;
        let services = snapshot.services.iter();
        let mut outages = Self {
            total: services.filter(|it| !it.is_fence_device()).count(),
            ..Self::default()
        };

        let with_roots = groups
            .iter()
            .flat_map(|group| group.iter().map(|diagnosis| (&group[0], diagnosis)));
        for (root, diagnosis) in with_roots {
            let Subject::Service(index) = diagnosis.subject else {
                continue;
            };

            let service = &snapshot.services[index];
            match diagnosis.state {
                _ if service.is_fence_device() => {}
                State::Unprobed => outages.unknown += 1,
                State::Unmanaged if !snapshot.runs(service) => outages.unknown += 1,
                State::Stopping => outages.stopping.push((index, root)),
                state if !is_outage(investigator, index, state) => {}
                _ if diagnosis.is_alarm => outages.down.push(index),
                _ if is_side_effect(root, diagnosis) => {
                    outages.side_effects.push(index);
                    outages.side_effect_roots.push(&root.explanation);
                    outages.stopped_roots.push(&root.explanation);
                }
                _ => {
                    outages.stopped += 1;
                    outages.stopped_roots.push(&root.explanation);
                }
            }
        }
        outages
    }
}

/// Joins the causes of services that are stopped on purpose, as in "`a` and `b` are disabled".
pub(super) fn intended_causes(roots: &[&Explanation<'_>]) -> String {
    let disabled: Vec<_> = roots.iter().filter_map(|root| root.disabled).collect();
    let mut clauses = Vec::new();
    if !disabled.is_empty() {
        clauses.push(format!("{} disabled", names_are(&disabled)));
    }
    for root in roots.iter().filter(|root| root.disabled.is_none()) {
        if clauses.len() < MAX_CAUSES && !clauses.contains(&root.summary) {
            clauses.push(root.summary.clone());
        }
    }
    prose_list(clauses, "and")
}
