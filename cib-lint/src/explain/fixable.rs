//! Finds out which rules offer fixes.

use cib_rules::Rule;

use super::example;

/// The rules that offer a fix only in cases that their examples do not show.
const WITHOUT_EXAMPLE: [&str; 8] = [
    "constraint-with-lifetime",
    "date-part-ignored",
    "fence-address-invalid",
    "hostlist-duplicate",
    "hypervisor-uri-malformed",
    "nvpair-reference-with-name",
    "order-with-require-all",
    "parameter-given-twice",
];

/// Returns whether the rule offers a fix for some of its findings.
pub(crate) fn has_fix(rule: &'static Rule) -> bool {
    WITHOUT_EXAMPLE.contains(&rule.id) || fixes_an_example(rule)
}

fn fixes_an_example(rule: &'static Rule) -> bool {
    rule.bad.iter().any(|bad| {
        let report = example::lint(rule, bad, None, None).report;
        report.findings().any(|finding| finding.fix.is_some())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_only_rules_without_a_fixed_example() {
        for id in WITHOUT_EXAMPLE {
            assert!(!fixes_an_example(cib_rules::find(id).unwrap()), "{id}");
        }
    }
}
