//! Removes the code block markup of ticket systems, wikis and forums.

use crate::readers::draft::SpannedText;

/// The start and last character of opening markup: `{code:title=x}` in Jira and Confluence, `[code]` in forums.
const OPENING: [(&str, char); 3] = [("{code", '}'), ("{noformat", '}'), ("[code", ']')];
const CLOSING: [&str; 3] = ["{code}", "{noformat}", "[/code]"];

/// Removes code block markup from a line. It can be attached to the first or last word.
pub(super) fn strip(line: &SpannedText) -> SpannedText {
    let text = line.text();
    let opening = OPENING.iter().find(|(start, _)| text.starts_with(start));
    let length = opening
        .and_then(|(_, end)| text.find(*end))
        .map(|end| end + 1);
    let start = length.unwrap_or_default();
    let rest = text[start..].trim_end();
    let closing = CLOSING.iter().find(|it| rest.ends_with(**it));
    match (start, closing) {
        (0, None) => line.clone(),
        (_, None) => line.slice(start..text.len()),
        (_, Some(closing)) => line.slice(start..start + rest.len() - closing.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_code_fences() {
        for (text, expected) in [
            ("{code:title=a|borderStyle=solid}", ""),
            ("{noformat}node a", "node a"),
            ("  timeout=9{noformat} ", "  timeout=9"),
            ("{code}node a{code}", "node a"),
            ("[code]node a[/code]", "node a"),
            ("{codename", "{codename"),
        ] {
            assert_eq!(strip(&SpannedText::verbatim(text, 0)).text(), expected);
        }
    }
}
