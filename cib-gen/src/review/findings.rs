//! Runs cib-lint on the result, and selects the findings about planned devices, quorum and schema violations. A merge
//! keeps the user's settings, so the result can still have mistakes.

use cib_lint::compare::DiffReport;
use cib_lint::hazards::{Hazard, HazardKind};
use cib_lint::{
    Area, Config, CoreStatus, Detail, FileReport, Linter, ReportedFinding, Rule, Severity,
};
use cib_model::value::DateTime;
use cib_model::{SourceFile, Version};
use cib_rules::internal::{ids, traits};
use foldhash::{HashMap, HashSet};

use super::help::{help_of, is_race, quorum_help};
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::plan::topology::target_nodes;
use crate::plan::{Device, Plan};
use crate::spec::Spec;

/// A cib-lint finding, formatted for display.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct LintMessage {
    /// The id of the rule.
    pub rule: &'static str,
    /// The severity of the finding.
    pub severity: Severity,
    /// The description of the problem.
    pub message: String,
    /// The ids of further planned devices with the same finding.
    pub other_devices: Vec<String>,
    /// The location as `file:line:column`, if it is in an input file.
    pub place: Option<String>,
    /// Advice on how to correct the problem.
    pub help: Option<String>,
    /// The node that the finding is about.
    #[serde(skip)]
    pub(crate) node: Option<String>,
    /// Whether the correction of another of the findings removes this one.
    #[serde(skip)]
    pub(crate) is_consequence: bool,
}

/// Whether a merge can cause the findings of a rule outside its own devices, or they can explain a refusal.
pub(super) fn is_about_fencing(rule: &Rule) -> bool {
    matches!(rule.area, Area::Fencing | Area::Quorum) || traits(rule).explains_lost_quorum
}

/// Lints the result. Returns the errors and warnings that are new, fail a core check, or concern planned devices, conflicting settings,
/// a fence race or quorum, and all findings about the nodes in `corosync.conf`. Fails if a planned device has an error.
pub(super) fn relevant_findings(
    result: &SourceFile,
    spec: &Spec,
    plan: &Plan,
    related: &[SourceFile],
    comparison: Option<&DiffReport>,
    hazards: &[Hazard],
    now: Option<DateTime>,
) -> Result<Vec<LintMessage>, Error> {
    let sources: Vec<_> = [result].into_iter().chain(related).cloned().collect();
    let linter = linter(Some(plan.version), now);
    let review = linter.review_with_detail(&sources, Detail::Commands);
    let mut checks = review.core_checks();
    checks.retain(|check| check.outcome.status == CoreStatus::Failed);
    let fails_check = |finding: &ReportedFinding| {
        checks
            .iter()
            .any(|check| review.contributes_to(check, finding))
    };
    let devices = &plan.devices;
    let is_ours = |finding: &ReportedFinding| {
        devices
            .iter()
            .any(|device| finding_concerns_device(finding, device))
    };
    let new_findings: HashSet<_> = comparison
        .iter()
        .flat_map(|report| report.worse())
        .filter_map(|it| it.rule.zip(it.subject.as_ref()))
        .collect();
    let concerned = |finding: &&ReportedFinding| {
        let traits = traits(finding.rule);
        // Even an info about the node list counts: missing names make the file less useful than the user expects.
        if traits.is_about_node_list {
            return true;
        }
        if finding.severity == Severity::Info {
            return false;
        }

        let is_new = new_findings.contains(&(finding.rule.id, &finding.subject.id));
        if is_race(finding) {
            // A new race is a hazard, unless a broken device still hides it.
            return !is_new
                || !hazards
                    .iter()
                    .any(|hazard| hazard.kind == HazardKind::FenceRace);
        }

        finding.rule.area == Area::Quorum
            || traits.defeats_other_devices
            || matches!(
                finding.rule.id,
                ids::RULE_EXPIRED | ids::FENCE_SHARED_HYPERVISOR
            )
            || ((is_new || is_ours(finding) || fails_check(finding))
                && !repeats_note(finding, &plan.notes))
    };

    let has_both_nodes = target_nodes(devices).len() > 1;
    let mut messages: Vec<LintMessage> = Vec::new();
    let mut indexes: HashMap<String, usize> = HashMap::default();
    for (at, file) in review.report.files.iter().enumerate() {
        for finding in file.findings().filter(concerned) {
            let mut message = to_message(finding, (at > 0).then_some(file));
            if let Some(help) = quorum_help(finding, spec, &sources) {
                message.help = Some(help);
            } else if is_ours(finding) || (is_race(finding) && has_both_nodes) {
                message.help = help_of(finding, spec);
            }
            message.is_consequence = review
                .cause_of(finding)
                .is_some_and(|cause| concerned(&cause));
            if is_ours(finding) {
                if finding.severity == Severity::Error {
                    return Err(to_error(finding, spec));
                }

                // The devices of one hypervisor have the same findings.
                let wording = message
                    .message
                    .replace(&format!("`{}`", finding.subject.id), "");
                let index = *indexes.entry(wording).or_insert(messages.len());
                if let Some(first) = messages.get_mut(index) {
                    first.other_devices.push(finding.subject.id.clone());
                    continue;
                }
            }
            messages.push(message);
        }
    }
    Ok(messages)
}

fn to_error(finding: &ReportedFinding, spec: &Spec) -> Error {
    Problem::LintError {
        rule: finding.rule.id,
        message: finding.message.clone(),
        help: help_of(finding, spec),
    }
    .in_spec(None)
}

/// Whether a note already says what a finding does.
fn repeats_note(finding: &ReportedFinding, notes: &[Note]) -> bool {
    if finding.rule.id == ids::NODE_WITHOUT_FENCING {
        return notes.iter().any(|note| match note {
            Note::Uncovered { nodes } => nodes.contains(&finding.subject.id),
            Note::OnlyNode { .. } => true,
            _ => false,
        });
    }

    let mut ids = notes.iter().filter_map(Note::warning_id);
    finding.severity == Severity::Warning && ids.any(|id| id == finding.rule.id)
}

/// Returns the first schema violation of the base.
#[cfg(feature = "cli")]
pub(crate) fn first_schema_violation(base: &SourceFile) -> Option<LintMessage> {
    let report = linter(None, None)
        .lint(
            std::slice::from_ref(base),
            None,
            cib_lint::LintOptions::SUGGESTIONS,
        )
        .report;
    let mut findings = report
        .findings()
        .filter(|finding| finding.rule.area == Area::Schema && finding.severity == Severity::Error);
    findings.next().map(|finding| to_message(finding, None))
}

fn linter(pacemaker: Option<Version>, now: Option<DateTime>) -> Linter {
    let mut config = Config::default();
    config.pacemaker = pacemaker;
    config.now = now;
    Linter::new(config)
}

fn to_message(finding: &ReportedFinding, file: Option<&FileReport>) -> LintMessage {
    let start = finding.primary.start;
    LintMessage {
        rule: finding.rule.id,
        severity: finding.severity,
        other_devices: Vec::new(),
        node: (finding.subject.kind == "node").then(|| finding.subject.id.clone()),
        is_consequence: false,
        message: finding.message.clone(),
        place: file.map(|file| format!("{}:{}:{}", file.name, start.line, start.column)),
        help: finding.help.clone(),
    }
}

fn finding_concerns_device(finding: &ReportedFinding, device: &Device) -> bool {
    let subject = &finding.subject;
    // The report truncates long ids.
    let same = match subject.id.strip_suffix('…') {
        Some(start) => device.id.starts_with(start),
        None => device.id == subject.id,
    };
    subject.kind == "primitive" && same
}
