//! The dependency report as a terminal table, with one line for each dependency.

use std::io::{self, Write};

use super::{Need, NeedsReport, Order, Place};
use crate::text::sanitize::plain;
use crate::text::terminal::Style;

/// The captions of the columns, in their order.
const CAPTIONS: [&str; 5] = ["RESOURCE", "NEEDS", "FROM", "SAME NODE", "STARTS AFTER IT"];

/// Writes the report as a table. Colours only repeat information that is in the text.
pub fn table(report: &NeedsReport, color: bool, out: &mut dyn Write) -> io::Result<()> {
    let paint = |style: Style, text: &str| style.paint(text, color);
    if report.needs.is_empty() {
        return writeln!(
            out,
            "No resource is known to need another one of this configuration."
        );
    }
    let rows: Vec<_> = report
        .needs
        .iter()
        .map(|it| (cells(it), it.is_met()))
        .collect();
    let mut widths = CAPTIONS.map(str::len);
    for (cells, _) in &rows {
        for (width, cell) in widths.iter_mut().zip(cells) {
            *width = cell.chars().count().max(*width);
        }
    }
    writeln!(out, "{}", paint(Style::Strong, &line(&CAPTIONS, &widths)))?;
    for (cells, is_met) in &rows {
        let line = line(cells, &widths);
        let line = if *is_met {
            line
        } else {
            paint(Style::Bad, &line)
        };
        writeln!(out, "{line}")?;
    }
    let gaps = report.gaps().count();
    let all = match rows.len() {
        1 => "1 need".to_owned(),
        all => format!("{all} needs"),
    };
    let (style, summary) = match gaps {
        0 => (
            Style::Good,
            format!("{all}, all ensured by constraints or groups"),
        ),
        _ => (
            Style::Bad,
            format!("{all}, {gaps} NOT ENSURED by constraints or groups"),
        ),
    };
    writeln!(out, "\n{}", paint(style, &summary))
}

fn line(cells: &[impl AsRef<str>], widths: &[usize]) -> String {
    let mut line = String::new();
    for (cell, width) in cells.iter().zip(widths) {
        let cell = cell.as_ref();
        line.push_str(cell);
        let missing = width + 2 - cell.chars().count();
        line.extend(std::iter::repeat_n(' ', missing));
    }
    line.trim_end().to_owned()
}

fn cells(need: &Need) -> [String; 5] {
    let text = |text: &str| plain(text).into_owned();
    let from = if need.promoted {
        format!("{}, promoted", text(&need.provider))
    } else {
        text(&need.provider)
    };
    let place = match need.place {
        Place::Ensured => "yes",
        Place::AnyRole => "NOT PROMOTED THERE",
        Place::Missing => "NO",
    };
    let order = match need.order {
        Order::Ensured => "yes",
        Order::BeforePromotion => "NOT AFTER ITS PROMOTION",
        Order::Reversed => "NO, BEFORE IT",
        Order::NotInMigration => "NOT IN A MIGRATION",
        Order::Missing => "NO",
    };
    [
        text(&need.resource),
        text(&need.text),
        from,
        place.to_owned(),
        order.to_owned(),
    ]
}
