//! `text-damaged`: crm or pcs text was damaged by copying and pasting

use crate::prelude::*;

/// The linter reports this rule while it parses the text, once per file.
pub(crate) static RULE: Rule = Rule {
    id: "text-damaged",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A configuration in the syntax of `crm` or `pcs` was damaged when it was copied",
    why: "Web pages, mail programs and chats remove backslashes, change quotes and put other text \
          around a configuration. cib-lint repairs what it can, but `crm` rejects such a file.",
    remedy: "Save the original with `crm configure show > cluster.crm` or `pcs config > cluster.txt`, and \
             check that file.",
    references: &["https://crmsh.github.io/man/"],
    bad: &[Example::new(
        "All lines have lost the backslash at their end",
        "primitive vip IPaddr2
  «params ip=192.0.2.10»
  op monitor interval=10s
",
    )],
    good: &[Example::new(
        "The same configuration as `crm` prints it",
        r"primitive vip IPaddr2 \
  params ip=192.0.2.10 \
  op monitor interval=10s
",
    )],
    check: |_| {},
};
