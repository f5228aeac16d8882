//! `allow-without-effect`: an allow comment or setting suppresses no finding

use crate::prelude::*;

/// The linter reports this rule when it applies suppressions, because a check function cannot see other rules'
/// findings.
pub(crate) static RULE: Rule = Rule {
    id: "allow-without-effect",
    area: Area::Schema,
    category: Category::Style,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A comment or setting allows a problem that does not exist",
    why: "The problem was fixed, the object has another name, or the rule is misspelt. If the problem returns, cib-lint does \
          not report it.",
    remedy: "Remove the comment or the `[[allow]]` from `cib-lint.toml`, or correct the name of the rule or object. A \
             comment needs a reason, and an element after it.",
    references: &["https://www.w3.org/TR/xml/#sec-comments"],
    bad: &[Example::new(
        "The name of the rule is misspelt",
        r#"<resources>
  <!-- cib-lint: allow(«resource-without-monitr») a batch job -->
  <primitive id="report" class="ocf" provider="example" type="report"/>
</resources>
"#,
    )],
    good: &[Example::new(
        "A comment for people",
        r#"<resources>
  <!-- cib-lint finds no monitor here: a batch job -->
  <primitive id="report" class="ocf" provider="example" type="report"/>
</resources>
"#,
    )],
    check: |_| {},
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};
