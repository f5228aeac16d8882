//! `text-damaged`: crm or pcs text was damaged by copying and pasting

use crate::prelude::*;

/// The linter reports this rule while it parses the text, once per file.
pub(crate) static RULE: Rule = Rule {
    id: "text-damaged",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A configuration in the syntax of `crm` or `pcs` was damaged when it was copied",
    why: "Web pages and word processors change quotes, hyphens and spaces. `crm` and `pcs` then reject the \
          command, or keep these characters in a value. cib-lint checks the repaired text, but no core check \
          passes; the same holds if it skips a line that looks like configuration. Lost backslashes, mail \
          quoting and prose around a configuration give only an info.",
    remedy: "Correct the reported place in a plain text editor. If the text is a copy, save the original with \
             `crm configure show > cluster.crm` or `pcs config > cluster.txt`, and check that file.",
    references: &["https://crmsh.github.io/man/"],
    bad: &[
        Example::new(
            "crm keeps typographic quotes as a part of the address",
            r"primitive vip IPaddr2 \
  params ip=«“»192.0.2.10” \
  op monitor interval=10s
",
        ),
        Example::new(
            "All lines have lost the backslash at their end",
            "primitive vip IPaddr2
  «params ip=192.0.2.10»
  op monitor interval=10s
",
        ),
    ],
    good: &[Example::new(
        "The same configuration as `crm` prints it",
        r"primitive vip IPaddr2 \
  params ip=192.0.2.10 \
  op monitor interval=10s
",
    )],
    check: |_| {},
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};
