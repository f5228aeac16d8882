//! Extracts the literal blocks of `reStructuredText` and `AsciiDoc`.

use std::ops::Range;

use super::{Block, with_prose};
use crate::readers::draft::SpannedText;

/// Returns the indented blocks after `::` and after directives such as `.. code-block::`.
pub(super) fn restructured_text_blocks(text: &SpannedText) -> Vec<Block> {
    const DIRECTIVES: [&str; 4] = ["code", "code-block", "sourcecode", "parsed-literal"];
    let indent = |line: &str| line.len() - line.trim_start().len();
    let mut lines = lines(text.text()).peekable();
    let mut code = Vec::new();
    while let Some((range, line)) = lines.next() {
        let starts_block = match line.trim().strip_prefix(".. ") {
            Some(directive) => directive
                .split_once("::")
                .is_some_and(|(it, _)| DIRECTIVES.contains(&it.trim())),
            None => line.trim_end().ends_with("::"),
        };
        if !starts_block {
            continue;
        }

        // The first line of the block sets its indentation, because a list item is indented further than its marker.
        let mut least = None;
        let mut end = range.end;
        while let Some((next, _)) = lines.next_if(|(_, next)| {
            let is_option = least.is_none() && next.trim_start().starts_with(':');
            next.trim().is_empty()
                || (indent(next) > indent(line)
                    && (is_option || indent(next) >= *least.get_or_insert(indent(next))))
        }) {
            end = next.end;
        }
        code.push((range.end..end, text.slice(range.end..end)));
    }
    with_prose(text, code)
}

/// Returns the blocks between two lines of `----`, `....` or backticks. Omits comments between two lines of `////`.
pub(super) fn asciidoc_blocks(text: &SpannedText) -> Vec<Block> {
    let mut lines = lines(text.text());
    let mut code = Vec::new();
    let mut previous = "";
    while let Some((range, line)) = lines.next() {
        let line = line.trim_end();
        let is_rule = |sign| line.len() >= "----".len() && line.bytes().all(|it| it == sign);
        // In the old syntax, hyphens also underline a heading.
        let is_heading =
            previous.starts_with(char::is_alphanumeric) && previous.len().abs_diff(line.len()) <= 2;
        previous = line;
        let delimiter = match line {
            _ if line.starts_with("```") => "```",
            _ if is_rule(b'.') || is_rule(b'/') || (is_rule(b'-') && !is_heading) => line,
            _ => continue,
        };
        // Old versions of AsciiDoc accept a closing line of another length.
        let before = lines.clone();
        let last = lines.find(|(_, closing)| {
            closing.starts_with(&delimiter[..3])
                && closing
                    .trim_end()
                    .bytes()
                    .all(|byte| delimiter.as_bytes()[0] == byte)
                && closing.trim_end().len() >= delimiter.len().min("----".len())
        });
        if last.is_none() && is_rule(b'/') {
            // A comment that is never closed is a typo, and must not hide the rest of the guide.
            lines = before;
            continue;
        }

        let last = last.map_or(text.text().len()..text.text().len(), |(last, _)| last);
        let end = if is_rule(b'/') { range.end } else { last.start };
        code.push((range.start..last.end, text.slice(range.end..end)));
    }
    with_prose(text, code)
}

fn lines(text: &str) -> impl Iterator<Item = (Range<usize>, &str)> + Clone {
    let mut at = 0;
    text.split_inclusive('\n').map(move |line| {
        at += line.len();
        (at - line.len()..at, line)
    })
}
