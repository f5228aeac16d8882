//! The drill report as HTML tables.

use maud::{Html, html as markup};

use super::DrillReport;
use super::effect::Severity;
use super::sections::{Line, Overview, Section};
use crate::linter::review::Review;
use crate::text::html::inline_markup;
use crate::text::terminal::Style;

/// Returns the worst result as a phrase, and the tables without a heading. Also returns whether that result is an outage,
/// or a recovery that is not correct. Colours only repeat information that is in the text.
pub(crate) fn verdict_and_table(report: &DrillReport, review: &Review) -> ((Html, Html), bool) {
    let mut overview = Overview::new(report);
    if review.lacks_options {
        overview.commands.clear();
    }
    let parts = (span(&overview.verdict), tables(&overview));
    (parts, overview.worst <= Severity::Risk)
}

/// Returns the lines of the constraints and settings that cause an outage.
pub(crate) fn outage_causes(report: &DrillReport) -> Vec<u32> {
    let harms = report.events.iter().flat_map(|event| &event.harms);
    harms
        .filter(|harm| harm.kind.is_outage() && harm.unset.is_none())
        .filter_map(|harm| harm.line)
        .collect()
}

fn tables(overview: &Overview) -> Html {
    markup! {
        @for section in &overview.sections { (table(section)) }
        @for note in overview.notes.iter().chain(&overview.commands) { p.place { (inline_markup(note)) } }
    }
}

fn table(section: &Section) -> Html {
    markup! {
        table {
            @if let Some(heading) = &section.heading {
                caption { span class=[section.severity.and_then(|it| css_class(it.style()))] { (heading) } }
            }
            @for row in &section.rows {
                @let is_remark = row.label.is_empty();
                tr {
                    @if !is_remark { th scope="row" { (row.label) } }
                    td colspan=[is_remark.then_some(2)] {
                        @for line in &row.lines { p class=[line.is_nested.then_some("nested")] { (span(line)) } }
                    }
                }
            }
        }
    }
}

fn span(line: &Line) -> Html {
    markup! { span class=[css_class(line.style)] { (inline_markup(&line.text)) } }
}

/// Returns the CSS class for a style: bad outcomes look like errors, and unknown ones like warnings.
fn css_class(style: Style) -> Option<&'static str> {
    match style {
        Style::Bad | Style::Alarm => Some("error"),
        Style::Doubtful => Some("warning"),
        Style::Normal | Style::Strong | Style::Faint | Style::Good => None,
    }
}
