//! The fencing report as HTML: the picture, and a list for screens that are too narrow for it.

use maud::{Html, html};

use super::labels::{self, NOT_FENCED};
use super::timeouts::{Timeouts, time};
use super::{Coverage, Device, FencedNode, FencingReport, svg};
use crate::text::html::inline_markup;

/// Returns the summary in the colour of the worst node, and the picture with the list.
pub(crate) fn verdict_and_picture(
    report: &FencingReport,
    timeouts: Option<&Timeouts>,
) -> (Html, Html) {
    let class = match report.tally() {
        tally if tally.not_fenced > 0 => Some("error"),
        tally if tally.undecided > 0 || timeouts.is_some_and(Timeouts::is_broken) => {
            Some("warning")
        }
        _ => None,
    };
    let picture = html! {
        div.fencing { (Html::from_already_escaped(svg(report))) }
        div.fenced-nodes {
            dl { @for node in &report.nodes { (entry(node)) } }
            @for unused in labels::describe_unused(&report.idle) { p { (unused) } }
            @if let Some(split) = &report.split { p { (split.describe()) } }
        }
    };
    (
        html! { span class=[class] { (labels::verdict(report, timeouts)) } },
        picture,
    )
}

fn entry(node: &FencedNode) -> Html {
    let coverage = inline_markup(node.describe_coverage());
    html! {
        dt { (labels::name(&node.name)) }
        @match node.coverage {
            gap if gap.is_gap() => dd { span.error { (NOT_FENCED) ": " (coverage) } },
            Coverage::Covered => {},
            _ => dd { (coverage) },
        }
        @for way in &node.ways {
            @for device in &way.devices {
                dd {
                    @if let Some(level) = way.level { "level " (level) ": " }
                    (describe(device))
                }
            }
        }
        @for weakness in node.weaknesses.iter().filter(|weakness| !node.coverage.is_gap() && weakness.kind != labels::VERDICT) {
            dd { span.warning { (inline_markup(&labels::line(&weakness.sentence()))) } }
        }
    }
}

fn describe(device: &Device) -> Html {
    html! {
        @if let Some(problem) = device.problem() {
            span.error { (labels::name(&device.name)) ": " (problem) }
        } @else {
            "fenced by " (labels::name(&device.name))
            @if let Some(endpoint) = &device.endpoint { " through " (endpoint.describe()) }
        }
    }
}

impl Timeouts {
    pub(crate) fn html(&self) -> Html {
        html! {
            div.drill {
                @if !self.chain.is_empty() {
                    table.labelled {
                        caption { "Timeouts" }
                        @for timeout in &self.chain {
                            tr {
                                th scope="row" { (time(timeout.value_ms)) }
                                td {
                                    (inline_markup(&timeout.name)) @if timeout.is_default { " (default)" }
                                    @for requirement in &timeout.requirements {
                                        p.place { span class=[(!requirement.holds).then_some("warning")] { (inline_markup(&requirement.describe().0)) } }
                                    }
                                }
                            }
                        }
                    }
                }
                table.labelled {
                    caption { (self.failover_caption()) }
                    @for (value, phase) in self.failover_rows() {
                        tr { th scope="row" { (value) } td { (phase) } }
                    }
                }
                @if let Some(text) = self.describe_missing() {
                    p.place { (inline_markup(&text)) }
                }
            }
        }
    }
}
