//! Tracks here-documents and the lines that a shell joins before crm reads them.
//!
//! This matters because a shell keeps the indentation of a continuation line, while crm removes it.

use super::prompts;
use crate::input::calls::Program;

/// The state of a shell that reads the text line by line.
#[derive(Debug, Default)]
pub(in crate::input) struct ShellState {
    /// The delimiter of the open here-document, and whether the shell joins continuation lines in it.
    heredoc: Option<(String, bool)>,
    /// Whether the current command is a shell command that calls `crm configure`.
    is_command: bool,
    /// Whether the current here-document is the input of crm.
    is_for_crm: bool,
}

impl ShellState {
    /// Returns whether a here-document for crm is open.
    pub(in crate::input) fn is_in_crm_heredoc(&self) -> bool {
        self.is_for_crm && self.heredoc.is_some()
    }

    /// Advances to `line`, and returns whether the shell, rather than crm, would join it to the previous line.
    pub(in crate::input) fn joins_line(&mut self, line: &str, is_continued: bool) -> bool {
        if let Some((end, is_joined)) = &self.heredoc {
            let is_joined = *is_joined;
            if line.trim() == end {
                self.heredoc = None;
            }
            return is_joined;
        }
        if !is_continued {
            self.is_command = prompts::is_shell_call(line.trim_start());
            self.heredoc = parse_heredoc_start(line);
            self.is_for_crm = line
                .split_whitespace()
                .any(|word| Program::from_name(word) == Some(Program::Crm));
        }
        self.is_command
    }
}

/// Returns the delimiter of a `<<EOF` here-document, and whether it is unquoted. The shell joins lines only if it is.
fn parse_heredoc_start(line: &str) -> Option<(String, bool)> {
    let (_, rest) = line.split_once("<<")?;
    let rest = rest.strip_prefix('-').unwrap_or(rest).trim_start();
    let word = rest.split_whitespace().next()?;
    let quotes = ['"', '\'', '\\'];
    let end = word.trim_matches(quotes);
    let is_word = end.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_');
    is_word.then(|| (end.to_owned(), !word.starts_with(quotes)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn join_flags(text: &str) -> Vec<bool> {
        let mut shell = ShellState::default();
        let mut is_continued = false;
        let lines = text.lines().map(|line| {
            let is_joined = shell.joins_line(line, is_continued);
            is_continued = line.ends_with('\\');
            is_joined
        });
        lines.collect()
    }

    #[test]
    fn shell_joins_commands_and_unquoted_heredocs() {
        assert_eq!(
            join_flags("crm configure node a\\\n b\nnode c"),
            [true, true, false]
        );
        assert_eq!(
            join_flags("crm(live)configure# node a\\\n b"),
            [false, false]
        );
        let documents = [
            ("<<EOF", true),
            ("<<-EOF", true),
            ("<< 'EOF'", false),
            ("<<\\EOF", false),
        ];
        for (start, is_joined) in documents {
            let lines = join_flags(&format!("crm configure {start}\nnode a\\\n b\nEOF\nnode c"));
            assert_eq!(
                lines[1..],
                [is_joined, is_joined, is_joined, false],
                "{start}"
            );
        }
    }
}
