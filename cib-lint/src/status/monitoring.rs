//! Writes a status report for monitoring systems: as the result of a Nagios plugin, or as Prometheus metrics.

use std::io::{self, Write};

use cib_model::internal::StableSort as _;

use super::{StatusReport, probed};
use crate::text::phrases::{count, unquoted};
use crate::text::sanitize::plain;

/// The result of a check. The values are the exit statuses of the Monitoring Plugins guidelines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// Everything that should run does, and would after the failure of any one node.
    Ok = 0,
    /// The services run, but there is a risk.
    Warning = 1,
    /// A service is down or about to be, a node must be fenced, or quorum is lost.
    Critical = 2,
    /// The input could not be read, or does not show whether the services run and can fail over.
    Unknown = 3,
}

/// The reason why there is no report.
#[derive(Debug, Clone, Copy)]
pub struct NoReport<'r> {
    /// The message.
    pub reason: &'r str,
    /// Whether the services are known not to run here, as without quorum.
    pub is_outage: bool,
}

impl Verdict {
    /// Returns the verdict on a report, or on the reason why there is none.
    pub fn of(report: Result<&StatusReport, NoReport<'_>>) -> Self {
        match report {
            Ok(report) if report.health.is_outage => Self::Critical,
            Ok(report) if report.has_alarm() || !concerns(report).is_empty() => Self::Warning,
            Ok(report) if report.health.is_known && unread(report).is_none() => Self::Ok,
            Err(missing) if missing.is_outage => Self::Critical,
            _ => Self::Unknown,
        }
    }
}

/// Returns the risks, the most important first.
fn concerns(report: &StatusReport) -> Vec<&String> {
    let health = &report.health;
    let mut concerns: Vec<_> = health.maintenance.iter().chain(&report.risks).collect();
    let main = probed::first_failure(report).or_else(|| health.main_risk.clone());
    concerns.stable_sort_by_key(|concern| Some(*concern) != main.as_ref());
    concerns
}

fn gauges(
    report: &StatusReport,
) -> impl Iterator<Item = (&'static str, &'static str, Option<usize>)> {
    let probed = report.probe.iter().flat_map(probed::gauges);
    report.health.gauges().into_iter().chain(probed)
}

fn unread(report: &StatusReport) -> Option<&str> {
    let entry = report.not_checked.iter().find(|it| it.cause.is_unread());
    entry.map(|it| &*it.message)
}

/// Writes the one line of a Nagios plugin, for a report or for the reason why there is none.
pub fn nagios(report: Result<&StatusReport, NoReport<'_>>, out: &mut dyn Write) -> io::Result<()> {
    let verdict = Verdict::of(report);
    let text = report.map_or_else(
        |missing| missing.reason.to_owned(),
        |report| {
            let summary = &report.summary;
            let but = report.health.conjunction;
            let mut concerns = concerns(report);
            concerns.retain(|concern| Some(*concern) != report.health.risks.implied.as_ref());
            match (&concerns[..], unread(report)) {
                _ if report.has_alarm() => match probed::first_failure(report) {
                    Some(failure) => format!("{summary}; {failure}"),
                    None => summary.clone(),
                },
                ([], None) => report.headline(),
                ([], Some(unread)) => format!("{summary}{but}{unread}"),
                ([only], _) => format!("{summary}{but}{only}"),
                ([first, more @ ..], _) => {
                    let more = count(more.len(), "more risk");
                    format!("{summary}{but}{first} (and {more})")
                }
            }
        },
    );
    // A `|` starts the performance data.
    let text = unquoted(text.lines().next().unwrap_or_default()).replace('|', "/");
    let state = format!("{verdict:?}").to_uppercase();
    write!(out, "PACEMAKER {state} - {text}")?;
    if let Ok(report) = report {
        if report.health.has_unchecked_device {
            write!(out, "; the quorum device was not checked")?;
        }
        write!(out, " |")?;
        for (name, _, value) in gauges(report) {
            let value = value.map_or_else(|| "U".to_owned(), |it| it.to_string());
            write!(out, " {name}={value};;;0")?;
        }
        let counts = report.health.fail_counts.iter();
        let failing = counts.filter(|(_, count)| count.number() > 0).count();
        write!(out, " resources_with_failures={failing};;;0")?;
    }
    writeln!(out)
}

/// Writes the metrics in the text format of Prometheus. If there is no report, the only metric is the state.
pub fn prometheus(
    report: Result<&StatusReport, NoReport<'_>>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let head = |name, help| format!("# HELP cib_lint_{name} {help}\n# TYPE cib_lint_{name} gauge");
    let help = "0 for no problem, 1 for a risk, 2 for an outage, 3 if that is not known.";
    let state = Verdict::of(report) as u8;
    writeln!(out, "{}\ncib_lint_state {state}", head("state", help))?;

    let Ok(report) = report else { return Ok(()) };
    for (name, help, value) in gauges(report) {
        if let Some(value) = value {
            writeln!(out, "{}\ncib_lint_{name} {value}", head(name, help))?;
        }
    }

    let name = "quorum_device_unchecked";
    let help = "1 if there is a quorum device, and corosync was not asked whether it votes.";
    let value = u8::from(report.health.has_unchecked_device);
    writeln!(out, "{}\ncib_lint_{name} {value}", head(name, help))?;

    let help = "The fail count of a resource, summed over all nodes. 1000000 is INFINITY.";
    writeln!(out, "{}", head("failures", help))?;
    // A repeated series would make the collector drop the file, and masked or duplicate ids can be equal.
    let mut seen = foldhash::HashSet::default();
    for (id, count) in &report.health.fail_counts {
        let label = plain(id).replace('\\', r"\\").replace('"', "\\\"");
        if seen.insert(label.clone()) {
            writeln!(
                out,
                "cib_lint_failures{{resource=\"{label}\"}} {}",
                count.number()
            )?;
        }
    }
    Ok(())
}
