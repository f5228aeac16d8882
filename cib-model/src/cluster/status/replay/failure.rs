//! What a failed operation means: the reaction that it needs, when it expires, and where it bans the resource.

use super::state::{DISCARDS_STALE_RESULTS_SINCE, Replay};
use crate::cib::LrmOperation;
use crate::cluster::status::history::History;
use crate::cluster::status::on_fail::{FailureSettings, OnFail};
use crate::cluster::status::results::{Failure, execution, exit};
use crate::cluster::status::{FailureBan, RecordedFailure};
use crate::text::Span;
use crate::value::Version;

/// The first release in which a probe that reports an invalid parameter counts as "not running here".
const MASKS_INVALID_PARAMETER_SINCE: Version = Version::new(2, 1, 3);

/// A failure, interpreted with the settings of its resource at a certain time.
struct Assessment<'c> {
    failure: Failure<'c>,
    reaction: OnFail,
    /// The span of an `on-fail` that depends on a rule. `reaction` then assumes a restart.
    unknown: Option<Span>,
    is_masked_probe: bool,
    /// The time at which it expires. `None` if it never does, or only after fencing.
    expiry: Option<i64>,
    /// Whether `failure-timeout` has passed.
    is_old: bool,
    /// Whether it is old, and does not wait for the fencing of a remote node.
    is_expired: bool,
}

impl Assessment<'_> {
    /// Returns whether the state changes as after a success. The restart of a container also stops what runs in it.
    fn counts_as_success(&self) -> bool {
        self.reaction == OnFail::Ignore
            || (self.reaction == OnFail::RestartContainer && self.failure.task == "stop")
    }

    /// Returns where the resource is banned. `of_result` is the ban that the exit status alone causes.
    fn ban(&self, of_result: FailureBan, settings: &FailureSettings<'_>) -> FailureBan {
        if self.is_expired || self.counts_as_success() {
            return FailureBan::Nowhere;
        }
        match self.reaction {
            OnFail::Stop => FailureBan::Everywhere,
            OnFail::ResetRemote if settings.waits_to_reconnect => FailureBan::Everywhere,
            OnFail::Migrate => of_result.max(FailureBan::Node),
            _ if self.failure.task == "stop" => of_result.max(FailureBan::Node),
            _ => of_result,
        }
    }
}

impl<'c> History<'_, 'c> {
    /// Applies a failed operation to the state, and records it. `ban` is what its exit status alone causes.
    pub(super) fn add_failure(
        &self,
        replay: &mut Replay<'c>,
        operation: &'c LrmOperation<'c>,
        ban: FailureBan,
        settings: &FailureSettings<'c>,
        now: Option<i64>,
    ) {
        let assessed = self.assess(operation, settings, now);
        self.update_state(replay, &assessed, settings);

        if assessed.reaction == OnFail::Ignore {
            replay.ignored_failure = (!assessed.is_expired).then_some(assessed.failure);
            return;
        }
        let configured = settings.operations.get(&operation.key()).copied();
        replay.failures.push(RecordedFailure {
            on_fail: self.cluster.on_fail_text(configured).unwrap_or_default(),
            reaction: assessed.unknown.is_none().then_some(assessed.reaction),
            ban: assessed.ban(ban, settings),
            expiry: assessed.expiry,
            is_expired: assessed.is_expired,
            is_masked_probe: assessed.is_masked_probe,
            ..self.record_without_effect(assessed.failure)
        });
    }

    fn assess(
        &self,
        operation: &'c LrmOperation<'c>,
        settings: &FailureSettings<'c>,
        now: Option<i64>,
    ) -> Assessment<'c> {
        let is_masked_probe = self.is_masked_probe(operation, settings);
        let configured = self.reaction_to(operation, settings);
        let mut reaction = configured.unwrap_or(OnFail::Restart);
        // A resource that cannot run on the node must leave it, even with `on-fail="ignore"`.
        let lacks_agent = operation.execution() == execution::NO_AGENT;
        if is_masked_probe || (lacks_agent && reaction == OnFail::Ignore) {
            reaction = OnFail::Migrate;
        }

        let expiry = self.expiry(operation, settings);
        let is_old = now.zip(expiry).is_some_and(|(now, expiry)| now >= expiry);
        let awaits_fencing = self.awaits_fencing(operation, settings);
        Assessment {
            failure: Failure {
                operation,
                task: operation.task(),
            },
            reaction,
            unknown: configured.err(),
            is_masked_probe,
            expiry: expiry.filter(|_| !awaits_fencing),
            is_old,
            is_expired: is_old && !awaits_fencing,
        }
    }

    /// Applies the role that the result shows, and then, unless the failure has expired, its reaction.
    fn update_state(
        &self,
        replay: &mut Replay<'c>,
        assessed: &Assessment<'c>,
        settings: &FailureSettings<'c>,
    ) {
        if assessed.is_masked_probe {
            replay.add_not_running();
            return;
        }

        let operation = assessed.failure.operation;
        let is_discarded =
            assessed.is_expired && self.cluster.version >= DISCARDS_STALE_RESULTS_SINCE;
        if !is_discarded
            && matches!(
                operation.reported(),
                Some(exit::PROMOTED | exit::FAILED_PROMOTED)
            )
        {
            replay.is_active = true;
            replay.is_promoted = true;
        }
        if assessed.is_expired {
            return;
        }

        replay.unknown = replay.unknown.or(assessed.unknown);
        replay.expires_with_fencing |= assessed.is_old && assessed.reaction == OnFail::ResetRemote;
        if assessed.counts_as_success() {
            // The operation counts as if it had given the result that the scheduler expected.
            replay.add_success(operation, operation.expected(), || {
                settings.waits_to_reconnect
            });
            replay.ignores_failures = true;
            replay.reaction = replay.reaction.max(assessed.reaction);
        } else {
            replay.add_open_failure(assessed.failure, assessed.reaction);
        }
    }

    /// Returns the record of a failure that has no effect.
    pub(in crate::cluster::status) fn record_without_effect(
        &self,
        failure: Failure<'c>,
    ) -> RecordedFailure<'c> {
        RecordedFailure {
            resource: self.resource_id(),
            node: self.node.name,
            history: self.resource,
            failure,
            exit_reason: None,
            on_fail: None,
            reaction: Some(OnFail::Ignore),
            ban: FailureBan::Nowhere,
            expiry: None,
            is_expired: false,
            is_masked_probe: false,
        }
    }

    /// Returns whether a probe found that the resource cannot run on the node, which also means that it does not.
    fn is_masked_probe(
        &self,
        operation: &LrmOperation<'_>,
        settings: &FailureSettings<'c>,
    ) -> bool {
        let masks_parameter =
            self.cluster.version >= MASKS_INVALID_PARAMETER_SINCE && !settings.is_bundled;
        operation.is_probe()
            && match operation.exit_status() {
                exit::NOT_INSTALLED => true,
                exit::INVALID_PARAMETER if masks_parameter => true,
                _ => operation.execution() == execution::NO_AGENT,
            }
    }

    /// Returns the time at which `failure-timeout` ends a failure. It expires only together with the fail count, which
    /// never expires with `on-fail="block"` on the operation itself. A failure also never expires if the agent is missing,
    /// or if it has the exit status that the scheduler expected, as a timeout can.
    fn expiry(&self, failed: &'c LrmOperation<'c>, settings: &FailureSettings<'c>) -> Option<i64> {
        let timeout = settings.timeout?;
        let on_fail = settings
            .operations
            .get(&failed.key())
            .and_then(|it| it.on_fail.as_ref());
        let blocks = on_fail.is_some_and(|it| it.as_str() == "block");
        if failed.execution() == execution::NO_AGENT
            || Some(failed.exit_status()) == failed.expected()
            || (blocks && self.last_counted.is_some())
        {
            return None;
        }
        // The fail count expires only when more than the timeout has passed.
        let counted = self.last_counted.map_or(Some(0), |it| it.checked_add(1))?;
        failed.time()?.max(counted).checked_add(timeout)
    }

    /// Returns whether a failed remote connection cannot expire yet: the wait begins only once its node is fenced.
    fn awaits_fencing(&self, failed: &LrmOperation<'_>, settings: &FailureSettings<'c>) -> bool {
        settings.waits_to_reconnect
            && failed.interval_ms() > 0
            && self.cluster.fencing_enabled() != Some(false)
            && !self.cluster.was_fenced(self.id)
    }
}
