//! `machine-of-another-cluster`: two clusters fence the same machine

use crate::prelude::*;

/// The linter reports this rule when it checks several clusters. An example has only one, so the cases are in
/// `cib-lint/tests/cli/shared_machines.rs`.
pub(crate) static RULE: Rule = Rule {
    id: "machine-of-another-cluster",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two clusters fence the same machine",
    why: "Nodes of two clusters are fenced through the same domain, BMC or outlet, usually because one configuration is a \
          copy of the other. One cluster then powers off a node of the other, and reports success while its own node keeps \
          running. The rule needs both clusters in one run.",
    remedy: "Check which node really runs on that machine, and correct the fence device of the other node. If the address \
             leads to a different machine at each site, accept the finding with an `[[allow]]` entry.",
    references: &[references::FENCING],
    bad: &[],
    good: &[],
    check: |_| {},
};

/// One of the two clusters is right, so the finding changes no verdict.
pub(crate) const TRAITS: Traits = Traits::NOT_CORE;
