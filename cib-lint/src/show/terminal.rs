//! Writes an overview for a terminal.

use std::io::{self, Write};

use super::{LinkKind, Overview, Stack};
use crate::text::terminal::{Page, Style, pad, visible_width};

/// Writes the overview as text, in lines of at most `width` columns where names allow it.
pub fn text(overview: &Overview, color: bool, width: usize, out: &mut dyn Write) -> io::Result<()> {
    let mut page = Page::new(color, width);
    page.line(0, &overview.title, Style::Strong);
    let labels = overview
        .facts
        .iter()
        .map(|(label, _)| label.len())
        .max()
        .unwrap_or_default();

    for (label, text) in &overview.facts {
        page.row(&format!("  {label}"), labels + 4, text, Style::Normal);
    }

    // The independent resources share one heading, and therefore one column.
    let independent = overview.stacks.iter().filter(|it| it.links.is_empty());
    let independent_ids = independent.map(widest_id).max().unwrap_or_default();
    let mut is_independent = false;
    for (stack, number) in overview.stacks.iter().zip(1..) {
        if !std::mem::replace(&mut is_independent, stack.links.is_empty()) {
            page.blank_line();
            let heading = if is_independent {
                "Independent of other resources".to_owned()
            } else if stack.links.iter().all(|link| link.kind != LinkKind::Order) {
                format!("Stack {number}, in no order")
            } else {
                format!("Stack {number}, in start order")
            };
            page.line(0, &heading, Style::Strong);
        }
        let ids = if is_independent {
            independent_ids
        } else {
            widest_id(stack)
        };
        let column = ids.min(width / 3) + 6;

        for (at, unit) in stack.units.iter().enumerate() {
            let indent = unit.heading().map_or("  ", |heading| {
                page.item("  ", 6, &heading, Style::Normal);
                "    "
            });

            for row in &unit.rows {
                let label = pad(
                    &format!("{indent}{}  ", page.paint(&row.id, Style::Strong)),
                    column,
                );
                page.item(
                    &label,
                    column,
                    &row.details(),
                    if row.is_down {
                        Style::Bad
                    } else {
                        Style::Normal
                    },
                );
            }

            for link in stack.links.iter().filter(|link| link.dependent == at) {
                page.item(
                    "    - ",
                    6,
                    &link.text,
                    if link.kind.is_missing() {
                        Style::Bad
                    } else {
                        Style::Faint
                    },
                );
            }

            for note in &unit.notes {
                page.item("    - ", 6, note, Style::Faint);
            }
        }
    }
    page.write(out)
}

fn widest_id(stack: &Stack) -> usize {
    let rows = stack.units.iter().flat_map(|unit| &unit.rows);
    rows.map(|row| visible_width(&row.id))
        .max()
        .unwrap_or_default()
}
