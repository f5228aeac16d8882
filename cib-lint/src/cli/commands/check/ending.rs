//! Prints the core checks and the result on stderr, if the report does not have them.

use crate::cli::args::{Format, LintArgs};
use crate::cli::output::{self, ReportData, Stream};
use crate::linter::review::Review;
use crate::render::{self, ChangeSummary};

/// Ends a log with the four checks and the result, and a run that only writes files with the result. The headline of a
/// change comes last, also after the concise format.
pub(super) fn print_ending(data: &ReportData, args: &LintArgs, stream: Stream, has_remarks: bool) {
    let review = &data.review;
    let writes_only_files = !args.report.prints() && !args.statistics;
    let is_concise = args.stream_format(stream) == Format::Concise && !args.statistics;
    if !(writes_only_files || is_concise || args.writes_log(stream)) {
        return;
    }

    // cron sends a mail for any output, so a run without news stays silent.
    let change = data.change();
    let changed = change.as_ref().map(ChangeSummary::clusters);
    let has_changed = changed
        .as_ref()
        .is_some_and(|clusters| !clusters.is_empty());
    if !(writes_only_files || has_remarks || has_changed || has_news(review)) {
        return;
    }

    let mut lines = Vec::new();
    if args.writes_log(stream) {
        let notes;
        (notes, lines) =
            render::log_ending(review, is_concise && !writes_only_files, changed.as_ref());
        // The format for GitHub has them as notices.
        if is_concise {
            output::print_messages(&notes);
        }
    } else if writes_only_files {
        output::print_message(&render::result_line(review));
    }
    lines.extend(change.as_ref().map(ChangeSummary::last_line));
    // If this fails, there is no way to report it.
    let _ = output::print(Stream::Stderr, |out| {
        lines.iter().try_for_each(|line| writeln!(out, "{line}"))
    });
}

/// Returns whether there is a finding, a change since the baseline, or something that was not checked.
fn has_news(review: &Review) -> bool {
    review.report.worst().is_some()
        || review.regressions().next().is_some()
        || review.solved > 0
        || !review.is_complete()
        || !render::not_checked_lines(review).is_empty()
}
