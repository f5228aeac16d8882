//! Replays the operations of one resource on one node, to find its role there and its failures (`unpack_rsc_op` in
//! `lib/pengine/unpack.c`; tested with `crm_simulate`). The lint, the status, the drill and the diff all read this result.

use std::cell::LazyCell;

use super::history::History;
use super::on_fail::{FailureSettings, OnFail};
use super::results::{Failure, execution, exit};
use super::{FailureBan, RecordedFailure};
use crate::cib::LrmOperation;
use crate::text::Span;
use crate::value::Version;

/// The first release in which a probe that reports an invalid parameter counts as "not running here".
const MASKS_INVALID_PARAMETER_SINCE: Version = Version::new(2, 1, 3);

/// The first release in which an expired failure does not affect the role, and a failure ends a pending operation.
const DISCARDS_STALE_RESULTS_SINCE: Version = Version::new(2, 1, 6);

/// The state of a resource on a node after its last operation.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(crate) struct Replay<'c> {
    /// Whether the resource runs, or may run because it has failed.
    pub(crate) is_active: bool,
    pub(crate) is_promoted: bool,
    /// The strongest reaction that an open failure requires.
    pub(crate) reaction: OnFail,
    /// The open failure that requires `reaction`.
    pub(crate) failure: Option<Failure<'c>>,
    /// All failures except the ignored ones, oldest first and without their `exit_reason`.
    pub(crate) failures: Vec<RecordedFailure<'c>>,
    /// The last failure that Pacemaker takes for a clean stop, because the resource is unmanaged.
    pub(super) unmanaged_failure: Option<Failure<'c>>,
    /// The last failure with `on-fail="ignore"`.
    pub(super) ignored_failure: Option<Failure<'c>>,
    /// Whether a failure was ignored, which also disables the migration threshold.
    pub(crate) ignores_failures: bool,
    /// Whether the failure of a remote connection is old enough to expire as soon as its node is fenced.
    pub(crate) expires_with_fencing: bool,
    /// The action in progress, other than a monitor.
    pub(crate) pending: Option<&'c str>,
    /// The last `migrate_to` that has a result.
    pub(super) migration: Option<&'c LrmOperation<'c>>,
    /// The span of an `on-fail` that depends on a rule. The replay then assumes a restart.
    pub(crate) unknown: Option<Span>,
}

impl<'c> Replay<'c> {
    fn set_role(&mut self, is_active: bool, is_promoted: bool) {
        (self.is_active, self.is_promoted) = (is_active, is_promoted);
    }

    fn recover(&mut self) {
        (self.reaction, self.failure) = (OnFail::Ignore, None);
    }

    fn find_stopped(&mut self) {
        self.set_role(false, false);
        self.recover();
    }

    /// Returns the failures that count: they have not expired, and are not masked.
    pub(super) fn effective_failures(&self) -> impl DoubleEndedIterator<Item = Failure<'c>> {
        let failures = self.failures.iter();
        let effective = failures.filter(|it| !it.is_expired && !it.is_masked_probe);
        effective.map(|it| it.failure)
    }

    fn last_failure_is_of(&self, operation: &LrmOperation<'_>) -> Option<&'c LrmOperation<'c>> {
        let last = self.effective_failures().next_back()?.operation;
        (last.key() == operation.key()).then_some(last)
    }

    fn add_pending(&mut self, operation: &'c LrmOperation<'c>, version: Version) {
        let failed = self.last_failure_is_of(operation);
        let has_failed = failed.is_some_and(|it| it.time() >= operation.time());
        match operation.task() {
            _ if has_failed && version >= DISCARDS_STALE_RESULTS_SINCE => return,
            "monitor" => return,
            task @ ("start" | "promote") => self.set_role(true, task == "promote"),
            _ => {}
        }
        self.pending = Some(operation.task());
    }

    /// Applies a result that counts as a success, with the exit status `code`.
    fn add_success(
        &mut self,
        operation: &LrmOperation<'_>,
        code: Option<i64>,
        waits_to_reconnect: impl FnOnce() -> bool,
    ) {
        let recovers = match operation.task() {
            _ if code == Some(exit::NOT_RUNNING) => true,
            task @ ("start" | "migrate_from" | "stop" | "promote" | "demote") => {
                self.set_role(task != "stop", task == "promote");
                task != "demote" || self.reaction == OnFail::Demote
            }
            task => {
                self.is_active = true;
                task == "monitor" && self.last_failure_is_of(operation).is_some()
            }
        };
        let lasts = match self.reaction {
            OnFail::Stop | OnFail::Fence | OnFail::Migrate | OnFail::Standby => true,
            OnFail::ResetRemote => waits_to_reconnect(),
            _ => false,
        };
        if recovers && !lasts {
            self.recover();
        }
    }

    fn add_open_failure(&mut self, failure: Failure<'c>, reaction: OnFail) {
        if reaction >= self.reaction {
            (self.reaction, self.failure) = (reaction, Some(failure));
        }
        let is_promoted = match failure.task {
            "promote" => true,
            "demote" => reaction == OnFail::Block,
            _ => self.is_promoted,
        };
        self.set_role(true, is_promoted);
    }
}

impl<'c> History<'_, 'c> {
    /// Replays the history at the time `now`, in seconds since the epoch. Without a time, no failure expires.
    pub(super) fn replay(&self, now: Option<i64>) -> Replay<'c> {
        self.replay_with(|| self.settings(), now)
    }

    /// Replays the history with the given settings, which only a history with a failure needs.
    pub(crate) fn replay_with(
        &self,
        settings: impl FnOnce() -> FailureSettings<'c>,
        now: Option<i64>,
    ) -> Replay<'c> {
        let settings = LazyCell::new(settings);
        let mut replay = Replay::default();
        // Pacemaker records the last failure twice.
        let result =
            |it: &'c LrmOperation<'c>| (it.key(), it.time(), it.execution(), it.exit_status());

        let copies = self
            .results()
            .chunk_by(|one, other| one.call() == other.call() && result(one) == result(other));
        for operation in copies.map(|it| it[0]) {
            if matches!(operation.task(), "notify" | "meta-data") {
                continue;
            }

            let reported = operation.reported();
            let severity = operation.severity();
            match (reported, severity) {
                _ if operation.is_pending() => replay.add_pending(operation, self.cluster.version),
                (None, None) => continue,
                (Some(exit::NOT_RUNNING), _) if severity.is_none() || !settings.is_managed => {
                    let task = operation.task();
                    let failure = severity.map(|_| Failure { operation, task });
                    replay.unmanaged_failure = failure.or(replay.unmanaged_failure);
                    replay.find_stopped();
                }
                (_, Some(ban)) => self.add_failure(&mut replay, operation, ban, &settings, now),
                (code, None) => {
                    replay.is_promoted |= code == Some(exit::PROMOTED);
                    replay.add_success(operation, code, || settings.waits_to_reconnect);
                }
            }
            if operation.task() == "migrate_to" && !operation.is_pending() {
                replay.migration = Some(operation);
            }
        }
        replay
    }

    fn add_failure(
        &self,
        replay: &mut Replay<'c>,
        operation: &'c LrmOperation<'c>,
        severity: FailureBan,
        settings: &FailureSettings<'c>,
        now: Option<i64>,
    ) {
        let task = operation.task();
        let is_masked_probe = self.is_masked_probe(operation, settings);
        let expiry = self.expiry(operation, settings);
        let is_old = now.zip(expiry).is_some_and(|(now, expiry)| now >= expiry);
        let is_expired = is_old && !self.awaits_fencing(operation, settings);
        let resolved = self.reaction_to(operation, settings);
        let lacks_agent = operation.execution() == execution::NO_AGENT;
        let reaction = match resolved.unwrap_or(OnFail::Restart) {
            _ if is_masked_probe => OnFail::Migrate,
            OnFail::Ignore if lacks_agent => OnFail::Migrate,
            reaction => reaction,
        };
        let is_promoted = matches!(
            operation.reported(),
            Some(exit::PROMOTED | exit::FAILED_PROMOTED)
        );
        if is_promoted && (!is_expired || self.cluster.version < DISCARDS_STALE_RESULTS_SINCE) {
            replay.set_role(true, true);
        }
        // The restart of a container also stops what runs in it.
        let is_ignored =
            reaction == OnFail::Ignore || (reaction == OnFail::RestartContainer && task == "stop");
        let failure = Failure { operation, task };
        if is_masked_probe {
            replay.find_stopped();
        } else if !is_expired {
            replay.unknown = replay.unknown.or(resolved.err());
            replay.expires_with_fencing |= is_old && reaction == OnFail::ResetRemote;
            if is_ignored {
                replay.add_success(operation, operation.expected(), || {
                    settings.waits_to_reconnect
                });
                replay.ignores_failures = true;
                replay.reaction = replay.reaction.max(reaction);
            } else {
                replay.add_open_failure(failure, reaction);
            }
        }
        let ban = match reaction {
            OnFail::Ignore => {
                replay.ignored_failure = (!is_expired).then_some(failure);
                return;
            }
            _ if is_expired || is_ignored => FailureBan::Nowhere,
            OnFail::Stop => FailureBan::Everywhere,
            OnFail::ResetRemote if settings.waits_to_reconnect => FailureBan::Everywhere,
            _ if reaction == OnFail::Migrate || task == "stop" => severity.max(FailureBan::Node),
            _ => severity,
        };
        let configured = settings.operations.get(&operation.key()).copied();
        replay.failures.push(RecordedFailure {
            on_fail: self.cluster.on_fail_text(configured).unwrap_or_default(),
            reaction: resolved.is_ok().then_some(reaction),
            ban,
            expiry: expiry.filter(|_| is_expired || !self.awaits_fencing(operation, settings)),
            is_expired,
            is_masked_probe,
            ..self.record(failure)
        });
    }

    /// Returns the record of a failure that has no effect.
    pub(super) fn record(&self, failure: Failure<'c>) -> RecordedFailure<'c> {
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
