//! The parts of the HTML report that say what has passed: the core checks, the accepted risks, and the other areas.

use std::collections::BTreeSet;

use cib_rules::Area;
use cib_rules::internal::ids;
use cib_rules::reading::ALLOW_WITHOUT_EFFECT;
use maud::{Html, html};

use crate::linter::review::Review;
use crate::render::common::core_rows;
use crate::report::ReportedFinding;
use crate::report::core_status::Status;
use crate::text::html::inline_markup;
use crate::text::sanitize::plain;

pub(super) fn core_checks(review: &Review) -> Html {
    let rows = core_rows::rows(review);
    html! {
        @if !rows.is_empty() {
            section.drill #core-checks {
                h2 { "Core checks" }
                table.labelled {
                    @for row in rows {
                        @let status = row.outcome.status;
                        @let class = match status {
                            Status::Failed => Some("error"),
                            Status::NotChecked => Some("warning"),
                            _ if row.outcome.is_at_risk() => Some("warning"),
                            _ => None,
                        };
                        tr {
                            th scope="row" { (row.name) }
                            td { b class=[class] { (row.outcome.label()) } ": " (inline_markup(&row.text)) }
                        }
                    }
                }
            }
        }
    }
}

/// Lists the accepted findings with their reasons.
pub(super) fn accepted(review: &Review) -> Html {
    let accepted = review.report.accepted();
    html! {
        @if !accepted.is_empty() {
            section.drill #accepted {
                h2 { "Accepted risks" }
                table {
                    tr { th scope="col" { "Finding" } th scope="col" { "Reason" } }
                    @for (file, finding, reason) in accepted {
                        tr {
                            td {
                                (inline_markup(&finding.message)) " "
                                span.place { "(" (finding.rule.id) ", " (plain(&file.name)) ":" (finding.primary.start.line) ")" }
                            }
                            td { (plain(reason)) @if let Some(day) = finding.accepted_until() { " (until " (day) ")" } }
                        }
                    }
                }
            }
        }
    }
}

/// Lists the areas in which the clusters have something to check, and no finding, not even an accepted one.
pub(super) fn areas(review: &Review) -> Html {
    let mut areas = BTreeSet::<Area>::new();
    if review.is_complete() {
        areas.extend(review.clusters.iter().flat_map(|cluster| &cluster.areas));
    }

    // An allow is no part of the cluster.
    for finding in review.report.all_findings() {
        if finding.rule != ALLOW_WITHOUT_EFFECT {
            areas.remove(&finding.rule.area);
            areas.retain(|area| Some(*area) != expected_area(finding));
        }
    }

    let rules_in = |area| {
        review
            .report
            .rules
            .iter()
            .filter(|rule| rule.area == area)
            .count()
    };
    html! {
        @if !areas.is_empty() {
            div.drill {
                table.labelled {
                    caption { "Rules without findings" }
                    @for area in areas {
                        tr {
                            th scope="row" { (area.name()) }
                            td { (inline_markup(area.description())) " Rules: " (rules_in(area)) "." }
                        }
                    }
                }
            }
        }
    }
}

/// Returns the area in which a reader expects a finding about a constraint or an operation, whichever its rule has.
fn expected_area(finding: &ReportedFinding) -> Option<Area> {
    let monitor_rules = [
        ids::RESOURCE_WITHOUT_MONITOR,
        ids::FENCE_DEVICE_WITHOUT_MONITOR,
    ];
    match finding.subject.kind {
        "rsc_location" => Some(Area::Location),
        "rsc_colocation" => Some(Area::Colocation),
        "rsc_order" => Some(Area::Ordering),
        "op" => Some(Area::Operations),
        _ => monitor_rules
            .contains(&finding.rule.id)
            .then_some(Area::Operations),
    }
}
