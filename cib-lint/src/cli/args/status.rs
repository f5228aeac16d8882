//! The arguments of `cib-lint status`.

use std::path::PathBuf;

use cib_model::value::DateTime;
use clap::ValueEnum;

use super::ClusterArgs;
use super::report::ReportArgs;
use super::values::{Tool, now};

const PATHS: &str = "A CIB with its status section, a pe-input file, a folder with one or more clusters, or a support archive; \
                     `-` reads standard input. To report on one resource or node, add its name";

#[derive(Debug, clap::Args)]
#[command(mut_arg("paths", |paths| paths.help(PATHS)))]
pub(in crate::cli) struct StatusArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,

    /// Also ask each fence device for the state of its nodes, from this node. Nothing is powered off
    #[arg(long, requires = "live", conflicts_with_all = ["paths", "history"])]
    pub(in crate::cli) probe: bool,

    /// Stop asking devices after this time; the rest is not checked [default: 120]
    #[arg(long, value_name = "SECONDS", requires = "probe", value_parser = clap::value_parser!(u64).range(1..))]
    pub(in crate::cli) probe_timeout: Option<u64>,

    /// First explain past incidents, from the pe-input files and logs of a folder, an archive or this node
    #[arg(long, conflicts_with = "installed_agents")]
    pub(in crate::cli) history: bool,

    /// Show only the incidents from this time on, such as `12h`, `yesterday` or `2026-07-01T20:00+02:00`
    #[arg(long, value_name = "DATE", value_parser = Time::parse, requires = "history")]
    pub(in crate::cli) since: Option<Time>,

    /// Show only the incidents up to this time
    #[arg(long, value_name = "DATE", value_parser = Time::parse, requires = "history")]
    pub(in crate::cli) until: Option<Time>,

    /// List every event of each incident
    #[arg(long, short, requires = "history")]
    pub(in crate::cli) verbose: bool,

    /// Read the fencing history from this output of `crm_mon --output-as=xml` [default: that of --live or of an archive]
    #[arg(long, value_name = "FILE")]
    pub(in crate::cli) fencing_history: Option<PathBuf>,

    /// Format of the output
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: StatusFormat,

    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<StatusFormat>,

    /// Suggest commands for this tool [default: `commands` in cib-lint.toml, else Pacemaker's own tools]
    #[arg(long, value_name = "TOOL")]
    pub(in crate::cli) commands: Option<Tool>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum StatusFormat {
    /// For a terminal
    #[value(alias = "table")]
    Text,
    /// For programs
    Json,
    /// A page that needs no other file
    Html,
    /// One line and the exit status of a monitoring plugin
    Nagios,
    /// Metrics for the textfile collector of `node_exporter`
    Prometheus,
}

impl StatusFormat {
    pub(in crate::cli) fn is_for_monitoring(self) -> bool {
        matches!(self, Self::Nagios | Self::Prometheus)
    }
}

/// An end of the period of a history.
#[derive(Debug, Clone, Copy)]
pub(in crate::cli) enum Time {
    At(DateTime),
    /// This many seconds before now.
    Ago(i64),
    /// The start of the day, in UTC, that is this many days before today.
    DaysAgo(i64),
}

impl Time {
    const DAY: i64 = 86_400;

    /// Parses a date, `today`, `yesterday`, or a time before now such as `12h` or `2 days ago`.
    fn parse(text: &str) -> Result<Self, String> {
        let length = text.trim_start_matches('-').trim_end_matches(" ago");
        let (number, unit) = length.split_at(
            length
                .find(|c: char| !c.is_ascii_digit())
                .unwrap_or(length.len()),
        );
        let seconds = match unit.trim() {
            "today" if number.is_empty() => return Ok(Self::DaysAgo(0)),
            "yesterday" if number.is_empty() => return Ok(Self::DaysAgo(1)),
            "s" | "sec" | "second" | "seconds" => 1,
            "m" | "min" | "minute" | "minutes" => 60,
            "h" | "hour" | "hours" => 3600,
            "d" | "day" | "days" => Self::DAY,
            "w" | "week" | "weeks" => 7 * Self::DAY,
            _ => {
                return now(text)
                    .map(Self::At)
                    .map_err(|error| format!("{error}; `12h` and `yesterday` also work"));
            }
        };
        let number: u32 = number
            .parse()
            .map_err(|_| format!("write a number before `{unit}`, as in `12h`"))?;
        Ok(Self::Ago(i64::from(number) * seconds))
    }

    pub(in crate::cli) fn resolve(self, now: DateTime) -> DateTime {
        let now = now.epoch_seconds();
        match self {
            Self::At(time) => time,
            Self::Ago(seconds) => DateTime::from_epoch_seconds((now - seconds).max(0)),
            Self::DaysAgo(days) => {
                DateTime::from_epoch_seconds((now.div_euclid(Self::DAY) - days) * Self::DAY)
            }
        }
    }
}
