//! The default command: checks the clusters, writes the reports, and exits with their outcome.

mod ending;
mod fixing;
mod incomplete;
mod reports;
mod test_data;

use ending::print_ending;
use fixing::apply_fixes_if_asked;
use incomplete::print_not_checked;
use reports::{has_cluster_table, html_sections, write_reports};

use super::file_tally::FileTally;
use super::fix;
use crate::cli::args::{Color, Format, LintArgs};
use crate::cli::input::{self, Input, InputError, InputFile, Inputs, fencing_history};
use crate::cli::output::{self, ReportData, Stream, overwrite};
use crate::cli::parallel::Parallel;
use crate::cli::settings::scope::{self, SettingsScope};
use crate::cli::{CommandResult, EXIT_CLEAN, EXIT_ERROR, EXIT_FINDINGS, baseline};
use crate::input::{Note, multiple_cibs_note};
use crate::report::gate::Gate;
use crate::report::not_checked::NotChecked;
use crate::run::{Finished, Job, ReportOptions, Run, Scope};
use crate::system::live_cib::LiveCib;

pub(in crate::cli) fn check(args: &LintArgs, color: Color) -> CommandResult {
    args.check_title_and_author()?;
    args.check_output_of_fix()?;

    // Read the files, and give each cluster its settings.
    let mut inputs = read_inputs(args);
    overwrite::check_read_files(&args.report.output, &inputs.paths())?;
    let mut args = args.clone();
    args.settings.agents.shipped = std::mem::take(&mut inputs.agents);
    args.settings.fencer = fencing_history::of_inputs(&mut inputs);
    args.settings.filtered_cib = inputs.filtered_cib.take();
    let tally = FileTally::new(&inputs);
    let is_live = inputs
        .clusters
        .iter()
        .flatten()
        .any(|file| file.input == Input::Live);
    let mut not_checked = inputs.not_checked();
    let copies = inputs.copies;
    let (scopes, jobs) = scope::assign(&args, inputs.clusters)?;
    for entry in scopes.iter().filter_map(|scope| scope.hidden.as_ref()) {
        // Several files can extend the one that hides.
        if !not_checked.contains(entry) {
            not_checked.push(entry.clone());
        }
    }

    // `--diff` prints the fixes instead of a report.
    if args.fixes.diff {
        let is_complete = !not_checked.iter().any(|entry| entry.cause.is_unread());
        return match fix::diff(&scopes, &jobs, is_complete, args.quiet, color)? {
            EXIT_FINDINGS if args.report.exit_zero => Ok(EXIT_CLEAN),
            status => Ok(status),
        };
    }

    // `--fix` comes first, so that the report has what remains.
    let stream = report_stream(&args, &jobs);
    let mut fixes = Vec::new();
    let jobs: Vec<_> = jobs
        .into_iter()
        .map(|job| apply_fixes_if_asked(job, &scopes, stream, &mut fixes, &mut not_checked))
        .collect();
    if !args.quiet {
        for job in &jobs {
            output::print_messages(multiple_cibs_note(&job.files).as_slice());
        }
    }

    // Lint all clusters.
    let run_scopes: Vec<_> = scopes
        .iter()
        .zip(scope::are_inherited(&scopes))
        .map(|(scope, is_inherited)| run_scope(scope, is_inherited))
        .collect();
    // A report without files still lists the rules.
    let no_files = [Job {
        scope: 0,
        files: Vec::new(),
    }];
    let run_jobs = if jobs.is_empty() {
        &no_files[..]
    } else {
        &jobs
    };
    let mut run = Run::lint(&run_scopes, run_jobs, not_checked, Parallel);
    baseline::apply_all(&scopes, &copies, &mut run)?;
    tally.excuse_unread_commands(&scopes, &mut run);
    let Finished {
        review,
        files,
        predictions,
    } = run.finish(ReportOptions {
        live_name: is_live.then(|| LiveCib::from_environment().to_string()),
        is_tolerated: args.report.exit_zero,
        hides_infos: args.hide_infos,
        has_cluster_table: has_cluster_table(&args, stream, &jobs),
    });
    let status = review.stated_outcome().exit_status();

    // Write the reports, and on stderr what they leave out.
    let data = ReportData {
        review,
        sources: files.into_sources(),
        html_sections: html_sections(&args, stream, &scopes, &jobs),
        predictions,
        fixes: args.fixes.fix.then_some(fixes),
        title: args.title.clone(),
        author: args.author.clone(),
    };
    let mut remarks = Vec::new();
    if !args.quiet {
        remarks.extend(tally.summary(&data.review));
        remarks.extend(test_data::hint(&data.review.report, &args.paths));
    }
    let print_remarks = || {
        print_not_checked(&data.review, &args, stream, status);
        output::print_messages(&remarks);
    };

    // The result comes last. Only the text format has it in the report.
    let ends_with_result = args.stream_format(stream) == Format::Fancy;
    if ends_with_result {
        print_remarks();
    }
    let is_written = write_reports(&data, &args, stream, color);
    if !ends_with_result {
        print_remarks();
    }
    if is_written && !args.quiet {
        print_ending(&data, &args, stream, !remarks.is_empty());
    }

    // Skip the destructors: the process is about to exit.
    std::mem::forget((data, scopes, jobs));
    Ok(if is_written { status } else { EXIT_ERROR })
}

/// Reads all paths, and prints what could not be read. Finding no configuration is an error.
fn read_inputs(args: &LintArgs) -> Inputs {
    let mut inputs = input::read_all(args);
    if inputs.clusters.is_empty() && inputs.is_complete() {
        let path = args
            .paths
            .first()
            .map_or_default(|path| path.to_string_lossy());
        inputs
            .notes
            .push(Note::unreadable(&path, InputError::Nothing));
    }

    if !(args.quiet && inputs.is_complete()) {
        // Omissions are listed with the result.
        let has_report = !inputs.clusters.is_empty() && !args.fixes.diff;
        inputs.print_notes_if(|note| {
            !has_report || note.entry().and_then(NotChecked::omission).is_none()
        });
    }
    inputs
}

/// Returns where the report goes: to stderr if stdout carries the fixed text.
fn report_stream(args: &LintArgs, jobs: &[Job<InputFile>]) -> Stream {
    let reads_stdin = jobs
        .iter()
        .flat_map(|job| &job.files)
        .any(|file| file.input == Input::Stdin);
    if args.fixes.fix && reads_stdin {
        Stream::Stderr
    } else {
        Stream::Stdout
    }
}

fn run_scope(scope: &SettingsScope, is_inherited: bool) -> Scope<'_> {
    let args = &scope.args;
    Scope {
        linter: &scope.linter,
        detail: scope.detail(),
        // The clusters that inherit an allow may need it.
        settings: scope.settings.as_ref().filter(|_| !is_inherited),
        gate: Gate {
            fail_on: args.fail_on.map(Into::into).or(Gate::default().fail_on),
            strict: args.strict,
        },
    }
}
