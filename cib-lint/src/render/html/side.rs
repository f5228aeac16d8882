//! The sidebar of the HTML report: contents and filters.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cib_rules::Severity;
use maud::{Markup, html};

use super::by_severity;
use crate::fencing::FencingReport;
use crate::report::Report;
use crate::text::sanitize::plain;

pub(crate) fn sidebar(report: &Report, fencing: &[Option<FencingReport>]) -> Markup {
    let findings: Vec<_> = report.findings().collect();
    html! {
        aside.side aria-label="Filters and contents" {
            @if !findings.is_empty() {
                // Hidden until the script runs, because the filters need it.
                fieldset.severities data-needs-script hidden {
                    legend { "Severity" }
                    @for (severity, count) in by_severity(&findings) {
                        label.row {
                            input type="checkbox" name="severity" value=(severity.name()) checked;
                            span class=(severity.name()) { (severity.name()) }
                            small { (count) }
                        }
                    }
                    output #shown {}
                }
            }
            nav aria-label="Contents" {
                h2 { "Files" }
                ul {
                    @for (at, file) in report.files.iter().enumerate() {
                        li { a.row href={ "#file-" (at) } {
                            span { (plain(&file.name)) }
                            small { (file.findings.len()) }
                        } }
                        @if fencing.get(at).is_some_and(Option::is_some) {
                            li.below { a.row href={ "#fencing-" (at) } { span { "fencing" } } }
                        }
                    }
                }
            }
            @if !findings.is_empty() {
                details.rule-filter data-needs-script hidden open {
                    summary { "Rules" }
                    @for (_, rule, count) in rules(report) {
                        button.row type="button" data-rule=(rule) aria-pressed="false" {
                            span { (rule) }
                            small { (count) }
                        }
                    }
                }
            }
        }
    }
}

/// Returns each rule that has findings with their number, worst severity first.
fn rules(report: &Report) -> Vec<(Reverse<Severity>, &'static str, usize)> {
    let mut rules: BTreeMap<&str, (Severity, usize)> = BTreeMap::new();
    for finding in report.findings() {
        let (worst, count) = rules
            .entry(finding.rule.id)
            .or_insert((finding.severity, 0));
        *worst = finding.severity.max(*worst);
        *count += 1;
    }
    let rules = rules.into_iter();
    let mut rules: Vec<_> = rules
        .map(|(rule, (worst, count))| (Reverse(worst), rule, count))
        .collect();
    rules.sort_unstable();
    rules
}
