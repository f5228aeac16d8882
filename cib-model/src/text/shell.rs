//! Quotes words for a POSIX shell.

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
    let plain = |c: char| c.is_ascii_alphanumeric() || "_@%+=:,./-".contains(c);
    if !text.is_empty() && text.chars().all(plain) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}
