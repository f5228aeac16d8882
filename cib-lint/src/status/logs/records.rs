//! Interprets the lines that record an event: the end of a fencing, the loss of a member, and the result of an operation.
//!
//! Without a time zone, a line could be taken for a further event, so nothing is interpreted then.

use cib_model::cluster::FencingHistory;
use cib_model::internal::{FencingResult, StableSort as _, fencing_results};

use super::{Entry, Logs, Topic};

/// The seconds within which all nodes log the success of one fencing.
const SAME_FENCING: i64 = 10;

/// The report of one node that others have left without a word.
pub(in crate::status) struct Loss<'l> {
    pub(in crate::status) time: i64,
    /// The corosync ids of the nodes.
    pub(in crate::status) ids: Vec<&'l str>,
    entry: &'l Entry,
}

impl Loss<'_> {
    pub(in crate::status) fn is_reported_by(&self, node: &str) -> bool {
        self.entry.is_from(node)
    }
}

impl Entry {
    /// Reads `Operation 'reboot' targeting n2 by n1 for pacemaker-controld.51@n1: OK`. Before 2.0.3, it is `reboot of n2`,
    /// and some releases write `on n1`.
    pub(super) fn attempt(&self) -> Option<FencingResult> {
        if self.topic != Topic::Fencer {
            return None;
        }

        let (request, result) = self.message.strip_prefix("Operation ")?.split_once(": ")?;
        let (operation, requester) = request.split_once(" for ")?;
        let words: Vec<_> = operation
            .split(' ')
            .map(|word| word.trim_matches('\''))
            .collect();
        let [
            "reboot" | "off" | "poweroff",
            "of" | "targeting",
            target,
            rest @ ..,
        ] = &words[..]
        else {
            return None;
        };

        let executor = match rest {
            ["by" | "on", executor @ ..] => Some(executor.join(" ")),
            _ => None,
        };
        Some(FencingResult {
            time: self.time,
            target: (*target).to_owned(),
            executor,
            requester: requester.split(' ').next()?.to_owned(),
            has_succeeded: result.starts_with("OK"),
        })
    }
}

impl Logs {
    /// Collects the results of the fencer from the logs and from its own history.
    pub(in crate::status) fn collect_attempts(&mut self, history: Option<&FencingHistory>) {
        let mut all: Vec<_> = self
            .dated((i64::MIN, i64::MAX))
            .filter_map(Entry::attempt)
            .collect();
        all.extend(history.into_iter().flat_map(fencing_results));
        all.stable_sort_by_key(|attempt| attempt.time);
        for new in all {
            let tolerance = if new.has_succeeded { SAME_FENCING } else { 1 };
            let earlier = self.attempts.iter().rev();
            let mut recent = earlier.take_while(|old| new.time - old.time <= tolerance);
            if !recent.any(|old| old.target == new.target && old.has_succeeded == new.has_succeeded)
            {
                self.attempts.push(new);
            }
        }
    }

    /// Returns the results of the fencer in a period.
    pub(in crate::status) fn attempts(&self, (start, end): (i64, i64)) -> &[FencingResult] {
        let later = &self.attempts[self
            .attempts
            .partition_point(|attempt| attempt.time < start)..];
        &later[..later.partition_point(|attempt| attempt.time <= end)]
    }

    /// Returns the time in a period from which no line belongs to a completed fencing of a node.
    pub(in crate::status) fn after_last_fencing(
        &self,
        node: &str,
        (start, end): (i64, i64),
    ) -> i64 {
        let mut attempts = self.attempts((start, end)).iter();
        match attempts.rfind(|attempt| attempt.has_succeeded && attempt.target == node) {
            Some(last) => end.min(last.time + SAME_FENCING),
            None => start,
        }
    }

    /// Reads `[TOTEM ] Failed to receive the leave message. failed: 1 3`.
    pub(in crate::status) fn losses(&self) -> impl Iterator<Item = Loss<'_>> {
        self.dated((i64::MIN, i64::MAX)).filter_map(|entry| {
            let (_, ids) = entry
                .message
                .split_once("Failed to receive the leave message. failed:")?;
            Some(Loss {
                time: entry.time,
                ids: ids.split_whitespace().collect(),
                entry,
            })
        })
    }

    /// Returns whether the fencing of a node had begun in a period. One that ends just after it has, too.
    pub(in crate::status) fn has_fencing_of(&self, node: &str, (start, end): (i64, i64)) -> bool {
        self.dated((start, end)).any(|entry| entry.targets(node))
            || self
                .attempts((start, end + 2))
                .iter()
                .any(|attempt| attempt.target == node)
    }

    /// Returns the time at which an operation first succeeded in a period. Reads `Result of start operation for web on n1: ok`,
    /// which older releases end with `0 (ok)`.
    pub(in crate::status) fn success(
        &self,
        [task, resource, node]: [&str; 3],
        period: (i64, i64),
    ) -> Option<i64> {
        let start = format!("Result of {task} operation for {resource} on {node}: ");
        let mut results = self
            .dated(period)
            .filter_map(|entry| Some((entry.time, entry.message.strip_prefix(&start)?)));
        let (time, result) = results.next()?;
        ["ok", "OK", "0 (ok)"]
            .iter()
            .any(|ok| result.starts_with(ok))
            .then_some(time)
    }

    fn dated(&self, period: (i64, i64)) -> impl Iterator<Item = &Entry> {
        let count = if self.is_zone_known { usize::MAX } else { 0 };
        self.during(period).take(count)
    }
}
