//! Formats lists for messages. The caller quotes and escapes the items.

use std::fmt::Display;

/// Joins items with commas.
///
/// ```
/// assert_eq!(cib_model::text::comma_list(["a", "b", "c"]), "a, b, c");
/// ```
pub fn comma_list(items: impl IntoIterator<Item = impl Display>) -> String {
    strings(items).join(", ")
}

/// Joins items with commas, and the last two with `conjunction`.
///
/// ```
/// use cib_model::text::prose_list;
///
/// assert_eq!(prose_list(["a", "b", "c"], "or"), "a, b or c");
/// assert_eq!(prose_list(["a"], "and"), "a");
/// assert_eq!(prose_list([""; 0], "and"), "");
/// ```
pub fn prose_list(items: impl IntoIterator<Item = impl Display>, conjunction: &str) -> String {
    join_with_conjunction(&strings(items), conjunction)
}

fn join_with_conjunction(items: &[String], conjunction: &str) -> String {
    match items {
        [first @ .., last] if !first.is_empty() => {
            format!("{} {conjunction} {last}", first.join(", "))
        }
        items => items.concat(),
    }
}

/// Joins at most `limit` items with commas, and appends the number of omitted items.
///
/// ```
/// use cib_model::text::truncated_list;
///
/// assert_eq!(truncated_list(1..6, 2), "1, 2 and 3 more");
/// assert_eq!(truncated_list(1..3, 2), "1, 2");
/// ```
pub fn truncated_list(items: impl ExactSizeIterator<Item = impl Display>, limit: usize) -> String {
    let omitted = items.len().saturating_sub(limit);
    let first = comma_list(items.take(limit));
    match omitted {
        0 => first,
        _ => format!("{first} and {omitted} more"),
    }
}

fn strings(items: impl IntoIterator<Item = impl Display>) -> Vec<String> {
    items.into_iter().map(|item| item.to_string()).collect()
}
