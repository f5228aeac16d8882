//! The one writer for the terminal format of the reports: lines, paragraphs, list items and labelled rows.

use std::io::{self, Write};

use super::{Style, pad, visible_width, words_and_code, wrap_unbroken};

/// The text of a report for a terminal. The caller sanitizes what it adds.
pub(crate) struct Page {
    color: bool,
    pub(crate) width: usize,
    text: String,
}

impl Page {
    pub(crate) fn new(color: bool, width: usize) -> Self {
        let text = String::new();
        Self { color, width, text }
    }

    pub(crate) fn paint(&self, text: &str, style: Style) -> String {
        style.paint(text, self.color)
    }

    pub(crate) fn blank_line(&mut self) {
        self.text.push('\n');
    }

    /// Adds a line that is not wrapped, such as a command.
    pub(crate) fn line(&mut self, indent: usize, text: &str, style: Style) {
        self.lines(&" ".repeat(indent), 0, &[text.to_owned()], style);
    }

    pub(crate) fn paragraph(&mut self, text: &str, style: Style) {
        self.item("", 0, text, style);
    }

    /// Adds a label, and a wrapped text that starts at `column`.
    pub(crate) fn row(&mut self, label: &str, column: usize, text: &str, style: Style) {
        self.item(&pad(label, column), column, text, style);
    }

    /// Adds a wrapped text. Its first line follows `prefix`, and the others are indented. A command in backticks
    /// stays on one line, so that it can be pasted.
    pub(crate) fn item(&mut self, prefix: &str, indent: usize, text: &str, style: Style) {
        let width = self.width.saturating_sub(visible_width(prefix).max(indent));
        self.lines(
            prefix,
            indent,
            &wrap_unbroken(words_and_code(text), width),
            style,
        );
    }

    /// Adds an [`item`](Self::item) that the caller has wrapped.
    pub(crate) fn lines(&mut self, prefix: &str, indent: usize, lines: &[String], style: Style) {
        let indent = " ".repeat(indent);
        for (at, line) in lines.iter().enumerate() {
            let prefix = if at == 0 { prefix } else { &indent };
            self.text.extend([prefix, &self.paint(line, style), "\n"]);
        }
    }

    #[cfg(feature = "cli")]
    pub(crate) fn into_string(self) -> String {
        self.text
    }

    pub(crate) fn write(self, out: &mut dyn Write) -> io::Result<()> {
        out.write_all(self.text.as_bytes())
    }
}
