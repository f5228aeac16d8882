//! The meta-attributes that decide how a resource is recovered.

use super::conditional::Meta;
use crate::simulation::drill::outcome::NotKnown;
use crate::value::{Duration, Score};

/// The settings of a resource that matter after a failure.
#[derive(Debug, Clone, Copy)]
pub(in crate::simulation::drill) struct RecoveryOptions {
    /// The fail count that bans the resource from a node (`migration-threshold`), or `None` if no count does.
    pub(in crate::simulation::drill) threshold: Option<Score>,
    /// The number of seconds after which a failure expires (`failure-timeout`), or `None` if it never does.
    pub(in crate::simulation::drill) failure_timeout: Option<i64>,
    /// Whether a failed remote connection stays stopped until the failure expires (`reconnect_interval`).
    pub(in crate::simulation::drill) waits_to_reconnect: bool,
    pub(in crate::simulation::drill) multiple_active: MultipleActive,
    pub(in crate::simulation::drill) requires: Requirement,
}

/// The reaction to a resource that is active on several nodes (`multiple-active`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum MultipleActive {
    StopStart,
    StopOnly,
    StopUnexpected,
    Block,
}

/// The condition for starting a resource (`requires`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum Requirement {
    Nothing,
    Quorum,
    Fencing,
}

impl RecoveryOptions {
    /// Reads the options. `default` applies if `requires` is not set.
    pub(super) fn read<'v>(
        meta: &Meta<'v, '_>,
        default: Requirement,
    ) -> Result<Self, NotKnown<'v>> {
        let keyword = |name| Ok(meta.text(name)?.map(str::to_ascii_lowercase));
        let threshold = meta
            .read::<Score>("migration-threshold")?
            .unwrap_or(Score::INFINITY);
        Ok(Self {
            threshold: (threshold > Score::ZERO).then_some(threshold),
            failure_timeout: meta
                .read::<Duration>("failure-timeout")?
                .and_then(positive_seconds),
            waits_to_reconnect: false,
            multiple_active: match keyword("multiple-active")?.as_deref() {
                Some("stop_only") => MultipleActive::StopOnly,
                Some("stop_unexpected") => MultipleActive::StopUnexpected,
                Some("block") => MultipleActive::Block,
                _ => MultipleActive::StopStart,
            },
            requires: match keyword("requires")?.as_deref() {
                Some("nothing") => Requirement::Nothing,
                Some("quorum") => Requirement::Quorum,
                Some("fencing") => Requirement::Fencing,
                _ => default,
            },
        })
    }

    /// Applies the `reconnect_interval` of a remote connection, which replaces its `failure-timeout`.
    pub(super) fn reconnect_after(&mut self, interval: Duration) {
        self.failure_timeout = positive_seconds(interval);
        self.waits_to_reconnect = self.failure_timeout.is_some();
    }
}

fn positive_seconds(duration: Duration) -> Option<i64> {
    let seconds = i64::try_from(duration.milliseconds() / 1000).unwrap_or(i64::MAX);
    (seconds > 0).then_some(seconds)
}
