//! `cib-lint diff`: shows what a change does to the running cluster.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_model::plan::{Plan, PlanFormat};

use super::report;
use crate::cli::args::Color;
use crate::cli::args::diff::{DiffArgs, DiffFormat};
use crate::cli::input::{self, Input, InputFile, Inputs};
use crate::cli::output;
use crate::cli::parallel;
use crate::cli::settings::scope::{self, SettingsScope};
use crate::cli::{CommandResult, EXIT_ERROR};
use crate::compare::{self, DiffGate, DiffReport};
use crate::linter::Linter;
use crate::report::not_checked::lines;
use crate::system::git;
use crate::text::phrases::count;
use crate::text::sanitize::plain;

pub(in crate::cli) fn run(args: &DiffArgs, color: Color) -> CommandResult {
    input::record::named_inputs(&args.paths, args.live);
    let limit = args.settings.archive.unpack_limit;
    let (old, new) = match (&args.paths[..], args.live) {
        ([old, new], false) if [old, new] == [Path::new("-"); 2] => {
            return Err("only one of OLD and NEW can be standard input".into());
        }
        ([old, new], false) => (read(old, limit)?, read_new(new, limit)?),
        ([new], true) => (input::read(&[], true, limit), read_new(new, limit)?),
        _ => return Err("name two configurations, OLD and NEW, or --live and NEW".into()),
    };
    old.print_notes();
    new.print_notes();
    if !old.is_complete() || !new.is_complete() {
        return Ok(EXIT_ERROR);
    }

    let not_checked = [old.not_checked(), new.not_checked()].concat();
    report::print_assumptions(&not_checked);
    let [old, new] = [old, new].map(Inputs::into_files);
    let path = scope::settings_path(&args.settings, &new);
    let [old, new] =
        [old, new].map(|files| files.into_iter().map(|it| it.source).collect::<Vec<_>>());
    let scope = SettingsScope::for_report(&args.settings, path.as_deref(), old.iter().chain(&new))?;
    let is_strict = args.strict || scope.args.strict;
    let mut config = scope.with_rules()?.linter.config().clone();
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
        let (plan, report) = parallel::with_progress("planning", || {
            compare::plan::reviewed_plan(&old, &new, &linter, format, args.prune)
        })?;
        if is_strict
            && let Some(message) = describe_strict_failure(&DiffReport::new(&old, &new, &linter)?)
        {
            output::print_message(&message);
            return Ok(EXIT_ERROR);
        }
        return print_plan(args, &plan, &report);
    }

    let mut report = parallel::with_progress("comparing", || DiffReport::new(&old, &new, &linter))?;
    report.not_checked.splice(..0, not_checked);

    report::write(
        (&args.report, args.format),
        (&args.paths, &args.settings),
        color,
        |format, terminal, out| match format {
            DiffFormat::Markdown => compare::markdown(&report, out),
            DiffFormat::Json => compare::json(&report, out),
            _ => compare::text(&report, terminal.color, terminal.width, out),
        },
    )?;
    let gate = DiffGate {
        strict: is_strict,
        ..DiffGate::default()
    };
    Ok(exit_status(&report, args, gate))
}

/// Returns the exit status for a gate that the flags can override, and prints why a report is incomplete.
fn exit_status(report: &DiffReport, args: &DiffArgs, mut gate: DiffGate) -> u8 {
    if args.report.exit_zero {
        gate.fail_on.clear();
    } else if !args.fail_on.is_empty() {
        gate.fail_on.clone_from(&args.fail_on);
    }

    output::print_messages(&lines::unread_lines(&report.not_checked));
    if gate.strict {
        output::print_messages(describe_strict_failure(report).as_slice());
    }
    report.outcome(&gate).exit_status()
}

/// Describes the commands of a script that are neither followed nor accepted.
fn describe_strict_failure(report: &DiffReport) -> Option<String> {
    let mut entries = report.open_commands();
    let first = entries.next()?;
    let commands = count(1 + entries.count(), "command");
    Some(format!(
        "--strict fails with {commands} not followed; {first}"
    ))
}

/// Prints a plan, and on stderr its notes and what it makes worse.
fn print_plan(args: &DiffArgs, plan: &Plan, report: &DiffReport) -> CommandResult {
    for note in &plan.notes {
        output::print_message(&plain(note));
    }

    for consequence in report.worse.iter().filter(|it| it.severity != Some("info")) {
        output::print_message(&format_args!(
            "worse afterwards: {}",
            plain(&consequence.message)
        ));
    }

    if !report.has_changes() {
        output::print_message(&"nothing to change");
    }
    report::write(
        (&args.report, args.format),
        (&args.paths, &args.settings),
        Color::Never,
        |_, _, out| out.write_all(plan.text.as_bytes()),
    )?;
    let gate = DiffGate {
        fail_on: Vec::new(),
        strict: false,
    };
    Ok(exit_status(report, args, gate))
}

/// Reads the new side. Unlike the lint, this accepts a script that only changes objects, such as `pcs node standby a`.
fn read_new(path: &Path, limit: u64) -> Result<Inputs, String> {
    let is_plain_file = path.is_file() && !input::is_folder_or_archive(path);
    let bytes = is_plain_file.then(|| input::bytes(path).ok()).flatten();
    let source = bytes.and_then(|bytes| SourceFile::from_bytes(path.to_string_lossy(), bytes).ok());
    let Some(source) = source.filter(Translation::is_shell_script) else {
        return read(path, limit);
    };

    log::debug!("{}: read as a script of changes", source.name());
    let file = InputFile {
        play: None,
        input: Input::File(path.to_owned()),
        source,
        origin: path.to_owned(),
    };
    Ok(Inputs {
        clusters: vec![vec![file]],
        ..Inputs::default()
    })
}

/// Reads a file, folder or archive. A name with a colon that is no file means `REVISION:PATH` in git.
fn read(path: &Path, limit: u64) -> Result<Inputs, String> {
    let in_git = path
        .to_str()
        .filter(|_| !path.exists())
        .and_then(|it| it.split_once(':'));
    let Some((revision, file)) = in_git else {
        return Ok(input::read(&[path.to_owned()], false, limit));
    };
    match git::show(revision, file) {
        Ok(bytes) => Ok(input::read_bytes(path, bytes, limit)),
        Err(error) => Err(format!(
            "cannot read {}: there is no such file, and {error}",
            plain(&path.to_string_lossy())
        )),
    }
}

fn plan_format(format: DiffFormat) -> Option<PlanFormat> {
    match format {
        DiffFormat::Pcs => Some(PlanFormat::Pcs),
        DiffFormat::Crm => Some(PlanFormat::Crm),
        DiffFormat::Patch => Some(PlanFormat::Patch),
        DiffFormat::Text | DiffFormat::Markdown | DiffFormat::Json => None,
    }
}
