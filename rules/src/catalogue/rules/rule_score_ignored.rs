//! `rule-score-ignored`: a rule outside a location constraint has a score

use cib_model::Version;
use cib_model::cib::ScopedRule;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "rule-score-ignored",
    area: Area::Rules,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A rule outside a location constraint has a score",
    why: "The score of a rule has an effect only in location constraints. Schemas before 3.9 require a \
          score in every rule. Schema 3.9, new in Pacemaker 2.1.5, does not.",
    remedy: "Remove the score of the rule. `cib-lint --fix` does that, which is safe, because the score has no \
          effect.",
    references: &[references::RULES],
    bad: &[Example::new(
        "`score-attribute` in a rule for parameters",
        r##"<cib validate-with="pacemaker-3.9">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <instance_attributes id="db-params">
          <rule id="on-node1" «score-attribute»="weight">
            <expression id="on-node1-e" attribute="#uname" operation="eq" value="node1"/>
          </rule>
          <nvpair id="db-params-port" name="port" value="5432"/>
        </instance_attributes>
      </primitive>
    </resources>
  </configuration>
</cib>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The schema requires a score",
        r##"<cib validate-with="pacemaker-3.8">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <instance_attributes id="db-params">
          <rule id="on-node1" score="0">
            <expression id="on-node1-e" attribute="#uname" operation="eq" value="node1"/>
          </rule>
          <nvpair id="db-params-port" name="port" value="5432"/>
        </instance_attributes>
      </primitive>
    </resources>
  </configuration>
</cib>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let schema = Version::new(3, 9, 0);
    if !cx
        .upgrade
        .is_some_and(|upgrade| upgrade.from.is_some() && upgrade.may_write(schema))
    {
        return;
    }

    for held in cx.cluster.scoped_rules() {
        let ScopedRule::Set(rule, set) = held else {
            continue;
        };

        let id = quote_value(rule.id());
        let message =
            format!("the score of the rule {id} has no effect outside a location constraint");
        if let Some(score) = &rule.score {
            cx.report(
                Finding::for_nvset(set, score.name_span(), message.clone())
                    .help(format!("remove `score` from the rule {id}"))
                    .fix_by_removing_attribute(cx.cluster, score, Safety::Safe),
            );
        }
        if let Some(attribute) = &rule.score_attribute {
            cx.report(
                Finding::for_nvset(set, attribute.name_span(), message)
                    .help(format!("remove `score-attribute` from the rule {id}"))
                    .fix_by_removing_attribute(cx.cluster, attribute, Safety::Safe),
            );
        }
    }
}
