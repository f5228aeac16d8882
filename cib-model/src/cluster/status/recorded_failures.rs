//! Lists the failed operations of the status section, each with its details and its effect on the placement.

use super::{Failure, OnFail};
use crate::cib::LrmResource;
use crate::cluster::Cluster;
use crate::secrets::masked_value;
use crate::text::hash::HashSet;
use crate::value::DateTime;

/// A failed operation of a resource on a node.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct RecordedFailure<'c> {
    /// The id of the primitive or implicit resource, without an instance number.
    pub resource: &'c str,
    /// The node.
    pub node: &'c str,
    /// The history that contains the operation.
    pub history: &'c LrmResource<'c>,
    /// The operation and its result.
    pub failure: Failure<'c>,
    /// The message of the agent, with secrets masked.
    pub exit_reason: Option<String>,
    /// The configured `on-fail` of the operation.
    pub on_fail: Option<&'c str>,
    /// The cluster's reaction, or `None` if it depends on a rule.
    pub reaction: Option<OnFail>,
    /// The nodes on which the resource may not run until the failure is cleaned up.
    pub ban: FailureBan,
    /// The time at which `failure-timeout` passes, in seconds since the epoch.
    pub expiry: Option<i64>,
    /// Whether `failure-timeout` has passed.
    pub is_expired: bool,
    /// Whether this is a probe that found the software missing or misconfigured, which is normal on a node that is not
    /// meant to run the resource.
    pub is_masked_probe: bool,
}

/// The nodes that a failure bans its resource from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FailureBan {
    /// No node: the resource can restart in place.
    Nowhere,
    /// The node on which it failed: after a hard error or a failed stop, or at the `migration-threshold`.
    Node,
    /// All nodes: after a fatal error, or with `on-fail="stop"`.
    Everywhere,
}

/// # Status: failures
impl<'c> Cluster<'c> {
    /// Returns the failed operations in the order of the status section, including expired ones. Those with
    /// `on-fail="ignore"` are omitted.
    pub fn recorded_failures(&self, now: DateTime) -> Vec<RecordedFailure<'c>> {
        let counts = self.fail_counts();
        let at_threshold: HashSet<_> = counts
            .iter()
            .filter(|it| self.reached_threshold(it, Some(now)).is_some())
            .map(|it| (it.resource, it.node.name))
            .collect();

        let mut recorded = Vec::new();
        for history in self.histories() {
            let is_at_threshold =
                at_threshold.contains(&(self.fail_count_id(history.id), history.node.name));
            for mut failure in history.replay(Some(now.epoch_seconds())).failures {
                if is_at_threshold && !failure.is_expired {
                    failure.ban = failure.ban.max(FailureBan::Node);
                }
                recorded.push(self.with_exit_reason(failure));
            }
        }
        recorded
    }

    /// Returns the operations that unexpectedly found an unmanaged resource stopped, if it is still stopped on that
    /// node. Pacemaker raises the fail count, but does not list them as failures.
    pub fn unmanaged_failures(&self) -> Vec<RecordedFailure<'c>> {
        let histories = self.histories().into_iter();
        let failures = histories.filter_map(|history| {
            let replay = history.replay(None);
            let failure = replay.unmanaged_failure.filter(|_| !replay.is_active)?;
            Some(self.with_exit_reason(history.record_without_effect(failure)))
        });
        failures.collect()
    }

    fn with_exit_reason(&self, mut failure: RecordedFailure<'c>) -> RecordedFailure<'c> {
        let reason = failure.failure.operation.exit_reason.as_ref();
        let reason = reason.filter(|it| !it.as_str().trim().is_empty());
        failure.exit_reason = reason.map(|it| masked_value(self.parsed.source, it.span()));
        failure
    }
}

/// Returns the failures with `on-fail="ignore"` of instances that have not been restarted since.
pub fn ignored_failures<'c>(cluster: &Cluster<'c>, now: DateTime) -> Vec<RecordedFailure<'c>> {
    let mut failures = Vec::new();
    for history in cluster.histories() {
        let replay = history.replay(Some(now.epoch_seconds()));
        if let Some(failure) = replay.ignored_failure
            && replay.is_active
            && history
                .last_action()
                .is_none_or(|action| action.time() <= failure.operation.time())
        {
            failures.push(history.record_without_effect(failure));
        }
    }
    failures
}
