//! `disk-of-another-cluster`: two clusters mount the same disk

use crate::prelude::*;

/// The linter reports this rule when it checks several clusters. An example has only one, so the cases are in
/// `cib-lint/tests/cli/shared_disks.rs`.
pub(crate) static RULE: Rule = Rule {
    id: "disk-of-another-cluster",
    area: Area::Primitives,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two clusters mount the same disk",
    why: "Two clusters mount a disk with the same world-wide id (WWN), usually because one configuration is a copy of the \
          other. Neither knows of the other's mount, so they can corrupt the file system. The rule needs both clusters in \
          one run. It ignores mounts that are stopped, read-only or governed by a ticket.",
    remedy: "Check which cluster owns the disk, and correct `device` in the other. If the storage presents replicas under \
             one id and lets only one site write, accept the finding with an `[[allow]]` entry.",
    references: &[references::RESOURCE_AGENTS],
    bad: &[],
    good: &[],
    check: |_| {},
};
