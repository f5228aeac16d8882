//! Values as messages quote them.

/// A value as a message shows it: short, on one line, and nothing that a terminal would obey.
///
/// ```
/// assert_eq!(cib_model::text::quote_value("node1"), "`node1`");
/// assert_eq!(cib_model::text::quote_value(""), "`\"\"`");
/// assert_eq!(cib_model::text::quote_value("a\u{1b}[31m"), "`a\\u{1b}[31m`");
/// ```
#[doc(alias = "shown")]
pub fn quote_value(value: &str) -> String {
    const LONGEST: usize = 60;
    if value.is_empty() {
        return "`\"\"`".to_owned();
    }
    let mut text = String::with_capacity(value.len().min(LONGEST) + 2);
    text.push('`');
    if value.len() <= LONGEST && value.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        return text + value + "`";
    }
    for (count, c) in value.chars().enumerate() {
        if count == LONGEST {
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

/// Whether a terminal shows `c` as a character: no control character, and none that turns the direction of writing.
#[inline]
#[doc(alias = "is_harmless")]
pub fn is_printable(c: char) -> bool {
    // Nearly all characters are of these.
    matches!(c, ' '..='~')
        || !c.is_control()
            && !matches!(c, '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Whether all characters of a text are [harmless](is_printable).
#[doc(alias = "is_all_harmless")]
pub fn is_all_printable(text: &str) -> bool {
    text.chars().all(is_printable)
}
