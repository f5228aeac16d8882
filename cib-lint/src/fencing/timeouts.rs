//! The chain of timeouts and the worst case of a failover, as a part of the fencing report.

use cib_model::Cluster;
use cib_model::analysis::{self, TimeoutLink, TimerOrigin};
use cib_model::facts::Timer;
use cib_model::input::{Companions, HostFiles};
use cib_model::text::prose_list;
use cib_model::value::Duration;
use foldhash::{HashMap, HashSet};
use serde::Serialize;

use crate::text::terminal::{Page, Style};

/// The maximum number of timeouts in the table. JSON has all.
const MAX_ROWS: usize = 20;
/// The width of the column of values.
const VALUE_WIDTH: usize = 7;

/// The timeouts of a cluster, from corosync to the operations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Timeouts {
    /// The known timeouts, from the lowest layer to the highest.
    pub chain: Vec<Timeout>,
    /// The longest time from the loss of a node until its resources run elsewhere.
    pub failover: Failover,
    /// The files that would complete the chain.
    pub missing: Vec<&'static str>,
    #[serde(skip)]
    is_fencing_disabled: bool,
}

/// A timeout or delay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Timeout {
    /// The name, with settings in backticks.
    pub name: String,
    /// The value in milliseconds.
    pub value_ms: u64,
    /// Whether no file sets the value.
    pub is_default: bool,
    /// The requirements on the value, as far as the other timeouts are known.
    pub requirements: Vec<Requirement>,
}

/// A lower bound for a timeout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Requirement {
    /// The stable name of the inequality.
    pub id: &'static str,
    /// The bound and how it is computed: "at least 20s (twice ...)".
    pub text: String,
    /// The bound in milliseconds.
    pub needed_ms: u64,
    /// Whether the value meets the bound.
    pub holds: bool,
    /// Whether the value meets the bound, or misses it by so little that most clusters are safe.
    pub is_tolerable: bool,
    /// The URL of the source.
    pub source: &'static str,
}

/// The phases of a failover in milliseconds, if every step uses its whole timeout. `None` means unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Failover {
    /// The time until the other nodes have a new membership and quorum.
    pub detection_ms: Option<u64>,
    /// The time to fence the slowest node, without retries.
    pub fencing_ms: Option<u64>,
    /// The time for the longest sequence of starts and promotions.
    pub recovery_ms: Option<u64>,
    /// The sum of the three phases.
    pub total_ms: Option<u64>,
}

impl Timeouts {
    /// Collects and compares the timeouts of a cluster.
    pub fn new(cluster: &Cluster<'_>, companions: &Companions<'_>, hosts: &HostFiles<'_>) -> Self {
        let chain = analysis::timeout_chain(cluster, companions, hosts);
        let links = chain.links();
        let secrets = cluster.secrets();
        let redacted = |mut text: String| {
            secrets.hide_in_message(&mut text);
            text
        };

        let mut requirements: HashMap<_, Vec<_>> = HashMap::default();
        for link in &links {
            let key = (&link.longer.name, link.longer.value.milliseconds());
            requirements
                .entry(key)
                .or_default()
                .push(Requirement::new(link, &redacted));
        }

        // Nodes and devices can share a value, and `Delivery` repeats `msgwait` for each device.
        let mut seen = HashSet::default();
        let values = chain.values.iter().filter(|timeout| {
            timeout.timer != Timer::Delivery
                && seen.insert((&timeout.name, timeout.value.milliseconds()))
        });
        let timeouts = values.map(|value| {
            let value_ms = value.value.milliseconds();
            let mut requirements = requirements
                .remove(&(&value.name, value_ms))
                .unwrap_or_default();
            requirements.dedup();
            Timeout {
                name: redacted(value.name.clone()),
                value_ms,
                is_default: value.origin != TimerOrigin::Set,
                requirements,
            }
        });
        let timeouts = timeouts.collect();
        let worst = analysis::worst_failover(cluster, &chain, companions);
        let phases = [worst.detection, worst.fencing, worst.recovery]
            .map(|it| it.map(Duration::milliseconds));
        let total_ms = phases
            .iter()
            .try_fold(0_u64, |sum, it| Some(sum.saturating_add((*it)?)));
        let [detection_ms, fencing_ms, recovery_ms] = phases;
        Self {
            chain: timeouts,
            failover: Failover {
                detection_ms,
                fencing_ms,
                recovery_ms,
                total_ms,
            },
            missing: chain.missing,
            is_fencing_disabled: cluster.fencing_enabled() == Some(false),
        }
    }

    /// Returns whether a timeout is too short for those below it.
    pub(super) fn is_broken(&self) -> bool {
        self.chain.iter().any(Timeout::is_too_short)
    }

    /// Adds the timeouts and the failover time to the terminal table.
    pub(super) fn add_to(&self, page: &mut Page) {
        let mut row = |value: &str, column, text: &str, style| {
            page.row(value, column, &super::labels::unquoted_line(text), style);
        };
        if !self.chain.is_empty() {
            row("", 0, "Timeouts", Style::Strong);
        }
        let rows = self
            .chain
            .iter()
            .enumerate()
            .filter(|(at, it)| *at < MAX_ROWS || it.is_too_short());

        for (_, timeout) in rows.clone() {
            let value = format!("{:>VALUE_WIDTH$}", time(timeout.value_ms));
            let default = if timeout.is_default { " (default)" } else { "" };
            let text = format!("{}{default}", timeout.name);
            row(&value, VALUE_WIDTH + 2, &text, Style::Normal);
            for requirement in &timeout.requirements {
                let (text, style) = requirement.describe();
                row("", VALUE_WIDTH + 4, &text, style);
            }
        }

        let more = self.chain.len() - rows.count();
        if more > 0 {
            let text = format!("and {more} more: see --format json");
            row("", VALUE_WIDTH + 2, &text, Style::Normal);
        }
        row("", 0, self.failover_caption(), Style::Strong);

        for (value, phase) in self.failover_rows() {
            let value = format!("{value:>VALUE_WIDTH$}");
            row(&value, VALUE_WIDTH + 2, phase, Style::Normal);
        }

        if let Some(text) = self.describe_missing() {
            row("", 0, &text, Style::Faint);
        }
        page.blank_line();
    }

    /// Without fencing, nothing limits the time for which a lost node keeps its resources, so there is no longest time.
    pub(super) fn failover_caption(&self) -> &'static str {
        if self.is_fencing_disabled {
            "Failover without fencing"
        } else {
            "Longest failover time"
        }
    }

    /// Returns the duration and the name of each phase, and the total if there is one.
    pub(super) fn failover_rows(&self) -> Vec<(String, &'static str)> {
        let failover = self.failover;
        let duration = |value: Option<u64>| value.map_or("unknown".to_owned(), time);
        let (fencing, total) = if self.is_fencing_disabled {
            ("skipped".to_owned(), None)
        } else {
            (duration(failover.fencing_ms), failover.total_ms)
        };
        let mut rows = vec![
            (duration(failover.detection_ms), "detect the loss of a node"),
            (fencing, "fence the node"),
            (duration(failover.recovery_ms), "start its resources"),
        ];
        rows.extend(total.map(|total| (time(total), "total")));
        rows
    }

    /// Names the missing files, and what they would add.
    pub(super) fn describe_missing(&self) -> Option<String> {
        // All other files are those of SBD.
        let gain = match self.missing[..] {
            [] => return None,
            ["corosync.conf"] => "the detection time",
            ["corosync.conf", ..] => "the detection time and the SBD timeouts",
            _ => "all SBD timeouts",
        };
        let files = prose_list(&self.missing, "and");
        Some(format!("Pass {files} to include {gain}."))
    }
}

impl Timeout {
    fn is_too_short(&self) -> bool {
        self.requirements
            .iter()
            .any(|requirement| !requirement.is_tolerable)
    }
}

impl Requirement {
    pub(super) fn describe(&self) -> (String, Style) {
        let (verdict, style) = match (self.holds, self.is_tolerable) {
            (true, _) => ("ok:", Style::Faint),
            (false, true) => ("short: should be", Style::Doubtful),
            (false, false) => ("TOO SHORT: should be", Style::Bad),
        };
        (format!("{verdict} {}", self.text), style)
    }

    fn new(link: &TimeoutLink<'_>, redacted: &impl Fn(String) -> String) -> Self {
        Self {
            id: link.inequality.id,
            text: redacted(format!("{} ({})", link.bound(), link.formula())),
            needed_ms: link.needed.milliseconds(),
            holds: link.holds(),
            is_tolerable: link.nearly_holds(),
            source: link.inequality.source,
        }
    }
}

/// Formats milliseconds as seconds: `90s`, `3.6s`.
pub(super) fn time(milliseconds: u64) -> String {
    let fraction = format!(".{:03}", milliseconds % 1000);
    format!(
        "{}{}s",
        milliseconds / 1000,
        fraction.trim_end_matches('0').trim_end_matches('.')
    )
}
