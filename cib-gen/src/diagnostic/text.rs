//! Formats untrusted text for messages: redacts secrets, escapes control characters and lists names.

pub(crate) use cib_model::internal::escape_unprintable;
use cib_model::secrets::password_in_uri;
use cib_model::text::{comma_list, prose_list, truncated_list};

/// The maximum number of names that a message lists.
const MAX_LISTED_NAMES: usize = 12;

/// Replaces a possible password in a URI with asterisks.
pub(crate) fn redact_uri(uri: &str) -> String {
    match password_in_uri(uri) {
        Some(range) => format!("{}****{}", &uri[..range.start], &uri[range.end..]),
        None => uri.to_owned(),
    }
}

/// Formats names as a list of alternatives: `a`, `b` or `c`.
pub(crate) fn quoted_alternatives<S: AsRef<str>>(names: &[S]) -> String {
    prose_list(names.iter().map(quoted), "or")
}

/// Formats names for use in a sentence: `a`, `b` and `c`.
pub(crate) fn quoted_prose_list<S: AsRef<str>>(names: &[S]) -> String {
    prose_list(names.iter().map(quoted), "and")
}

/// Formats names as a comma-separated list, each in backticks.
pub(crate) fn quoted_list<S: AsRef<str>>(names: &[S]) -> String {
    comma_list(names.iter().map(quoted))
}

fn quoted(name: impl AsRef<str>) -> String {
    format!("`{}`", name.as_ref())
}

/// Lists names in backticks, and appends "one per line" if there are several.
pub(crate) fn quoted_list_with_per_line_hint<S: AsRef<str>>(names: &[S]) -> String {
    match names {
        [_, _, ..] => format!("{}, one per line", quoted_list(names)),
        _ => quoted_list(names),
    }
}

/// Lists the first few names, followed by the number of omitted ones.
pub(crate) fn abbreviated_list(names: &[String]) -> String {
    truncated_list(names.iter().map(quoted), MAX_LISTED_NAMES)
}

/// Formats "1 ban" or "2 bans".
pub(crate) fn pluralize(number: usize, noun: &str) -> String {
    let plural = if number == 1 { "" } else { "s" };
    format!("{number} {noun}{plural}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_control_characters() {
        assert_eq!(
            escape_unprintable("a\u{1b}[31m\u{202e}\n"),
            "a\\u{1b}[31m\\u{202e}\\u{a}"
        );
        assert_eq!(escape_unprintable("`é` b"), "`é` b");
    }

    #[test]
    fn redacts_passwords_in_uris() {
        for (uri, shown) in [
            ("lxc+ssh://root:x@h/", "lxc+ssh://root:****@h/"),
            (
                "a://h/?password=x&no_tty=1;passwd=x",
                "a://h/?password=****",
            ),
            (
                "a://h/?keyfile=/k&authfile=/a",
                "a://h/?keyfile=/k&authfile=/a",
            ),
            ("a://h:22/", "a://h:22/"),
        ] {
            assert_eq!(redact_uri(uri), shown);
        }
    }
}
