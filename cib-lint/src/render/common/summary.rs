//! Summary lines with the number of findings.

use crate::linter::suppress::review::Review;
use crate::report::Report;
use crate::text::sanitize::plain;

/// Returns the totals, such as "2 errors, 1 warning in cib.xml".
pub(crate) fn total(report: &Report) -> String {
    total_in(report, &files(report))
}

fn files(report: &Report) -> String {
    match &report.files[..] {
        [file] => plain(&file.name).into_owned(),
        files => format!("{} files", files.len()),
    }
}

/// Returns what was checked: the files, and with `--target` both ends of the upgrade.
pub(crate) fn scope(review: &Review) -> String {
    let files = files(&review.report);
    if review.upgrades.is_empty() {
        return files;
    }
    let upgrades: Vec<_> = review.upgrades.iter().map(String::as_str).collect();
    format!("{files} for the upgrade {}", upgrades.join(", and "))
}

fn total_in(report: &Report, place: &str) -> String {
    let counts = report.counts();
    let counted = [
        (counts.errors, "error"),
        (counts.warnings, "warning"),
        (counts.infos, "info"),
    ];
    let counted: Vec<String> = counted
        .into_iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, name)| format!("{count} {name}{}", if count == 1 { "" } else { "s" }))
        .collect();
    if counted.is_empty() {
        format!("No problems found in {place}.")
    } else {
        format!("{} in {place}", counted.join(", "))
    }
}

/// Returns the [`total`], or that the check is incomplete: there may be problems in what could not be read.
pub(crate) fn verdict(review: &Review) -> String {
    if review.is_complete() || review.report.worst().is_some() {
        total_in(&review.report, &scope(review))
    } else {
        "Incomplete check: part of the input could not be read.".to_owned()
    }
}

/// Returns a note such as "not shown: 5 allowed, 12 known from the baseline". `None` if nothing was suppressed.
#[cfg(feature = "html")]
pub(crate) fn suppressed_note(review: &Review) -> Option<String> {
    let allowed = review.allowed.len();
    let counted = [
        (allowed, "allowed"),
        (review.known, "known from the baseline"),
    ];
    let counted = counted.iter().filter(|(count, _)| *count > 0);
    let counted: Vec<String> = counted
        .map(|(count, what)| format!("{count} {what}"))
        .collect();
    (!counted.is_empty()).then(|| format!("not shown: {}", counted.join(", ")))
}
