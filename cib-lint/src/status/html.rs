//! The status report as a part of an HTML page.

use cib_model::text::quote_value;
use maud::{Html, html};

use super::history::{MAX_DETAILED, picture};
use super::wording::readable_time;
use super::{Problem, State, StatusReport, Step};
use crate::text::html::inline_markup;
use crate::text::sanitize::plain;

/// Returns the summary as a phrase, and the details as tables.
pub(crate) fn section(report: &StatusReport) -> (Html, Html) {
    let summary = html! { span class=[report.has_alarm().then_some("error")] { (inline_markup(&report.headline())) } };
    let details = html! {
    @if report.history.is_some() {
        (history(report))
    }
    @for problem in &report.blocks() {
        table {
            (row(problem.subject(), (problem, problem.state), &problem.message, problem.step.as_ref()))
            @for line in &problem.log {
                tr { th scope="row" { "log" } td { (plain(&line.describe())) } }
            }
            @for (names, first) in problem.consequence_rows() { (row(&names.join(", "), (problem, first.state), &first.message, None)) }
        }
    }
    table {
        @for (heading, lines) in report.lists() {
            tr { th scope="row" { (heading) } td { @for line in lines { p { (inline_markup(line)) } } } }
        }
    }
    };
    (summary, details)
}

/// Returns the name of the cluster with the latest of its worst incidents. `None` unless the report has a history.
pub(crate) fn history_title(report: &StatusReport) -> Option<String> {
    let cluster = format!("Cluster {}", quote_value(report.cluster_name.as_ref()?));
    let Some(worst) = report
        .incidents
        .iter()
        .max_by_key(|incident| incident.weight())
    else {
        return Some(format!("{cluster}: no incident"));
    };
    let time = worst
        .headline_time()
        .map(|time| format!(", {} UTC", readable_time(time)));
    Some(format!(
        "{cluster}{}: {}",
        time.unwrap_or_default(),
        worst.summary
    ))
}

fn row(
    subject: &str,
    (problem, state): (&Problem, State),
    message: &str,
    step: Option<&Step>,
) -> Html {
    html! {
        tr {
            th scope="row" { (plain(subject)) }
            td {
                p { span class=(if problem.alarm { "error" } else { "warning" }) { (problem.label(state, false)) } ": " (inline_markup(message)) }
                @if let Some(step) = step {
                    p { (inline_markup(&step.advice)) @if !step.commands.is_empty() { ":" } }
                    @for command in &step.commands { p.nested { code { (plain(command)) } } }
                    @if let Some(effect) = &step.effect { p { (inline_markup(effect)) } }
                }
            }
        }
    }
}

fn history(report: &StatusReport) -> Html {
    let latest = &report.incidents[report.incidents.len().saturating_sub(MAX_DETAILED)..];
    html! {
        h2 { "History (UTC)" }
        @if let Some(svg) = picture::svg(&report.timeline, latest) {
            div.fencing { (Html::from_already_escaped(svg)) }
        }
        @for incident in &report.incidents {
            table.labelled {
                caption { (incident.headline_time().map_or_default(readable_time)) " " (inline_markup(&incident.summary)) }
                @for row in &incident.rows {
                    tr { th scope="row" { (row.label) } td { (inline_markup(&row.text)) } }
                }
            }
        }
        h2 { "At the end of this history" }
        p { (inline_markup(&report.headline())) }
    }
}
