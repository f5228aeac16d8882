//! The drill report as a terminal table.

pub(super) mod scores;

use std::io::{self, Write};

use super::DrillReport;
use super::effect::Severity;
use super::sections::{self, Overview, Row, Section};
use crate::text::phrases::with_other_cib;
use crate::text::terminal::{Page, Style, pad, words_and_code, wrap_hanging};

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
    let mut page = new_page(color, width);
    // Scripts and pagers show the first line alone, so it is not wrapped.
    let headline = format!("{}: {}", overview.title, overview.verdict.text);
    page.line(0, &headline, overview.verdict.style);
    page.blank_line();
    add_sections(&mut page, &overview.sections);
    let notes = [overview.notes, overview.commands].concat();
    if !notes.is_empty() {
        page.blank_line();
    }

    for note in &notes {
        add_paragraph(&mut page, note, Style::Faint);
    }

    // A long table pushes the first line off the screen.
    page.blank_line();
    let verdict = format!("Result: {}", overview.verdict.text);
    let verdict = with_other_cib(verdict, report.other_cib.as_deref());
    add_paragraph(&mut page, &verdict, overview.verdict.style);
    page.write(out)
}

/// Writes only the rows of the events, without summarizing them.
pub fn event_table(
    report: &DrillReport,
    color: bool,
    width: usize,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut page = new_page(color, width);
    add_sections(&mut page, &sections::requested(report));
    page.write(out)
}

fn new_page(color: bool, width: usize) -> Page {
    Page::new(color, width.clamp(MIN_WIDTH, MAX_WIDTH))
}

fn add_paragraph(page: &mut Page, text: &str, style: Style) {
    add_text(page, "", 0, text, style);
}

/// Adds `text` at `column`, after a label that is already indented. Continuation lines are indented further.
fn add_text(page: &mut Page, label: &str, column: usize, text: &str, style: Style) {
    let words = words_and_code(text).filter(|it| !it.is_empty());
    let lines = wrap_hanging(words, page.width - column, GAP);
    let label = pad(&page.paint(label, Style::Strong), column);
    page.lines(&label, column + GAP, &lines, style);
}

/// Adds sections. All placements share one label column, and all events another.
fn add_sections(page: &mut Page, sections: &[Section]) {
    for (at, section) in sections.iter().enumerate() {
        if at > 0 {
            page.blank_line();
        }
        if let Some(heading) = &section.heading {
            let severity = section.severity.filter(|it| *it != Severity::Handled);
            add_paragraph(
                page,
                heading,
                severity.map_or(Style::Strong, Severity::style),
            );
        }
        let alike = sections
            .iter()
            .filter(|it| it.severity.is_some() == section.severity.is_some());
        let labels = label_width(page, alike.flat_map(|it| &it.rows));
        let indent = if section.heading.is_some() { GAP } else { 0 };
        add_rows(page, &section.rows, indent, labels);
    }
}

fn label_width<'r>(page: &Page, rows: impl Iterator<Item = &'r Row>) -> usize {
    let widths = rows
        .map(|row| row.label.chars().count())
        .filter(|it| *it <= page.width / 3);
    widths.max().unwrap_or(0).max(GAP)
}

/// Adds rows in two columns. If a label or a name does not fit its column, the label gets its own line.
fn add_rows(page: &mut Page, rows: &[Row], indent: usize, labels: usize) {
    for row in rows {
        let mut column = indent + labels + GAP;
        let words = row.lines.iter().flat_map(|it| it.text.split(' '));
        let longest = words.map(|it| it.chars().count()).max().unwrap_or(0);
        let has_long_name = column + 2 * GAP + longest > page.width;
        let mut label = String::new();
        if row.label.is_empty() {
            column = indent;
        } else if has_long_name || row.label.chars().count() > labels {
            add_text(page, "", indent, &row.label, Style::Strong);
            if has_long_name {
                column = indent + 2 * GAP;
            }
        } else {
            label = format!("{:indent$}{}", "", row.label);
        }

        for line in &row.lines {
            let column = column + if line.is_nested { GAP } else { 0 };
            add_text(page, &label, column, &line.text, line.style);
            label.clear();
        }
    }
}
