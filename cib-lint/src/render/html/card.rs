//! The cards of the findings, most urgent first.

use std::cmp::Reverse;

use maud::{Markup, html};

use super::file::Files;
use crate::render::common::urgency::urgency;
use crate::report::{Report, ReportedFinding, help};
use crate::text::html::inline_markup;
use crate::text::sanitize::plain;

/// A finding, with the index of its file and its position in the list.
pub(super) struct ListedFinding<'r> {
    pub(super) finding: &'r ReportedFinding,
    pub(super) rank: usize,
    file: usize,
}

/// Returns the findings of all files: errors, then warnings, then infos, each by urgency and then by position.
pub(super) fn by_urgency(report: &Report) -> Vec<ListedFinding<'_>> {
    let files = report.files.iter().enumerate();
    let all = files.flat_map(|(at, file)| file.findings.iter().map(move |it| (at, it)));
    let mut all: Vec<_> = all.collect();
    all.sort_by_key(|(_, it)| (Reverse(it.severity), urgency(it.rule.category)));
    let all = all.into_iter().zip(1..);
    all.map(|((file, finding), rank)| ListedFinding {
        finding,
        rank,
        file,
    })
    .collect()
}

/// Renders a finding with an excerpt of its source.
pub(super) fn card(listed: &ListedFinding<'_>, files: &Files<'_>) -> Markup {
    let (finding, file_index) = (listed.finding, listed.file);
    let severity = finding.severity.name();
    let rule = finding.rule;
    let line = finding.primary.start.line;
    html! {
        article.finding.(severity) id={ "finding-" (listed.rank) } data-severity=(severity) data-rule=(rule.id) {
            h3 { b { (severity) } " " (inline_markup(&finding.message)) }
            (files.excerpt(file_index, finding))
            @if let Some(help) = &finding.help {
                @let (help, command) = help::split(help);
                p { (inline_markup(help)) }
                @if let Some(command) = command { pre { (command) } }
            }
            @if !finding.primary.text.is_empty() {
                p.place { "line " (line) ": " (inline_markup(&finding.primary.text)) }
            }
            @for place in &finding.related {
                p.place {
                    @let line = place.start.line;
                    @let name = place.elsewhere.as_deref().map(plain);
                    a href=[files.file_index_of(place, file_index).map(|file| format!("#line-{file}-{line}"))] {
                        @if let Some(name) = name { (name) ", " }
                        "line " (line)
                    }
                    @if !place.text.is_empty() { ": " (inline_markup(&place.text)) }
                }
            }
            @if let Some(fix) = &finding.fix {
                p.place { "fix: " (inline_markup(&fix.title)) " (" (fix.safety) ")" }
            }
            footer {
                a href={ "#rule-" (rule.id) } { (rule.id) }
                @if let Some(name) = files.distinct_name(file_index) { a href={ "#file-" (file_index) } { (name) } }
                span { "line " (line) }
                details { summary { "Why" } p { (inline_markup(rule.why)) } }
            }
        }
    }
}
