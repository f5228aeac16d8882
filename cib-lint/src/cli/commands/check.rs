//! The default command: checks the clusters, writes the reports, and exits with their outcome.

mod test_data;

use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_model::internal::RollingUpgrade;

use super::coverage::Coverage;
use super::fix::{self, WriteBackError};
use crate::cli::args::{Color, Format, LintArgs};
use crate::cli::input::{self, Input, InputError, InputFile, Inputs};
use crate::cli::output::cluster_reports::{ClusterReports, releases_and_fencing};
use crate::cli::output::{self, ReportData, Stream, overwrite};
use crate::cli::results::lint_all;
use crate::cli::settings::scope::{self, ClusterJob, SettingsScope};
use crate::cli::{CommandResult, EXIT_CLEAN, EXIT_ERROR, EXIT_FINDINGS, baseline};
use crate::fix::{FixEffect, Fixed};
use crate::input::{Note, multiple_cibs_note};
use crate::linter::project;
use crate::linter::suppress::review::{Gate, Review};
use crate::render;
use crate::report::hints::UNSAFE_FIXES;
use crate::report::not_checked::{Cause, NotChecked, lines};
use crate::text::phrases::count;
use crate::text::sanitize::plain;

pub(in crate::cli) fn check(args: &LintArgs, color: Color) -> CommandResult {
    args.check_title_and_author()?;

    // Read the files, and give each cluster its settings.
    let mut inputs = read_inputs(args);
    overwrite::check_read_files(&args.report.output, &inputs.paths())?;
    let mut args = args.clone();
    args.settings.agents.shipped = std::mem::take(&mut inputs.agents);
    let coverage = Coverage::new(&inputs);
    let mut not_checked = inputs.not_checked();
    let (scopes, jobs) = scope::assign(&args, inputs.clusters)?;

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
    let jobs: Vec<_> = jobs
        .into_iter()
        .map(|job| prepare_sources(job, &scopes, stream, &mut not_checked))
        .collect();
    if !args.quiet {
        for job in &jobs {
            output::print_messages(multiple_cibs_note(&job.files).as_slice());
        }
    }

    // Lint all clusters.
    let (clusters, summaries) = cluster_reports(&args, stream, &scopes, &jobs);
    let mut results = lint_all(&scopes, jobs);
    for (origin, summary) in results.review.origins.iter_mut().zip(summaries) {
        origin.release_and_fencing = summary;
    }

    results.review.not_checked.splice(..0, not_checked);

    // Set the known findings aside, and try the suggestions of the others.
    baseline::apply_all(&scopes, &mut results)?;
    coverage.pass_partial_files(&scopes, &mut results);
    results.add_previews(&scopes);
    results.verify_fixes(&scopes);

    // Each file is judged by the gate of its own settings.
    let gate_of = |file: usize| gate(&scopes[results.scopes[file]].args);
    let status = results.review.outcome_by_file(gate_of).exit_status();
    let strict_failure = describe_strict_failure(&results.review, gate_of);

    // Write the reports, and on stderr what they leave out.
    let data = ReportData {
        review: results.review,
        sources: results.sources,
        clusters,
        title: args.title.clone(),
        author: args.author.clone(),
    };
    let is_written = write_reports(&data, &args, stream, color);
    print_not_checked(
        &data.review,
        args.stream_format(stream),
        args.quiet,
        status,
        strict_failure.as_deref(),
    );
    if !args.quiet {
        output::print_messages(coverage.summary(&data.review).as_slice());
        output::print_messages(test_data::hint(&data.review.report, &args.paths).as_slice());
    }

    // Skip the destructors: the process is about to exit.
    std::mem::forget((data, scopes));
    Ok(if is_written { status } else { EXIT_ERROR })
}

/// Reads all paths, and prints what could not be read. Finding no configuration is an error.
fn read_inputs(args: &LintArgs) -> Inputs {
    let mut inputs = input::read_all(args);
    if inputs.clusters.is_empty() && inputs.is_complete() {
        let path = args
            .paths
            .first()
            .map(|path| path.to_string_lossy())
            .unwrap_or_default();
        inputs
            .notes
            .push(Note::unreadable(&path, InputError::Nothing));
    }

    if !(args.quiet && inputs.is_complete()) {
        inputs.print_notes();
    }
    inputs
}

/// Returns where the report goes: to stderr if stdout carries the fixed text.
fn report_stream(args: &LintArgs, jobs: &[ClusterJob<InputFile>]) -> Stream {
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

/// Builds the reports that accompany the findings, and the release and fencing of each file, as far as a format shows them.
fn cluster_reports(
    args: &LintArgs,
    stream: Stream,
    scopes: &[SettingsScope],
    jobs: &[ClusterJob<SourceFile>],
) -> (ClusterReports, Vec<Option<[String; 2]>>) {
    let mut clusters = ClusterReports::default();
    let mut summaries = Vec::new();
    let count = jobs
        .iter()
        .flat_map(|job| project::cibs(&job.files))
        .count();
    let is_written_as = |formats: &[Format]| args.formats(stream).any(|it| formats.contains(&it));

    for job in jobs {
        let config = scopes[job.scope].linter.config();
        if is_written_as(&[Format::Html]) {
            clusters.add(
                &job.files,
                job.play.as_ref(),
                config,
                &super::status::options(config),
                count,
            );
        }
        if count > 1 && is_written_as(&[Format::Fancy, Format::Markdown, Format::Html]) {
            summaries.extend(releases_and_fencing(&job.files, job.play.as_ref(), config));
        }
    }
    (clusters, summaries)
}

fn describe_rolling_upgrade(answer: RollingUpgrade) -> String {
    const POSSIBLE: &str =
        "Pacemaker and corosync allow a rolling upgrade; check that your vendor supports it";
    const UNKNOWN: &str = "whether a rolling upgrade is possible is not known; \
        name the present distribution with --platform";
    let reason = match answer {
        RollingUpgrade::Possible => return POSSIBLE.to_owned(),
        RollingUpgrade::Unknown => return UNKNOWN.to_owned(),
        RollingUpgrade::OtherCorosync => "corosync 2 and 3 cannot form one cluster".to_owned(),
        RollingUpgrade::Downgrade => "the target is older than the present release".to_owned(),
        RollingUpgrade::NeedsPacemaker(oldest) => format!("it needs at least Pacemaker {oldest}"),
    };
    format!(
        "a rolling upgrade is not possible, because {reason}: stop the cluster on all nodes first"
    )
}

/// Returns the source files of a cluster, with fixes applied if `--fix` is given.
fn prepare_sources(
    job: ClusterJob<InputFile>,
    scopes: &[SettingsScope],
    stream: Stream,
    not_checked: &mut Vec<NotChecked>,
) -> ClusterJob<SourceFile> {
    let scope = &scopes[job.scope];
    let results: Vec<_> = job
        .files
        .iter()
        .map(|read| {
            (scope.args.fixes.fix && fix::is_wanted(read, &job))
                .then(|| fix_file(read, &job, scope, stream))
        })
        .collect();

    let mut files = Vec::new();
    for (read, result) in job.files.into_iter().zip(results) {
        match result {
            None => files.push(read.source),
            Some(Ok(fixed)) => files.push(fixed.source),
            Some(Err(error)) => {
                output::print_message(&error);
                not_checked.push(NotChecked::new(Cause::Input, read.source.name(), &error));
            }
        }
    }

    ClusterJob {
        scope: job.scope,
        files,
        play: job.play,
    }
}

fn fix_file(
    read: &InputFile,
    job: &ClusterJob<InputFile>,
    scope: &SettingsScope,
    stream: Stream,
) -> Result<Fixed, WriteBackError> {
    fix::ensure_fixable(read)?;
    let fixed = fix::apply(&read.source, job, scope)?;
    fix::write_back(read, &fixed)?;
    // Do not mix messages into a report on stderr, which a program may parse.
    if stream == Stream::Stdout && !scope.args.quiet {
        fix::print_applied(&fixed);
        if fixed.effect == FixEffect::Disruptive {
            output::print_messages(fix::describe_effect(&fixed).as_slice());
        }
        // The report of crm or pcs text shows commands, and counts no fixes.
        if Translation::reads(&fixed.source) && fix::has_unsafe_fixes(&fixed, job, scope) {
            let name = plain(fixed.source.name());
            output::print_message(&format_args!("{name} has more fixes with --{UNSAFE_FIXES}"));
        }
    }
    fix::print_rejected(&fixed);
    Ok(fixed)
}

fn gate(args: &LintArgs) -> Gate {
    let fail_on = args.fail_on.map(Into::into).or(Gate::default().fail_on);
    Gate {
        fail_on: if args.report.exit_zero { None } else { fail_on },
        strict: args.strict,
    }
}

/// Describes the first check that was not decided in a cluster with `--strict` or its setting.
fn describe_strict_failure(review: &Review, gate_of: impl Fn(usize) -> Gate) -> Option<String> {
    let mut undecided = review.undecided();
    undecided.retain(|(file, _)| gate_of(*file).strict);
    let (_, first) = undecided.first()?;
    let checks = count(undecided.len(), "undecided check");
    Some(format!("--strict fails with {checks}; {}", plain(first)))
}

/// Writes all reports, and returns whether that succeeded.
fn write_reports(reported: &ReportData, args: &LintArgs, stream: Stream, color: Color) -> bool {
    if !args.quiet
        && let Some(worst) = reported.review.rolling_upgrades.first()
    {
        output::print_message(&describe_rolling_upgrade(*worst));
    }

    let files = args.report.files(args.stream_format(stream));
    let mut results: Vec<_> = files
        .map(|(format, path)| output::write_file(path, reported, format, args.verbose))
        .collect();
    let is_printed = args.report.prints() || args.statistics;
    if is_printed {
        results.push(output::write_report(stream, reported, args, color));
    }
    let errors: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    output::print_messages(&errors);

    output::print_messages(&args.report.misnamed_files(args.stream_format(stream)));
    if !is_printed && !args.quiet {
        output::print_message(&render::summary_line(&reported.review));
    }
    errors.is_empty()
}

/// Prints on stderr what was not checked, unless the report already shows it. Unread input is an error, so
/// `--quiet` does not hide it.
fn print_not_checked(
    review: &Review,
    format: Format,
    is_quiet: bool,
    status: u8,
    undecided: Option<&str>,
) {
    // With exit status 2, the log must show the reason even if a finding also reports it.
    let entries = match (status, format) {
        (_, Format::Fancy) if !is_quiet => Vec::new(),
        (EXIT_ERROR, _) if review.not_checked.iter().all(|it| it.cause != Cause::Input) => {
            review.not_checked.iter().collect()
        }
        _ => review.unreported(),
    };
    let mut lines = lines::unread_lines(entries.into_iter().filter(|it| it.cause == Cause::Syntax));
    let commands = review
        .not_checked
        .iter()
        .filter(|it| it.cause == Cause::Command);
    if status == EXIT_ERROR && commands.clone().next().is_some() {
        if format != Format::Fancy || is_quiet {
            lines.extend(lines::unread_lines(
                review
                    .unreported()
                    .into_iter()
                    .filter(|it| it.cause == Cause::Command),
            ));
        }
        lines.push(format!(
            "the check is incomplete: the effect of {} is not known; correct each reported line, or write `# cib-lint: allow(RULE) REASON` above it",
            count(commands.count(), "command")
        ));
    }
    if let Some(undecided) = undecided {
        lines.push(undecided.to_owned());
    } else if format == Format::Concise && !is_quiet {
        lines.extend(render::not_checked_lines(review));
    }
    output::print_messages(&lines);
}
