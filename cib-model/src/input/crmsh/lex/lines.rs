//! The lines of a text without what terminals, mail and web pages put around them.

use super::heredoc::Shell;
use super::keywords::Start;
use super::prompts::{self, Prompted};
use super::words::is_blank;
use super::{calls, unfold};
use crate::input::draft::{Phrase, Repair, Repairs};
use crate::input::paste;
use crate::text::SourceFile;

/// A line as it was meant.
#[derive(Debug)]
pub(in crate::input) struct Line {
    /// Without blanks at its ends, unless a shell keeps one, and without the backslash that joins it with the next line.
    pub(in crate::input) text: Phrase,
    pub(in crate::input) is_joined: bool,
    /// Whether it starts a command, whatever its first word is.
    pub(in crate::input) is_prompted: bool,
    pub(in crate::input) origin: Origin,
    /// How many blanks it begins with.
    pub(in crate::input) indent: usize,
}

/// How a line reaches crm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::input) enum Origin {
    /// As the arguments of `crm configure`.
    Call,
    /// In a here-document.
    Input,
    Unknown,
}

/// How messages begin that crm prints among its output.
const MESSAGES: [&str; 8] = [
    "INFO:",
    "WARNING:",
    "ERROR:",
    "DEBUG:",
    "INFO ",
    "Cluster is not running",
    "Last login:",
    "Warning:",
];

/// All lines, also the empty ones: these end a paragraph.
pub(in crate::input) fn read(source: &SourceFile, repairs: &mut Repairs) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let mut shell = Shell::default();
    let has_backslashes = source.text().contains("\\\n") || source.text().contains("\\\r\n");
    // No terminal has broken the lines of a script.
    let is_script = is_script(source);
    let is_whole = |line: &str| is_script || is_whole(line, has_backslashes);
    let all = paste::read(source.text(), repairs, is_whole);
    let mut calls = calls::find(&all).into_iter().peekable();
    let mut end_of_call = 0;
    for (number, line) in all.into_iter().enumerate() {
        while let Some(call) = calls.next_if(|call| call.lines.start == number) {
            end_of_call = call.lines.end;
            lines.push(Line::called(&call.command, &line));
        }
        if number < end_of_call {
            continue;
        }
        if let Some(commands) = unfold::commands(&line) {
            repairs.note(Repair::Folded, line.place());
            lines.extend(commands.iter().map(|line| Line::new(line, false)));
            continue;
        }
        let is_continued = lines.last().is_some_and(|line| line.is_joined);
        let was_input = shell.is_in_crm_document();
        let is_joined_by_shell = shell.joins(line.text(), is_continued);
        let mut line = Line::new(&line, is_continued);
        if was_input && shell.is_in_crm_document() {
            line.origin = Origin::Input;
        }
        if is_joined_by_shell && is_continued && line.indent > 0 && !line.text.is_empty() {
            let mut text = Phrase::instead(" ", line.text.part(0..0).place());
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

/// Whether a line is no rest of another one that a terminal has broken. crm begins only commands at the first column, and
/// indents all else by more than one blank; where all backslashes are lost, the blanks may be, too.
fn is_whole(line: &str, has_backslashes: bool) -> bool {
    let text = line.trim_start_matches(is_blank);
    let start = Start::of(text);
    let is_command = matches!(start, Start::Defining | Start::Removing | Start::Acting);
    is_command
        || text.starts_with(['#', '<'])
        || prompts::command(text).is_some()
        || text.contains("crm configure ")
        || line.starts_with("  ")
        || line.starts_with('\t')
        || start == Start::Continuing && !has_backslashes
}

impl Line {
    /// Returns the command of a call that starts on `line`.
    fn called(command: &Phrase, line: &Phrase) -> Self {
        let (text, is_joined) = without_backslash(&trimmed(command));
        Self {
            text,
            is_joined,
            is_prompted: true,
            origin: Origin::Call,
            indent: line.text().chars().take_while(|c| is_blank(*c)).count(),
        }
    }

    fn new(line: &Phrase, is_continued: bool) -> Self {
        let indent = line.text().chars().take_while(|c| is_blank(*c)).count();
        let mut text = trimmed(line);
        let mut is_prompted = false;
        if !is_continued && let Some(prompted) = prompts::command(text.text()) {
            is_prompted = true;
            text = match prompted {
                Prompted::Configuring(start) => trimmed(&text.part(start..text.text().len())),
                Prompted::Other => Phrase::default(),
            };
        }
        let is_message = MESSAGES.iter().any(|start| text.text().starts_with(start));
        if is_message || text.text().starts_with('#') {
            // A comment within a command does not end it.
            return Self {
                text: Phrase::default(),
                is_joined: is_continued,
                is_prompted: is_message || is_continued,
                origin: Origin::Unknown,
                indent,
            };
        }
        let (text, is_joined) = without_backslash(&text);
        Self {
            text,
            is_joined,
            is_prompted,
            origin: Origin::Unknown,
            indent,
        }
    }
}

/// Takes away the backslash at the end, also with a comment behind it.
fn without_backslash(line: &Phrase) -> (Phrase, bool) {
    let text = line.text();
    let before_comment = text.rfind("\\ ").filter(|at| {
        let behind = text[at + 1..].trim_start();
        behind.starts_with('#')
    });
    let text = before_comment.map_or(text, |at| &text[..=at]);
    let kept = text.trim_end_matches(['\\']);
    let is_joined = kept.len() < text.len();
    (line.part(0..kept.len()), is_joined)
}

fn trimmed(line: &Phrase) -> Phrase {
    let text = line.text();
    let start = text.len() - text.trim_start_matches(is_blank).len();
    let end = text.trim_end_matches(is_blank).len().max(start);
    line.part(start..end)
}
