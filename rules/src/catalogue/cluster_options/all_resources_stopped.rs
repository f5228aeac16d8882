//! `all-resources-stopped`: the cluster stops all resources

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "all-resources-stopped",
    area: Area::ClusterOptions,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster keeps all resources stopped",
    why: "With `stop-all-resources`, the cluster stops all resources and starts none, whatever \
          their `target-role` is. The option is meant for work on the storage or the network, and \
          stays on until it is changed.",
    remedy: "Set the option to `false`, or remove it, when the resources may run again.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "All resources stay stopped",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-left-on" name="stop-all-resources" value="«true»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "Another way to write `true`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-left-on" name="stop-all-resources" value="«Yes»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "The option is off",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-left-on" name="stop-all-resources" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(setting) = cx.cluster.switched_on("stop-all-resources") else {
        return;
    };
    cx.report(
        Finding::for_option(
            &setting,
            "`stop-all-resources` is on: the cluster stops all resources and starts none",
        )
        .help("set `stop-all-resources` to `false` when the resources may run again"),
    );
}
