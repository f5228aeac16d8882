//! The default command: checks the clusters, writes the reports, and decides the exit status.

use std::error::Error;

use cib_model::SourceFile;

use super::fix::{self, KeepError};
use crate::cli::args::{Color, FailOn, Format, LintArgs};
use crate::cli::input::{self, Input, InputError, Read};
use crate::cli::output::{self, Reported, Stream};
use crate::cli::settings::scope::{self, Job, Scope};
use crate::cli::{CLEAN, FINDINGS, TROUBLE, baseline, parallel};
use crate::fencing::of_files_to_be_shown as fencing_of_files;
use crate::input::apart;
use crate::linter::suppress::review::Review;
use crate::report::not_checked::{Cause, NotChecked, lines};

/// The findings of all clusters.
#[derive(Default)]
pub(in crate::cli) struct Checked {
    pub(in crate::cli) review: Review,
    /// The source of each file of the report.
    pub(in crate::cli) sources: Vec<SourceFile>,
    /// The index of the scope of each file of the report.
    pub(in crate::cli) scopes: Vec<usize>,
}

pub(in crate::cli) fn check(args: &LintArgs, color: Color) -> Result<u8, Box<dyn Error>> {
    let inputs = input::read(&args.paths, args.live, args.archive.unpack_limit);
    inputs.tell();
    if inputs.clusters.is_empty() && inputs.is_complete() {
        return Err(InputError::Nothing.into());
    }
    let mut not_checked = inputs.not_checked();
    let (scopes, jobs) = scope::assign(args, inputs.clusters)?;
    if args.fixes.diff {
        let is_complete = !not_checked.iter().any(|it| it.cause.is_unread());
        return Ok(fix::diff(&scopes, &jobs, is_complete, color)?);
    }
    // Where stdout has the fixed text, the report would be in the way.
    let mut files = jobs.iter().flat_map(|job| &job.files);
    let stream = if args.fixes.fix && files.any(|read| read.input == Input::Stdin) {
        Stream::Stderr
    } else {
        Stream::Stdout
    };
    let jobs = jobs.into_iter();
    let jobs: Vec<_> = jobs
        .map(|job| texts(job, &scopes, stream, &mut not_checked))
        .collect();
    for note in jobs.iter().filter_map(|job| apart(&job.files)) {
        output::complain(&note);
    }
    let mut fencing = Vec::new();
    if args.formats(stream).any(|format| format == Format::Html) {
        for job in &jobs {
            fencing.extend(fencing_of_files(
                &job.files,
                scopes[job.scope].args.pacemaker,
            ));
        }
    }
    let mut checked = review(&scopes, jobs);
    checked.review.not_checked.splice(..0, not_checked);
    baseline::apply_all(&scopes, &mut checked)?;
    let status = status(&scopes, &checked, args.exit_zero);
    let reported = Reported {
        review: checked.review,
        sources: checked.sources,
        fencing,
    };
    let is_written = write(&reported, args, stream, color);
    tell_record(&reported.review, args.shown_format(stream), status);
    // The program ends, and the system frees all of it at once.
    std::mem::forget((reported, scopes));
    Ok(if is_written { status } else { TROUBLE })
}

/// Returns the texts of a cluster, after fixing them where that is asked for.
fn texts(
    job: Job<Read>,
    scopes: &[Scope],
    stream: Stream,
    not_checked: &mut Vec<NotChecked>,
) -> Job<SourceFile> {
    let scope = &scopes[job.scope];
    let files = job.files.into_iter().filter_map(|read| {
        if !scope.args.fixes.fix {
            return Some(read.source);
        }
        let fixed = fixed(&read, scope, stream).inspect_err(|error| {
            output::complain(error);
            not_checked.push(NotChecked::new(Cause::Input, read.source.name(), error));
        });
        fixed.ok()
    });
    Job {
        scope: job.scope,
        files: files.collect(),
    }
}

fn fixed(read: &Read, scope: &Scope, stream: Stream) -> Result<SourceFile, KeepError> {
    fix::check(read)?;
    let fixed = scope
        .linter
        .fix(&read.source, scope.args.fixes.least_safety());
    fix::keep(read, &fixed)?;
    // A report for programs stands alone.
    if stream == Stream::Stdout {
        fix::tell_applied(&fixed);
    }
    fix::tell_refused(&fixed);
    Ok(fixed.source)
}

/// Checks all clusters. Settings that accept nothing in any of their clusters are among the findings.
fn review(scopes: &[Scope], mut jobs: Vec<Job<SourceFile>>) -> Checked {
    if jobs.is_empty() {
        jobs.push(Job {
            scope: 0,
            files: Vec::new(),
        });
    }
    let review = |job: &Job<SourceFile>| scopes[job.scope].linter.review(&job.files);
    let reviews = match &jobs[..] {
        [job] => vec![review(job)],
        jobs => parallel::each(jobs, "clusters checked", review),
    };
    let mut checked = Checked::default();
    let mut unused: Vec<Option<Vec<usize>>> = vec![None; scopes.len()];
    for (job, mut review) in jobs.into_iter().zip(reviews) {
        let own = std::mem::take(&mut review.unused);
        match &mut unused[job.scope] {
            Some(unused) => unused.retain(|at| own.binary_search(at).is_ok()),
            first => *first = Some(own),
        }
        checked.review.append(review);
        checked.scopes.extend(job.files.iter().map(|_| job.scope));
        checked.sources.extend(job.files);
    }
    for (at, (scope, unused)) in scopes.iter().zip(unused).enumerate() {
        let (Some(settings), Some(unused)) = (&scope.settings, unused) else {
            continue;
        };
        checked.review.unused = unused;
        checked.review.report_unused(&scope.linter, settings);
        if checked.review.report.files.len() > checked.sources.len() {
            checked.sources.push(settings.with_text(settings.text()));
            checked.scopes.push(at);
        }
    }
    checked
}

/// Input that could not be read never passes. A syntax error is a finding too, so it gives 1 unless that finding is silenced.
fn status(scopes: &[Scope], checked: &Checked, exit_zero: bool) -> u8 {
    let review = &checked.review;
    let mut files = review.report.files.iter().zip(&checked.scopes);
    let has_failed = files.any(|(file, scope)| {
        let fail_on = scopes[*scope].args.fail_on.unwrap_or(FailOn::Warning);
        file.findings.iter().any(|it| it.severity >= fail_on.into())
    });
    if review.not_checked.iter().any(|it| it.cause == Cause::Input) {
        TROUBLE
    } else if has_failed && !exit_zero {
        FINDINGS
    } else if review.is_complete() {
        CLEAN
    } else {
        TROUBLE
    }
}

/// Writes all reports, and returns whether that succeeded.
fn write(reported: &Reported, args: &LintArgs, stream: Stream, color: Color) -> bool {
    let files = args.output.iter();
    let mut results: Vec<_> = files
        .map(|(format, path)| output::file(path, reported, *format))
        .collect();
    results.push(output::report(
        stream,
        reported,
        args.shown_format(stream),
        color,
    ));
    let errors: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    output::complain_each(&errors);
    errors.is_empty()
}

/// Prints on stderr what the reader of a terminal or a build log would not see otherwise.
fn tell_record(review: &Review, format: Format, status: u8) {
    // With exit status 2, the log has to show the reason even if a finding does too.
    let entries = match (status, format) {
        (_, Format::Fancy) => Vec::new(),
        (TROUBLE, _) if review.not_checked.iter().all(|it| it.cause != Cause::Input) => {
            review.not_checked.iter().collect()
        }
        _ => review.unreported(),
    };
    let mut lines = lines::unread(entries.into_iter().filter(|it| it.cause == Cause::Syntax));
    if format == Format::Concise {
        lines.extend(lines::unjudged(&review.not_checked));
    }
    output::complain_each(&lines);
}
