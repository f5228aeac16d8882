//! Splits a text into Markdown blocks, and joins the lines of one command.

use std::ops::Range;

use super::Program;

/// Returns the ranges between code fences. A text without fences is one block.
pub(super) fn markdown_blocks(text: &str) -> Vec<Range<usize>> {
    let mut blocks = Vec::new();
    let (mut start, mut at) = (0, 0);
    for line in text.split_inclusive('\n') {
        at += line.len();
        if ["```", "~~~"]
            .iter()
            .any(|it| line.trim_start().starts_with(it))
        {
            blocks.push(start..at);
            start = at;
        }
    }
    blocks.push(start..text.len());
    blocks
}

/// Returns the end of the logical line at `start`, including lines joined to it by a backslash or YAML folding.
pub(super) fn logical_line_end(text: &str, start: usize) -> usize {
    let mut end = line_end(text, start);
    let previous = text[..start].strip_suffix('\n').unwrap_or_default();
    let folded_indent = folded_indent(previous, &text[start..end]);
    while end + 1 < text.len() {
        let next = &text[end + 1..line_end(text, end + 1)];
        let is_folded = folded_indent.is_some_and(|least| {
            let first = next.split_whitespace().next();
            indent(next) >= least && first.is_some_and(|it| Program::from_name(it).is_none())
        });
        if !is_folded && !text[..end].ends_with('\\') {
            break;
        }
        end += 1 + next.len();
    }
    end
}

pub(super) fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |end| at + end)
}

/// Returns whether a word is a YAML key whose value is a command.
pub(super) fn is_command_key(word: &str) -> bool {
    let name = word.rsplit('.').next().unwrap_or_default();
    matches!(name, "command:" | "shell:" | "cmd:" | "raw:")
}

/// Returns the minimum indentation of the lines that YAML folds into `line`, or `None` if it folds none.
fn folded_indent(previous: &str, line: &str) -> Option<usize> {
    if [": >", ": >-", ": >+"]
        .iter()
        .any(|it| previous.ends_with(it))
    {
        return Some(indent(line).max(1));
    }
    let task = line.trim_start_matches([' ', '-']);
    let (key, value) = task.split_once(' ')?;
    let is_inline = is_command_key(key) && !value.trim_start().starts_with(['|', '>']);
    (is_inline && !value.trim().is_empty()).then_some(line.len() - task.len() + 1)
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
