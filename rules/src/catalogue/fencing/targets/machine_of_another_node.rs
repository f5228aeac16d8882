//! `machine-of-another-node`: a change gives a node the machine of another node

use crate::prelude::*;

/// The linter reports this rule when it compares two configurations. An example has only one, so the cases are in
/// `cib-lint/tests/cli/baseline/machines.rs`.
pub(crate) static RULE: Rule = Rule {
    id: "machine-of-another-node",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A change gives a node the machine of another node",
    why: "The node is now fenced through the BMC, domain or outlet that another node of the cluster had. Unless the change \
          corrects an earlier swap, fencing powers off a healthy node, and reports success while its target keeps running. \
          The rule needs `cib-lint diff`, or `--baseline` with a git revision or a configuration.",
    remedy: "Check which node really runs on that machine, and restore the old values if they were right. If the change \
             corrects a swap, accept the finding with an `[[allow]]` entry, and remove the entry after the merge.",
    references: &[references::FENCING],
    bad: &[],
    good: &[],
    check: |_| {},
};

/// Each of the two configurations can be right, so the finding changes no verdict.
pub(crate) const TRAITS: Traits = Traits::NOT_CORE;
