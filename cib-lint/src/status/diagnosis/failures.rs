//! The states of a service that is active and has failed: failed, blocked, degraded or recovered.

use cib_model::cluster::{ActiveInstance, FailureBan, NodeCondition, OnFail};
use cib_model::text::quote_value;

use crate::status::State;
use crate::status::causes::{Explanation, Investigator};
use crate::status::fencing::unserved_targets;
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::names;

/// Puts the failure that has stopped an unmanaged service before the explanation why it stays down.
pub(super) fn with_unmanaged_failure<'v>(
    service: &Service<'v>,
    explanation: Explanation<'v>,
) -> Explanation<'v> {
    let Some(last) = service.last_failure() else {
        return explanation;
    };
    let failed = Explanation::from_failures(service.id(), &[last]);
    Explanation {
        summary: format!("{}, and {}", failed.summary, explanation.summary),
        message: format!("{}; {}", failed.message, explanation.message),
        failures: failed.failures,
        shared: None,
        ..explanation
    }
}

impl<'v> Investigator<'_, 'v> {
    /// Explains an instance with a failure that the cluster has not recovered from.
    pub(super) fn failed(
        &self,
        service: &Service<'v>,
        instance: &ActiveInstance<'v>,
    ) -> (State, Explanation<'v>) {
        let mut instances = service.instances.iter().chain(&service.parts);
        let blocked = instances.find(|it| it.is_blocked);
        let instance = blocked.unwrap_or(instance);
        let mut failures: Vec<_> = service
            .failures
            .iter()
            .filter(|it| (it.resource, it.node) == (instance.resource, instance.node))
            .collect();
        failures.reverse();
        let mut explanation = Explanation::from_failures(service.id(), &failures);
        let fencing = self.forecast.fenced.iter().find(|fenced| {
            let failed = fenced.resource.and_then(|it| self.snapshot.service_of(it));
            !fenced.is_guest && failed == self.snapshot.service_of(service.id())
        });
        if let Some(fencing) = fencing {
            self.add_outlook(fencing.node, &mut explanation);
            return (State::Failed, explanation);
        }
        let is_unmanaged = self.unmanaged(service, true).is_some();
        let open = failures.iter().find(|recorded| {
            let open = instance.failure;
            open.is_some_and(|it| std::ptr::eq(it.operation, recorded.failure.operation))
        });
        if !instance.is_blocked && !is_unmanaged {
            let advice = match open.and_then(|it| it.reaction) {
                // With a device, a failed stop that is not cleaned up gets the node fenced.
                _ if self.snapshot.cluster.lacks_fencing() => {
                    "without a fence device, Pacemaker recovers nothing; before you add one, fix the cause and run"
                }
                None => "fix the cause, then clear the failure with",
                Some(OnFail::Stop) => {
                    "Pacemaker stops it; fix the cause, then clear the failure with"
                }
                Some(_)
                    if self
                        .snapshot
                        .service_of(service.id())
                        .is_some_and(|it| self.stays_down(it)) =>
                {
                    "Pacemaker stops it, and it stays down; fix the cause, then clear the failure with"
                }
                Some(_) => "Pacemaker recovers it; fix the cause, then clear the failure with",
            };
            let remedy = self.remedies.cleanup(service, advice);
            return (
                State::Failed,
                explanation.with_remedy(Remedy {
                    edits: Vec::new(),
                    ..remedy
                }),
            );
        }
        let is_stop = instance.failure.is_some_and(|it| it.task == "stop");
        explanation.message += match open.and_then(|it| it.on_fail) {
            _ if is_unmanaged => "; it is unmanaged, so Pacemaker does not recover it",
            Some(policy) if policy.eq_ignore_ascii_case("block") => {
                "; with `on-fail=block`, Pacemaker does not recover it"
            }
            _ => "; without fencing, Pacemaker cannot recover it",
        };
        let advice = if is_stop {
            format!(
                "stop it by hand on {}, then run",
                quote_value(instance.node)
            )
        } else {
            "fix the cause, then run".to_owned()
        };
        let remedy = Remedy {
            edits: Vec::new(),
            effect: Some(
                "Pacemaker then checks whether it runs, and starts it if it should".to_owned(),
            )
            .filter(|_| !is_unmanaged),
            ..self.remedies.cleanup(service, &advice)
        };
        (State::Blocked, explanation.with_remedy(remedy))
    }

    /// Explains a disabled service that keeps running, although the failure of its stop has expired.
    pub(super) fn unstopped(&self, service: &Service<'v>) -> Option<(State, Explanation<'v>)> {
        let mut failures = service.failures.iter();
        let stop = failures.find(|recorded| {
            recorded.failure.task == "stop"
                && service
                    .instances
                    .iter()
                    .any(|own| own.node == recorded.node)
        })?;
        self.disabled(service)?;
        let mut explanation = Explanation::from_failures(service.id(), &[stop]);
        explanation.message += "; it is disabled, but may still run there";
        let advice = format!("stop it by hand on {}, then run", quote_value(stop.node));
        let remedy = self.remedies.refresh(service.id(), &advice);
        Some((State::Blocked, explanation.with_remedy(remedy)))
    }

    /// Returns the number of instances that a service may have.
    fn max_instances(&self, service: &Service<'v>) -> usize {
        let cluster = self.snapshot.cluster;
        let clone = cluster.outermost(service.resource);
        if !clone.is_clone() {
            return service.replicas.len().max(1);
        }
        let limit = cluster.clone_number(&clone, "clone-max");
        limit
            .and_then(|(limit, _)| usize::try_from(limit).ok())
            .unwrap_or(usize::MAX)
    }

    /// Describes the failures of a service that runs.
    pub(super) fn recovered(&self, index: usize) -> Option<(State, Explanation<'v>)> {
        let service = &self.snapshot.services[index];
        let failures = service.failures.iter();
        let mut failures: Vec<_> = failures
            .filter(|it| !it.is_expired && !it.is_masked_probe)
            .collect();
        failures.sort_by_key(|it| std::cmp::Reverse(it.failure.operation.time()));
        failures.first()?;
        let mut explanation = Explanation::from_failures(service.id(), &failures);
        let banned = failures.iter().filter(|it| it.ban != FailureBan::Nowhere);
        let running: Vec<_> = self.snapshot.working(service).map(|it| it.node).collect();
        let banned: Vec<_> = banned
            .map(|it| it.node)
            .filter(|it| !running.contains(it))
            .collect();
        explanation.message = format!(
            "{}; it now runs on {}",
            explanation.message,
            names(&running)
        );
        if !banned.is_empty() {
            explanation.message = format!(
                "{}, and cannot run on {}",
                explanation.message,
                names(&banned)
            );
        }
        let mut targets = Vec::new();
        if service.is_fence_device() {
            targets = unserved_targets(self.snapshot, service.id());
        }
        if !targets.is_empty() {
            let consequence = format!(", so no other node can use it to fence {}", names(&targets));
            explanation.summary += &consequence;
            explanation.message += &consequence;
        }
        let is_online =
            |node: &&str| matches!(self.snapshot.condition(node), Some(NodeCondition::Online));
        let lacks_instance =
            running.len() < self.max_instances(service) && banned.iter().any(is_online);
        let state = if lacks_instance || !targets.is_empty() {
            State::Degraded
        } else {
            State::Recovered
        };
        let remedy = self.remedies.cleanup(service, "fix the cause, then run");
        Some((state, explanation.with_remedy(remedy)))
    }
}
