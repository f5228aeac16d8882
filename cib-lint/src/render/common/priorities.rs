//! What to fix first, where a report is long.

use cib_rules::{Category, Severity};

use crate::report::{Report, ReportedFinding};
use crate::text::sanitize::plain;

/// A report with fewer findings is read as a whole.
const LONG: usize = 10;
/// So many are named.
const MOST: usize = 3;

/// The gravest findings, one a rule, each on a line. Empty where the report is short or has no errors.
pub(crate) fn first(report: &Report) -> Vec<String> {
    if report.findings().count() < LONG {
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
    let lines = errors.iter().take(MOST).map(|(name, finding)| {
        let line = finding.primary.start.line;
        format!("{}:{line}: {}", plain(name), plain(&finding.message))
    });
    lines.collect()
}

/// Pacemaker may refuse the whole document; then nothing else counts. Then comes what puts data at risk.
fn urgency(category: Category) -> usize {
    let order = [Category::Schema, Category::Safety, Category::Availability];
    order
        .iter()
        .position(|it| *it == category)
        .unwrap_or(order.len())
}
