//! Which lines a shell joins before crm reads them: it keeps the blanks at their start, which crm does not.

use super::prompts;
use crate::input::calls::Program;

/// Follows a text line by line.
#[derive(Debug, Default)]
pub(in crate::input) struct Shell {
    /// The line that ends the document for a command, and whether the shell joins the lines before it.
    document: Option<(String, bool)>,
    /// Whether the command that goes on is one for a shell.
    is_command: bool,
    /// Whether the current here-document is the input of crm.
    is_for_crm: bool,
}

impl Shell {
    /// Returns whether a here-document for crm is open.
    pub(in crate::input) fn is_in_crm_document(&self) -> bool {
        self.is_for_crm && self.document.is_some()
    }

    /// Whether a shell joins the next line with the one before it.
    pub(in crate::input) fn joins(&mut self, line: &str, is_continued: bool) -> bool {
        if let Some((end, is_joined)) = &self.document {
            let is_joined = *is_joined;
            if line.trim() == end {
                self.document = None;
            }
            return is_joined;
        }
        if !is_continued {
            self.is_command = prompts::is_for_shell(line.trim_start());
            self.document = document(line);
            self.is_for_crm = line
                .split_whitespace()
                .any(|word| Program::named(word) == Some(Program::Crm));
        }
        self.is_command
    }
}

/// What `<<EOF` begins. With quotes, the shell leaves it as it is.
fn document(line: &str) -> Option<(String, bool)> {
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

    fn joined(text: &str) -> Vec<bool> {
        let mut shell = Shell::default();
        let mut is_continued = false;
        let lines = text.lines().map(|line| {
            let is_joined = shell.joins(line, is_continued);
            is_continued = line.ends_with('\\');
            is_joined
        });
        lines.collect()
    }

    #[test]
    fn a_shell_joins_its_commands_and_documents() {
        assert_eq!(
            joined("crm configure node a\\\n b\nnode c"),
            [true, true, false]
        );
        assert_eq!(joined("crm(live)configure# node a\\\n b"), [false, false]);
        let documents = [
            ("<<EOF", true),
            ("<<-EOF", true),
            ("<< 'EOF'", false),
            ("<<\\EOF", false),
        ];
        for (start, is_joined) in documents {
            let lines = joined(&format!("crm configure {start}\nnode a\\\n b\nEOF\nnode c"));
            assert_eq!(
                lines[1..],
                [is_joined, is_joined, is_joined, false],
                "{start}"
            );
        }
    }
}
