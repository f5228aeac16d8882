//! The parts that the explanations of scores and of restarts share.

use super::ScorePart;
use crate::text::Span;

/// The maximum length of a list of constraint names. A longer list is abbreviated with a count.
const MAX_NAMES: usize = 5;

/// Returns an informational score part with a score of 0.
pub(in crate::simulation::drill) fn remark<'v>(
    words: &str,
    span: Option<Span>,
    follows: Option<&'v str>,
) -> ScorePart<'v> {
    ScorePart {
        words: words.to_owned(),
        score: 0,
        span,
        setting: None,
        origin: None,
        clause: None,
        through: follows,
        follows,
    }
}

/// Formats constraint and option names as a list in parentheses, without duplicates. A long list keeps its first and
/// last names, which are the most informative.
pub(in crate::simulation::drill) fn parenthesized_names(names: &[&str]) -> String {
    let mut shown: Vec<String> = Vec::new();
    for name in names {
        let name = format!("`{name}`");
        if !shown.contains(&name) {
            shown.push(name);
        }
    }
    if shown.len() > MAX_NAMES {
        let left_out = shown.len() - MAX_NAMES + 1;
        let from = MAX_NAMES / 2;
        shown.splice(from..from + left_out, [format!("{left_out} more")]);
    }
    if shown.is_empty() {
        return String::new();
    }
    format!(" ({})", shown.join(", "))
}
