//! Applies `--fix` to the files of a cluster before they are linted.

use cib_model::input::FileKind;

use crate::cli::args::Format;
use crate::cli::commands::fix::{self, WriteBackError};
use crate::cli::input::InputFile;
use crate::cli::output::{self, Stream};
use crate::cli::settings::scope::SettingsScope;
use crate::fix::{FixEffect, Fixed};
use crate::linter::analysis::free_xml_trees;
use crate::report::hints::UNSAFE_FIXES;
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::run::Job;
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// Returns the source files of a cluster, with fixes applied if `--fix` is given. These are added to `attempted`.
pub(super) fn apply_fixes_if_asked(
    job: Job<InputFile>,
    scopes: &[SettingsScope],
    stream: Stream,
    attempted: &mut Vec<Fixed>,
    not_checked: &mut Vec<NotChecked>,
) -> Job {
    let scope = &scopes[job.scope];
    let results: Vec<_> = job
        .files
        .iter()
        .map(|read| {
            (scope.args.fixes.fix && fix::is_wanted(read))
                .then(|| fix_file(read, &job, scope, stream))
        })
        .collect();

    let mut files = Vec::new();
    for (read, result) in job.files.into_iter().zip(results) {
        match result {
            None => files.push(read.source),
            Some(Ok(fixed)) => {
                files.push(fixed.source.clone());
                if !fixed.applied.is_empty() || !fixed.refused.is_empty() {
                    attempted.push(fixed);
                }
            }
            Some(Err(error)) => {
                output::print_message(&error);
                not_checked.push(
                    NotChecked::new(Cause::Input, read.source.name(), &error)
                        .about(Topic::Unwritten),
                );
            }
        }
    }

    Job {
        scope: job.scope,
        files,
    }
}

fn fix_file(
    read: &InputFile,
    job: &Job<InputFile>,
    scope: &SettingsScope,
    stream: Stream,
) -> Result<Fixed, WriteBackError> {
    fix::ensure_fixable(read)?;
    let fixed = fix::apply(&read.source, job, scope)?;
    fix::write_back(read, &fixed)?;
    let mut summary = None;
    // Do not mix messages into a report on stderr that a program may parse.
    let is_for_people =
        scope.args.stream_format(stream) == Format::Fancy || scope.args.writes_log(stream);
    let lists_fixes = stream == Stream::Stdout || (is_for_people && !fixed.applied.is_empty());
    if lists_fixes && !scope.args.quiet {
        fix::print_applied(&fixed);
        if fixed.effect != FixEffect::Harmless {
            output::print_messages(fix::describe_effect(&fixed).as_slice());
        }
        if FileKind::is_read_as_cib(&fixed.source) {
            summary = Some(summarize(
                &fixed,
                fix::count_unsafe_fixes(&fixed, job, scope),
            ));
        }
    }
    fix::print_rejected(&fixed);
    output::print_messages(summary.as_slice());
    free_xml_trees([&read.source, &fixed.source]);
    Ok(fixed)
}

/// Returns a line such as "cib.xml: fixed 1 finding; --unsafe-fixes has fixes for 2 more".
fn summarize(fixed: &Fixed, unsafe_fixes: Option<usize>) -> String {
    let name = plain(fixed.source.name());
    let done = count(fixed.applied.len(), "finding");
    match unsafe_fixes {
        None => format!("{name}: fixed {done}; --{UNSAFE_FIXES} may fix more"),
        Some(0) => format!("{name}: fixed {done}"),
        Some(more) => format!("{name}: fixed {done}; --{UNSAFE_FIXES} has fixes for {more} more"),
    }
}
