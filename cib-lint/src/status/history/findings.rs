//! Finds what the lint says about the settings that caused an incident.

use cib_rules::internal::traits;
use cib_rules::{Category, Severity};

use super::event::{Certainty, EventKind};
use super::grouping::Group;
use super::series::Series;
use crate::linter::{LintOptions, Linter};
use crate::report::ReportedFinding;

pub(super) fn of(group: &Group, series: &Series<'_>) -> Vec<String> {
    let setting = group
        .reasons
        .iter()
        .find_map(|(reason, file)| Some((reason.line?, *file)));
    let timed_out = group
        .events
        .iter()
        .find(|event| event.failure.is_some_and(|it| it.has_timed_out))
        .and_then(|event| event.resource.as_ref());
    let has = |kind| {
        group
            .events
            .iter()
            .any(|event| event.kind == kind && event.certainty != Certainty::Planned)
    };
    let is_unfenced = (has(EventKind::Lost) || has(EventKind::Split)) && !has(EventKind::Fenced);
    if setting.is_none() && timed_out.is_none() && !is_unfenced {
        return Vec::new();
    }

    let is_relevant = |finding: &&ReportedFinding| {
        let is_at_setting = setting.is_some_and(|(line, _)| finding.primary.start.line == line);
        let is_about_timeout =
            timed_out == Some(&finding.subject.id) && traits(finding.rule).is_about_timeout;
        let breaks_fencing = is_unfenced
            && traits(finding.rule).effect.disputes_fencing()
            && !traits(finding.rule).checks_any_resource
            && finding.severity == Severity::Error;
        finding.rule.category != Category::State
            && (is_at_setting || is_about_timeout || breaks_fencing)
    };
    let linter = Linter::new(series.config.clone());
    let report = series.with_cluster(setting.map_or(group.file, |(_, file)| file), |cluster| {
        linter
            .lint(
                std::slice::from_ref(cluster.parsed().source),
                None,
                LintOptions::FINDINGS,
            )
            .report
    });
    let findings = report
        .iter()
        .flat_map(|report| report.findings().filter(is_relevant));
    findings
        .take(2)
        .map(|finding| format!("{} [{}]", finding.message, finding.rule.id))
        .collect()
}
