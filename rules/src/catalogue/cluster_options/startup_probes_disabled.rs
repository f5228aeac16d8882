//! `startup-probes-disabled`: the cluster does not probe for resources that already run

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "startup-probes-disabled",
    area: Area::ClusterOptions,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The cluster does not check which resources already run",
    why: "When a node joins, the cluster checks which resources are active there. With \
          `enable-startup-probes=\"false\"`, it assumes that they are stopped. If a resource was \
          started at boot, by hand, or by the cluster before a crash, the cluster starts it a \
          second time: a file system or a database then runs in two places. The option is \
          deprecated since Pacemaker 3.0.2.",
    remedy: "Remove the option. If a node cannot run a resource at all, set \
          `resource-discovery=\"never\"` in the location constraint that bans it.",
    references: &[references::CLUSTER_OPTIONS, references::CONSTRAINTS],
    bad: &[Example::new(
        "No check for active resources",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-probes" name="enable-startup-probes" value="«false»"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "The default",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-probes" name="enable-startup-probes" value="true"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(setting) = cx.cluster.switched_off("enable-startup-probes") else {
        return;
    };
    let message = "the cluster assumes that all resources on a joining node are stopped: it can \
                   start them twice";
    cx.report(Finding::for_option(&setting, message).help("remove `enable-startup-probes`"));
}
