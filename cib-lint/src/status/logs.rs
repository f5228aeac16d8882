//! Quotes the few log lines that explain a failure, a lost node or its fencing. They are selected by program and time; only
//! the results of the fencer are interpreted.

mod line;
mod problems;
mod scanner;
mod zones;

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
}

#[derive(PartialEq, Eq)]
enum Topic {
    Resource(String),
    Fencer,
    FenceAgent,
    Membership,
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

/// The end of an attempt to fence a node.
pub(super) struct Attempt<'l> {
    pub(super) time: i64,
    pub(super) target: &'l str,
    /// The client, such as `stonith_admin.512@node1`.
    pub(super) requester: &'l str,
    pub(super) has_succeeded: bool,
    /// Whether an administrator has only confirmed that the node is off.
    pub(super) is_manual: bool,
}

impl Entry {
    /// Reads `Operation 'reboot' targeting n2 by n1 for pacemaker-controld.51@n1: OK`. Before 2.0.3, it is `reboot of n2`.
    fn attempt(&self) -> Option<Attempt<'_>> {
        let (request, result) = self.message.strip_prefix("Operation ")?.split_once(": ")?;
        let words: Vec<_> = request
            .split(' ')
            .map(|word| word.trim_matches('\''))
            .collect();
        let [
            "reboot" | "off" | "poweroff",
            "of" | "targeting",
            target,
            ..,
        ] = words[..]
        else {
            return None;
        };
        let requester = words.iter().skip_while(|word| **word != "for").nth(1)?;
        (self.topic == Topic::Fencer).then(|| Attempt {
            time: self.time,
            target,
            requester,
            is_manual: request.contains(" by a human "),
            has_succeeded: result.starts_with("OK"),
        })
    }

    fn names(&self, name: &str) -> bool {
        self.message
            .split([' ', '\'', '[', ':'])
            .any(|word| word == name)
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
}

impl Logs {
    fn during(&self, (start, end): (i64, i64)) -> impl DoubleEndedIterator<Item = &Entry> + Clone {
        let later = &self.entries[self.entries.partition_point(|entry| entry.time < start)..];
        later[..later.partition_point(|entry| entry.time <= end)].iter()
    }

    /// Returns each attempt once, although every node logs it. Without a zone, they could be taken for further ones.
    pub(super) fn attempts(&self, period: (i64, i64)) -> Vec<Attempt<'_>> {
        let mut attempts: Vec<Attempt<'_>> = Vec::new();
        if !self.is_zone_known {
            return attempts;
        }
        for new in self.during(period).filter_map(Entry::attempt) {
            let tolerance = if new.has_succeeded { 10 } else { 1 };
            let mut recent = attempts
                .iter()
                .rev()
                .take_while(|old| new.time - old.time <= tolerance);
            if !recent.any(|old| (old.target, old.has_succeeded) == (new.target, new.has_succeeded))
            {
                attempts.push(new);
            }
        }
        attempts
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
        [quote(of(true), 2), quote(of(false), 3)].concat()
    }

    /// Returns the request to fence a node, the first errors, and the last result.
    pub(super) fn of_fencing(&self, node: &str, period: (i64, i64)) -> Vec<LogLine> {
        let about = self
            .during(period)
            .filter(|entry| entry.topic == Topic::Fencer && entry.names(node));
        let later = self
            .during(period)
            .skip_while(|entry| entry.topic != Topic::Fencer || !entry.names(node));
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
    chosen.sort_by_key(|entry| std::ptr::from_ref(*entry));
    let line = |entry: &Entry| LogLine {
        time: DateTime::from_epoch_seconds(entry.time).to_string(),
        node: entry.host.clone(),
        text: format!("{}: {}", entry.program, entry.message),
    };
    chosen.into_iter().map(line).collect()
}

/// Sorts lines by time, and removes repetitions.
pub(super) fn sort(lines: &mut Vec<LogLine>) {
    lines.sort_by(|one, other| one.time.cmp(&other.time));
    let mut seen = foldhash::HashSet::default();
    lines.retain(|line| seen.insert((line.node.clone(), line.text.clone())));
}
