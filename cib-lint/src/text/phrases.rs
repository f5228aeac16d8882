//! Names, lists and numbers as sentences for people show them.

use cib_model::text::{comma_list, prose_list, truncated_list};

use crate::text::sanitize::plain;

/// Names in a document can have any length.
const LONGEST_NAME: usize = 60;
const LONGEST_LINE: usize = 500;

/// A name on one line, harmless to terminals, and not longer than a name should be.
pub(crate) fn name(text: &str) -> String {
    cut(&plain(text), LONGEST_NAME)
}

/// A sentence on one line, harmless to terminals, and not longer than anybody reads.
pub(crate) fn line(text: &str) -> String {
    cut(&plain(text), LONGEST_LINE)
}

/// The first characters of a text, with an ellipsis where some are left out.
fn cut(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }
    let kept = text.chars().take(most.saturating_sub(1));
    kept.chain(std::iter::once('…')).collect()
}

/// "a, b and c"
pub(crate) fn list(names: &[String]) -> String {
    prose_list(names.iter().map(|it| name(it)), "and")
}

/// "a, b and 29 more"
pub(crate) fn short_list(names: &[String], most: usize) -> String {
    // Never "1 more": the name is not longer.
    if names.len() <= most + 1 {
        return list(names);
    }
    truncated_list(names.iter().map(|it| name(it)), most)
}

/// "a, b, c", or "a, b and 29 more"
pub(crate) fn row(names: &[String], most: usize) -> String {
    if names.len() > most + 1 {
        return short_list(names, most);
    }
    comma_list(names.iter().map(|it| name(it)))
}

/// "1 node", "2 nodes"
pub(crate) fn count(number: usize, thing: &str) -> String {
    format!("{number} {thing}{}", if number == 1 { "" } else { "s" })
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
    fn a_name_is_short_and_harmless() {
        assert_eq!(name("a\u{1b}[31m"), "a\u{241b}[31m");
        assert_eq!(name(&"x".repeat(99)).chars().count(), LONGEST_NAME);
    }
}
