//! Makes untrusted text safe to print.

use std::borrow::Cow;

/// The name and version that every report carries.
pub(crate) const TOOL: (&str, &str) = (env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));

/// Returns the text on one line, with all control characters replaced.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    if cib_model::text::is_all_printable(text) {
        return Cow::Borrowed(text);
    }
    Cow::Owned(text.chars().map(visible).collect())
}

/// Returns a printable replacement for `c`, or `c` itself.
pub(crate) fn visible(c: char) -> char {
    match c {
        '\n' | '\t' => ' ',
        // Use the Unicode block "Control Pictures".
        '\0'..='\u{1f}' => {
            char::from_u32(0x2400 + u32::from(c)).unwrap_or(char::REPLACEMENT_CHARACTER)
        }
        '\u{7f}' => '\u{2421}',
        c if cib_model::text::is_printable(c) => c,
        _ => char::REPLACEMENT_CHARACTER,
    }
}
