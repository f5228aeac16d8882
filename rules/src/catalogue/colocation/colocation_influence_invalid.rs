//! `colocation-influence-invalid`: the `influence` of a colocation is not a boolean

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "colocation-influence-invalid",
    area: Area::Colocation,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The `influence` of a colocation is not a boolean",
    why: "`influence` decides whether the dependent resource can move the other one to another node. The \
          schema accepts any text. If the value is not a boolean, Pacemaker logs an error and uses the \
          default: the meta-attribute `critical` of the dependent resource.",
    remedy: "Set `influence` to `true` or `false`.",
    references: &[references::CONSTRAINTS],
    bad: &[Example::new(
        "A value that is not a boolean",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY" influence="«never»"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A boolean",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
    <primitive id="web" class="ocf" provider="example" type="web"/>
  </resources>
  <constraints>
    <rsc_colocation id="together" rsc="web" with-rsc="db" score="INFINITY" influence="no"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for colocation in cx.cluster.cib.colocations() {
        let Some(influence) = &colocation.influence else {
            continue;
        };
        if influence.get().is_ok() {
            continue;
        }

        let id = colocation.id();
        let message = format!(
            "`influence` of the colocation {1} is {0}, which is not a boolean: Pacemaker uses the default",
            quote_value(influence.as_str()),
            quote_value(id)
        );
        let subject = Subject::new("rsc_colocation", id);
        cx.report(
            Finding::new(subject, influence.span(), message)
                .help("set `influence` to `true` or `false`"),
        );
    }
}
