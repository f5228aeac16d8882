//! The report as a self-contained HTML file, which needs and allows no network access.
//!
//! The page works without JavaScript; the script only adds filters.

mod card;
mod file;
mod overview;
mod passed;
mod policy;
mod side;

use std::io::{self, Write};

use cib_model::SourceFile;
use cib_model::internal::StableSort as _;
use file::Files;
use maud::{DOCTYPE, Html, html as markup};
use overview::ClusterView;

use super::common::problems::{Problem, by_urgency, problems};
use super::common::summary::Totals;
use crate::drill::DrillReport;
use crate::explain;
use crate::fencing::{FencingReport, Timeouts};
use crate::linter::review::Review;
use crate::show::Overview;
use crate::status::{self, StatusReport};
use crate::text::html::inline_markup;
use crate::text::phrases::name;
use crate::text::sanitize::{TOOL, plain};

const STYLE: &str = include_str!("html/report.css");
const SCRIPT: &str = include_str!("html/report.js");

/// The reports about one cluster that accompany its findings.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct ClusterReports {
    /// The result of [`FencingReport::of_project`].
    pub fencing: FencingReport,
    /// The result of [`DrillReport::of_project`].
    pub drill: Option<DrillReport>,
    /// The result of [`StatusReport::of_project`].
    pub status: Option<StatusReport>,
    /// The result of [`Overview::of`].
    pub overview: Option<Overview>,
    /// The result of [`Timeouts::new`].
    pub timeouts: Option<Timeouts>,
}

impl ClusterReports {
    /// Starts with the fencing, which the page needs for every cluster.
    pub fn new(fencing: FencingReport) -> Self {
        Self {
            fencing,
            drill: None,
            status: None,
            overview: None,
            timeouts: None,
        }
    }
}

/// The optional parts and the form of the HTML report.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct HtmlOptions<'r> {
    /// One entry for each file of the report, as [`Project::load_each`](crate::Project::load_each) returns them.
    pub clusters: &'r [Option<ClusterReports>],
    /// Whether each cluster has a section for its drill. Without a drill, that refers to `cib-lint drill`.
    pub shows_drills: bool,
    /// Whether to write only the body, for a page that already has the styles and the script.
    pub is_body_only: bool,
    /// A title for the first page, as plain text.
    pub title: Option<&'r str>,
    /// The author, as plain text.
    pub author: Option<&'r str>,
}

/// Writes a page with a verdict, what to fix first, the status, fencing and drill of each cluster, and the findings, most
/// urgent first. `sources` must be in the order of the report's files.
pub fn html_review(
    review: &Review,
    sources: &[SourceFile],
    options: &HtmlOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let clusters = overview::clusters(review, options);
    let problems = by_urgency(problems(&review.report));
    let body = body(review, &problems, sources, options, &clusters);
    if options.is_body_only {
        return out.write_all(body.into_string().as_bytes());
    }

    let cluster = clusters.first().filter(|_| clusters.len() == 1);
    let cluster = cluster.and_then(|it| it.name);
    let (line, risk) = overview::headline(review, &clusters);
    let title = match options.title {
        Some(title) => markup! { (plain(title)) },
        None => {
            markup! {
                (TOOL.0) ": " @if let Some(cluster) = cluster { (name(cluster)) ": " } (line)
                @if let Some(risk) = risk { " " (risk) }
            }
        }
    };
    let body = markup! {
        a.skip href="#findings" { "Skip to the findings" }
        (body)
        script type="module" { (Html::from_already_escaped_const(SCRIPT)) }
    };
    write_document(&title, &body, out)
}

/// Writes a page with only a status report.
pub fn html_status(report: &StatusReport, out: &mut dyn Write) -> io::Result<()> {
    let (summary, details) = status::section(report);
    let title = status::history_title(report);
    let body = markup! {
        header.head { h1 { @if let Some(title) = &title { (inline_markup(title)) } @else { (summary) } } p.place { (TOOL.0) " " (TOOL.1) } }
        main { section.drill { (details) } }
    };
    let title = title.map_or_else(
        || "status".to_owned(),
        |title| plain(&title).replace('`', ""),
    );
    write_document(&markup! { (TOOL.0) ": " (title) }, &body, out)
}

fn write_document(title: &Html, body: &Html, out: &mut dyn Write) -> io::Result<()> {
    let document = markup! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(policy::policy());
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="referrer" content="no-referrer";
                meta name="generator" content={ (TOOL.0) " " (TOOL.1) };
                title { (title) }
                style { (Html::from_already_escaped_const(STYLE)) }
            }
            body { (body) }
        }
    };
    out.write_all(document.into_string().as_bytes())?;
    out.write_all(b"\n")
}

fn body(
    review: &Review,
    problems: &[Problem<'_>],
    sources: &[SourceFile],
    options: &HtmlOptions<'_>,
    clusters: &[ClusterView<'_>],
) -> Html {
    let report = &review.report;
    let files = Files::new(report, sources);
    markup! {
        (overview::head(review, &Totals::of(problems), clusters, options))
        main {
            (overview::fleet(review))
            (passed::core_checks(review))
            (overview::priorities(problems, clusters, report.files.len() > 1))
            (passed::accepted(review))
            (overview::sections(report, clusters))
            h2 #findings { "Findings" }
            div.columns {
                (side::sidebar(report, problems, options.clusters))
                div {
                    @for (problem, rank) in problems.iter().zip(1..) { (card::card(review, problem, rank, &files)) }
                    (files.sections(problems))
                    (rules(review, problems))
                }
            }
            (overview::coverage(review))
        }
    }
}

/// Renders the counts, such as "2 errors, 1 warning", each in its colour.
fn counts(
    Totals {
        counts: counted, ..
    }: &Totals,
) -> Html {
    markup! {
        @if counted.is_empty() { "no problems" }
        @for (at, (severity, count)) in counted.iter().enumerate() {
            @if at > 0 { @if at + 1 == counted.len() { " and " } @else { ", " } }
            span class=(severity.name()) {
                (count) " " (severity.name()) @if *count != 1 { "s" }
            }
        }
    }
}

/// Renders the pages of the rules that have findings, folded.
fn rules(review: &Review, problems: &[Problem<'_>]) -> Html {
    let mut rules: Vec<_> = problems.iter().map(|it| it.first.finding.rule).collect();
    rules.stable_sort_by_key(|rule| rule.id);
    rules.dedup_by_key(|rule| rule.id);
    markup! {
        @if !rules.is_empty() {
            details.rules #rules {
                summary { b { "Rule reference" } " the rules of these findings, with examples" }
                @if review.lacks_options { p.place { "These pages are from the manual. The flags and settings in them belong to the command " code { "cib-lint" } "." } }
                @for rule in rules { (explain::html(rule)) }
            }
        }
    }
}
