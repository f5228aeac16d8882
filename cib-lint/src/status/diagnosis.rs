//! Determines the state of the cluster, of each node and of each service, with its direct cause.

mod counts;
mod failures;
mod nodes;
mod placement;

use cib_model::cluster::SlowOperation;
use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::causes::{Explanation, Investigator, Subject};
use super::remedy::Remedy;
use super::snapshot::Service;
use super::wording::names;
use super::{Cause, State};

/// A subject that is not in its normal state.
#[derive(Debug, Clone)]
pub(super) struct Diagnosis<'v> {
    pub(super) subject: Subject,
    pub(super) state: State,
    pub(super) is_alarm: bool,
    pub(super) explanation: Explanation<'v>,
}

impl<'v> Diagnosis<'v> {
    fn new(subject: Subject, state: State, explanation: Explanation<'v>) -> Self {
        let is_notice = matches!(
            state,
            State::Stopped
                | State::Unmanaged
                | State::Recovered
                | State::Orphaned
                | State::Slow
                | State::Unprobed
        );
        Self {
            subject,
            state,
            is_alarm: !is_notice && !explanation.is_intended,
            explanation,
        }
    }
}

impl<'v> Investigator<'_, 'v> {
    /// Returns all diagnoses. If a subject has several, its first one is the main one. The scheduler explains the
    /// services in `first` before the others.
    pub(super) fn diagnose(&self, first: &[usize]) -> Vec<Diagnosis<'v>> {
        let mut all = Vec::from_iter(self.quorum());
        let nodes = self.snapshot.nodes.iter();
        all.extend(nodes.filter_map(|(node, condition)| self.node(node, *condition)));
        let others = (0..self.snapshot.services.len()).filter(|it| !first.contains(it));
        for index in first.iter().copied().chain(others) {
            let mut states = self.service(index);
            if let Some(main) = states.first_mut() {
                self.detect_loop(index, main);
            }
            let states = states.into_iter();
            all.extend(states.map(|(state, it)| self.of_service(index, state, it)));
        }
        all.extend(self.orphans());
        let slow = self.snapshot.cluster.slow_operations();
        all.extend(slow.iter().filter_map(|it| self.slow(it)));
        all
    }

    fn of_service(
        &self,
        index: usize,
        state: State,
        mut explanation: Explanation<'v>,
    ) -> Diagnosis<'v> {
        let service = &self.snapshot.services[index];
        if explanation.cause == Cause::Maintenance && state == State::Down {
            explanation = failures::with_unmanaged_failure(service, explanation);
        }
        if explanation.cause == Cause::Failure || !explanation.failures.is_empty() {
            let summary = explanation.summary.clone();
            self.add_counts(service, &mut explanation);
            // A count below the threshold would suggest another attempt.
            if state == State::Blocked {
                explanation.summary = summary;
            }
        }
        let id = quote_value(service.id());
        if service.is_fence_device() && !explanation.names_fence_device {
            let device = format!("the fence device {id}");
            explanation.summary = explanation.summary.replacen(&id, &device, 1);
        }
        // It is normal for a fence device to stop with the only node that may run it.
        let is_idle_device = service.is_fence_device()
            && matches!(
                explanation.cause,
                Cause::Standby | Cause::Offline | Cause::Health
            );
        let is_harmless = state == State::Down && (explanation.is_intended || is_idle_device);
        let state = if is_harmless { State::Stopped } else { state };
        Diagnosis::new(Subject::Service(index), state, explanation)
    }

    fn service(&self, index: usize) -> Vec<(State, Explanation<'v>)> {
        let snapshot = self.snapshot;
        let service = &self.snapshot.services[index];
        let mut all = service.instances.iter().chain(&service.parts);
        if let Some(failed) =
            all.find(|it| it.failure.is_some() && snapshot.lost_node_of(it).is_none())
        {
            return vec![self.with_lasting_obstacle(index, self.failed(service, failed))];
        }

        let needs_promotion = self.is_promotable(service) && !snapshot.is_promoted(service);
        let lost = service.instances.iter().find_map(|instance| {
            let is_needed =
                !snapshot.runs(service) || (needs_promotion && instance.role == Role::Promoted);
            snapshot
                .lost_node_of(instance)
                .filter(|_| is_needed)
                .map(|node| (instance, node))
        });
        if let Some((instance, node)) = lost {
            return vec![self.lost(service, instance, node)];
        }
        if (service.instances.is_empty() || needs_promotion)
            && let Some(unprobed) = self.unprobed(index, needs_promotion)
        {
            return vec![unprobed];
        }
        if !snapshot.runs(service) {
            return vec![match service.instances.first() {
                Some(starting) => (State::Starting, starting_on(service, starting.node)),
                None => (State::Down, self.why_stopped(index)),
            }];
        }

        let mut states = Vec::from_iter(
            self.active_twice(service)
                .or_else(|| self.promoted_twice(service)),
        );
        states.extend(self.apart(index));
        if let Some(stopping) = self.stopping(index) {
            states.push(stopping);
            return states;
        }

        if needs_promotion {
            states.push((State::Unpromoted, self.why_unpromoted(index)));
        } else {
            states.extend(
                self.unmanaged(service, false)
                    .map(|it| (State::Unmanaged, it)),
            );
        }
        states.extend(self.recovered(index));
        states.stable_sort_by_key(|(state, _)| *state == State::Unmanaged);
        states
    }

    /// Explains a service that runs, but is about to be stopped or demoted on all nodes, or should be stopped.
    fn stopping(&self, index: usize) -> Option<(State, Explanation<'v>)> {
        let service = &self.snapshot.services[index];
        if self.forecast.unknown.is_some() || service.is_fence_device() {
            return None;
        }
        if self.forecast.nodes_of(index, false).is_empty() {
            return Some((State::Stopping, self.why_stopped(index)));
        }
        if self.snapshot.is_promoted(service)
            && self.is_promotable(service)
            && self.forecast.nodes_of(index, true).is_empty()
        {
            let mut explanation = self.why_unpromoted(index);
            explanation.message = format!("it is about to be demoted: {}", explanation.message);
            explanation.shared = explanation.shared.map(|it| it + " demoted");
            return Some((State::Stopping, explanation));
        }
        self.unstopped(service)
    }

    /// Returns whether one of the service's instances should be promoted.
    pub(super) fn is_promotable(&self, service: &Service<'v>) -> bool {
        let cluster = self.snapshot.cluster;
        let clone = cluster.outermost(service.resource);
        let mut limits = ["promoted-max", "master-max"].into_iter();
        let limit = limits.find_map(|it| cluster.clone_number(&clone, it));
        service.primitive.is_some()
            && cluster.is_promotable(service.resource) == Some(true)
            && limit.is_none_or(|(limit, _)| limit > 0)
    }

    fn active_twice(&self, service: &Service<'v>) -> Option<(State, Explanation<'v>)> {
        let cluster = self.snapshot.cluster;
        let settled = self
            .snapshot
            .working(service)
            .filter(|it| it.pending != Some("migrate_to"));
        let nodes: Vec<_> = settled.map(|it| it.node).collect();
        if nodes.len() < 2 || service.primitive.is_none() || cluster.is_instance(service.resource) {
            return None;
        }

        let id = service.id();
        let nodes = names(nodes);
        let policy = cluster.certain_meta(service.resource, "multiple-active");
        let is_left = policy.is_some_and(|it| it.value.as_str() == "block")
            || self.unmanaged(service, true).is_some();
        let remedy = if is_left {
            let advice = "stop it by hand on all nodes but one, check its data, then run";
            self.remedies.refresh(id, advice)
        } else {
            Remedy::advice(
                "Pacemaker recovers it; check its data, and make sure that only the cluster starts it",
            )
        };
        let summary = format!("{} is active on {nodes}", quote_value(id));
        let message = format!("it is active on {nodes}, but may run only once");
        let explanation = Explanation::new(Cause::MultipleActive, summary, message);
        Some((State::ActiveTwice, explanation.with_remedy(remedy)))
    }

    fn orphans(&self) -> Vec<Diagnosis<'v>> {
        let mut orphans: Vec<_> = self
            .snapshot
            .active
            .iter()
            .filter(|it| it.is_orphan)
            .collect();
        orphans.stable_sort_by_key(|it| it.resource);
        let is_kept = self
            .snapshot
            .cluster
            .switched_off("stop-orphan-resources")
            .is_some()
            || self
                .snapshot
                .cluster
                .switched_on("maintenance-mode")
                .is_some();
        let diagnoses = orphans
            .chunk_by(|one, other| one.resource == other.resource)
            .map(|instances| {
                let id = instances[0].resource;
                let nodes = names(instances.iter().map(|it| it.node));
                let subject = Subject::Orphan(id.to_owned());
                let failures: Vec<_> = self
                    .snapshot
                    .failures
                    .iter()
                    .filter(|it| it.resource == id)
                    .rev()
                    .collect();
                let removed = format!("it is active on {nodes}, but no longer configured");
                let refresh = self.remedies.refresh(id, "stop it by hand, then run");
                if !failures.is_empty() && instances.iter().any(|it| it.failure.is_some()) {
                    let mut explanation = Explanation::from_failures(id, &failures);
                    explanation.message = format!("{}; {removed}", explanation.message);
                    return Diagnosis::new(
                        subject,
                        State::Failed,
                        explanation.with_remedy(refresh),
                    );
                }

                let summary = format!("{} is no longer configured", quote_value(id));
                let explanation = Explanation::new(Cause::Orphan, summary, removed);
                Diagnosis::new(
                    subject,
                    State::Orphaned,
                    explanation.with_remedy(is_kept.then_some(refresh)),
                )
            });
        diagnoses.collect()
    }

    fn slow(&self, slow: &SlowOperation<'v>) -> Option<Diagnosis<'v>> {
        let subject = Subject::Service(self.snapshot.service_of(slow.resource)?);
        let task = quote_value(slow.result.task());
        let milliseconds = slow.duration.milliseconds();
        let summary = format!(
            "the {task} of {} nearly timed out",
            quote_value(slow.resource)
        );
        let message = format!(
            "its {task} took {}.{}s on {}, and its timeout is {}",
            milliseconds / 1000,
            milliseconds % 1000 / 100,
            quote_value(slow.node),
            slow.timeout
        );
        let explanation = Explanation {
            line: slow
                .configured
                .and_then(|it| self.snapshot.line(it.place.tag)),
            ..Explanation::new(Cause::Duration, summary, message)
                .with_remedy(self.remedies.raise_timeout(slow))
        };
        Some(Diagnosis::new(subject, State::Slow, explanation))
    }
}

fn starting_on<'v>(service: &Service<'v>, node: &str) -> Explanation<'v> {
    let id = quote_value(service.id());
    let node = quote_value(node);
    let summary = format!("{id} is still starting");
    Explanation::new(
        Cause::Pending,
        summary,
        format!("its start on {node} is in progress"),
    )
}
