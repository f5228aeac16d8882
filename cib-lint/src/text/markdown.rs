//! Escapes text for Markdown, so that it stays readable where the Markdown is not rendered, and limits its length.

use crate::text::sanitize::plain;

/// GitHub limits a comment to 65,536 characters. This leaves room for a heading and a closing line.
pub(crate) const MAX_COMMENT_BYTES: usize = 60_000;

/// Replaces the lines after the first `max` bytes with a note. The text must have no code block.
pub(crate) fn shorten(text: &mut Vec<u8>, max: usize) {
    if text.len() > max {
        let end = text[..max].iter().rposition(|byte| *byte == b'\n');
        text.truncate(end.unwrap_or_default());
        text.extend(b"\n\nThe rest is left out; the text and JSON formats have all findings.\n");
    }
}

/// Escapes a text for a paragraph or a table cell. Text in backticks stays a code span.
pub(crate) fn inline(text: &str) -> String {
    let text = plain(text);
    let parts: Vec<_> = text.split('`').collect();
    let mut markdown = String::new();
    for (index, part) in parts.iter().enumerate() {
        let is_code = index % 2 == 1 && index + 1 < parts.len();
        if !is_code {
            escape(part, &mut markdown);
        } else if !part.is_empty() {
            // Adjacent spans are joined: the double backtick between them would end neither.
            if markdown.ends_with('`') {
                markdown.pop();
            } else {
                markdown.push('`');
            }
            // A table is split into cells before code spans are parsed.
            markdown.extend([&part.replace('|', "\\|"), "`"]);
        }
    }
    markdown
}

fn escape(text: &str, markdown: &mut String) {
    let mut characters = text.chars().peekable();
    let mut previous = ' ';
    while let Some(character) = characters.next() {
        let next = characters.peek().copied().unwrap_or(' ');
        match character {
            // Inside a word, an underscore has no meaning.
            '_' if previous.is_alphanumeric() && next.is_alphanumeric() => markdown.push('_'),
            '<' => markdown.push_str("&lt;"),
            // Code hosts turn these into mentions, issue references and links, even after a backslash.
            '@' => markdown.push_str("&#64;"),
            '#' | '!' if next.is_ascii_digit() => {
                markdown.push_str(if character == '#' { "&#35;" } else { "&#33;" });
            }
            ':' if next == '/' => markdown.push_str("&#58;"),
            '&' | '|' | '*' | '_' | '[' | ']' | '\\' | '~' | '$' => {
                markdown.extend(['\\', character]);
            }
            _ => markdown.push(character),
        }
        previous = character;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_names_readable() {
        assert_eq!(
            inline("remove `reset_method` of fence_a"),
            "remove `reset_method` of fence_a"
        );
    }

    #[test]
    fn escapes_markup_outside_code() {
        assert_eq!(
            inline("<b>*a*</b> [x](y) @z `a|b"),
            r"&lt;b>\*a\*&lt;/b> \[x\](y) &#64;z a\|b"
        );
        assert_eq!(inline("`a|b``<c>`"), r"`a\|b<c>`");
    }
}
