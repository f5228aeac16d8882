//! Texts of others as a message shows them: no secret, and nothing that a terminal would obey.

use cib_model::secrets::password_in_uri;
use cib_model::text::{comma_list, is_printable, prose_list, truncated_list};

/// How many names a message lists.
const MOST: usize = 12;

/// The text with every character escaped that a terminal does not show as one: control characters, and those that turn
/// the direction of writing.
pub(crate) fn disarmed(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for c in text.chars() {
        if is_printable(c) {
            shown.push(c);
        } else {
            shown.extend(c.escape_unicode());
        }
    }
    shown
}

/// The URI with stars for what is, or may be, a password.
pub(crate) fn without_secrets(uri: &str) -> String {
    match password_in_uri(uri) {
        Some(range) => format!("{}****{}", &uri[..range.start], &uri[range.end..]),
        None => uri.to_owned(),
    }
}

/// Names in backticks, the last behind an "or".
pub(crate) fn either<S: AsRef<str>>(names: &[S]) -> String {
    prose_list(names.iter().map(quoted), "or")
}

/// Names in backticks, with commas between.
pub(crate) fn listed<S: AsRef<str>>(names: &[S]) -> String {
    comma_list(names.iter().map(quoted))
}

fn quoted(name: impl AsRef<str>) -> String {
    format!("`{}`", name.as_ref())
}

/// Names in backticks, as a command prints them: one per line.
pub(crate) fn per_line<S: AsRef<str>>(names: &[S]) -> String {
    match names {
        [_, _, ..] => format!("{}, one per line", listed(names)),
        _ => listed(names),
    }
}

/// The first names, and how many more there are.
pub(crate) fn some(names: &[String]) -> String {
    truncated_list(names.iter().map(quoted), MOST)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_terminal_obeys_no_text() {
        assert_eq!(
            disarmed("a\u{1b}[31m\u{202e}\n"),
            "a\\u{1b}[31m\\u{202e}\\u{a}"
        );
        assert_eq!(disarmed("`é` b"), "`é` b");
    }

    #[test]
    fn no_secret_of_a_uri_is_shown() {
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
            assert_eq!(without_secrets(uri), shown);
        }
    }
}
