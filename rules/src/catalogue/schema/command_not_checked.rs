//! `command-not-checked`: cib-lint does not follow a command

use crate::prelude::*;

/// The linter reports this rule while it reads the text.
pub(crate) static RULE: Rule = Rule {
    id: "command-not-checked",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "cib-lint does not follow a command that may change the configuration",
    why: "The command may well be right, but its change is not part of what cib-lint checks. This \
          happens if a variable supplies its arguments, if it loads another file, if it runs a \
          tool such as `crm_attribute`, or if it is only quoted in a sentence. In variables of the \
          Ansible role `ha_cluster`, the rule reports items that depend on Jinja. Until you accept \
          the finding, a file that you name gives the exit status 2.",
    remedy: "Check the command yourself, or check the output of `cibadmin --query` on a test \
             cluster. Then accept the finding, for example with the comment \
             `# cib-lint: allow(command-not-checked) REASON` above the command.",
    references: &["https://crmsh.github.io/man/"],
    bad: &[Example::new(
        "A variable supplies the parameters",
        r"pcs resource create vip ocf:heartbeat:IPaddr2 «$PARAMETERS» op monitor interval=10s
",
    )],
    good: &[Example::new(
        "A variable supplies one value",
        r"pcs resource create vip ocf:heartbeat:IPaddr2 ip=$ADDRESS op monitor interval=10s
",
    )],
    check: |_| {},
};
