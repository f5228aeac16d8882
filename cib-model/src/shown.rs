//! Values as messages quote them.

use crate::is_harmless;

/// A value as a message shows it: short, on one line, and nothing that a terminal would obey.
///
/// ```
/// assert_eq!(cib_model::shown("node1"), "`node1`");
/// assert_eq!(cib_model::shown(""), "`\"\"`");
/// assert_eq!(cib_model::shown("a\u{1b}[31m"), "`a\\u{1b}[31m`");
/// ```
pub fn shown(value: &str) -> String {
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
        if is_harmless(c) {
            text.push(c);
        } else {
            text.extend(c.escape_unicode());
        }
    }
    text.push('`');
    text
}
