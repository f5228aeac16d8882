//! Identifies the findings that must be fixed before fencing is enabled.

use cib_rules::finding::Subject;
use cib_rules::{Area, Category, Rule, Severity};

/// Returns whether a finding shows that fencing would fail, or might switch off the wrong machine.
pub(crate) fn breaks_fencing(rule: &Rule, subject: &Subject, severity: Severity) -> bool {
    let needs_fencing_enabled =
        subject.kind == "option" || rule.id == "shared-storage-without-fencing";
    if needs_fencing_enabled || !matches!(rule.area, Area::Fencing | Area::FencingTopology) {
        return false;
    }
    match severity {
        Severity::Error => true,
        // A rule lowers its error to a warning if it has only evidence, such as names.
        Severity::Warning => rule.severity == Severity::Error || rule.category == Category::Safety,
        Severity::Info => false,
    }
}
