//! Formats names, lists and counts for human-readable output.

use cib_model::text::{comma_list, prose_list, truncated_list};

use crate::text::sanitize::plain;

/// The maximum displayed length of a name, which can have any length in a document.
const MAX_NAME_CHARS: usize = 60;
const MAX_LINE_CHARS: usize = 500;

/// Sanitizes a name for a terminal, and truncates it to [`MAX_NAME_CHARS`] characters.
pub(crate) fn name(text: &str) -> String {
    truncate(&plain(text), MAX_NAME_CHARS)
}

/// Sanitizes a sentence for a terminal, and truncates it to [`MAX_LINE_CHARS`] characters.
pub(crate) fn line(text: &str) -> String {
    truncate(&plain(text), MAX_LINE_CHARS)
}

/// Like [`line()`] for both texts. If they are too long, omits most of their common start, so that they still differ.
pub(crate) fn differing_lines(texts: [&str; 2]) -> [String; 2] {
    const CONTEXT: usize = 40;
    let pairs = texts[0].chars().zip(texts[1].chars());
    let common = pairs.take_while(|(old, new)| old == new).count();
    if common <= CONTEXT
        || texts
            .iter()
            .all(|text| text.chars().count() <= MAX_LINE_CHARS)
    {
        return texts.map(line);
    }
    texts.map(|text| {
        let rest: String = text.chars().skip(common - CONTEXT).collect();
        line(&format!("…{rest}"))
    })
}

/// Truncates a text to `max` characters, ending with an ellipsis if it was cut.
fn truncate(text: &str, max: usize) -> String {
    if text.chars().count() <= max {
        return text.to_owned();
    }
    let kept = text.chars().take(max.saturating_sub(1));
    kept.chain(std::iter::once('…')).collect()
}

/// Returns a text without the backticks around single names. Commands keep them.
pub(crate) fn unquoted(text: &str) -> String {
    let text = plain(text);
    let parts = text.split('`').enumerate().map(|(at, part)| {
        if at % 2 == 1 && part.contains(' ') {
            format!("`{part}`")
        } else {
            part.to_owned()
        }
    });
    parts.collect()
}

/// Formats names as "a, b and c".
pub(crate) fn list(names: &[String]) -> String {
    prose_list(names.iter().map(|it| name(it)), "and")
}

/// Formats names as "a, b and c", or as "a, b and 29 more" if there are many.
pub(crate) fn short_list(names: &[String], max: usize) -> String {
    // Never print "1 more": the name itself is no longer.
    if names.len() <= max + 1 {
        return list(names);
    }
    truncated_list(names.iter().map(|it| name(it)), max)
}

/// Formats names as "a, b, c", or as "a, b and 29 more" if there are many.
pub(crate) fn short_comma_list(names: &[String], max: usize) -> String {
    if names.len() > max + 1 {
        return short_list(names, max);
    }
    comma_list(names.iter().map(|it| name(it)))
}

/// Formats a count with its noun: "1 node", "2 nodes".
pub(crate) fn count(number: usize, thing: &str) -> String {
    format!("{number} {thing}{}", if number == 1 { "" } else { "s" })
}

/// Starts a sentence in lower case, unless its first word is a name such as "SBD" or "Pacemaker".
pub(crate) fn as_clause(sentence: &str) -> String {
    let mut clause = sentence.to_owned();
    let is_name = sentence.starts_with("Pacemaker")
        || sentence.chars().nth(1).is_some_and(char::is_uppercase);
    if !is_name && let Some(first) = clause.get_mut(..1) {
        first.make_ascii_lowercase();
    }
    clause
}

/// Returns the part of a message before its consequence or reason, which follows a colon.
pub(crate) fn first_clause(message: &str) -> &str {
    let mut colons = message.match_indices(": ").map(|(at, _)| &message[..at]);
    colons
        .find(|it| it.matches('`').count() % 2 == 0)
        .unwrap_or(message)
}

/// Appends to a result the CIB that it is about, if the user could take that for the running cluster.
pub(crate) fn with_other_cib(result: String, other_cib: Option<&str>) -> String {
    match other_cib {
        Some(name) => format!("{result} (in {name})"),
        None => result,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_names_are_counted() {
        let names: Vec<String> = (1..=9).map(|at| format!("n{at}")).collect();
        assert_eq!(short_list(&names, 3), "n1, n2, n3 and 6 more");
        assert_eq!(short_list(&names[..3], 2), "n1, n2 and n3");
        assert_eq!(list(&names[..1]), "n1");
    }

    #[test]
    fn sanitizes_and_truncates_names() {
        assert_eq!(name("a\u{1b}[31m"), "a\u{241b}[31m");
        assert_eq!(name(&"x".repeat(99)).chars().count(), MAX_NAME_CHARS);
    }
}
