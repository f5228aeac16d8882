//! `rule-always-true`: a rule is always true

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "rule-always-true",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule is always true",
    why: "If one of two conditions is enough, together they can include every case: `#uname ne node1` or \
          `#uname ne node2` is true on every node. A `date_spec` without any part is true at any time. The \
          rule makes no difference: a ban applies to all nodes, and a set always applies.",
    remedy: "Remove `boolean-op=\"or\"` if both conditions must be true, or correct the wrong one.",
    references: &[references::RULES],
    bad: &[Example::new(
        "Not `node1` or not `node2`",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="-INFINITY" boolean-op="or">
        <expression id="db-first" attribute="#uname" operation="ne" value="node1"/>
        <«expression» id="db-second" attribute="#uname" operation="ne" value="node2"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    good: &[Example::new(
        "Neither `node1` nor `node2`",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="-INFINITY">
        <expression id="db-first" attribute="#uname" operation="ne" value="node1"/>
        <expression id="db-second" attribute="#uname" operation="ne" value="node2"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for held in cx.cluster.scoped_rules() {
        let decided = cx.cluster.decided(held.rule());
        for pair in decided.iter().filter(|pair| pair.holds) {
            let id = pair.rule.id();
            let message = format!(
                "the rule {} is always true: one of two conditions always applies",
                quote_value(id)
            );
            cx.report(
                Finding::new(Subject::new("rule", id), pair.second.place().tag, message)
                    .related(pair.first.place().tag, "true whenever the other one is not")
                    .help("remove `boolean-op` if both conditions must be true, or correct the wrong one"),
            );
        }

        for spec in held
            .rule()
            .date_expressions()
            .flat_map(|date| &date.date_specs)
        {
            if !spec.spec_parts().is_empty() || spec.moon.is_some() || spec.yearsdays.is_some() {
                continue;
            }

            let id = spec.id();
            let message = format!(
                "the `date_spec` {} has no parts: the comparison is always true",
                quote_value(id)
            );
            cx.report(
                Finding::new(Subject::new("date_spec", id), spec.place.tag, message)
                    .help("add a part, such as `hours=\"9-17\"`"),
            );
        }
    }
}
