//! The card of a problem.

use cib_rules::Rule;
use maud::{Html, html};

use super::file::Files;
use crate::linter::review::Review;
use crate::render::common::fix_line::{fix_line, fix_line_without_flags};
use crate::render::common::problems::Problem;
use crate::report::ReportedFinding;
use crate::text::html::inline_markup;
use crate::text::sanitize::plain;

/// Renders a problem with an excerpt of its source. `rank` is its position in the list.
pub(super) fn card(review: &Review, problem: &Problem<'_>, rank: usize, files: &Files<'_>) -> Html {
    let finding = problem.first.finding;
    let file_index = problem.first.file;
    let severity = problem.severity.name();
    let rule = finding.rule;
    let line = finding.primary.start.line;
    let (heading, notes) = problem.by_consequence();
    let fix = if review.lacks_options {
        fix_line_without_flags(finding)
    } else {
        fix_line(finding)
    };
    html! {
        article.finding.(severity) id={ "finding-" (rank) } data-severity=(severity) data-rule=(rule.id) {
            h3 { b { (severity) } " " span { (inline_markup(&heading)) } }
            @for (label, note) in notes { p data-note=(label) { b { (label) ":" } " " span { (inline_markup(&note)) } } }
            (files.excerpt(file_index, finding))
            (advice(finding, None))
            @if let Some(suggestion) = &finding.suggestion {
                @if let Some(command) = &suggestion.command { pre { (command) } }
                @if let Some(effect) = suggestion.effect_summary() { p { b { "effect:" } " " (inline_markup(effect)) } }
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
            @if let Some(fix) = fix {
                p.place { "fix: " (inline_markup(&fix)) }
            }
            footer {
                a href={ "#rule-" (rule.id) } { (rule.id) }
                @if let Some(name) = files.distinct_name(file_index) { a href={ "#file-" (file_index) } { (name) } }
                @let (start, end) = (finding.primary.start, finding.primary.end);
                // The web page selects this range in its editor.
                a.line href={ "#line-" (file_index) "-" (line.min(files.last_line(file_index))) } data-file=(files.name(file_index))
                    data-range={ (line) ":" (start.column) "-" (end.line) ":" (end.column) } { "line " (line) }
                details { summary { "Why" } p { (inline_markup(rule.why)) } }
            }
        }
    }
}

/// Renders the advice of a finding as a paragraph or a list, with this class.
pub(super) fn advice(finding: &ReportedFinding, class: Option<&str>) -> Html {
    let text = |text| with_vendor_link(finding.rule, text);
    let paragraph = |words: Option<_>| html! { @if let Some(words) = words { p class=[class] { (text(words)) } } };
    let Some(list) = finding.advice_list() else {
        return paragraph(finding.advice());
    };
    html! {
        (paragraph(list.introduction))
        ol class=[class] { @for step in list.steps { li { (text(step)) } } }
        (paragraph(list.remark))
    }
}

/// Renders a part of advice. That of a profile ends with the address of the vendor's page, which becomes a link.
fn with_vendor_link(rule: &Rule, text: &str) -> Html {
    match text.rsplit_once(' ') {
        Some((words, page)) if rule.requires_profile() && page.starts_with("https://") => html! {
            (inline_markup(words)) " " a href=(page) rel="noreferrer" { "the vendor's source" }
        },
        _ => inline_markup(text),
    }
}
