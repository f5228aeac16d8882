//! The top of the HTML report: the verdict, what to fix first, and the status, fencing and drill of each cluster.

use std::cmp::Reverse;

use cib_model::internal::StableSort as _;
use cib_rules::Severity;
use foldhash::{HashMap, HashSet};
use maud::{Html, html};

use super::card::advice;
use super::{ClusterReports, HtmlOptions, passed};
use crate::drill;
use crate::fencing::{self, Timeouts};
use crate::linter::review::{ClusterResult, Review};
use crate::render::common::fleet;
use crate::render::common::problems::{CAUSE, Problem};
use crate::render::common::result_line::result_line;
use crate::render::common::summary::{Totals, profile_notes, scope, suppressed_note};
use crate::report::Report;
use crate::report::not_checked::{Cause, NotChecked};
use crate::report::outcome::Outcome;
use crate::show;
use crate::status::{self, StatusReport};
use crate::text::html::inline_markup;
use crate::text::phrases::{count, name};
use crate::text::sanitize::{TOOL, plain};

/// The maximum number of findings to fix first.
const MAX_PRIORITIES: usize = 3;
/// The maximum number of nodes for which the fencing picture is unfolded.
const MAX_UNFOLDED_NODES: usize = 8;

/// The status, fencing and drill of one cluster.
pub(super) struct ClusterView<'r> {
    /// The index of its CIB among the files of the report.
    file: usize,
    pub(super) name: Option<&'r str>,
    nodes: usize,
    overview: Option<Html>,
    timeouts: Option<Html>,
    /// The summary and the details, and whether there is an alarm. `None` without a status section.
    status: Option<((Html, Html), bool)>,
    /// The verdict and the picture.
    fencing: (Html, Html),
    /// The verdict and the table. `None` if the caller provides no drills.
    drill: Option<(Html, Html)>,
    /// Whether the status, the fencing or the drill shows a present or possible outage.
    has_outage: bool,
    /// The lines of the constraints and settings that cause an outage in the drill.
    outage_causes: Vec<u32>,
}

/// Returns a view for each cluster that has reports.
pub(super) fn clusters<'r>(review: &Review, options: &HtmlOptions<'r>) -> Vec<ClusterView<'r>> {
    let mut views = Vec::new();
    for (file, reports) in options.clusters.iter().enumerate() {
        let Some(ClusterReports {
            fencing,
            drill,
            status,
            overview,
            timeouts,
        }) = reports
        else {
            continue;
        };
        let drill = drill.as_ref().filter(|_| options.shows_drills);
        let (drill_parts, predicts_outage) = drill
            .map(|drill| drill::verdict_and_table(drill, review))
            .unzip();
        views.push(ClusterView {
            file,
            name: fencing.cluster.as_deref(),
            nodes: fencing.nodes.len(),
            overview: overview.as_ref().map(show::html::section),
            timeouts: timeouts.as_ref().map(Timeouts::html),
            status: status
                .as_ref()
                .map(|it| (status::section(it), it.has_alarm())),
            fencing: fencing::verdict_and_picture(fencing, timeouts.as_ref()),
            drill: options
                .shows_drills
                .then(|| drill_parts.unwrap_or_else(|| not_simulated(review))),
            has_outage: status.as_ref().is_some_and(StatusReport::has_alarm)
                || fencing.gaps().next().is_some()
                || predicts_outage == Some(true),
            outage_causes: drill.map_or_default(drill::outage_causes),
        });
    }
    views
}

/// Returns the verdict and the text that stand in for a drill.
fn not_simulated(review: &Review) -> (Html, Html) {
    (
        html! { "not simulated" },
        html! {
            @if review.lacks_options {
                p { "The configuration lacks its nodes, resources or constraints." }
            } @else {
                p { "The configuration is too large or incomplete. Run " code { "cib-lint drill FILE" } "." }
            }
        },
    )
}

/// Returns the line with which the command ends, and a sentence if that would hide an outage in another part of the report.
pub(super) fn headline(
    review: &Review,
    clusters: &[ClusterView<'_>],
) -> (String, Option<&'static str>) {
    let line = result_line(review);
    if review.stated_outcome() == Outcome::Failed || !clusters.iter().any(|it| it.has_outage) {
        return (line, None);
    }
    let has_alarm = |cluster: &ClusterView<'_>| matches!(cluster.status, Some((_, true)));
    let risk = if clusters.iter().any(has_alarm) {
        "Something is down or has failed."
    } else {
        "There is a risk of outages."
    };
    (format!("{}.", line.trim_end_matches('.')), Some(risk))
}

/// Renders the title, the name of the cluster, the outcome, the author, the date, and the verdicts.
pub(super) fn head(
    review: &Review,
    totals: &Totals,
    clusters: &[ClusterView<'_>],
    options: &HtmlOptions<'_>,
) -> Html {
    let only = clusters.first().filter(|_| clusters.len() == 1);
    let (line, risk) = headline(review, clusters);
    let advice = match totals.worst() {
        Some(Severity::Error) => Some("Fix the errors before you rely on this configuration."),
        Some(_) if risk.is_none() && clusters.iter().any(|it| it.has_outage) => {
            Some("Services are at risk: see the results below.")
        }
        Some(Severity::Warning) => {
            Some("Review the warnings before you rely on this configuration.")
        }
        Some(Severity::Info) | None => None,
    };
    let class = match review.stated_outcome() {
        Outcome::Failed => Some("error"),
        Outcome::Incomplete => Some("warning"),
        Outcome::Passed | Outcome::Unknown => None,
    };
    html! {
        header.head {
            h1 {
                @if let Some(title) = options.title { span.report-title { (plain(title)) } " " }
                @if let Some(cluster) = only.and_then(|it| it.name) {
                    span.cluster-name { "Cluster " (name(cluster)) } " "
                }
                span #outcome class=[class] { (inline_markup(&line)) }
                @if let Some(risk) = risk { " " span.warning { (risk) } }
            }
            div.byline {
                @if let Some(author) = options.author { p { "Author: " (plain(author)) } }
                // The table of several clusters has their dates.
                @if fleet::rows(review).is_empty() {
                    @for (id, cluster) in review.clusters_with_ids() {
                        @if cluster.last_written.is_some() {
                            p { (plain(&review.main_file(id).name)) " " (date(cluster)) }
                        }
                    }
                }
            }
            @if let Some(advice) = advice {
                p.verdict {
                    @if !review.is_complete() { "The check is incomplete. " }
                    (advice) " " a href="#findings" { "See all findings" }
                }
            }
            @if let Some(cluster) = only {
                @if let Some(((summary, _), _)) = &cluster.status {
                    p { a href={ "#status-" (cluster.file) } { "Status" } ": " (summary) }
                }
                p { a href={ "#fencing-" (cluster.file) } { "Fencing" } ": " (cluster.fencing.0) }
                @if let Some((verdict, _)) = &cluster.drill {
                    p { a href={ "#drill-" (cluster.file) } { "Fire drill" } ": " (verdict) }
                }
            }
            p.place { a href="#coverage" { "What was checked, and what was not" } }
        }
    }
}

/// Returns a phrase with the date of a CIB, to follow its file name. The output of crm and pcs has no date.
fn date(cluster: &ClusterResult) -> String {
    match &cluster.last_written {
        Some(time) => format!("was last written on {}", name(time)),
        None => "has no date".to_owned(),
    }
}

/// Renders the most urgent errors and warnings, at most one for each rule and value. `problems` are sorted by urgency.
/// Within a severity, the cause of a simulated outage comes first.
pub(super) fn priorities(
    problems: &[Problem<'_>],
    clusters: &[ClusterView<'_>],
    names_files: bool,
) -> Html {
    let causes_outage = |problem: &Problem<'_>| {
        let line = problem.first.finding.primary.start.line;
        clusters.iter().any(|cluster| {
            cluster.file == problem.first.file && cluster.outage_causes.contains(&line)
        })
    };
    let mut ranked: Vec<_> = problems.iter().zip(1..).collect();
    ranked.stable_sort_by_cached_key(|(problem, _)| {
        Reverse((problem.severity, causes_outage(problem)))
    });
    let mut rules = HashSet::default();
    let mut values = HashSet::default();
    let urgent = ranked.into_iter().filter(|(it, _)| {
        it.severity > Severity::Info
            && values.insert((it.first.file_name, it.first.finding.primary.span))
            && rules.insert(it.first.finding.rule.id)
    });
    let first: Vec<_> = urgent.take(MAX_PRIORITIES).collect();
    let count_of_rule = |shown: &Problem<'_>| {
        let is_alike = |other: &&Problem<'_>| {
            other.first.finding.rule.id == shown.first.finding.rule.id
                && other.severity == shown.severity
        };
        problems.iter().filter(is_alike).count()
    };
    html! {
        @if !first.is_empty() {
            section.priorities {
                h2 { "Fix first" }
                ol {
                    @for (problem, rank) in first {
                        @let severity = problem.severity.name();
                        @let (heading, notes) = problem.by_consequence();
                        li {
                            span class=(severity) { (severity) } " "
                            a href={ "#finding-" (rank) } { (inline_markup(&heading)) }
                            @if let more @ 1.. = count_of_rule(problem) - 1 { " (and " (count(more, "similar finding")) ")" }
                            @if names_files { " (" (plain(problem.first.file_name)) ")" }
                            @for (label, cause) in notes.iter().filter(|(label, _)| *label == CAUSE) {
                                p { (label) ": " (inline_markup(cause)) }
                            }
                            (advice(problem.first.finding, Some("place")))
                        }
                    }
                }
            }
        }
    }
}

/// Renders the status, fencing and drill of each cluster. They are folded if they would push the findings far down.
pub(super) fn sections(report: &Report, clusters: &[ClusterView<'_>]) -> Html {
    let is_only = clusters.len() == 1;
    html! {
        @for cluster in clusters {
            section.cluster {
                @if let Some(file) = report.files.get(cluster.file).filter(|_| !is_only) {
                    h2 {
                        @if let Some(cluster) = cluster.name { "Cluster " (name(cluster)) " in " }
                        (plain(&file.name))
                    }
                }
                @if let Some(overview) = &cluster.overview {
                    details.drill open[is_only] {
                        summary { b { "The cluster" } }
                        (overview)
                    }
                }
                @if let Some(((summary, details), has_alarm)) = &cluster.status {
                    details.drill id={ "status-" (cluster.file) } open[is_only && *has_alarm] {
                        summary { b { "Status" } " " (summary) }
                        (details)
                    }
                }
                details id={ "fencing-" (cluster.file) } open[is_only && cluster.nodes <= MAX_UNFOLDED_NODES] {
                    summary { b { "Fencing" } " " (cluster.fencing.0) }
                    (cluster.fencing.1)
                    @if let Some(timeouts) = &cluster.timeouts { (timeouts) }
                }
                @if let Some((verdict, table)) = &cluster.drill {
                    details.drill id={ "drill-" (cluster.file) } open[is_only] {
                        summary { b { "Fire drill" } " " (verdict) }
                        (table)
                    }
                }
            }
        }
    }
}

/// Renders the table of several clusters, with the date of each.
pub(super) fn fleet(review: &Review) -> Html {
    let rows = fleet::rows(review);
    let clusters = review.clusters_with_ids();
    let by_file: HashMap<_, _> = clusters
        .map(|(id, cluster)| (&review.main_file(id).name, cluster))
        .collect();
    html! {
        @if !rows.is_empty() {
            section.drill {
                h2 { (rows.len()) " clusters, worst first" }
                table.fleet {
                    tr { @for heading in fleet::HEADINGS { th scope="col" { (heading) } } }
                    @for row in &rows {
                        tr {
                            @for (column, cell) in row.iter().enumerate() {
                                td {
                                    (inline_markup(cell))
                                    @if let Some(cluster) = by_file.get(cell).filter(|_| column == fleet::FILE_COLUMN) {
                                        " " span.place { (date(cluster)) }
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// Renders what was checked, and what was not.
pub(super) fn coverage(review: &Review) -> Html {
    let report = &review.report;
    let notes = profile_notes(review).into_iter();
    html! {
        section #coverage {
            h2 { "What was checked" }
            p { (report.rules.len()) " rules ran on " (scope(review)) ". No node, fence device or service was contacted." }
            (passed::areas(review))
            @for note in notes.chain(suppressed_note(review)) { p.place { (inline_markup(&note)) } }
            @for entry in review.unreported() { p.place { (inline_markup(&describe_gap(review, entry))) } }
            p.place { (TOOL.0) " " (TOOL.1) }
        }
    }
}

/// Describes what was not checked. The advice about an unknown agent or a status section needs the command.
fn describe_gap(review: &Review, entry: &NotChecked) -> String {
    let mut entry = entry.clone();
    if review.lacks_options && matches!(entry.cause, Cause::Agent | Cause::Status) {
        entry.help = None;
    }
    entry.to_string()
}
