//! Finds the end of quotes, substitutions and placeholders.

use crate::readers::draft::values;

/// Returns the length of the quoted string, `$(...)`, `${...}` or parenthesized list at the start of `text`. Returns
/// `None` if it is not closed.
pub(super) fn enclosed_length(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    let mut at = usize::from(text.starts_with('$'));
    let mut open = vec![*bytes.get(at)?];
    at += 1;

    while let Some(&innermost) = open.last() {
        let byte = *bytes.get(at)?;
        let next = bytes.get(at + 1).copied();
        if matches!(byte, b'{' | b'<')
            && let Some(length) = values::placeholder_length(&text[at..])
        {
            at += length;
            continue;
        }

        match (innermost, byte, next) {
            (b'\'', b'\'', _)
            | (b'"', b'"', _)
            | (b'`', b'`', _)
            | (b'(', b')', _)
            | (b'{', b'}', _) => {
                open.pop();
            }
            (b'\'', ..) => {}
            (_, b'\\', _) => at += 1,
            (b'`', ..) => {}
            (_, b'$', Some(bracket @ (b'(' | b'{'))) => {
                open.push(bracket);
                at += 1;
            }
            (b'(', b'#', _) if bytes[at - 1].is_ascii_whitespace() => {
                at += text[at..].find('\n')?;
            }
            (b'(', b'(' | b'\'', _) | (b'(' | b'{', b'"', _) => open.push(byte),
            _ => {}
        }
        at += 1;
    }
    Some(at)
}

/// Returns the length of a leading string in typographic quotes, such as `“a b”`.
pub(super) fn typographic_length(text: &str) -> Option<usize> {
    const MAX_CHARACTERS: usize = 1000;
    let mut characters = text.char_indices().take(MAX_CHARACTERS);
    let is_quote = super::words::is_typographic;
    characters.next().filter(|(_, c)| is_quote(*c))?;
    let (end, last) = characters.find(|(_, c)| is_quote(*c) || *c == '\n')?;
    (last != '\n').then_some(end + last.len_utf8())
}
