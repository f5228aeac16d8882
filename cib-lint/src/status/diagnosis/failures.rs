//! The states of a service that is active and has failed: failed, blocked, degraded or recovered.

use cib_model::cluster::{ActiveInstance, FailureBan, NodeCondition, OnFail};
use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;

use crate::status::State;
use crate::status::causes::{Explanation, Investigator};
use crate::status::fencing::unserved_targets;
use crate::status::remedy::Remedy;
use crate::status::snapshot::Service;
use crate::status::wording::names;

/// What Pacemaker does about the failure of an instance.
#[derive(Clone, Copy)]
enum Recovery {
    /// Fencing is enabled, but there is no device.
    LacksFenceDevice,
    /// The status does not tell.
    Unknown,
    /// `on-fail` is `stop`.
    Stops,
    /// No node may start it again.
    StaysDown,
    Recovers,
}

/// The reason why Pacemaker leaves a failed instance alone.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Block {
    Unmanaged,
    OnFail,
    NoFencing,
}

impl Recovery {
    /// Returns the advice that precedes the command.
    fn advice(self) -> &'static str {
        match self {
            // With a device, a failed stop that is not cleaned up gets the node fenced.
            Self::LacksFenceDevice => {
                "without a fence device, Pacemaker recovers nothing; before you add one, fix the cause and run"
            }
            Self::Unknown => "fix the cause, then clear the failure with",
            Self::Stops => "Pacemaker stops it; fix the cause, then clear the failure with",
            Self::StaysDown => {
                "Pacemaker stops it, and it stays down; fix the cause, then clear the failure with"
            }
            Self::Recovers => "Pacemaker recovers it; fix the cause, then clear the failure with",
        }
    }
}

impl Block {
    fn reason(self) -> &'static str {
        match self {
            Self::Unmanaged => "it is unmanaged, so Pacemaker does not recover it",
            Self::OnFail => "with `on-fail=block`, Pacemaker does not recover it",
            Self::NoFencing => "without fencing, Pacemaker cannot recover it",
        }
    }
}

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
            let node = quote_value(fencing.node);
            explanation.summary = format!("{}, so {node} must be fenced", explanation.summary);
            self.add_outlook(fencing.node, &mut explanation);
            return (State::Failed, explanation);
        }

        // The failure that the instance has not recovered from.
        let open = failures.iter().find(|recorded| {
            let own = instance.failure;
            own.is_some_and(|own| std::ptr::eq(own.operation, recorded.failure.operation))
        });
        let on_fail = open.and_then(|recorded| recorded.on_fail);
        let block = if self.unmanaged(service, true).is_some() {
            Block::Unmanaged
        } else if !instance.is_blocked {
            let recovery = self.recovery(service, open.and_then(|recorded| recorded.reaction));
            let mut remedy = self.remedies.cleanup(service, recovery.advice());
            remedy.edits.clear();
            return (State::Failed, explanation.with_remedy(remedy));
        } else if on_fail.is_some_and(|policy| policy.eq_ignore_ascii_case("block")) {
            Block::OnFail
        } else {
            Block::NoFencing
        };
        explanation.summary += ", and Pacemaker does not recover it";
        explanation.message.extend(["; ", block.reason()]);
        let remedy = self.remedy_for_blocked(service, instance, block);
        (State::Blocked, explanation.with_remedy(remedy))
    }

    fn recovery(&self, service: &Service<'v>, reaction: Option<OnFail>) -> Recovery {
        if self.snapshot.cluster.lacks_fencing() {
            return Recovery::LacksFenceDevice;
        }
        let index = self.snapshot.service_of(service.id());
        match reaction {
            None => Recovery::Unknown,
            Some(OnFail::Stop) => Recovery::Stops,
            Some(_) if index.is_some_and(|index| self.stays_down(index)) => Recovery::StaysDown,
            Some(_) => Recovery::Recovers,
        }
    }

    fn remedy_for_blocked(
        &self,
        service: &Service<'v>,
        instance: &ActiveInstance<'v>,
        block: Block,
    ) -> Remedy {
        let advice = if instance
            .failure
            .is_some_and(|failure| failure.task == "stop")
        {
            format!(
                "stop it by hand on {}, then run",
                quote_value(instance.node)
            )
        } else {
            "fix the cause, then run".to_owned()
        };
        let mut remedy = self.remedies.cleanup(service, &advice);
        remedy.edits.clear();
        remedy.effect = (block != Block::Unmanaged).then(|| {
            "Pacemaker then checks whether it runs, and starts it if it should".to_owned()
        });
        remedy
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
        let mut failures: Vec<_> = service
            .failures
            .iter()
            .filter(|it| !it.is_expired && !it.is_masked_probe)
            .collect();
        failures.stable_sort_by_key(|it| std::cmp::Reverse(it.failure.operation.time()));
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
