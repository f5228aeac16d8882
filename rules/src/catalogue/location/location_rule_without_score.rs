//! `location-rule-without-score`: a rule of a location constraint has no score

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "location-rule-without-score",
    area: Area::Location,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A rule of a location constraint has no score",
    why: "Without a score, the rule does not influence where the resource runs: Pacemaker logs an error and \
          uses 0.",
    remedy: "Give the rule a `score` or a `score-attribute`.",
    references: &[references::RULES],
    bad: &[Example::new(
        "Neither `score` nor `score-attribute`",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <«rule» id="db-where-rule">
        <expression id="db-where-expression" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    good: &[Example::new(
        "A rule with a score",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-where-rule" score="100">
        <expression id="db-where-expression" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for location in cx.cluster.cib.locations() {
        for rule in &location.rules {
            let has = rule.score.is_some() || rule.score_attribute.is_some();
            if has || rule.id_ref.is_some() {
                continue;
            }

            let id = location.id();
            let message = format!(
                "a rule of the location constraint {} has no score: it has no effect",
                quote_value(id)
            );
            let subject = Subject::new("rsc_location", id);
            cx.report(
                Finding::new(subject, rule.place.tag, message)
                    .help("give the rule a `score` or a `score-attribute`"),
            );
        }
    }
}
