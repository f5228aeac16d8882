//! The drill report as a terminal table.

pub(super) mod scores;

use std::io::{self, Write};

use super::DrillReport;
use super::effect::Severity;
use super::sections::{self, Overview, Row, Section};
use crate::text::terminal::{Style, wrap_unbroken};

const MIN_WIDTH: usize = 60;
const MAX_WIDTH: usize = 80;
/// The number of spaces between columns, and of each indentation level.
const GAP: usize = 2;

/// Writes the report as a table for a terminal with `width` columns, worst outcomes first.
///
/// A long table summarizes similar events. Colours only repeat information that is in the text.
pub fn table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let overview = Overview::new(report);
    let mut table = Table::new(color, width, out);
    table.paragraph(&overview.title, Style::Strong)?;
    let verdict = &overview.verdict;
    table.paragraph(&format!("Result: {}", verdict.text), verdict.style)?;
    table.blank_line()?;
    table.sections(&overview.sections)?;
    if !overview.notes.is_empty() {
        table.blank_line()?;
    }
    let mut notes = overview.notes.iter();
    notes.try_for_each(|note| table.paragraph(note, Style::Faint))
}

/// Writes only the rows of the events, without summarizing them.
pub fn event_table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    Table::new(color, width, out).sections(&sections::requested(report))
}

/// A writer for two-column tables that wraps lines between words.
struct Table<'o> {
    color: bool,
    width: usize,
    out: &'o mut dyn Write,
}

impl<'o> Table<'o> {
    fn new(color: bool, width: usize, out: &'o mut dyn Write) -> Self {
        let width = width.clamp(MIN_WIDTH, MAX_WIDTH);
        Self { color, width, out }
    }

    fn blank_line(&mut self) -> io::Result<()> {
        writeln!(self.out)
    }

    fn paragraph(&mut self, text: &str, style: Style) -> io::Result<()> {
        self.write("", 0, text, style)
    }

    /// Writes `text` at `column`, after a label that is already indented. Continuation lines are indented further.
    fn write(
        &mut self,
        mut label: &str,
        column: usize,
        text: &str,
        style: Style,
    ) -> io::Result<()> {
        let mut words = text.split(' ').filter(|it| !it.is_empty());
        let width = self.width - column;
        let mut lines = wrap_unbroken(words.clone(), width);
        lines.truncate(1);
        let used = lines.first().map_or(0, |it| it.split(' ').count());
        if words.clone().count() > used {
            words.nth(used - 1);
            let rest = wrap_unbroken(words, width - GAP).into_iter();
            lines.extend(rest.map(|line| format!("{:GAP$}{line}", "")));
        }
        for line in lines {
            let label = std::mem::take(&mut label);
            let padding = column - label.chars().count();
            let label = Style::Strong.paint(label, self.color);
            let line = style.paint(&line, self.color);
            writeln!(self.out, "{label}{:padding$}{line}", "")?;
        }
        Ok(())
    }

    /// Writes sections. All placements share one label column, and all events another.
    fn sections(&mut self, sections: &[Section]) -> io::Result<()> {
        for (at, section) in sections.iter().enumerate() {
            if at > 0 {
                self.blank_line()?;
            }
            if let Some(heading) = &section.heading {
                let severity = section.severity.filter(|it| *it != Severity::Handled);
                self.paragraph(heading, severity.map_or(Style::Strong, Severity::style))?;
            }
            let alike = sections.iter();
            let alike = alike.filter(|it| it.severity.is_some() == section.severity.is_some());
            let labels = self.label_width(alike.flat_map(|it| &it.rows));
            let indent = if section.heading.is_some() { GAP } else { 0 };
            self.rows(&section.rows, indent, labels)?;
        }
        Ok(())
    }

    fn label_width<'r>(&self, rows: impl Iterator<Item = &'r Row>) -> usize {
        let widths = rows.map(|row| row.label.chars().count());
        let widths = widths.filter(|it| *it <= self.width / 3);
        widths.max().unwrap_or(0).max(GAP)
    }

    /// Writes rows in two columns. If a label or a name does not fit its column, the label gets its own line.
    fn rows(&mut self, rows: &[Row], indent: usize, labels: usize) -> io::Result<()> {
        for row in rows {
            let mut column = indent + labels + GAP;
            let words = row.lines.iter().flat_map(|it| it.text.split(' '));
            let longest = words.map(|it| it.chars().count()).max().unwrap_or(0);
            let has_long_name = column + 2 * GAP + longest > self.width;
            let mut label = String::new();
            if row.label.is_empty() {
                column = indent;
            } else if has_long_name || row.label.chars().count() > labels {
                self.write("", indent, &row.label, Style::Strong)?;
                if has_long_name {
                    column = indent + 2 * GAP;
                }
            } else {
                label = format!("{:indent$}{}", "", row.label);
            }
            for line in &row.lines {
                let column = column + if line.is_nested { GAP } else { 0 };
                self.write(&std::mem::take(&mut label), column, &line.text, line.style)?;
            }
        }
        Ok(())
    }
}
