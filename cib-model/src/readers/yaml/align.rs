//! Maps the characters of a scalar's value to the source.

use saphyr_parser::ScalarStyle;

use crate::readers::draft::SpannedText;

/// Gives each character of a scalar's value its span in `written`, which also has quotes, escapes and indentation.
pub(super) fn align(value: &str, written: &SpannedText, style: ScalarStyle) -> SpannedText {
    let text = written.text();
    let mut at = match style {
        ScalarStyle::Plain => 0,
        ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted => {
            usize::from(text.starts_with(['"', '\'']))
        }
        // The first line has the header, such as `>-`.
        ScalarStyle::Literal | ScalarStyle::Folded => {
            text.find('\n').map_or(text.len(), |end| end + 1)
        }
    };

    let mut aligned = SpannedText::default();
    let mut start = at;
    for c in value.chars() {
        loop {
            let rest = &text[at..];
            let escape = escape_length(rest, style);
            if escape.is_none() && rest.starts_with(c) {
                at += c.len_utf8();
                break;
            }

            aligned.push(&written.slice(start..at));
            let (length, is_consumed) = match (escape, rest.chars().next()) {
                (Some(length), _) => (length, !rest[1..].starts_with(['\r', '\n'])),
                (None, Some(next)) if next.is_whitespace() => (next.len_utf8(), c.is_whitespace()),
                (None, _) => (0, true),
            };
            let span = written.slice(at..at + length).span();
            at += length;
            start = at;
            if is_consumed {
                aligned.push(&SpannedText::replaced(c, span));
                break;
            }
        }
    }

    aligned.push(&written.slice(start..at));
    aligned
}

/// Returns the length of the escape sequence at the start of a text, if it has one.
fn escape_length(text: &str, style: ScalarStyle) -> Option<usize> {
    let characters = match (style, text.as_bytes()) {
        (ScalarStyle::SingleQuoted, [b'\'', b'\'', ..]) => 2,
        (ScalarStyle::DoubleQuoted, [b'\\', kind, ..]) => match kind {
            b'x' => "\\x00".len(),
            b'u' => "\\u0000".len(),
            b'U' => "\\U00000000".len(),
            _ => 2,
        },
        _ => return None,
    };
    Some(text.chars().take(characters).map(char::len_utf8).sum())
}
