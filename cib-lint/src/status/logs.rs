//! Quotes the few log lines that explain a failure, a lost node or its fencing. They are selected by program and time.
//! `records` interprets the few that are events of their own.

mod line;
mod problems;
mod records;
mod scanner;
mod stamp;
mod zones;

use cib_model::internal::{FencingResult, StableSort as _};
use cib_model::value::DateTime;
pub(crate) use scanner::LogScanner;
use serde::Serialize;

/// A line of a log, with secrets masked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct LogLine {
    /// The time, such as `2026-07-01T02:41:07Z`.
    pub time: String,
    /// The host that wrote the line. It can be empty.
    pub node: String,
    /// The program and its message.
    pub text: String,
}

impl LogLine {
    /// Returns the line as reports show it. Backticks are replaced, because they mark names.
    pub(super) fn describe(&self) -> String {
        format!(
            "{} {} {}",
            self.node,
            self.time.get(11..19).unwrap_or_default(),
            self.text
        )
        .replace('`', "'")
    }

    /// Returns the line for a list that shows the time beside it.
    pub(super) fn describe_without_time(&self) -> String {
        let source = if self.node.is_empty() {
            "log".to_owned()
        } else {
            format!("log of {}", self.node)
        };
        format!("{source}: {}", self.text).replace('`', "'")
    }
}

#[derive(PartialEq, Eq)]
enum Topic {
    Resource(String),
    Fencer,
    FenceAgent,
    Membership,
    /// The result of an operation.
    Operation,
}

struct Entry {
    time: i64,
    host: String,
    program: String,
    topic: Topic,
    /// Whether the level is a warning or worse.
    is_problem: bool,
    message: String,
}

impl Entry {
    fn words(&self) -> impl Iterator<Item = &str> + Clone {
        self.message
            .split([' ', '\'', '[', ':', ','])
            .filter(|word| !word.is_empty())
    }

    fn names(&self, name: &str) -> bool {
        self.words().any(|word| word == name)
    }

    /// Returns whether this is a line of the fencer with a node as its target.
    fn targets(&self, node: &str) -> bool {
        if self.topic != Topic::Fencer {
            return false;
        }
        if let Some(attempt) = self.attempt() {
            return attempt.target == node;
        }

        // `n1` only executes in "Requesting that n1 perform 'reboot' action targeting n2" and "... (reboot) by n1".
        let mut pairs = self.words().zip(self.words().skip(1));
        match pairs.clone().find(|(before, _)| *before == "targeting") {
            Some((_, target)) => target == node,
            None => pairs.any(|(before, word)| word == node && !matches!(before, "that" | "by")),
        }
    }

    fn is_from(&self, node: &str) -> bool {
        let short = |name: &str| {
            name.split('.')
                .next()
                .unwrap_or_default()
                .to_ascii_lowercase()
        };
        short(&self.host) == short(node)
    }
}

/// The lines that could be quoted, by time.
pub(super) struct Logs {
    entries: Vec<Entry>,
    is_zone_known: bool,
    /// The results of the fencer, by time. Each appears once, although every node logs it.
    attempts: Vec<FencingResult>,
}

impl Logs {
    fn during(&self, (start, end): (i64, i64)) -> impl DoubleEndedIterator<Item = &Entry> + Clone {
        let later = &self.entries[self.entries.partition_point(|entry| entry.time < start)..];
        later[..later.partition_point(|entry| entry.time <= end)].iter()
    }

    /// Returns the agent's lines about a failed operation: its errors, or else its last words.
    pub(super) fn of_failure(
        &self,
        resource: &str,
        node: &str,
        period: (i64, i64),
    ) -> Vec<LogLine> {
        let own = self.during(period).filter(|entry| {
            matches!(&entry.topic, Topic::Resource(id) if id == resource)
                || (entry.topic == Topic::FenceAgent && entry.names(resource))
        });
        let mut entries: Vec<_> = own.collect();
        // The name of a host can differ from that of its node.
        if self.entries.iter().any(|entry| entry.is_from(node)) {
            entries.retain(|entry| entry.is_from(node) || entry.host.is_empty());
        }
        if entries.iter().any(|entry| entry.is_problem) {
            entries.retain(|entry| entry.is_problem);
        }
        quote(entries.into_iter().rev(), 3)
    }

    /// Returns the lines about the membership before a node was lost. Its own show that it was still alive.
    pub(super) fn of_loss(&self, node: &str, time: i64) -> Vec<LogLine> {
        let all = self
            .during((time - 90, time + 1))
            .filter(|entry| entry.topic == Topic::Membership);
        // The start of corosync and the last join have the same kinds of lines.
        let recent: Vec<_> = all
            .rev()
            .take_while(|entry| !entry.message.contains("joined") || entry.message.contains("left"))
            .collect();
        let of = |is_own| {
            recent
                .iter()
                .rev()
                .copied()
                .filter(move |entry| entry.is_from(node) == is_own)
        };
        [quote(of(true), 3), quote(of(false), 3)].concat()
    }

    /// Returns the request to fence a node, the first errors, and the last result.
    pub(super) fn of_fencing(&self, node: &str, period: (i64, i64)) -> Vec<LogLine> {
        let about = self.during(period).filter(|entry| entry.targets(node));
        let later = self.during(period).skip_while(|entry| !entry.targets(node));
        let output = later.filter(|entry| entry.topic == Topic::FenceAgent);
        let errors = quote(about.clone().filter(|entry| entry.is_problem), 1);
        let output = quote(output, 2 * errors.len());
        [
            quote(about.clone(), 1),
            errors,
            output,
            quote(
                about
                    .filter(|entry| entry.attempt().is_some())
                    .max_by_key(|entry| {
                        entry.attempt().is_some_and(|attempt| attempt.has_succeeded)
                    })
                    .into_iter(),
                1,
            ),
        ]
        .concat()
    }
}

/// Returns the first lines that differ in more than their numbers, such as a process id.
fn quote<'e>(entries: impl Iterator<Item = &'e Entry>, limit: usize) -> Vec<LogLine> {
    let mut seen = foldhash::HashSet::default();
    let mut chosen: Vec<_> = entries
        .filter(|entry| seen.insert(entry.message.replace(|c: char| c.is_ascii_digit(), "")))
        .take(limit)
        .collect();
    chosen.stable_sort_by_key(|entry| std::ptr::from_ref(*entry));
    let line = |entry: &Entry| LogLine {
        time: DateTime::from_epoch_seconds(entry.time).to_string(),
        node: entry.host.clone(),
        text: format!("{}: {}", entry.program, entry.message),
    };
    chosen.into_iter().map(line).collect()
}

/// Sorts lines by time, and removes repetitions.
pub(super) fn sort(lines: &mut Vec<LogLine>) {
    lines.stable_sort_by(|one, other| one.time.cmp(&other.time));
    let mut seen = foldhash::HashSet::default();
    lines.retain(|line| seen.insert((line.node.clone(), line.text.clone())));
}

/// Returns whether a line starts with the time and the sender, as in the logs of daemons.
#[cfg(feature = "cli")]
pub(crate) fn is_log_line(text: &str) -> bool {
    line::Line::parse(text).is_some()
}
