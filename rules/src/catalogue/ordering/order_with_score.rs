//! `order-with-score`: an order constraint has a `score` instead of a `kind`

use cib_model::Version;
use cib_model::value::Score;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "order-with-score",
    area: Area::Ordering,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "An order constraint has a `score` instead of a `kind`",
    why: "The `score` of an order constraint is deprecated since Pacemaker 2.0.1, and still works: 0 means \
          `kind=\"Optional\"`, any other score means `kind=\"Mandatory\"`.",
    remedy: "Write the `kind` instead. `cib-lint --fix` does that, which is safe, because both mean the same.",
    references: &[references::CONSTRAINTS, references::CHANGE_LOG],
    bad: &[Example::new(
        "A score that means `Optional`",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" «score»="0"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "A kind",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_order id="db-first" first="db" then="web" kind="Optional"/>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(2, 0, 1)))
    {
        return;
    }

    for order in cx.cluster.cib.orders() {
        let Some(score) = &order.score else {
            continue;
        };

        let kind = if score.get() == Ok(Score::ZERO) {
            "Optional"
        } else {
            "Mandatory"
        };
        let id = order.id();
        let message = format!(
            "the score {} of the order constraint {} is deprecated: it means `kind=\"{kind}\"`",
            quote_value(score.as_str()),
            quote_value(id)
        );
        let mut finding = Finding::new(Subject::new("rsc_order", id), score.name_span(), message)
            .help(format!("use the kind `{kind}` instead"));
        if order.kind.is_none() && score.get().is_ok() {
            let mut edits = cx.cluster.edits();
            edits.rename_attribute(score, "kind");
            edits.set(score, kind);
            finding = finding.fix(Fix::new(
                Safety::Safe,
                format!("write `kind=\"{kind}\"`"),
                edits,
            ));
        }
        cx.report(finding);
    }
}
