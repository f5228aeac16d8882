//! What tickets, wikis and forums put around a text that is to be shown as it is.

use crate::input::draft::Phrase;

/// `{code:title=x}` of Jira and Confluence, `[code]` of forums.
const OPENING: [(&str, char); 3] = [("{code", '}'), ("{noformat", '}'), ("[code", ']')];
const CLOSING: [&str; 3] = ["{code}", "{noformat}", "[/code]"];

/// A line without it. It may stand right before the first word and behind the last one.
pub(super) fn without(line: &Phrase) -> Phrase {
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
        (_, None) => line.part(start..text.len()),
        (_, Some(closing)) => line.part(start..start + rest.len() - closing.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fence_is_no_part_of_a_line() {
        for (text, expected) in [
            ("{code:title=a|borderStyle=solid}", ""),
            ("{noformat}node a", "node a"),
            ("  timeout=9{noformat} ", "  timeout=9"),
            ("{code}node a{code}", "node a"),
            ("[code]node a[/code]", "node a"),
            ("{codename", "{codename"),
        ] {
            assert_eq!(without(&Phrase::same(text, 0)).text(), expected);
        }
    }
}
