//! The sidebar of the HTML report: contents and filters.

use std::cmp::Reverse;

use cib_model::internal::StableSort as _;
use cib_rules::Severity;
use foldhash::HashMap;
use maud::{Html, html};

use super::ClusterReports;
use crate::render::common::problems::Problem;
use crate::render::common::summary::Totals;
use crate::report::Report;
use crate::text::sanitize::plain;

pub(crate) fn sidebar(
    report: &Report,
    problems: &[Problem<'_>],
    clusters: &[Option<ClusterReports>],
) -> Html {
    let totals = Totals::by_file(problems, report.files.len());
    html! {
        aside.side aria-label="Filters and contents" {
            @if !problems.is_empty() {
                // Hidden until the script runs, because the filters need it.
                fieldset.severities data-needs-script hidden {
                    legend { "Severity" }
                    @for (severity, count) in Totals::of(problems).counts {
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
                            small { (totals[at].counts.iter().map(|it| it.1).sum::<usize>()) }
                        } }
                        @if clusters.get(at).is_some_and(Option::is_some) {
                            li.below { a.row href={ "#fencing-" (at) } { span { "fencing" } } }
                        }
                    }
                }
            }
            @if !problems.is_empty() {
                details.rule-filter data-needs-script hidden open {
                    summary { "Rules" }
                    @for (_, rule, count) in rules(problems) {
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
fn rules(problems: &[Problem<'_>]) -> Vec<(Reverse<Severity>, &'static str, usize)> {
    let mut rules: HashMap<&str, (Severity, usize)> = HashMap::default();
    for problem in problems {
        let (worst, count) = rules
            .entry(problem.first.finding.rule.id)
            .or_insert((problem.severity, 0));
        *worst = problem.severity.max(*worst);
        *count += 1;
    }
    let mut rules: Vec<_> = rules
        .into_iter()
        .map(|(rule, (worst, count))| (Reverse(worst), rule, count))
        .collect();
    rules.stable_sort();
    rules
}
