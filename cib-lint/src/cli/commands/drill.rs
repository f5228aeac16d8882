//! `cib-lint drill`: what the cluster does when a node or a service fails.

use cib_model::Cluster;
use cib_model::cluster::NodeStatus;

use crate::cli::args::{Color, DrillArgs, DrillFormat};
use crate::cli::input::one_cib::{self, Answer};
use crate::cli::output::{self, Stream};
use crate::cli::{CLEAN, FINDINGS, TROUBLE};
use crate::drill::{self, DrillReport};
use crate::text::phrases::list;
use crate::text::sanitize::plain;

/// Why there is nothing to show.
#[derive(Debug, thiserror::Error)]
#[error("{name} may not have all {missing}; use the complete CIB: cibadmin --query >cib.xml")]
struct Incomplete {
    name: String,
    missing: String,
}

impl Incomplete {
    fn new(name: &str, cluster: &Cluster<'_>) -> Self {
        let missing = [
            ("nodes", cluster.members().is_none()),
            ("resources", !cluster.knows_resources()),
            ("constraints", !cluster.knows_constraints()),
        ];
        let missing = missing.iter().filter(|(_, is_missing)| *is_missing);
        let missing: Vec<_> = missing.map(|(name, _)| (*name).to_owned()).collect();
        Self {
            name: plain(name).into_owned(),
            missing: list(&missing),
        }
    }
}

/// Returns the event that `--why` alone is about: the present if the status section has a running cluster, else a cold start.
fn default_event(cluster: &Cluster<'_>) -> &'static str {
    if !cluster.node_statuses().iter().any(NodeStatus::is_member) {
        "start"
    } else if cluster.resource("now").is_none() {
        "now"
    } else {
        // `now` would mean the failure of that resource.
        "soon"
    }
}

/// Returns the heading that names the scenario of the [default event](default_event).
fn scenario(report: &DrillReport) -> &'static str {
    if report.start().is_some() {
        "After a cold start of the cluster (the CIB has no status of a running cluster):"
    } else if report.found.is_empty() {
        "Now, according to the status section (`--event start` shows a cold start):"
    } else {
        "After the actions that are pending now (`--event start` shows a cold start):"
    }
}

/// Shows what follows each event. A service that runs nowhere is like a finding.
pub(in crate::cli) fn show(args: &DrillArgs, color: Color) -> u8 {
    let answer = one_cib::with(&args.cluster, |parsed, _, _| {
        let cluster = Cluster::new(parsed, args.cluster.pacemaker);
        let report = match (&args.event, &args.why) {
            (None, None) => DrillReport::new(&cluster),
            (event, why) => {
                let event = event.as_deref().unwrap_or_else(|| default_event(&cluster));
                DrillReport::asked(&cluster, event, why.as_deref())?
            }
        };
        Ok(report.ok_or_else(|| Incomplete::new(parsed.source.name(), &cluster))?)
    });
    let Answer {
        report,
        not_checked,
    } = match answer {
        Ok(Some(answer)) => answer,
        Ok(None) => return TROUBLE,
        Err(error) => {
            output::complain(&error);
            return TROUBLE;
        }
    };
    let look = output::look(Stream::Stdout, color);
    let printed = output::print(Stream::Stdout, |out| match args.format {
        DrillFormat::Json => drill::json_with_record(&report, &not_checked, out),
        DrillFormat::Table if args.event.is_none() && args.why.is_none() => {
            drill::table(&report, look.color, look.width, out)
        }
        DrillFormat::Table => {
            if args.event.is_some() {
                drill::event_table(&report, look.color, look.width, out)?;
                writeln!(out)?;
            } else {
                writeln!(out, "{}\n", scenario(&report))?;
            }
            drill::scores_table(&report, look.color, look.width, out)
        }
    });
    if let Err(error) = printed {
        output::complain(&error);
        return TROUBLE;
    }
    let is_clean = report.gaps().next().is_none();
    // The program ends, and the system frees all of it at once.
    std::mem::forget(report);
    if is_clean { CLEAN } else { FINDINGS }
}
