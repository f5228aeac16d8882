//! `option-without-effect`: an option that another one disables

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-without-effect",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Another cluster option disables this one",
    why: "Pacemaker reads `shutdown-lock-limit` only if `shutdown-lock` is true. It reads the \
          scores for green, yellow and red nodes only if `node-health-strategy` is `progressive` \
          or `custom`, and `node-health-base` only if it is `progressive`. Otherwise resources \
          move away from a node that shuts down, or unhealthy nodes get other scores than the \
          configured ones. Nothing is logged.",
    remedy: "Set the other option, too, or remove this one.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "`shutdown-lock-limit` without `shutdown-lock`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-limit" name="«shutdown-lock-limit»" value="30min"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "A strategy that ignores `node-health-yellow`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-strategy" name="node-health-strategy" value="migrate-on-red"/>
    <nvpair id="opt-yellow" name="«node-health-yellow»" value="-500"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "The other options are set, too",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-lock" name="shutdown-lock" value="true"/>
    <nvpair id="opt-limit" name="shutdown-lock-limit" value="30min"/>
    <nvpair id="opt-strategy" name="node-health-strategy" value="progressive"/>
    <nvpair id="opt-base" name="node-health-base" value="100"/>
    <nvpair id="opt-yellow" name="node-health-yellow" value="-500"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for option in cluster.option_settings() {
        let Some(needs) = option.option.needs.filter(|_| option.hidden_by.is_none()) else {
            continue;
        };

        let text = option.setting.value.as_str();
        let release = cluster.version;
        let default = option.option.default_in(release);
        let default = default.and_then(|default| option.option.read(default, release));
        let read = option.option.read(text, release);
        // Another rule reports an invalid value.
        if option.setting.is_hidden() || read.is_none() || read == default {
            continue;
        }
        let Some(other) = cluster.known_option(needs.option) else {
            continue;
        };

        let set = cluster.option(other.name);
        if set.is_some_and(|set| set.conditional || set.is_hidden()) {
            continue;
        }

        let default = || other.read(other.default_in(release)?, release);
        let value = set.and_then(|set| other.read(set.value.as_str(), release));
        let Some(value) = value.or_else(default).map(|value| value.to_string()) else {
            continue;
        };
        if needs.values.contains(&value.as_str()) {
            continue;
        }

        let name = quote_value(option.setting.name);
        let message = format!("{name} has no effect: `{}` is `{value}`", other.name);
        let Some(at) = &option.setting.pair.name else {
            continue;
        };

        let mut finding = Finding::for_option(&option.setting, message).help(format!(
            "set `{}` to {}, or remove {name}",
            other.name,
            needs.values.join(" or ")
        ));
        finding.primary.span = at.span();
        if let Some(set) = set {
            finding = finding.related(set.value.span(), "this value disables it");
        }
        cx.report(finding);
    }
}
