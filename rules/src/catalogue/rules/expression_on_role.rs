//! `expression-on-role`: a rule compares the node attribute `#role`, which does not exist

use cib_model::Version;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "expression-on-role",
    area: Area::Rules,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule compares the node attribute `#role`, which does not exist",
    why: "Pacemaker 2.1.8 removed `#role` from the built-in node attributes, because it never was the role \
          of the resource. The expression compares an attribute that no node has.",
    remedy: "Set the `role` of the rule or of the constraint instead.",
    references: &[references::RULES, references::CHANGE_LOG],
    bad: &[Example::new(
        "A comparison with the promoted role",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-expression" attribute="«#role»" operation="eq" value="Promoted"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .for_target(Version::new(2, 1, 8))],
    good: &[Example::new(
        "The rule has a role",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" role="Promoted" score="100">
        <expression id="db-expression" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

fn check(cx: &mut Context<'_>) {
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.reaches(Version::new(2, 1, 8)))
    {
        return;
    }

    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().node_expressions() {
            let Some(attribute) = expression
                .attribute
                .as_ref()
                .filter(|name| name.as_str() == "#role")
            else {
                continue;
            };

            let id = expression.id();
            let message = format!(
                "the expression {} compares `#role`, which was removed in Pacemaker 2.1.8",
                quote_value(id)
            );
            cx.report(
                Finding::new(Subject::new("expression", id), attribute.span(), message)
                    .help("set the `role` of the rule or of the constraint instead"),
            );
        }
    }
}
