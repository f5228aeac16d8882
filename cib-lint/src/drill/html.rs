//! The drill report as an HTML table.

use std::io::{self, Write};

use maud::{Markup, html as markup};

use super::DrillReport;
use super::describe::members::legend;
use super::table::rows::{self, Row};
use super::table::{FAILURES_HEADING, assumptions_note, title};
use crate::text::terminal::Style;

/// Writes the table and its heading as an HTML fragment. Colours only repeat information that is in the text.
pub fn html(report: &DrillReport, out: &mut dyn Write) -> io::Result<()> {
    let rows = rows::all(report);
    let part = markup! {
        h3 { (title(report)) }
        (table(&rows.cluster_rows))
        @if !rows.service_rows.is_empty() {
            p { (FAILURES_HEADING) }
            (table(&rows.service_rows))
        }
        @for sentence in legend(report, &rows) { p { (sentence) } }
        p.place { (assumptions_note(report)) }
    };
    out.write_all(part.into_string().as_bytes())
}

fn table(rows: &[Row]) -> Markup {
    markup! {
        table {
            @for row in rows {
                tr {
                    th scope="row" { (row.label) }
                    td {
                        @for (words, style) in &row.outcome { p class=[css_class(*style)] { (words) } }
                    }
                }
            }
        }
    }
}

/// Returns the CSS class for a style: bad outcomes look like errors, and unknown ones like warnings.
fn css_class(style: Style) -> Option<&'static str> {
    match style {
        Style::Bad | Style::Alarm => Some("error"),
        Style::Doubtful => Some("warning"),
        Style::Normal | Style::Strong | Style::Faint | Style::Good => None,
    }
}
