//! `cib-lint drill`: what the cluster does when a node or a service fails.

use std::io::{self, Write};

use cib_model::Cluster;
use cib_model::cluster::NodeStatus;

use super::report::{self, Answer};
use crate::cli::args::{Color, DrillArgs, TableFormat};
use crate::cli::output;
use crate::cli::parallel;
use crate::cli::settings::scope::SettingsScope;
use crate::cli::{CommandResult, EXIT_ERROR};
use crate::drill::failures::{Limit, Verdict};
use crate::drill::result_line::{result_line, summary_line};
use crate::drill::{self, DrillGate, DrillReport, Placements};
use crate::linter::project::Project;
use crate::render::TerminalOptions;
use crate::report::not_checked::{NotChecked, Topic, unjudged};
use crate::report::outcome::Outcome;
use crate::system::terminal::wrap;
use crate::text::phrases::list;
use crate::text::sanitize::plain;

/// The maximum number of results that `--fail-on` lists.
const MAX_VERDICT_LINES: usize = 20;

/// The error for a CIB that may lack nodes, resources or constraints.
#[derive(Debug, thiserror::Error)]
#[error("{name} may not have all {missing}; use the complete CIB: cibadmin --query >cib.xml")]
struct IncompleteCib {
    name: String,
    missing: String,
}

impl IncompleteCib {
    fn new(name: &str, cluster: &Cluster<'_>) -> Self {
        let missing = [
            ("nodes", cluster.members().is_none()),
            ("resources", !cluster.knows_resources()),
            ("constraints", !cluster.knows_constraints()),
        ];
        let missing: Vec<_> = missing
            .iter()
            .filter(|(_, is_missing)| *is_missing)
            .map(|(name, _)| (*name).to_owned())
            .collect();
        Self {
            name: plain(name).into_owned(),
            missing: list(&missing),
        }
    }
}

/// Returns the event for `--why` without `--event`: the current state if the status section shows a running cluster,
/// else a cold start.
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
fn scenario_heading(report: &DrillReport) -> &'static str {
    if report.start().is_some() {
        "After a cold start of the cluster (the CIB has no status of a running cluster):"
    } else if report.found.is_empty() {
        "Now, according to the status section (`--event start` shows a cold start):"
    } else {
        "After the actions that are pending now (`--event start` shows a cold start):"
    }
}

/// Adds what fails `--fail-on` to the answer. An unknown result is an error, since it must not pass.
fn add_verdict(answer: &mut Answer<'_, TableFormat>, verdict: &Verdict) {
    let all: Vec<_> = verdict.failures.iter().chain(&verdict.undecided).collect();
    let mut lines: Vec<_> = all
        .iter()
        .take(MAX_VERDICT_LINES)
        .map(|it| (*it).clone())
        .collect();
    if all.len() > lines.len() {
        lines.push(format!("and {} more", all.len() - lines.len()));
    }
    if !all.is_empty() {
        lines.push("to accept a result, add `[[drill.allow]]` with its `event`, `subject` and `reason` to cib-lint.toml".to_owned());
    }
    if verdict.failures.is_empty() && !all.is_empty() {
        lines.push("`--fail-on` cannot decide: the result of some events is not known".to_owned());
        answer.exit_status = EXIT_ERROR;
    }
    answer.remarks.splice(..0, lines);
}

fn gate(args: &DrillArgs) -> DrillGate {
    match args.fail_on {
        Some(Limit::Outage) => DrillGate::Outage,
        Some(Limit::Harm) => DrillGate::Harm,
        None if args.event.is_some() => DrillGate::Events,
        None => DrillGate::Placement,
    }
}

/// Runs `cib-lint drill`.
pub(in crate::cli) fn run(args: &DrillArgs, color: Color) -> CommandResult {
    if let [name, _, ..] = &args.cluster.paths[..]
        && name.extension().is_none()
        && !name.exists()
        && let Some(name) = name
            .to_str()
            .filter(|name| *name != "-" && !name.contains(['/', ':']))
    {
        let event = cib_model::text::shell_word(name);
        let message = format!(
            "`{name}` is not a file; to simulate its failure, run `cib-lint drill --event {event} PATH`"
        );
        return Err(plain(&message).into());
    }

    let event = args.event.as_ref().map(|_| "`--event`");
    let question = event.or(args.why.as_ref().map(|_| "`--why`"));
    report::run_for_each(
        &args.cluster,
        (&args.report, args.format),
        question,
        color,
        |project, not_checked, scope| simulate(args, project, not_checked, scope),
    )
}

fn simulate<'a>(
    args: &'a DrillArgs,
    project: &Project<'_>,
    mut not_checked: Vec<NotChecked>,
    scope: &SettingsScope,
) -> CommandResult<Answer<'a, TableFormat>> {
    report::print_assumptions(&not_checked);
    for entry in &project.unread {
        if entry.topic == Topic::UnfollowedTasks {
            output::print_message(entry);
        }
    }
    let cluster = project.cluster;
    // Without node states, the drill begins with a cold start of all nodes.
    if cluster.node_statuses().is_empty()
        && let Some(entry) = unjudged::lost_quorum(project.source.name(), cluster)
    {
        output::print_message(&entry);
        not_checked.push(entry);
    }
    let now = args.cluster.settings.now;
    let has_json = args
        .report
        .formats(args.format)
        .any(|format| format == TableFormat::Json);
    let placements = if has_json {
        Placements::Complete
    } else {
        Placements::Affected
    };
    let report = parallel::with_progress("simulating", || match (&args.event, &args.why) {
        (None, None) => Ok(DrillReport::with_placements(cluster, placements, now)),
        (event, why) => DrillReport::asked_at(
            cluster,
            event.as_deref().unwrap_or_else(|| default_event(cluster)),
            why.as_deref(),
            now,
        ),
    })?;
    let report = report.ok_or_else(|| IncompleteCib::new(project.source.name(), cluster))?;
    let report = report.with_files(project);
    let (enforced, verdict) = report.judge(gate(args), &|event, subject| {
        let mut cases = scope.known_cases.iter();
        cases.any(|case| case.event.matches(event) && case.subject.matches(subject))
    });
    let outcome = match enforced {
        Outcome::Failed if args.report.exit_zero => Outcome::Passed,
        outcome => outcome,
    };
    let [enforced, outcome] = [enforced, outcome].map(|it| it.with_unread(&project.unread));

    let mut answer = Answer::new(
        summary_line(&report, outcome),
        outcome == Outcome::Failed,
        &project.unread,
        move |format, look, out| match format {
            TableFormat::Json => drill::json_with_outcome(&report, enforced, &not_checked, out),
            TableFormat::Text => write_text(args, &report, outcome, look, out),
        },
    );
    add_verdict(&mut answer, &verdict);
    Ok(answer)
}

fn write_text(
    args: &DrillArgs,
    report: &DrillReport,
    outcome: Outcome,
    look: TerminalOptions,
    out: &mut dyn Write,
) -> io::Result<()> {
    if args.event.is_some() {
        drill::event_table(report, look.color, look.width, out)?;
        writeln!(out)?;
    } else if args.why.is_some() {
        writeln!(out, "{}\n", scenario_heading(report))?;
    } else {
        return drill::table(report, look.color, look.width, out);
    }
    drill::scores_table(report, look.color, look.width, out)?;
    if !report.scores.is_empty() {
        writeln!(out)?;
    }
    writeln!(
        out,
        "{}",
        wrap(&result_line(report, outcome), 2, look.width)
    )
}
