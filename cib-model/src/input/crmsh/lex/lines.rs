//! Splits a crm text into lines, without the prompts and markup that terminals, mail and web pages add.

use super::heredoc::ShellState;
use super::keywords::LineKind;
use super::prompts::{self, PromptInput};
use super::words::is_blank;
use super::{calls, unfold};
use crate::input::draft::{Repair, Repairs, SpannedText};
use crate::input::paste;
use crate::text::SourceFile;

/// A line of a crm text, after cleanup.
#[derive(Debug)]
pub(in crate::input) struct Line {
    /// The text without a trailing backslash and surrounding whitespace. One leading space stays if a shell would keep
    /// it.
    pub(in crate::input) text: SpannedText,
    pub(in crate::input) is_joined: bool,
    /// Whether the line follows a prompt, so that it starts a command regardless of its first word.
    pub(in crate::input) is_prompted: bool,
    pub(in crate::input) origin: Origin,
    /// The number of leading whitespace characters.
    pub(in crate::input) indent: usize,
}

/// The way in which a line is passed to crm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum Origin {
    /// As the arguments of `crm configure`.
    Call,
    /// In a here-document.
    Input,
    Unknown,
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
pub(in crate::input) fn read_lines(source: &SourceFile, repairs: &mut Repairs) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let mut shell = ShellState::default();
    let has_backslashes = source.text().contains("\\\n") || source.text().contains("\\\r\n");
    // A script was not copied from a terminal, so its lines are not wrapped.
    let is_script = is_script(source);
    let starts_new_line = |line: &str| is_script || starts_new_line(line, has_backslashes);
    let all = paste::unwrapped_lines(source.text(), repairs, starts_new_line);
    let mut calls = calls::find_commands(&all).into_iter().peekable();
    let mut end_of_call = 0;
    for (number, line) in all.into_iter().enumerate() {
        while let Some(call) = calls.next_if(|call| call.lines.start == number) {
            end_of_call = call.lines.end;
            lines.push(Line::from_call(&call.command, &line));
        }
        if number < end_of_call {
            continue;
        }
        if let Some(commands) = unfold::split_collapsed_line(&line) {
            repairs.note(Repair::Folded, line.span());
            lines.extend(commands.iter().map(|line| Line::new(line, false)));
            continue;
        }
        let is_continued = lines.last().is_some_and(|line| line.is_joined);
        let was_input = shell.is_in_crm_heredoc();
        let is_joined_by_shell = shell.joins_line(line.text(), is_continued);
        let mut line = Line::new(&line, is_continued);
        if was_input && shell.is_in_crm_heredoc() {
            line.origin = Origin::Input;
        }
        if is_joined_by_shell && is_continued && line.indent > 0 && !line.text.is_empty() {
            let mut text = SpannedText::replaced(" ", line.text.slice(0..0).span());
            text.push(&line.text);
            line.text = text;
        }
        lines.push(line);
    }
    lines
}

/// Returns whether a text is a shell script that calls crm.
pub(in crate::input) fn is_script(source: &SourceFile) -> bool {
    let calls_crm =
        |line: &str| line.starts_with("crm configure ") || line.starts_with("sudo crm ");
    source.text().starts_with("#!") || source.text().lines().any(calls_crm)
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
        || text.contains("crm configure ")
        || line.starts_with("  ")
        || line.starts_with('\t')
        || start == LineKind::Continuing && !has_backslashes
}

impl Line {
    /// Creates a line from the command of a `crm configure` call that starts on `line`.
    fn from_call(command: &SpannedText, line: &SpannedText) -> Self {
        let (text, is_joined) = strip_backslash(&trimmed(command));
        Self {
            text,
            is_joined,
            is_prompted: true,
            origin: Origin::Call,
            indent: line.text().chars().take_while(|c| is_blank(*c)).count(),
        }
    }

    fn new(line: &SpannedText, is_continued: bool) -> Self {
        let indent = line.text().chars().take_while(|c| is_blank(*c)).count();
        let mut text = trimmed(line);
        let mut is_prompted = false;
        if !is_continued && let Some(prompted) = prompts::parse_prompt(text.text()) {
            is_prompted = true;
            text = match prompted {
                PromptInput::Configuring(start) => trimmed(&text.slice(start..text.text().len())),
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
                origin: Origin::Unknown,
                indent,
            };
        }
        let (text, is_joined) = strip_backslash(&text);
        Self {
            text,
            is_joined,
            is_prompted,
            origin: Origin::Unknown,
            indent,
        }
    }
}

/// Removes a trailing backslash and any comment after it. Also returns whether there was a backslash.
fn strip_backslash(line: &SpannedText) -> (SpannedText, bool) {
    let text = line.text();
    let before_comment = text.rfind("\\ ").filter(|at| {
        let behind = text[at + 1..].trim_start();
        behind.starts_with('#')
    });
    let text = before_comment.map_or(text, |at| &text[..=at]);
    let kept = text.trim_end_matches(['\\']);
    let is_joined = kept.len() < text.len();
    (line.slice(0..kept.len()), is_joined)
}

fn trimmed(line: &SpannedText) -> SpannedText {
    let text = line.text();
    let start = text.len() - text.trim_start_matches(is_blank).len();
    let end = text.trim_end_matches(is_blank).len().max(start);
    line.slice(start..end)
}
