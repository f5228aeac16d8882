//! Makes the text of users safe to print.

use std::borrow::Cow;

/// The name and version that every report carries.
pub(crate) const TOOL: (&str, &str) = (env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));

/// A text on one line, with nothing in it that a terminal would obey.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    if cib_model::text::is_all_printable(text) {
        return Cow::Borrowed(text);
    }
    Cow::Owned(text.chars().map(visible).collect())
}

/// The character that stands for `c` on a terminal.
pub(crate) fn visible(c: char) -> char {
    match c {
        '\n' | '\t' => ' ',
        // Unicode has pictures of these.
        '\0'..='\u{1f}' => {
            char::from_u32(0x2400 + u32::from(c)).unwrap_or(char::REPLACEMENT_CHARACTER)
        }
        '\u{7f}' => '\u{2421}',
        c if cib_model::text::is_printable(c) => c,
        _ => char::REPLACEMENT_CHARACTER,
    }
}
