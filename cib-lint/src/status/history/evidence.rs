//! Collects what the logs and the fencer say about one incident.

use std::collections::BTreeSet;

use cib_model::text::quote_value;
use foldhash::HashSet;

use super::event::{Event, EventKind};
use super::gap;
use super::grouping::REBOOT;
use super::reaction::Reason;
use crate::status::logs::{self, LogLine, Logs};
use crate::text::phrases::count;

/// The maximum number of failures whose lines are quoted.
const MAX_FAILURES: usize = 4;

#[derive(Default)]
pub(super) struct Evidence {
    pub(super) lines: Vec<LogLine>,
    /// What the lines show about a lost node.
    pub(super) reasons: Vec<Reason>,
    /// The time of the first failed attempt to fence each node, and a sentence with their number.
    pub(super) failed_attempts: Vec<(i64, String)>,
    /// Whose files can show what these do not.
    pub(super) help: String,
}

impl Evidence {
    /// `next` is the time of the next incident, and `absent` are the nodes of which there is no input.
    pub(super) fn new(
        events: &[Event],
        logs: &Logs,
        next: Option<i64>,
        absent: &BTreeSet<String>,
    ) -> Self {
        let origin = events[0].requested_on.as_ref();
        let help = match origin.filter(|origin| absent.contains(*origin)) {
            Some(origin) => gap::ask_for(&BTreeSet::from([origin.clone()])),
            None => gap::ask_for(absent),
        };
        let mut evidence = Self {
            help,
            ..Self::default()
        };
        let Some(start) = events[0].seconds else {
            return evidence;
        };

        for event in events
            .iter()
            .filter(|event| event.failure.is_some())
            .take(MAX_FAILURES)
        {
            let period = event.failure.and_then(|failure| failure.period);
            if let (Some(resource), Some(node), Some(period)) =
                (&event.resource, &event.node, period)
            {
                evidence
                    .lines
                    .extend(logs.of_failure(resource, node, period));
            }
        }

        let mut seen = HashSet::default();
        for (index, event) in events.iter().enumerate().rev() {
            let (EventKind::Lost | EventKind::Fenced, Some(node), Some(time)) =
                (event.kind, &event.node, event.seconds)
            else {
                continue;
            };

            // The last words of a fenced node may be all that there is about the cause.
            let lacks_cause = index == 0 && event.requested_on.is_some();
            if event.kind == EventKind::Lost || lacks_cause {
                evidence.add_loss(event, node, logs.of_loss(node, time));
            }
            if seen.insert(node) {
                let end = if event.is_done_fencing() {
                    time + 1
                } else {
                    next.unwrap_or(i64::MAX)
                };
                let first = if lacks_cause {
                    logs.after_last_fencing(node, (start - REBOOT, start - 1))
                } else {
                    start - 1
                };
                evidence.add_fencing(node, logs, (first, end));
            }
        }

        logs::sort(&mut evidence.lines);
        evidence
    }

    fn add_loss(&mut self, event: &Event, node: &str, lines: Vec<LogLine>) {
        if event.kind == EventKind::Lost
            && lines
                .iter()
                .any(|line| line.node == node && line.text.contains("[TOTEM"))
        {
            self.reasons.push(Reason {
                subject: node.to_owned(),
                text: format!(
                    "the network split: {} was still running, and had lost contact too",
                    quote_value(node)
                ),
                line: None,
                time: None,
                is_for_restart: false,
            });
        }
        self.lines.extend(lines);
    }

    fn add_fencing(&mut self, node: &str, logs: &Logs, period: (i64, i64)) {
        self.lines.extend(logs.of_fencing(node, period));
        let attempts = logs.attempts(period).iter();
        let failed: Vec<_> = attempts
            .filter(|attempt| attempt.target == node && !attempt.has_succeeded)
            .collect();
        if let Some(first) = failed.first() {
            let text = format!(
                "{} to fence {} failed",
                count(failed.len(), "attempt"),
                quote_value(node)
            );
            self.failed_attempts.push((first.time, text));
        }
    }
}
