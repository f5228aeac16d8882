//! The rule properties by which GitHub sorts and filters alerts
//! (<https://docs.github.com/en/code-security/code-scanning/integrating-with-code-scanning/sarif-support-for-code-scanning>).

use std::collections::BTreeSet;

use cib_rules::{Category, Rule, Severity};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct RuleProperties {
    category: &'static str,
    area: &'static str,
    tags: BTreeSet<&'static str>,
    precision: &'static str,
    #[serde(rename = "problem.severity")]
    problem_severity: &'static str,
    /// If set, GitHub treats the alert as a security alert.
    #[serde(rename = "security-severity", skip_serializing_if = "Option::is_none")]
    security_severity: Option<&'static str>,
}

impl RuleProperties {
    pub(super) fn new(rule: &Rule) -> Self {
        let is_about_security = rule.category == Category::Security;
        Self {
            category: rule.category.name(),
            area: rule.area.name(),
            tags: BTreeSet::from([rule.category.name(), rule.area.name()]),
            precision: precision(rule.category),
            problem_severity: match rule.severity {
                Severity::Error => "error",
                Severity::Warning => "warning",
                Severity::Info => "recommendation",
            },
            security_severity: is_about_security.then(|| score(rule.severity)),
        }
    }
}

/// Returns how reliable the findings of a category are. Schema validity is certain; the author's intent is not.
fn precision(category: Category) -> &'static str {
    match category {
        Category::Schema => "very-high",
        _ => "high",
    }
}

/// Returns the security score. GitHub rates 7.0 to 8.9 as high, 4.0 to 6.9 as medium, and less as low.
fn score(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "8.0",
        Severity::Warning => "5.0",
        Severity::Info => "2.0",
    }
}
