//! The report for a browser: the rows of the table.

use std::io::{self, Write};

use maud::{Markup, html as markup};

use super::DrillReport;
use super::describe::members::legend;
use super::table::rows::{self, Row};
use super::table::{FAILURES, assumed, title};
use crate::text::terminal::Style;

/// Writes the table with its heading, as a part of a page. Colours only repeat what the text says.
pub fn html(report: &DrillReport, out: &mut dyn Write) -> io::Result<()> {
    let rows = rows::all(report);
    let part = markup! {
        h3 { (title(report)) }
        (table(&rows.of_cluster))
        @if !rows.of_services.is_empty() {
            p { (FAILURES) }
            (table(&rows.of_services))
        }
        @for sentence in legend(report, &rows) { p { (sentence) } }
        p.place { (assumed(report)) }
    };
    out.write_all(part.into_string().as_bytes())
}

fn table(rows: &[Row]) -> Markup {
    markup! {
        table {
            @for row in rows {
                tr {
                    th scope="row" { (row.what) }
                    td {
                        @for (words, style) in &row.follows { p class=[class(*style)] { (words) } }
                    }
                }
            }
        }
    }
}

/// What is bad looks like an error, and what is not known like a warning.
fn class(style: Style) -> Option<&'static str> {
    match style {
        Style::Bad | Style::Alarm => Some("error"),
        Style::Doubtful => Some("warning"),
        Style::Normal | Style::Strong | Style::Faint | Style::Good => None,
    }
}
