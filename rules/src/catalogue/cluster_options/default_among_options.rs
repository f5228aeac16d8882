//! `default-among-options`: a resource or operation default among the cluster options

use cib_model::Cluster;
use cib_model::facts::{self, MetaKind};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "default-among-options",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A default for resources or operations is set as a cluster option",
    why: "Pacemaker reads `resource-stickiness`, `migration-threshold` and other meta-attributes \
          only from resources and `rsc_defaults`, and options such as `timeout` only from \
          operations and `op_defaults`. Among the cluster options it silently ignores them: \
          resources move back after a failure, or the cluster retries them on the same node \
          forever.",
    remedy: "Set it in `rsc_defaults`: `pcs resource defaults update NAME=VALUE`, or `crm configure \
          rsc_defaults NAME=VALUE`. Set options of operations in `op_defaults`.",
    references: &[references::CLUSTER_OPTIONS, references::RESOURCES],
    bad: &[
        Example::new(
            "`resource-stickiness` as a cluster option",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-stickiness" name="«resource-stickiness»" value="100"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "A misspelt `migration-threshold`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-threshold" name="«migration_threshold»" value="3"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "The default timeout in `op_defaults`",
        r#"<op_defaults>
  <meta_attributes id="op-options">
    <nvpair id="op-options-timeout" name="timeout" value="60s"/>
  </meta_attributes>
</op_defaults>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cluster.cib.property_sets().flat_map(|set| &set.pairs) {
        let Some(name) = &pair.name else { continue };
        let Some((effect, help)) = describe_misplaced_default(cluster, name.as_str()) else {
            continue;
        };
        let message = format!(
            "{} is not a cluster option: {effect}",
            quote_value(name.as_str())
        );
        let subject = Subject::new("option", name.as_str());
        cx.report(Finding::new(subject, name.span(), message).help(help));
    }
}

/// If `name` is a misplaced resource or operation default, returns the consequence and a help text.
fn describe_misplaced_default(cluster: &Cluster<'_>, name: &str) -> Option<(String, String)> {
    if let Some(meta) = cluster.suggest_resource_default(name) {
        let set = cluster.default_meta(meta.name);
        let value = match set.filter(|set| !set.is_hidden()) {
            Some(set) => Some(set.value.as_str()),
            None => meta.default_of(MetaKind::Defaults),
        };
        let effect = match value {
            Some(value) => format!("`{}` stays {}", meta.name, quote_value(value)),
            None => "it changes no resource".to_owned(),
        };
        return Some((effect, format!("set `{}` in `rsc_defaults`", meta.name)));
    }
    // The remaining operation attributes identify an operation, and cannot have defaults.
    let option = facts::operation_option(name).filter(|option| !option.only_attribute)?;
    let effect = option.unset.unwrap_or("it changes no operation");
    Some((effect.to_owned(), format!("set `{name}` in `op_defaults`")))
}
