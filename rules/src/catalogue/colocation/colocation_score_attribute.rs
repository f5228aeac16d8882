//! `colocation-score-attribute`: `score-attribute` has no effect in a colocation

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-score-attribute",
    area: Area::Colocation,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`score-attribute` has no effect in a colocation",
    why: "`score-attribute` and `score-attribute-mangle` never had an effect in a colocation. The upgrade \
          to schema 3.0 removes them.",
    remedy: "Write a `score` instead. `cib-lint --fix` removes the attribute, which is safe, because it has no \
          effect.",
    references: &[references::CONSTRAINTS, references::UPGRADE_TO_3],
    bad: &[Example::new(
        "A node attribute instead of a score",
        r#"<cib validate-with="pacemaker-2.10">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database"/>
      <primitive id="web" class="ocf" provider="example" type="web"/>
    </resources>
    <constraints>
      <rsc_colocation id="together" rsc="web" with-rsc="db" «score-attribute»="ping"/>
    </constraints>
  </configuration>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "A score",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="100"/>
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
        .is_some_and(|upgrade| upgrade.transforms(Version::new(3, 0, 0)))
    {
        return;
    }

    for colocation in cx.cluster.cib.colocations() {
        let id = colocation.id();
        let attributes = [
            ("score-attribute", &colocation.score_attribute),
            ("score-attribute-mangle", &colocation.score_attribute_mangle),
        ];

        for (name, attr) in attributes {
            let Some(attr) = attr else { continue };
            let message = format!(
                "`{name}` of the colocation {} has no effect, and the upgrade removes it",
                quote_value(id)
            );
            cx.report(
                Finding::new(
                    Subject::new("rsc_colocation", id),
                    attr.name_span(),
                    message,
                )
                .help(format!(
                    "remove `{name}`, and set a `score` if the colocation has none"
                ))
                .fix_by_removing_attribute(cx.cluster, attr, Safety::Safe),
            );
        }
    }
}
