//! Replays the operations of one resource on one node, to find its role there and its failures (`unpack_rsc_op` in
//! `lib/pengine/unpack.c`; tested with `crm_simulate`). The lint, the status, the drill and the diff all read this result.

mod failure;
mod state;

use std::cell::LazyCell;

pub(crate) use state::Replay;

use super::history::History;
use super::on_fail::FailureSettings;
use super::results::{Failure, exit};
use crate::cib::LrmOperation;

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

        for copies in self
            .results()
            .chunk_by(|one, other| is_same_result(one, other))
        {
            let operation = copies[0];
            let task = operation.task();
            if matches!(task, "notify" | "meta-data") {
                continue;
            }
            if operation.is_pending() {
                replay.add_pending(operation, self.cluster.version);
                continue;
            }

            let code = operation.reported();
            // Only a failure has a ban, which can be `Nowhere`.
            let ban = operation.failure_ban();
            match (code, ban) {
                // The operation was cancelled.
                (None, None) => continue,
                (Some(exit::NOT_RUNNING), None) => replay.add_not_running(),
                // An unmanaged resource may stop at any time.
                (Some(exit::NOT_RUNNING), Some(_)) if !settings.is_managed => {
                    replay.unmanaged_failure = Some(Failure { operation, task });
                    replay.add_not_running();
                }
                (_, Some(ban)) => self.add_failure(&mut replay, operation, ban, &settings, now),
                (Some(_), None) => {
                    replay.is_promoted |= code == Some(exit::PROMOTED);
                    replay.add_success(operation, code, || settings.waits_to_reconnect);
                }
            }
            if task == "migrate_to" {
                replay.migration = Some(operation);
            }
        }
        replay
    }
}

/// Returns whether two entries record one result. Pacemaker records the last failure twice.
fn is_same_result(one: &LrmOperation<'_>, other: &LrmOperation<'_>) -> bool {
    one.call() == other.call()
        && one.key() == other.key()
        && one.time() == other.time()
        && one.execution() == other.execution()
        && one.exit_status() == other.exit_status()
}
