//! Writes a diff report for a terminal.

use std::io::{self, Write};

use super::rows::{self, ActionRow, ActionSection, ChangeLine};
use super::{ChangeKind, DiffReport};
use crate::text::phrases::line;
use crate::text::terminal::{Page, Style, visible_width, wrap_words};

/// The width of the longest verb.
const VERB_WIDTH: usize = 7;
/// The narrowest column for reasons. With less room, a reason goes on its own line.
const MIN_REASON_WIDTH: usize = 30;

/// Writes the report as text, in lines of at most `width` columns where names allow it.
pub fn text(report: &DiffReport, color: bool, width: usize, out: &mut dyn Write) -> io::Result<()> {
    let mut page = Page::new(color, width);
    for warning in &report.warnings {
        page.item("", 2, &format!("Caution: {}.", line(warning)), Style::Bad);
        page.blank_line();
    }

    let outages = rows::outages(report);
    if !outages.is_empty() {
        page.line(0, "Afterwards:", Style::Bad);
        for outage in &outages {
            page.item("  ", 4, outage, Style::Normal);
        }
        page.blank_line();
    }
    if report.has_effect() {
        for change in rows::change_lines(report) {
            add_change(&mut page, &change);
        }
        for section in rows::action_sections(report) {
            if !report.changes.is_empty() {
                page.blank_line();
            }
            add_actions(&mut page, &section);
        }
    }
    if !report.traps.is_empty() {
        page.blank_line();
        page.line(0, "Hidden side effects:", Style::Bad);
    }

    for trap in &report.traps {
        page.item("  ", 4, &line(&trap.message), Style::Normal);
        page.item("    safe way: ", 6, &line(&trap.help), Style::Normal);
    }

    for (heading, style, items) in rows::lists(report) {
        page.blank_line();
        page.item("", 2, &format!("{heading}:"), style);
        for item in &items {
            page.item("  ", 4, &line(item), Style::Normal);
        }
    }

    if report.has_effect() || !report.notes.is_empty() || !report.unfollowed.is_empty() {
        page.blank_line();
    }
    page.paragraph(&rows::summary(report), Style::Strong);
    page.write(out)
}

impl DiffReport {
    /// Returns the sentences with which the text ends, such as "No changes."
    pub fn summary(&self) -> String {
        rows::summary(self)
    }
}

fn add_change(page: &mut Page, change: &ChangeLine) {
    let (prefix, style) = match change.kind {
        _ if change.is_property => ("    ".to_owned(), Style::Normal),
        ChangeKind::Added => ("+ ".to_owned(), Style::Good),
        ChangeKind::Removed => ("- ".to_owned(), Style::Bad),
        kind => (format!("{} ", kind.sign()), Style::Doubtful),
    };
    if change.effect.is_empty() {
        return page.item(&prefix, 6, &change.text, style);
    }
    let text = page.paint(&change.text, style);
    let effect = format!("# {}", change.effect);
    let both = format!("{prefix}{text}  {}", page.paint(&effect, Style::Strong));
    if visible_width(&both) <= page.width {
        return page.line(0, &both, Style::Normal);
    }
    page.item(&prefix, 6, &change.text, style);
    page.item("      ", 8, &effect, Style::Strong);
}

fn add_actions(page: &mut Page, section: &ActionSection) {
    let groups = &section.groups;
    let room = page.width.saturating_sub(VERB_WIDTH + 6 + MIN_REASON_WIDTH);
    let all = groups.iter().flat_map(|it| &it.rows);
    let widths = all.map(|row| visible_width(&row.subject));
    let subject_width = widths.filter(|it| *it <= room).max().unwrap_or_default();
    page.item("", 2, &format!("{}:", section.heading), Style::Strong);
    if groups.is_empty() {
        page.item("  ", 4, &section.if_empty, Style::Normal);
    }

    for group in groups {
        if let Some(step) = &group.step {
            page.item("", 4, &format!("Line {step}"), Style::Strong);
        }
        for row in &group.rows {
            add_action(page, row, subject_width);
        }
    }
}

fn add_action(page: &mut Page, row: &ActionRow, subject_width: usize) {
    let style = if row.is_disruptive {
        Style::Bad
    } else {
        Style::Good
    };
    let verb = page.paint(&format!("{:VERB_WIDTH$}", row.verb), style);
    let column = VERB_WIDTH + subject_width + 6;
    let mut reason = wrap_words(&row.reason, page.width.saturating_sub(column));
    if visible_width(&row.subject) > subject_width {
        page.item(
            &format!("  {verb}  "),
            VERB_WIDTH + 4,
            &row.subject,
            Style::Normal,
        );
        if !row.reason.is_empty() {
            page.lines(&" ".repeat(column), column, &reason, Style::Normal);
        }
        return;
    }
    let first = format!("  {verb}  {:subject_width$}  {}", row.subject, reason[0]);
    first.trim_end().clone_into(&mut reason[0]);
    page.lines("", column, &reason, Style::Normal);
}
