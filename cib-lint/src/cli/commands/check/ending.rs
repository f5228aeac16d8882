//! Prints the core checks and the result on stderr, if the report does not have them.

use crate::cli::args::{Format, LintArgs};
use crate::cli::output::{self, Stream};
use crate::linter::review::Review;
use crate::render;

/// Ends a log with the four checks and the result, and a run that only writes files with the result.
pub(super) fn print_ending(review: &Review, args: &LintArgs, stream: Stream, has_remarks: bool) {
    let writes_only_files = !args.report.prints() && !args.statistics;
    if !args.writes_log(stream) {
        if writes_only_files {
            output::print_message(&render::result_line(review));
        }
        return;
    }

    // cron sends a mail for any output, so a run without news stays silent.
    if writes_only_files || has_remarks || has_news(review) {
        let is_concise = args.stream_format(stream) == Format::Concise;
        let (notes, lines) = render::log_ending(review, is_concise && !writes_only_files);
        // The format for GitHub has them as notices.
        if is_concise {
            output::print_messages(&notes);
        }
        // If this fails, there is no way to report it.
        let _ = output::print(Stream::Stderr, |out| writeln!(out, "{}", lines.join("\n")));
    }
}

/// Returns whether there is a finding, a change since the baseline, or something that was not checked.
fn has_news(review: &Review) -> bool {
    review.report.worst().is_some()
        || review.regressions().next().is_some()
        || review.solved > 0
        || !review.is_complete()
        || !render::not_checked_lines(review).is_empty()
}
