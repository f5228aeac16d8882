//! Quotes and escapes values for messages.

/// Formats a value for a message: wraps it in backticks, truncates it to 60 characters, and escapes unprintable
/// characters.
///
/// ```
/// assert_eq!(cib_model::text::quote_value("node1"), "`node1`");
/// assert_eq!(cib_model::text::quote_value(""), "`\"\"`");
/// assert_eq!(cib_model::text::quote_value("a\u{1b}[31m"), "`a\\u{1b}[31m`");
/// ```
pub fn quote_value(value: &str) -> String {
    const MAX_LENGTH: usize = 60;
    if value.is_empty() {
        return "`\"\"`".to_owned();
    }

    let mut text = String::with_capacity(value.len().min(MAX_LENGTH) + 2);
    text.push('`');
    if value.len() <= MAX_LENGTH && value.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        return text + value + "`";
    }

    for (count, c) in value.chars().enumerate() {
        if count == MAX_LENGTH {
            text.push('…');
            break;
        }
        if is_printable(c) {
            text.push(c);
        } else {
            text.extend(c.escape_unicode());
        }
    }

    text.push('`');
    text
}

/// Returns whether `c` is safe to print on a terminal: it is not a control character and does not change the text
/// direction.
#[inline]
pub fn is_printable(c: char) -> bool {
    // Fast path for printable ASCII.
    matches!(c, ' '..='~')
        || (!c.is_control()
            && !matches!(c, '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}'))
}

/// Returns whether all characters of a text are [printable](is_printable).
pub fn is_all_printable(text: &str) -> bool {
    text.chars().all(is_printable)
}

/// Escapes unprintable characters, such as control characters and bidirectional overrides.
pub fn escape_unprintable(text: &str) -> String {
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
