//! One finding, below its line.

use maud::{Markup, html};

use super::file::Files;
use crate::report::{ReportedFinding, help};
use crate::text::html::words;
use crate::text::sanitize::plain;

/// A finding in the file `home`.
pub(crate) fn card(finding: &ReportedFinding, home: usize, files: &Files<'_>) -> Markup {
    let severity = finding.severity.name();
    let rule = finding.rule;
    let line = finding.primary.start.line;
    html! {
        article.finding.(severity) data-severity=(severity) data-rule=(rule.id) {
            h3 { b { (severity) } " " (words(&finding.message)) }
            @if let Some(help) = &finding.help {
                @let (help, command) = help::split(help);
                p { (words(help)) }
                @if let Some(command) = command { pre { (command) } }
            }
            @if !finding.primary.text.is_empty() {
                p.place { "line " (line) ": " (words(&finding.primary.text)) }
            }
            @for place in &finding.related {
                p.place {
                    @let line = place.start.line;
                    @let name = place.elsewhere.as_deref().map(plain);
                    a href=[files.home_of(place, home).map(|file| format!("#line-{file}-{line}"))] {
                        @if let Some(name) = name { (name) ", " }
                        "line " (line)
                    }
                    @if !place.text.is_empty() { ": " (words(&place.text)) }
                }
            }
            @if let Some(fix) = &finding.fix {
                p.place { "fix: " (words(&fix.title)) " (" (fix.safety) ")" }
            }
            footer {
                a href={ "#rule-" (rule.id) } { (rule.id) }
                span { "line " (line) }
                details { summary { "Why" } p { (words(rule.why)) } }
            }
        }
    }
}
