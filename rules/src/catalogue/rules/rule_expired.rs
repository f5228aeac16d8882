//! `rule-expired`: a rule has expired

use cib_model::change::Change;
use cib_model::cib::ScopedRule;
use cib_model::value::DateTime;

use crate::finding::{Finding, Subject, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "rule-expired",
    area: Area::Rules,
    category: Category::State,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A rule has expired",
    why: "The rule can never be true again, and its constraint or set no longer has an effect. \
          `crm_resource --ban` and `--move` with `--lifetime`, and the same commands of pcs and crmsh, \
          leave such constraints behind until an administrator removes them. The current time is that of \
          this machine, or `--now`.",
    remedy: "Remove expired constraints: `crm_resource --clear --resource ID --expired`, `pcs resource \
          clear --expired`, or `crm resource clear`. If the rule is still needed, give it a new end.",
    references: &[references::RULES],
    bad: &[Example::new(
        "An expired ban",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="cli-ban-db-on-node1" rsc="db">
      <«rule» id="ban-rule" score="-INFINITY" boolean-op="and">
        <expression id="ban-node" attribute="#uname" operation="eq" value="node1" type="string"/>
        <date_expression id="ban-end" operation="lt" end="2026-06-30 12:00:00Z"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )
    .at(DateTime::utc(2026, 7, 1))],
    good: &[Example::new(
        "Not expired in every time zone",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="lt" end="2026-06-30T20:00:00"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )
    .at(DateTime::utc(2026, 7, 1))],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(now) = cx.now else {
        return;
    };

    for held in cx.cluster.scoped_rules() {
        let rule = held.rule();
        let span = cx.cluster.span_of_rule(rule);
        if span.is_never() || span.until >= now {
            continue;
        }

        let id = rule.id();
        let (subject, what) = match held {
            ScopedRule::Location(_, location) => {
                let id = location.id();
                (
                    Subject::new("rsc_location", id),
                    format!("the constraint {}", quote_value(id)),
                )
            }
            ScopedRule::Set(_, set) => {
                let holder = Subject::new(set.holder.tag(), set.holder.id());
                (holder, format!("a set of {}", describe_scope(set.holder)))
            }
            ScopedRule::Lifetime(_) => (Subject::new("rule", id), "a constraint".to_owned()),
        };
        let message = format!(
            "the rule {} of {what} has expired: it has no effect",
            quote_value(id)
        );
        let mut help = format!(
            "give {0} a new end, or remove the constraint or set that contains {0}",
            quote_value(id)
        );
        // Tested with a live fencer, which does not evaluate the rule again as time passes.
        if let ScopedRule::Location(_, location) = held
            && let Some(resource) = &location.rsc
            && cx.cluster.fence_device(resource.as_str()).is_some()
        {
            help += "; until then, a node that was banned uses the fence device only once it has started there";
        }
        let finding = Finding::new(subject, rule.place.tag, message).help(help);
        cx.report(match held {
            ScopedRule::Location(_, location) if location.rules.len() == 1 => {
                finding.change(Change::RemoveConstraint {
                    id: location.id().to_owned(),
                })
            }
            _ => finding,
        });
    }
}
