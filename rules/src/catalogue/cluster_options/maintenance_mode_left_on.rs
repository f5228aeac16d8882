//! `maintenance-mode-left-on`: the whole cluster is in maintenance mode

use cib_model::change::{Change, ChangeTarget};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "maintenance-mode-left-on",
    area: Area::ClusterOptions,
    category: Category::State,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The whole cluster is in maintenance mode",
    why: "In maintenance mode, the cluster does not start, stop, monitor or recover any resource. \
          The mode is meant for short work on the cluster, and is easily forgotten because all \
          services keep running.",
    remedy: "Turn maintenance mode off when the work is done. Before that, check what the cluster \
          would do: save the command in a file, and run `cib-lint diff --live FILE`.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "Maintenance mode is on",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-left-on" name="maintenance-mode" value="«true»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "Another way to write `true`",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-left-on" name="maintenance-mode" value="«Yes»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "Maintenance mode is off",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-left-on" name="maintenance-mode" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(setting) = cx.cluster.switched_on("maintenance-mode") else {
        return;
    };
    cx.report(
        Finding::for_option(
            &setting,
            "the cluster is in maintenance mode: it monitors and recovers no resource",
        )
        .help("set `maintenance-mode` to `false` when the work is done")
        .change(Change::set(
            ChangeTarget::ClusterOptions,
            "maintenance-mode",
            "false",
        )),
    );
}
