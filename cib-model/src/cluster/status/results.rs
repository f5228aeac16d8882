//! Interprets one entry of an operation history (`remap_operation` in `lib/pengine/unpack.c`).

use super::FailureBan;
use crate::cib::{Attr, LrmOperation};
use crate::facts;
use crate::value::Integer;

/// The exit statuses of agents.
pub(super) mod exit {
    pub(crate) const SUCCESS: i64 = 0;
    pub(crate) const INVALID_PARAMETER: i64 = 2;
    pub(crate) const UNIMPLEMENTED: i64 = 3;
    pub(crate) const NO_PRIVILEGE: i64 = 4;
    pub(crate) const NOT_INSTALLED: i64 = 5;
    pub(crate) const NOT_CONFIGURED: i64 = 6;
    pub(crate) const NOT_RUNNING: i64 = 7;
    pub(crate) const PROMOTED: i64 = 8;
    pub(crate) const FAILED_PROMOTED: i64 = 9;
    pub(crate) const DEGRADED: i64 = 190;
    pub(crate) const DEGRADED_PROMOTED: i64 = 191;
}

/// The execution statuses of operations.
pub(super) mod execution {
    pub(crate) const DONE: i64 = 0;
    pub(crate) const CANCELLED: i64 = 1;
    pub(crate) const ERROR: i64 = 4;
    pub(crate) const HARD_ERROR: i64 = 5;
    pub(crate) const FATAL_ERROR: i64 = 6;
    pub(crate) const NO_AGENT: i64 = 7;
    pub(crate) const NO_DEVICE: i64 = 10;
    pub(crate) const NO_SECRETS: i64 = 11;
}

/// A failed operation in a resource's history.
#[derive(Debug, Clone, Copy)]
pub struct Failure<'c> {
    /// The history entry with the result.
    pub operation: &'c LrmOperation<'c>,
    /// The action name, such as `monitor`.
    pub task: &'c str,
}

impl Failure<'_> {
    /// Describes the failure in a few words, from its execution status or exit status.
    pub fn words(&self) -> String {
        let status = facts::op_status(self.operation.execution());
        let code = parse_integer(self.operation.rc_code.as_ref());
        let said = code.and_then(facts::exit_status);
        match (status.filter(|words| !words.is_empty()).or(said), code) {
            (Some(words), _) => words.to_owned(),
            (None, Some(code)) => format!("exit status {code}"),
            (None, None) => "error".to_owned(),
        }
    }
}

fn parse_integer(attr: Option<&Attr<'_, Integer>>) -> Option<i64> {
    attr?.get().ok()
}

impl LrmOperation<'_> {
    /// Returns the action name, such as `monitor`.
    pub fn task(&self) -> &str {
        self.operation.as_ref().map_or("", Attr::as_str)
    }

    /// Returns the interval in milliseconds, or 0 if the operation does not recur.
    pub(crate) fn interval_ms(&self) -> u64 {
        let text = self.interval.as_ref().map_or("0", Attr::as_str);
        text.trim().parse().unwrap_or_default()
    }

    /// Returns the action name and the interval, which identify an operation of a resource.
    pub(super) fn key(&self) -> (&str, u64) {
        (self.task(), self.interval_ms())
    }

    /// Returns the time of the result, in seconds since the epoch.
    pub fn time(&self) -> Option<i64> {
        let time = self.last_rc_change.as_ref()?.as_str().parse().ok();
        time.filter(|time| *time > 0)
    }

    /// Returns the call id, which orders the operations of one node. A pending operation has none yet, and is last.
    pub(super) fn call(&self) -> u64 {
        let call = parse_integer(self.call_id.as_ref()).unwrap_or_default();
        call.try_into().unwrap_or(u64::MAX)
    }

    /// Returns the exit status. A "degraded" result of a monitor counts as running or promoted.
    pub(super) fn exit_status(&self) -> i64 {
        match parse_integer(self.rc_code.as_ref()).unwrap_or_default() {
            exit::DEGRADED if self.task() == "monitor" => exit::SUCCESS,
            exit::DEGRADED_PROMOTED if self.task() == "monitor" => exit::PROMOTED,
            code => code,
        }
    }

    pub(super) fn execution(&self) -> i64 {
        parse_integer(self.op_status.as_ref()).unwrap_or_default()
    }

    /// Returns the exit status if the agent has run to its end, which it has not after a timeout.
    pub(super) fn reported(&self) -> Option<i64> {
        matches!(self.execution(), execution::DONE | execution::ERROR).then(|| self.exit_status())
    }

    /// Returns the expected exit status, which is the third field of `transition-key`.
    pub fn expected(&self) -> Option<i64> {
        let key = self.transition_key.as_ref()?.as_str();
        let expected = key.split(':').nth(2)?.parse().ok()?;
        (expected >= 0).then_some(expected)
    }

    /// Returns the id of the controller and the number of the transition that started the operation.
    pub(crate) fn transition(&self) -> Option<(&str, u64)> {
        let key = self.transition_key.as_ref()?.as_str();
        key.rsplit(':')
            .next()
            .zip(key.split(':').nth(1)?.parse().ok())
    }

    pub(super) fn is_pending(&self) -> bool {
        self.execution() < 0
    }

    /// Returns whether this is a probe: a one-time monitor that checks whether the resource is running.
    pub(super) fn is_probe(&self) -> bool {
        self.key() == ("monitor", 0)
    }

    pub(crate) fn has_succeeded(&self) -> bool {
        matches!(self.reported(), Some(exit::SUCCESS | exit::PROMOTED))
    }

    /// Returns the ban that follows from this result of a managed resource, or `None` if it is not a failure.
    pub(super) fn failure_ban(&self) -> Option<FailureBan> {
        let Some(code) = self.reported() else {
            return match self.execution() {
                ..=-1 | execution::CANCELLED => None,
                execution::FATAL_ERROR => Some(FailureBan::Everywhere),
                execution::HARD_ERROR
                | execution::NO_AGENT
                | execution::NO_DEVICE
                | execution::NO_SECRETS => Some(FailureBan::Node),
                _ => Some(FailureBan::Nowhere),
            };
        };

        match code {
            exit::SUCCESS | exit::NOT_RUNNING | exit::PROMOTED => {
                // A probe may find anything, except that an instance has lost its promotion.
                let is_accepted = self.expected().is_none_or(|expected| {
                    expected == code
                        || (self.is_probe() && (code, expected) != (exit::SUCCESS, exit::PROMOTED))
                });
                (!is_accepted).then_some(FailureBan::Nowhere)
            }
            exit::NOT_CONFIGURED => Some(FailureBan::Everywhere),
            exit::UNIMPLEMENTED if self.interval_ms() == 0 => Some(FailureBan::Node),
            exit::INVALID_PARAMETER | exit::NO_PRIVILEGE | exit::NOT_INSTALLED => {
                Some(FailureBan::Node)
            }
            _ => Some(FailureBan::Nowhere),
        }
    }
}
