//! Explains on stderr why a check is incomplete.

use crate::cli::args::{Format, LintArgs};
use crate::cli::output::Stream;
use crate::cli::{EXIT_ERROR, output};
use crate::linter::review::Review;
use crate::render;
use crate::report::not_checked::{Cause, lines};
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// Describes the first check that was not decided in a cluster with `--strict` or its setting.
fn describe_strict_failure(review: &Review) -> Option<String> {
    let failures = review.strict_failures(|file| file.gate);
    let first = failures.first()?;
    let checks = count(failures.len(), "undecided check");
    Some(format!("--strict fails with {checks}; {}", plain(first)))
}

/// Prints what was not checked, unless the report already shows it. Unread input is an error, so `--quiet` does not hide it.
pub(super) fn print_not_checked(review: &Review, args: &LintArgs, stream: Stream, status: u8) {
    let count_of = |cause| {
        review
            .not_checked
            .iter()
            .filter(|entry| entry.cause == cause)
            .count()
    };
    let (format, is_quiet) = (args.stream_format(stream), args.quiet);
    let is_in_report = format == Format::Fancy && !is_quiet;
    let shows_regressions =
        args.report.prints() && !args.statistics && (is_in_report || format != Format::Fancy);

    if !is_in_report {
        // If syntax errors are the reason for exit status 2, the log must show them even if findings report them too.
        let mut entries = if status == EXIT_ERROR && count_of(Cause::Input) == 0 {
            review.not_checked.iter().collect()
        } else {
            review.unreported()
        };
        entries.retain(|entry| entry.cause == Cause::Syntax);
        output::print_messages(&lines::unread_lines(entries));
    }

    // The statistics and a quiet terminal report have only findings.
    if !shows_regressions {
        output::print_messages(&review.regressions().collect::<Vec<_>>());
    }

    let commands = count_of(Cause::Command);
    if status == EXIT_ERROR && commands > 0 {
        if !is_in_report {
            let mut entries = review.unreported();
            entries.retain(|entry| entry.cause == Cause::Command);
            output::print_messages(&lines::unread_lines(entries));
        }
        output::print_message(&format_args!(
            "the check is incomplete: the effect of {} is not known; correct each reported line, or write `# cib-lint: allow(RULE) REASON` above it",
            count(commands, "command")
        ));
    }

    if let Some(message) = describe_strict_failure(review) {
        output::print_message(&message);
    } else if format == Format::Concise && !is_quiet && !args.writes_log(stream) {
        output::print_messages(&render::not_checked_lines(review));
    }
}
