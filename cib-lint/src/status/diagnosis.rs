//! Determines the state of the cluster, of each node and of each service, with its direct cause.

mod failures;

use cib_model::cluster::{ActiveInstance, NodeCondition, NodeKind, SlowOperation};
use cib_model::text::quote_value;
use cib_model::value::Role;

use super::causes::{Explanation, Investigator, Subject};
use super::remedy::Remedy;
use super::snapshot::Service;
use super::wording::{self, names, names_are};
use super::{Cause, State, fencing};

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
            State::Stopped | State::Unmanaged | State::Recovered | State::Orphaned | State::Slow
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
        all.extend(self.nodes());
        let others = (0..self.snapshot.services.len()).filter(|it| !first.contains(it));
        for index in first.iter().copied().chain(others) {
            let states = self.service(index).into_iter();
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
        // The history of an unmanaged resource that was found stopped has no failure, but its fail count rises.
        let is_left_down = explanation.cause == Cause::Maintenance && state == State::Down;
        if explanation.cause == Cause::Failure || is_left_down {
            failures::add_counts(
                &self.snapshot.services[index],
                is_left_down,
                &mut explanation,
            );
        }
        // It is normal for a fence device to stop with the only node that may run it.
        let is_idle_device = self.snapshot.services[index].is_fence_device()
            && matches!(explanation.cause, Cause::Standby | Cause::Offline);
        let is_harmless = state == State::Down && (explanation.is_intended || is_idle_device);
        let state = if is_harmless { State::Stopped } else { state };
        Diagnosis::new(Subject::Service(index), state, explanation)
    }

    fn quorum(&self) -> Option<Diagnosis<'v>> {
        if !self.snapshot.lacks_quorum() {
            return None;
        }
        let missing = self.snapshot.nodes.iter().filter(|(node, condition)| {
            node.kind == NodeKind::Member
                && matches!(
                    condition,
                    NodeCondition::Offline | NodeCondition::Unclean(_)
                )
        });
        let missing: Vec<_> = missing.map(|(node, _)| &*node.name).collect();
        let consequence = "without quorum, Pacemaker starts no resource";
        let check = "check the network and the votes with `corosync-quorumtool -s`";
        let (message, remedy) = if missing.is_empty() {
            (consequence.to_owned(), Remedy::advice(check))
        } else {
            let mut remedy = self.remedies.start_nodes(&missing);
            remedy.effect = Some(format!("if the cluster already runs there, {check}"));
            (
                format!("{} missing; {consequence}", names_are(&missing)),
                remedy,
            )
        };
        let explanation = Explanation::new(Cause::Quorum, "the cluster has no quorum", message);
        Some(Diagnosis::new(
            Subject::Cluster,
            State::NoQuorum,
            explanation.with_remedy(remedy),
        ))
    }

    /// Returns a diagnosis for each node that must be fenced.
    fn nodes(&self) -> Vec<Diagnosis<'v>> {
        let diagnoses = self.snapshot.nodes.iter().filter_map(|(node, condition)| {
            let name = quote_value(&node.name);
            let fencing = self
                .forecast
                .fenced
                .iter()
                .find(|it| node.is_named(it.node));
            let (summary, reason) = match (fencing, condition) {
                (_, NodeCondition::Unclean(reason)) if node.kind == NodeKind::Member => {
                    let words = wording::unclean(*reason);
                    (
                        format!("{name} {words}, and is not fenced yet"),
                        format!("it {words}"),
                    )
                }
                (Some(fencing), _) => (format!("{name} must be fenced"), fencing.reason.clone()),
                (None, _) => return None,
            };
            let message = format!("it must be fenced, because {reason}");
            let mut explanation = Explanation::new(Cause::Fencing, summary, message);
            if let Some(obstacle) = fencing::obstacle(self.snapshot, &node.name) {
                explanation.summary = format!("{}: {obstacle}", explanation.summary);
                explanation.message = format!("{}, but {obstacle}", explanation.message);
            }
            if fencing.is_none() && self.snapshot.lacks_quorum() {
                explanation.origin = Some(Subject::Cluster);
            } else {
                let failed = fencing
                    .and_then(|it| it.resource)
                    .or((node.kind == NodeKind::Guest).then_some(&*node.name));
                explanation.origin = failed
                    .and_then(|it| self.snapshot.service_of(it))
                    .map(Subject::Service);
                explanation.remedy = self.remedies.fence(&node.name);
            }
            let subject = Subject::Node(node.name.to_string());
            Some(Diagnosis::new(subject, State::Unclean, explanation))
        });
        diagnoses.collect()
    }

    fn service(&self, index: usize) -> Vec<(State, Explanation<'v>)> {
        let (snapshot, service) = (self.snapshot, &self.snapshot.services[index]);
        let mut all = service.instances.iter().chain(&service.parts);
        if let Some(failed) =
            all.find(|it| it.failure.is_some() && snapshot.lost_with(it).is_none())
        {
            return vec![self.failed(service, failed)];
        }
        let needs_promotion = self.is_promotable(service) && !snapshot.is_promoted(service);
        let lost = service.instances.iter().find_map(|it| {
            let is_needed = !snapshot.runs(service) || needs_promotion && it.role == Role::Promoted;
            snapshot
                .lost_with(it)
                .filter(|_| is_needed)
                .map(|node| (it, node))
        });
        if let Some((instance, node)) = lost {
            return vec![(State::Lost, self.lost(instance, node))];
        }
        if !snapshot.runs(service) {
            return vec![match service.instances.first() {
                Some(starting) => (State::Starting, starting_on(service, starting.node)),
                None => (State::Down, self.why_stopped(index)),
            }];
        }
        let mut states = Vec::from_iter(self.active_twice(service));
        let is_stopping = self.forecast.unknown.is_none()
            && !service.is_fence_device()
            && self.forecast.nodes_of(index, false).is_empty();
        if is_stopping {
            states.push((State::Stopping, self.why_stopped(index)));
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
        states.sort_by_key(|(state, _)| *state == State::Unmanaged);
        states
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

    /// Explains an instance that is unreachable because of `node`.
    fn lost(&self, instance: &ActiveInstance<'v>, node: &str) -> Explanation<'v> {
        let verb = if instance.role == Role::Promoted {
            "was promoted"
        } else {
            "ran"
        };
        let (place, name) = (quote_value(instance.node), quote_value(node));
        let is_fenced = self
            .forecast
            .fenced
            .iter()
            .any(|it| it.node.eq_ignore_ascii_case(node));
        if is_fenced
            || matches!(
                self.snapshot.condition(node),
                Some(NodeCondition::Unclean(_))
            )
        {
            let message =
                format!("it {verb} on {place}, and is recovered only after {name} is fenced");
            let explanation = Explanation::new(Cause::Fencing, format!("{name} is lost"), message);
            return explanation.caused_by(Subject::Node(node.to_owned()));
        }
        let message = format!("it {verb} on {place}, which is offline");
        Explanation {
            origin: self.snapshot.service_of(node).map(Subject::Service),
            ..Explanation::new(Cause::Offline, format!("{name} is offline"), message)
        }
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
        let (id, nodes) = (service.id(), names(nodes));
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
        orphans.sort_by_key(|it| it.resource);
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
                let (id, nodes) = (
                    instances[0].resource,
                    names(instances.iter().map(|it| it.node)),
                );
                let subject = Subject::Orphan(id.to_owned());
                let failures = self.snapshot.failures.iter().filter(|it| it.resource == id);
                let failures: Vec<_> = failures.rev().collect();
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
        let (task, milliseconds) = (
            quote_value(slow.result.task()),
            slow.duration.milliseconds(),
        );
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
    let (id, node) = (quote_value(service.id()), quote_value(node));
    let summary = format!("{id} is still starting");
    Explanation::new(
        Cause::Pending,
        summary,
        format!("its start on {node} is in progress"),
    )
}
