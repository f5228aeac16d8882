//! The steps that the commands with a report on a cluster share.
//!
//! For `drill`, `fencing` and `status`, `selection` finds the clusters of a folder, and `several` joins their reports.

pub(super) mod selection;
mod several;

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use cib_model::internal::translate_in_context;
use clap::ValueEnum;
use selection::Selection;

use crate::cli::args::ClusterArgs;
use crate::cli::args::report::ReportArgs;
use crate::cli::args::{Color, SettingsArgs};
use crate::cli::input::{Input, Inputs, fencing_history};
use crate::cli::output::{Access, Stream, overwrite};
use crate::cli::settings::scope::{self, SettingsScope};
use crate::cli::{CommandResult, EXIT_ERROR, input, output};
use crate::linter::project::{LoadError, Loader, Project, unreadable_parts};
use crate::linter::{Config, whole};
use crate::render::TerminalOptions;
use crate::report::not_checked::{Cause, NotChecked, Topic, lines};
use crate::report::outcome::Outcome;
use crate::system::live_cib::LiveCib;

type Render<'a, F> = Box<dyn Fn(F, TerminalOptions, &mut dyn Write) -> io::Result<()> + 'a>;

/// The finished report on one cluster, in the formats `F`.
pub(super) struct Answer<'a, F> {
    write: Render<'a, F>,
    /// The line that stands for the report in a summary of several.
    result_line: String,
    /// The messages for stderr.
    pub(super) remarks: Vec<String>,
    pub(super) exit_status: u8,
}

impl<'a, F> Answer<'a, F> {
    /// Creates an answer that names the text that could not be read, which never passes.
    pub(super) fn new(
        result_line: String,
        has_problem: bool,
        not_checked: &[NotChecked],
        write: impl Fn(F, TerminalOptions, &mut dyn Write) -> io::Result<()> + 'a,
    ) -> Self {
        Self {
            write: Box::new(write),
            result_line,
            remarks: lines::unread_lines(not_checked),
            exit_status: outcome(has_problem, not_checked).exit_status(),
        }
    }
}

/// Loads the cluster with its settings, and calls `report`, which prints a report and returns whether it shows a problem.
/// `report` also gets the record of what was not checked.
pub(super) fn run(
    args: &ClusterArgs,
    report: impl FnOnce(&Project<'_>, Vec<NotChecked>) -> CommandResult<bool>,
) -> CommandResult {
    let inputs = input::read(&args.paths, args.live, &args.settings);
    inputs.print_notes();
    if !inputs.is_complete() {
        return Ok(EXIT_ERROR);
    }
    load_with_history(args, inputs, |project, not_checked, _| {
        Ok(exit_status(report(project, not_checked)?, &project.unread))
    })
}

/// Like [`run`], for one cluster or a folder of several, and writes the answers. `question` names an argument that
/// needs one cluster.
pub(super) fn run_for_each<'a, F: ValueEnum + Copy + Send + Sync>(
    args: &ClusterArgs,
    destinations: (&ReportArgs<F>, F),
    question: Option<&str>,
    color: Color,
    report: impl Fn(&Project<'_>, Vec<NotChecked>, &SettingsScope) -> CommandResult<Answer<'a, F>>,
) -> CommandResult {
    let inputs = match selection::read(&args.paths, args.live, &args.settings) {
        Selection::One(inputs) => inputs,
        Selection::Several(fleet) => {
            fleet.check_request(destinations, question)?;
            return fleet.run(args, destinations, color, |cluster| {
                load_with_history(args, cluster.inputs, &report)
            });
        }
    };
    inputs.print_notes();
    if !inputs.is_complete() {
        return Ok(EXIT_ERROR);
    }

    let answer = load_with_history(args, inputs, report)?;
    write(
        destinations,
        args.inputs(),
        Access::LikeInputs,
        color,
        &answer.write,
    )?;
    output::print_messages(&answer.remarks);
    let status = answer.exit_status;
    // Skip the destructors: the process is about to exit.
    std::mem::forget(answer);
    Ok(status)
}

/// Like [`load`], with the fencing history of the archive or of the running cluster.
fn load_with_history<T>(
    args: &ClusterArgs,
    mut inputs: Inputs,
    read: impl FnOnce(&Project<'_>, Vec<NotChecked>, &SettingsScope) -> CommandResult<T>,
) -> CommandResult<T> {
    let mut args = args.clone();
    args.settings.fencer = fencing_history::of_inputs(&mut inputs);
    load(&args, inputs, read)
}

/// Loads the cluster from inputs that were read completely, and calls `read` with the record of what was not checked.
pub(super) fn load<T>(
    args: &ClusterArgs,
    inputs: Inputs,
    read: impl FnOnce(&Project<'_>, Vec<NotChecked>, &SettingsScope) -> CommandResult<T>,
) -> CommandResult<T> {
    let mut not_checked = inputs.not_checked();
    let filtered_cib = inputs.filtered_cib.clone();
    let files = inputs.into_files();
    let path = scope::settings_path(&args.settings, &files);
    let joined = files
        .iter()
        .find(|file| file.play().is_some_and(|play| play.files.len() > 1));
    let joined = joined.map(|file| unreadable_parts(file.source.name()));
    let has_found_play = files
        .iter()
        .any(|file| matches!(file.input, Input::Found(_)) && file.play().is_some());
    let sources: Vec<_> = files.into_iter().map(|it| it.source).collect();
    let scope = SettingsScope::for_report(&args.settings, path.as_deref(), sources.iter())?;
    let config = Config {
        is_live: args.live,
        other_cib: LiveCib::from_environment()
            .other_name()
            .filter(|_| args.live),
        filtered_cib,
        ..scope.linter.config().clone()
    };
    let sources = whole::joined(&sources, &config);
    let mut loader = Loader::new(&sources, &config);
    loader.lists_gaps_of_play = has_found_play;
    loader
        .load(translate_in_context, |project| {
            not_checked.extend_from_slice(&project.unread);
            for entry in project
                .unread
                .iter()
                .filter(|entry| matches!(entry.cause, Cause::Skipped | Cause::Partial))
            {
                output::print_message(entry);
            }
            read(project, not_checked, &scope)
        })
        .map_err(|error| match (error, joined) {
            (LoadError::Unreadable(_), Some(message)) => message,
            (error, _) => error.to_string(),
        })?
}

/// Starts a report with the CIB that `--live` has read, unless that is the running cluster. A saved report lacks the note on stderr.
pub(super) fn write_other_cib(is_live: bool, prefix: &str, out: &mut dyn Write) -> io::Result<()> {
    match LiveCib::from_environment().note().filter(|_| is_live) {
        Some(note) => writeln!(out, "{prefix}Note: {note}.\n"),
        None => Ok(()),
    }
}

/// Prints what was assumed about the input, for a report that has no place for it.
pub(super) fn print_assumptions(of_input: &[NotChecked]) {
    for entry in of_input
        .iter()
        .filter(|it| it.cause == Cause::Assumed || it.topic == Topic::Filtered)
    {
        output::print_message(entry);
    }
}

/// Returns the exit status of a report, and prints the text that could not be read, which never passes.
pub(super) fn exit_status(has_problem: bool, not_checked: &[NotChecked]) -> u8 {
    output::print_messages(&lines::unread_lines(not_checked));
    outcome(has_problem, not_checked).exit_status()
}

fn outcome(has_problem: bool, not_checked: &[NotChecked]) -> Outcome {
    let outcome = if has_problem {
        Outcome::Failed
    } else {
        Outcome::Passed
    };
    outcome.with_unread(not_checked)
}

/// Writes a report to the files of `--output`, none of which may be one of the `inputs`, and to standard output.
pub(super) fn write<F: ValueEnum + Copy + Send + Sync>(
    (args, main): (&ReportArgs<F>, F),
    (inputs, settings): (&[PathBuf], &SettingsArgs),
    access: Access,
    color: Color,
    render: impl Fn(F, TerminalOptions, &mut dyn Write) -> io::Result<()>,
) -> CommandResult<()> {
    overwrite::check_distinct(&args.output)?;
    for (format, path) in args.files(main) {
        let origins = inputs.iter().map(PathBuf::as_path).chain([Path::new(".")]);
        let settings_files: Vec<_> = origins
            .filter_map(|origin| crate::cli::settings::find(settings, origin))
            .collect();
        overwrite::check_file(
            path,
            inputs.iter().chain(&settings_files).map(PathBuf::as_path),
            settings,
        )?;
        // A monitoring system reads the file as another user.
        let is_shared = format
            .to_possible_value()
            .is_some_and(|value| matches!(value.get_name(), "nagios" | "prometheus"));
        let access = if is_shared { Access::Shared } else { access };
        output::write_atomically(path, access, |look, out| render(format, look, out))?;
    }

    output::print_messages(&args.misnamed_files(main));
    if args.prints() {
        let look = output::terminal_options(Stream::Stdout, color);
        output::print(Stream::Stdout, |out| render(main, look, out))?;
    }
    Ok(())
}
