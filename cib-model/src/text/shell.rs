//! Quotes words for a POSIX shell and for the crm shell.

/// Quotes a text, if necessary, so that a POSIX shell reads it as one literal word.
///
/// ```
/// use cib_model::text::shell_word;
///
/// assert_eq!(shell_word("ip=192.0.2.1"), "ip=192.0.2.1");
/// assert_eq!(shell_word("options=a b"), "'options=a b'");
/// assert_eq!(shell_word("it's $5"), r"'it'\''s $5'");
/// ```
pub fn shell_word(text: &str) -> String {
    if is_plain(text) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Quotes a text, if necessary, as one word of a crm definition. crmsh splits definitions with Python's `shlex.split`.
/// For example, `a "b"` becomes `"a \"b\""`.
#[cfg(feature = "simulation")]
pub(crate) fn crm_word(text: &str) -> String {
    if is_plain(text) {
        text.to_owned()
    } else {
        format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
    }
}

fn is_plain(text: &str) -> bool {
    let is_literal = |c: char| c.is_ascii_alphanumeric() || "_@%+=:,./-".contains(c);
    !text.is_empty() && text.chars().all(is_literal)
}
