//! `cib-lint diff`: shows what a change does to the running cluster.

mod clusters;
mod plan;
mod several;
mod sides;

use cib_model::plan::PlanFormat;
use sides::Sides;

use super::report;
use crate::cli::args::Color;
use crate::cli::args::diff::{DiffArgs, DiffFormat};
use crate::cli::input::{self, Inputs};
use crate::cli::output::{self, Access};
use crate::cli::parallel;
use crate::cli::settings::scope::{self, SettingsScope};
use crate::cli::{CommandResult, EXIT_ERROR};
use crate::compare::{self, CompareError, DiffGate, DiffReport};
use crate::linter::Linter;
use crate::report::not_checked::lines;
use crate::system::cibadmin;
use crate::system::live_cib::LiveCib;
use crate::text::phrases::count;

pub(in crate::cli) fn run(args: &DiffArgs, color: Color) -> CommandResult {
    input::record::named_inputs(&args.paths, args.live);
    let sides = Sides::find(args)?;
    let clusters = if single_cluster_format(args).is_none() {
        sides.read_clusters(args)?
    } else {
        None
    };
    let [old, new] = match clusters {
        Some(clusters) if clusters.is_one_cluster() => clusters.without_accessories(),
        Some(clusters) => return several::run(args, clusters, color),
        None => sides.read_one(args)?,
    };
    old.print_notes();
    new.print_notes();
    if !old.is_complete() || !new.is_complete() {
        return Ok(EXIT_ERROR);
    }

    if old.filtered_cib.is_some() {
        let [reason, help] = cibadmin::FILTERED_REPLY;
        return Err(format!(
            "cannot compare with {}: {reason}; {help}",
            LiveCib::from_environment()
        )
        .into());
    }

    let not_checked = [old.not_checked(), new.not_checked()].concat();
    report::print_assumptions(&not_checked);
    let [old, new] = [old, new].map(Inputs::into_files);
    let path = scope::settings_path(&args.settings, &new);
    let [old, new] =
        [old, new].map(|files| files.into_iter().map(|it| it.source).collect::<Vec<_>>());
    let scope = SettingsScope::for_report(&args.settings, path.as_deref(), old.iter().chain(&new))?;
    let is_strict = args.strict || scope.args.strict;
    let scope = scope.with_rules()?;
    let mut config = scope.linter.config().clone();
    config.local_node = args.live.then(input::this_node::name).flatten();
    let linter = Linter::new(config);
    let format = plan_format(args.format);
    if args
        .report
        .formats(args.format)
        .any(|other| plan_format(other) != format)
    {
        return Err(
            "a plan cannot be written together with another format; use --format and -o FILE"
                .into(),
        );
    }
    if let Some(format) = format {
        let reviewed = parallel::with_progress("planning", || {
            compare::plan::reviewed_plan(&old, &new, &linter, format, args.prune)
        })
        .map_err(|error| describe_error(&error, args, &sides))?;
        if is_strict
            && let Some(message) = describe_strict_failure(&DiffReport::new(&old, &new, &linter)?)
        {
            output::print_message(&message);
            return Ok(EXIT_ERROR);
        }
        return plan::print(args, &reviewed);
    }

    let kind = sides.kind();
    let mut report = parallel::with_progress("comparing", || {
        DiffReport::of_files(&old, &new, kind, &linter)
    })
    .map_err(|error| describe_error(&error, args, &sides))?;
    report.not_checked.splice(..0, not_checked);
    report.add_hidden_settings(scope.hidden.as_ref());

    report::write(
        (&args.report, args.format),
        (&args.paths, &args.settings),
        Access::LikeInputs,
        color,
        |format, terminal, out| {
            if format == DiffFormat::Json {
                return compare::json_with_gate(&report, &gate(args, is_strict), out);
            }
            report::write_other_cib(args.live, "", out)?;
            match format {
                DiffFormat::Markdown => compare::markdown(&report, out),
                _ => compare::text(&report, terminal.color, terminal.width, out),
            }
        },
    )?;
    Ok(exit_status(&report, args, gate(args, is_strict)))
}

/// Returns the name of a requested format that cannot describe several clusters.
fn single_cluster_format(args: &DiffArgs) -> Option<&'static str> {
    args.report
        .formats(args.format)
        .find_map(|format| match format {
            DiffFormat::Text | DiffFormat::Markdown => None,
            DiffFormat::Json => Some("json"),
            DiffFormat::Pcs => Some("pcs"),
            DiffFormat::Crm => Some("crm"),
            DiffFormat::Patch => Some("patch"),
        })
}

/// Describes an error, and names the format if another one would accept the arguments.
fn describe_error(error: &CompareError, args: &DiffArgs, sides: &Sides<'_>) -> String {
    if let CompareError::NotOneCib {
        side,
        count: count @ 2..,
    } = error
        && let Some(format) = single_cluster_format(args)
        && sides.can_have_several_clusters()
    {
        return format!(
            "the format `{format}` is for one cluster, but the {side} configuration has {count} CIBs; \
             name the files of one cluster, or use the format `text` or `markdown`"
        );
    }
    error.to_string()
}

/// Returns the gate of `--fail-on` and `--strict`.
fn gate(args: &DiffArgs, strict: bool) -> DiffGate {
    let mut gate = DiffGate {
        strict,
        ..DiffGate::default()
    };
    if !args.fail_on.is_empty() {
        gate.fail_on.clone_from(&args.fail_on);
    }
    gate
}

/// Returns the exit status, and prints why a report is incomplete.
fn exit_status(report: &DiffReport, args: &DiffArgs, mut gate: DiffGate) -> u8 {
    if args.report.exit_zero {
        gate.fail_on.clear();
    }

    output::print_messages(&lines::unread_lines(&report.not_checked));
    if gate.strict {
        output::print_messages(describe_strict_failure(report).as_slice());
    }
    report.outcome(&gate).exit_status()
}

/// Describes the hidden settings, or else the commands of a script that are neither followed nor accepted.
fn describe_strict_failure(report: &DiffReport) -> Option<String> {
    if let Some(entry) = report.hidden_settings() {
        return Some(format!("--strict fails; {entry}"));
    }

    let mut entries = report.open_commands();
    let first = entries.next()?;
    let commands = count(1 + entries.count(), "command");
    Some(format!(
        "--strict fails with {commands} not followed; {first}"
    ))
}

fn plan_format(format: DiffFormat) -> Option<PlanFormat> {
    match format {
        DiffFormat::Pcs => Some(PlanFormat::Pcs),
        DiffFormat::Crm => Some(PlanFormat::Crm),
        DiffFormat::Patch => Some(PlanFormat::Patch),
        DiffFormat::Text | DiffFormat::Markdown | DiffFormat::Json => None,
    }
}
