//! Identifies the findings that must be fixed before fencing is enabled.

use cib_model::Cluster;
use cib_rules::finding::Finding;
use cib_rules::{Area, Category, Rule, Severity};

/// Returns whether a finding shows that fencing would fail, or might switch off the wrong machine.
pub(crate) fn breaks_fencing(cluster: &Cluster<'_>, rule: &Rule, finding: &Finding) -> bool {
    // The cluster fences a node that it has never seen, and no device was checked for it.
    if rule.id == "corosync-node-not-in-cib" {
        return true;
    }
    let subject = &finding.subject;
    let needs_fencing_enabled =
        subject.kind == "option" || rule.id == "shared-storage-without-fencing";
    let is_about_fencing = matches!(rule.area, Area::Fencing | Area::FencingTopology)
        || (subject.kind == "primitive" && cluster.fence_device(&subject.id).is_some());
    if needs_fencing_enabled || !is_about_fencing {
        return false;
    }
    match finding.severity.unwrap_or(rule.severity) {
        Severity::Error => true,
        // A rule lowers its error to a warning if it has only evidence, such as names.
        Severity::Warning => rule.severity == Severity::Error || rule.category == Category::Safety,
        Severity::Info => false,
    }
}
