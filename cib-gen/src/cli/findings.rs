//! Runs cib-lint on the result, and selects the findings about planned devices, quorum and schema violations. A merge
//! keeps the user's settings, so the result can still have mistakes.

use std::collections::HashMap;

use cib_lint::{Area, Config, FileReport, Linter, ReportedFinding, Severity};
use cib_model::{SourceFile, Version};
use cib_rules::internal::{ids, traits};

use crate::diagnostic::note::Note;
use crate::generate::output::Generated;
use crate::plan::Device;

/// A cib-lint finding, formatted for display.
#[derive(Debug)]
pub(super) struct LintMessage {
    pub(super) is_warning: bool,
    /// Whether this is an error in a planned device. If so, cib-gen refuses to write the result.
    pub(super) is_fatal: bool,
    pub(super) message: String,
    /// The ids of further planned devices with the same finding.
    pub(super) other_devices: Vec<String>,
    /// The location as `file:line:column`, if it is in an input file.
    pub(super) place: Option<String>,
    pub(super) help: Option<String>,
}

/// Lints the result. Returns the errors and warnings about planned devices, conflicting settings and quorum, and all
/// findings about the nodes in `corosync.conf`.
pub(super) fn relevant_findings(
    generated: &Generated,
    corosync: Option<&SourceFile>,
) -> Vec<LintMessage> {
    let result = SourceFile::new("the result", generated.document.as_str());
    let corosync = corosync.map(|file| SourceFile::new(file.name(), file.text()));
    let sources: Vec<_> = [result].into_iter().chain(corosync).collect();
    let linter = linter(Some(generated.plan.version));
    let report = linter.lint_cluster(&sources);
    let devices = &generated.plan.devices;
    let is_ours = |finding: &ReportedFinding| {
        devices
            .iter()
            .any(|device| finding_concerns_device(finding, device))
    };
    let concerned = |finding: &&ReportedFinding| {
        let traits = traits(finding.rule);
        let is_quorum = finding.rule.area == Area::Quorum;
        let is_warning = finding.severity > Severity::Info;
        let is_new = is_ours(finding) && !repeats_note(finding, &generated.plan.notes);
        // Even an info about the node list counts: missing names make the file less useful than the user expects.
        (is_warning && (is_new || is_quorum || traits.defeats_other_devices))
            || traits.is_about_node_list
    };
    let mut messages: Vec<LintMessage> = Vec::new();
    let mut indexes: HashMap<String, usize> = HashMap::new();
    for (at, file) in report.files.iter().enumerate() {
        for finding in file.findings.iter().filter(concerned) {
            let mut message = to_message(finding, (at > 0).then_some(file));
            if is_ours(finding) {
                message.is_fatal = finding.severity == Severity::Error;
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
    messages
}

/// Whether a note about the hypervisor already says what a warning about one of its devices does.
fn repeats_note(finding: &ReportedFinding, notes: &[Note]) -> bool {
    finding.severity == Severity::Warning
        && notes.iter().any(|note| {
            matches!(
                (note, finding.rule.id),
                (
                    Note::NotEncrypted { .. } | Note::PasswordInClear { .. },
                    ids::HYPERVISOR_URI_UNENCRYPTED
                ) | (Note::ImplicitTls { .. }, ids::HYPERVISOR_URI_IMPLICIT_TLS)
                    | (Note::DriverNotTold { .. }, ids::FENCE_VIRSH_DEFAULT_DRIVER)
                    | (
                        Note::NoMajorityWithout { .. },
                        ids::QUORUM_DEPENDS_ON_ONE_HYPERVISOR
                    )
            )
        })
}

/// Returns the first schema violation of the base.
pub(super) fn first_schema_violation(base: &SourceFile) -> Option<LintMessage> {
    let report = linter(None).lint(base);
    let mut findings = report
        .findings()
        .filter(|finding| finding.rule.area == Area::Schema && finding.severity == Severity::Error);
    findings.next().map(|finding| to_message(finding, None))
}

fn linter(pacemaker: Option<Version>) -> Linter {
    let mut config = Config::default();
    config.pacemaker = pacemaker;
    Linter::new(config)
}

fn to_message(finding: &ReportedFinding, file: Option<&FileReport>) -> LintMessage {
    let start = finding.primary.start;
    LintMessage {
        is_warning: finding.severity > Severity::Info,
        is_fatal: false,
        other_devices: Vec::new(),
        message: format!("{} ({})", finding.message, finding.rule.id),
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
