//! Splits a crm text into lines, without the prompts and markup that terminals, mail and web pages add.

use super::prompts::{self, PromptInput};
use super::{mixed, unfold};
use crate::readers::calls::crm_keywords::LineKind;
use crate::readers::crmsh::{CrmText, Trust};
use crate::readers::draft::{Repair, Repairs, SpannedText};
use crate::readers::paste;
use crate::readers::shell::words::is_blank;

/// A line of a crm text, after cleanup.
#[derive(Debug)]
pub(in crate::readers) struct Line {
    /// The text without a trailing backslash and surrounding whitespace.
    pub(in crate::readers) text: SpannedText,
    pub(in crate::readers) is_joined: bool,
    /// Whether the line follows a prompt, so that it starts a command regardless of its first word.
    pub(in crate::readers) is_prompted: bool,
    /// The number of leading whitespace characters.
    pub(in crate::readers) indent: usize,
}

/// Prefixes of the log and login messages that can appear in crm output.
const MESSAGE_PREFIXES: [&str; 8] = [
    "INFO:",
    "WARNING:",
    "ERROR:",
    "DEBUG:",
    "INFO ",
    "Cluster is not running",
    "Last login:",
    "Warning:",
];

/// Returns all lines of a crm text, including empty ones, because they end a command.
pub(in crate::readers) fn read_lines(text: &CrmText, repairs: &mut Repairs) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let has_backslashes = text.lines.iter().any(|line| line.text().ends_with('\\'));
    let starts_new_line =
        |line: &str| !text.may_be_wrapped || starts_new_line(line, has_backslashes);
    for line in paste::rejoin_output(&text.lines, repairs, starts_new_line) {
        if let Some(commands) = unfold::split_collapsed_line(&line) {
            repairs.note(Repair::Folded, line.span());
            lines.extend(commands.iter().map(|line| Line::new(line, false)));
            continue;
        }

        // Web pages can have an empty line in the middle of a command.
        if let [.., before, empty] = &lines[..]
            && before.is_joined
            && !empty.is_joined
            && empty.text.is_empty()
            && LineKind::classify(line.text()) == LineKind::Continuing
        {
            repairs.note(Repair::Joined, line.trimmed().span());
            lines.pop();
        }
        let is_continued = lines.last().is_some_and(|line| line.is_joined);
        lines.push(Line::new(&line, is_continued));
    }

    if matches!(text.trust, Trust::Mixed | Trust::Prose) {
        mixed::remove_other_text(&mut lines, text.trust, repairs);
    }
    lines
}

/// Returns whether a line is a real line rather than the remainder of one that a terminal wrapped.
///
/// crm starts only commands in the first column, and indents everything else by more than one space. If all backslashes
/// were lost, the indentation may have been lost too.
fn starts_new_line(line: &str, has_backslashes: bool) -> bool {
    let text = line.trim_start_matches(is_blank);
    let start = LineKind::classify(text);
    let is_command = matches!(
        start,
        LineKind::Defining | LineKind::Removing | LineKind::Acting
    );
    is_command
        || text.starts_with(['#', '<'])
        || prompts::parse_prompt(text).is_some()
        || line.starts_with("  ")
        || line.starts_with('\t')
        || (start == LineKind::Continuing && !has_backslashes)
}

impl Line {
    fn new(line: &SpannedText, is_continued: bool) -> Self {
        let indent = line.text().chars().take_while(|c| is_blank(*c)).count();
        let mut text = line.trimmed();
        let mut is_prompted = false;
        if !is_continued && let Some(prompted) = prompts::parse_prompt(text.text()) {
            is_prompted = true;
            text = match prompted {
                PromptInput::Configuring(start) => text.slice(start..text.text().len()).trimmed(),
                PromptInput::Other => SpannedText::default(),
            };
        }
        let is_message = MESSAGE_PREFIXES
            .iter()
            .any(|start| text.text().starts_with(start));
        if is_message || text.text().starts_with('#') {
            // A comment inside a command does not end the command.
            return Self {
                text: SpannedText::default(),
                is_joined: is_continued,
                is_prompted: is_message || is_continued,
                indent,
            };
        }

        let (text, is_joined) = strip_backslash(&text);
        Self {
            text,
            is_joined,
            is_prompted,
            indent,
        }
    }
}

/// Removes a trailing backslash and any comment after it. Also returns whether there was a backslash.
fn strip_backslash(line: &SpannedText) -> (SpannedText, bool) {
    let text = line.text();
    let before_comment = text.rfind("\\ ").filter(|at| {
        let after = text[at + 1..].trim_start();
        after.starts_with('#')
    });
    let text = before_comment.map_or(text, |at| &text[..=at]);
    let kept = text.trim_end_matches(['\\']);
    let is_joined = kept.len() < text.len();
    (line.slice(0..kept.len()), is_joined)
}
