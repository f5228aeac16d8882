//! `line-unreadable`: a line of crm or pcs text cannot be parsed

use crate::prelude::*;

/// The linter reports this rule while it parses the text, because check functions see only the parsed lines.
pub(crate) static RULE: Rule = Rule {
    id: "line-unreadable",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A line of a configuration in the syntax of `crm` or `pcs` cannot be read",
    why: "`crm` or `pcs` rejects such a command, and `crm configure load` then rejects the whole file. What \
          the command defines does not exist in the cluster: a fence device can lack its monitor, or a \
          resource its constraint. In the output of `pcs`, such a line was damaged in a copy. In variables of \
          the Ansible role `ha_cluster`, the rule reports invalid YAML and values that make the role fail. In \
          flags and settings, this id also covers `command-not-checked`.",
    remedy: "Correct the line at the reported place. cib-lint still checks the other lines, but \
             reports less about what the unreadable line could define.",
    references: &["https://crmsh.github.io/man/"],
    bad: &[
        Example::new(
            "A line before `op` does not end in a backslash, so the resource has no monitor",
            r"primitive vip IPaddr2 \
  params ip=192.0.2.10
  «op monitor interval=10s»
",
        ),
        Example::new(
            "A location constraint for two nodes",
            r"primitive vip IPaddr2 \
  params ip=192.0.2.10 \
  op monitor interval=10s
location vip-on-node1 vip inf: node1 «node2»
",
        ),
    ],
    good: &[Example::new(
        "Each line but the last ends in a backslash",
        r"primitive vip IPaddr2 \
  params ip=192.0.2.10 \
  op monitor interval=10s
",
    )],
    check: |_| {},
};
