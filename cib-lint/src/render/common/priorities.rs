//! Selects the findings to fix first in a long report.

use cib_rules::Severity;

use super::urgency::urgency;
use crate::report::{Report, ReportedFinding};
use crate::text::sanitize::plain;

/// The minimum number of findings for which priorities are listed.
const MIN_FINDINGS: usize = 10;
/// The maximum number of priorities.
const MAX_LISTED: usize = 3;

/// Returns a line for each of the most urgent errors, at most one for each rule. Empty if the report is short or has no
/// errors.
pub(crate) fn most_urgent(report: &Report) -> Vec<String> {
    if report.findings().count() < MIN_FINDINGS {
        return Vec::new();
    }
    let mut errors: Vec<(&str, &ReportedFinding)> = Vec::new();
    for file in &report.files {
        for finding in &file.findings {
            let is_named = errors
                .iter()
                .any(|(_, other)| other.rule.id == finding.rule.id);
            if finding.severity == Severity::Error && !is_named {
                errors.push((&file.name, finding));
            }
        }
    }
    errors.sort_by_key(|(_, finding)| urgency(finding.rule.category));
    let lines = errors.iter().take(MAX_LISTED).map(|(name, finding)| {
        let line = finding.primary.start.line;
        format!("{}:{line}: {}", plain(name), plain(&finding.message))
    });
    lines.collect()
}
