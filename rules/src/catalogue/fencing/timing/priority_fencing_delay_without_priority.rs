//! `priority-fencing-delay-without-priority`: `priority-fencing-delay` has no effect without priorities

use cib_model::change::{Change, ChangeTarget};
use cib_model::internal::lacks_priorities;
use cib_model::value::Duration;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "priority-fencing-delay-without-priority",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`priority-fencing-delay` has no effect without priorities",
    why: "The option protects the node whose resources have the higher total priority. Without \
          the meta-attribute `priority`, all nodes are equal and Pacemaker never applies the \
          delay: after a split, two nodes can fence each other at the same time.",
    remedy: "Set `priority` on the important resources, or for all of them in the resource \
          defaults; a promoted instance counts one more.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "A resource without `priority`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="priority-fencing-delay" name="priority-fencing-delay" value="«30s»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A resource with `priority`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="priority-fencing-delay" name="priority-fencing-delay" value="30s"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta"><nvpair id="db-priority" name="priority" value="10"/></meta_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(setting) = cluster.option("priority-fencing-delay") else {
        return;
    };

    let on = cluster.priority_fencing_delay() > Duration::ZERO && !setting.conditional;
    if !on || cluster.fencing_enabled() != Some(true) || !lacks_priorities(cluster) {
        return;
    }

    let message = "`priority-fencing-delay` has no effect: no resource has a `priority`";
    cx.report(
        Finding::for_option(&setting, message)
            .help("set `priority=1` in the resource defaults")
            .fix_by(Change::set(ChangeTarget::ResourceDefaults, "priority", "1")),
    );
}
