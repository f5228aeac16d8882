//! `agent-expression-without-provider`: an agent expression without a provider matches no OCF agent

use cib_model::Version;
use cib_model::cib::{Attr, Condition, ScopedRule};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "agent-expression-without-provider",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "An agent expression without a provider matches no OCF agent",
    why: "Before Pacemaker 2.1.8, an expression without `provider` matches only agents that have no \
          provider, such as those of systemd, and never OCF agents. Pacemaker 2.1.8 and later accept any \
          provider, as documented.",
    remedy: "Set the `provider`, which has the same meaning in every release.",
    references: &[
        references::RULES,
        "https://github.com/ClusterLabs/pacemaker/pull/3401",
    ],
    bad: &[Example::new(
        "No provider",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <rule id="defaults-rule" score="0">
        <«rsc_expression» id="defaults-agent" class="ocf" type="database"/>
      </rule>
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    good: &[Example::new(
        "A provider",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <rule id="defaults-rule" score="0">
        <rsc_expression id="defaults-agent" class="ocf" provider="example" type="database"/>
      </rule>
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
"#,
    )
    .for_pacemaker(Version::new(2, 1, 5))],
    check,
};

fn check(cx: &mut Context<'_>) {
    if cx.cluster.version >= Version::new(2, 1, 8) {
        return;
    }

    for held in cx.cluster.scoped_rules() {
        let ScopedRule::Set(rule, set) = held else {
            continue;
        };

        for condition in rule.all_conditions() {
            let Condition::Resource(expression) = condition else {
                continue;
            };

            let class = expression.class.as_ref().map(Attr::as_str);
            let has_providers = class.is_none_or(|class| class == "ocf");
            let is_empty = class.is_none() && expression.kind.is_none();
            if expression.provider.is_some()
                || !has_providers
                || is_empty
                || !cx.cluster.is_evaluated(held, condition)
            {
                continue;
            }

            let id = expression.id();
            let message = format!(
                "the `rsc_expression` {} has no `provider`: it matches no OCF agent",
                quote_value(id)
            );
            cx.report(
                Finding::for_nvset(set, expression.place.tag, message)
                    .help("add `provider` to the expression, for example `provider=\"heartbeat\"`"),
            );
        }
    }
}
