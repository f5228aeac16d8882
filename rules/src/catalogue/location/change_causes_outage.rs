//! `change-causes-outage`: a change takes down a service as a side effect, or adds one that cannot start

use crate::prelude::*;

/// The linter reports this rule when it compares two configurations. An example has only one, so the cases are in
/// `cib-lint/tests/cli/baseline/outages.rs`.
pub(crate) static RULE: Rule = Rule {
    id: "change-causes-outage",
    area: Area::Location,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A change takes down a service as a side effect, or adds one that cannot start",
    why: "The service runs with the old configuration. With the new one, it runs nowhere, or is no longer promoted. For \
          example, stopping a file system also stops the later members of its group. A new service counts if no \
          node can run it, even with all nodes online. The rule needs `--baseline` with a git revision or a configuration.",
    remedy: "Correct the change; `cib-lint drill --why RESOURCE` explains what keeps a service from running. If the outage \
             is intended, set `target-role` on the service in the same change. If it depends on a state that has \
             ended, such as an offline node, commit a new export with its status, or accept the finding with an `[[allow]]`.",
    references: &[references::CONSTRAINTS],
    bad: &[],
    good: &[],
    check: |_| {},
};
