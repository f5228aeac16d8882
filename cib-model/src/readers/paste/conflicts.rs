//! Finds the conflict markers that git leaves after a merge.

use super::{join_lines, lines};
use crate::readers::draft::SpannedText;
use crate::text::SyntaxError;
use crate::text::syntax_error::ErrorKind;

const START: &str = "<<<<<<<";
const BASE: &str = "|||||||";
const SEPARATOR: &str = "=======";
const END: &str = ">>>>>>>";

/// Returns the text with only the first version of each conflict, and an error for each. `None` if it has no conflict.
pub(in crate::readers) fn first_versions(
    text: &SpannedText,
) -> Option<(SpannedText, Vec<SyntaxError>)> {
    if !text.text().contains(START) && !text.text().contains(END) {
        return None;
    }

    let mut kept = Vec::new();
    let mut errors = Vec::new();
    let mut is_open = false;
    // The number of kept lines at the end of the first version. The others stay if the conflict has no end.
    let mut first_end = None;
    // In a mail, the last marker is the seventh level of quoting, which has more than one line.
    let quoted = text.text().lines().map(|line| line.starts_with(">>"));
    let is_mail = quoted
        .clone()
        .zip(quoted.skip(1))
        .any(|(one, next)| one && next);
    for line in lines(text) {
        let written = line.text();
        if is_marker(written, START) {
            errors.push(error(&line));
            (is_open, first_end) = (true, None);
        } else if is_open && (written.trim_end() == SEPARATOR || is_marker(written, BASE)) {
            first_end.get_or_insert(kept.len());
        } else if is_open && is_marker(written, END) {
            kept.truncate(first_end.take().unwrap_or(kept.len()));
            is_open = false;
        } else if is_marker(written, END) && written.trim_end() != END && !is_mail {
            // Only the last marker was forgotten.
            errors.push(error(&line));
        } else {
            kept.push(line);
        }
    }
    (!errors.is_empty()).then(|| (join_lines(kept), errors))
}

/// Returns whether a text starts with a conflict, so that its `<` does not start XML.
pub(in crate::readers) fn starts_with_conflict(text: &str) -> bool {
    text.lines()
        .next()
        .is_some_and(|line| is_marker(line, START))
}

/// Returns whether a line has this marker and at most a label, unlike the banner `<<<<<<< fencing >>>>>>>`.
fn is_marker(line: &str, marker: &str) -> bool {
    line.strip_prefix(marker).is_some_and(|label| {
        (label.is_empty() || label.starts_with(' ')) && !label.trim_end().ends_with(['<', '>'])
    })
}

fn error(marker: &SpannedText) -> SyntaxError {
    SyntaxError::new(
        marker.slice(0..START.len()).span(),
        "merge conflict: the file contains two versions of these lines",
        "keep one version and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`",
    )
    .with_kind(ErrorKind::MergeConflict)
}
