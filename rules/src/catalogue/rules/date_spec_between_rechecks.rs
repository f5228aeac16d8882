//! `date-spec-between-rechecks`: a time window can pass before the cluster checks the clock

use cib_model::value::Duration;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "date-spec-between-rechecks",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A time window can pass before the cluster checks the clock",
    why: "Pacemaker sets no timer for a `date_spec`. It evaluates the rule only when something happens in \
          the cluster, and every `cluster-recheck-interval` (15 minutes by default). A shorter window can \
          pass unnoticed, and every window starts and ends late. With an interval of 0, the cluster does \
          not check the clock at all while nothing happens.",
    remedy: "Set `cluster-recheck-interval` to less than the length of the window, or write a range with \
          `start` and `end`, for which Pacemaker sets a timer.",
    references: &[references::RULES, references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "A window of two minutes, with the default interval",
        r#"<configuration>
  <crm_config/>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="date_spec">
          <«date_spec» id="db-spec" hours="9" minutes="58-"/>
        </date_expression>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Pacemaker sets a timer for an end date",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="option-recheck" name="cluster-recheck-interval" value="0"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <date_expression id="db-date" operation="lt" end="2026-12-31"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(interval) = cx.cluster.recheck_interval() else {
        return;
    };

    let set = cx.cluster.option("cluster-recheck-interval");
    for held in cx.cluster.scoped_rules() {
        for expression in held
            .rule()
            .date_expressions()
            .filter(|it| it.is_date_spec())
        {
            let Some(spec) = expression.date_specs.first() else {
                continue;
            };

            let id = spec.id();
            let Some(length) = spec.shortest_stretch() else {
                continue;
            };

            let message = if interval == Duration::ZERO {
                format!(
                    "the cluster does not check the clock for {} while nothing else happens",
                    quote_value(id)
                )
            } else if length < interval {
                format!(
                    "the time window {} lasts {length}, but the cluster checks the clock only \
                     every {interval}: it can miss the window",
                    quote_value(id)
                )
            } else {
                continue;
            };
            let mut finding = Finding::new(Subject::new("date_spec", id), spec.place.tag, message)
                .involves((interval == Duration::ZERO).then_some("cluster-recheck-interval"))
                .falls_short(length, interval)
                .help(format!(
                    "set `cluster-recheck-interval` to a time shorter than {length}"
                ));
            if let Some(set) = &set {
                finding = finding.related(set.value.span(), "the interval");
            }
            cx.report(finding);
        }
    }
}
