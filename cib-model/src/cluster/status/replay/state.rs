//! The state of a resource on one node, and how each kind of result changes it.

use crate::cib::LrmOperation;
use crate::cluster::status::RecordedFailure;
use crate::cluster::status::on_fail::OnFail;
use crate::cluster::status::results::{Failure, exit};
use crate::text::Span;
use crate::value::Version;

/// The first release in which an expired failure does not affect the role, and a failure ends a pending operation.
pub(super) const DISCARDS_STALE_RESULTS_SINCE: Version = Version::new(2, 1, 6);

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
    /// All failures except those with `on-fail="ignore"`, oldest first and without their `exit_reason`.
    pub(crate) failures: Vec<RecordedFailure<'c>>,
    /// The last failure that Pacemaker takes for a clean stop, because the resource is unmanaged.
    pub(in crate::cluster::status) unmanaged_failure: Option<Failure<'c>>,
    /// The last failure with `on-fail="ignore"`.
    pub(in crate::cluster::status) ignored_failure: Option<Failure<'c>>,
    /// Whether a failure was ignored, which also disables the migration threshold.
    pub(crate) ignores_failures: bool,
    /// Whether the failure of a remote connection is old enough to expire as soon as its node is fenced.
    pub(crate) expires_with_fencing: bool,
    /// The action in progress, other than a monitor.
    pub(crate) pending: Option<&'c str>,
    /// The last `migrate_to` that has a result.
    pub(in crate::cluster::status) migration: Option<&'c LrmOperation<'c>>,
    /// The span of an `on-fail` that depends on a rule. The replay then assumes a restart.
    pub(crate) unknown: Option<Span>,
}

impl<'c> Replay<'c> {
    /// Returns the failures that count: they have not expired, and are not masked.
    pub(in crate::cluster::status) fn effective_failures(
        &self,
    ) -> impl DoubleEndedIterator<Item = Failure<'c>> {
        let failures = self.failures.iter();
        let effective = failures.filter(|it| !it.is_expired && !it.is_masked_probe);
        effective.map(|it| it.failure)
    }

    /// Applies an operation that has no result yet.
    pub(super) fn add_pending(&mut self, operation: &'c LrmOperation<'c>, version: Version) {
        let task = operation.task();
        let has_failed_since = self
            .last_failure_of(operation)
            .is_some_and(|failed| failed.time() >= operation.time());
        if task == "monitor" || (has_failed_since && version >= DISCARDS_STALE_RESULTS_SINCE) {
            return;
        }

        // Pacemaker assumes that these succeed.
        if matches!(task, "start" | "promote") {
            self.is_active = true;
            self.is_promoted = task == "promote";
        }
        self.pending = Some(task);
    }

    /// Applies a result that shows that the resource does not run. That also ends any open failure.
    pub(super) fn add_not_running(&mut self) {
        self.is_active = false;
        self.is_promoted = false;
        self.close_failure();
    }

    /// Applies a result that counts as a success, with the exit status `code`.
    pub(super) fn add_success(
        &mut self,
        operation: &LrmOperation<'_>,
        code: Option<i64>,
        waits_to_reconnect: impl FnOnce() -> bool,
    ) {
        let task = operation.task();
        // An ignored failure of a probe gets here with "not running", which says nothing about the role.
        let has_recovered = if code == Some(exit::NOT_RUNNING) {
            true
        } else if matches!(
            task,
            "start" | "migrate_from" | "stop" | "promote" | "demote"
        ) {
            self.is_active = task != "stop";
            self.is_promoted = task == "promote";
            // A demote recovers the resource only with `on-fail="demote"`.
            task != "demote" || self.reaction == OnFail::Demote
        } else {
            self.is_active = true;
            // A monitor recovers only from its own failure.
            task == "monitor" && self.last_failure_of(operation).is_some()
        };

        let outlasts_recovery = match self.reaction {
            OnFail::Stop | OnFail::Fence | OnFail::Migrate | OnFail::Standby => true,
            OnFail::ResetRemote => waits_to_reconnect(),
            _ => false,
        };
        if has_recovered && !outlasts_recovery {
            self.close_failure();
        }
    }

    /// Applies a failure that needs a reaction. The resource counts as active until it has stopped.
    pub(super) fn add_open_failure(&mut self, failure: Failure<'c>, reaction: OnFail) {
        if reaction >= self.reaction {
            self.reaction = reaction;
            self.failure = Some(failure);
        }
        self.is_active = true;
        match failure.task {
            "promote" => self.is_promoted = true,
            "demote" => self.is_promoted = reaction == OnFail::Block,
            _ => {}
        }
    }

    fn close_failure(&mut self) {
        self.reaction = OnFail::Ignore;
        self.failure = None;
    }

    /// Returns the last failure that counts, if it has the action and interval of this operation.
    fn last_failure_of(&self, operation: &LrmOperation<'_>) -> Option<&'c LrmOperation<'c>> {
        let last = self.effective_failures().next_back()?.operation;
        (last.key() == operation.key()).then_some(last)
    }
}
