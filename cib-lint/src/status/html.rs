//! The status report as a part of an HTML page.

use maud::{Markup, html};

use super::wording::readable_time;
use super::{State, StatusReport, Step};
use crate::text::html::inline_markup;
use crate::text::sanitize::plain;

/// Returns the summary as a phrase, and the details as tables.
pub(crate) fn section(report: &StatusReport) -> (Markup, Markup) {
    let summary = html! { span class=[report.has_alarm().then_some("error")] { (inline_markup(&report.headline())) } };
    let details = html! {
        @for problem in &report.problems {
            table {
                (row(problem.subject(), (problem.state, problem.alarm), &problem.message, problem.step.as_ref()))
                @for (names, first) in problem.consequence_rows() { (row(&names.join(", "), (first.state, problem.alarm), &first.message, None)) }
            }
        }
        table {
            @for (heading, lines) in report.lists() {
                tr { th scope="row" { (heading) } td { @for line in lines { p { (inline_markup(line)) } } } }
            }
        }
        @if let Some(events) = &report.history {
            table {
                caption { "History (UTC)" }
                @for event in events {
                    tr {
                        th scope="row" { (event.time.as_deref().map(readable_time).unwrap_or_default()) }
                        td { b { (event.kind.label()) } " " (inline_markup(&event.message)) }
                    }
                }
            }
        }
    };
    (summary, details)
}

fn row(
    subject: &str,
    (state, is_alarm): (State, bool),
    message: &str,
    step: Option<&Step>,
) -> Markup {
    html! {
        tr {
            th scope="row" { (plain(subject)) }
            td {
                p { span class=(if is_alarm { "error" } else { "warning" }) { (state.label(false)) } ": " (inline_markup(message)) }
                @if let Some(step) = step {
                    p { (inline_markup(&step.advice)) @if !step.commands.is_empty() { ":" } }
                    @for command in &step.commands { p.nested { code { (plain(command)) } } }
                    @if let Some(effect) = &step.effect { p { (inline_markup(effect)) } }
                }
            }
        }
    }
}
