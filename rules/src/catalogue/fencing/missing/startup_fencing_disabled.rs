//! `startup-fencing-disabled`: Pacemaker assumes that nodes missing at startup are down

use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "startup-fencing-disabled",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Pacemaker assumes that nodes missing at startup are down",
    why: "A node that the cluster does not see at startup may be down, or may be disconnected and still run \
          resources. With `startup-fencing` disabled, Pacemaker assumes that it is down, and starts its \
          resources a second time. `crm_verify` calls this blind faith.",
    remedy: "Remove the option: the default is `true`. If a node that starts alone should wait instead of \
          fencing the others, set `wait_for_all: 1` in corosync.conf. `cib-lint --fix --unsafe-fixes` removes \
          the option; the cluster then fences nodes that it does not see at startup.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[Example::new(
        "`startup-fencing` is disabled",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-startup-fencing" name="startup-fencing" value="«false»"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "The default",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(setting) = cluster.option("startup-fencing") else {
        return;
    };
    let off = Boolean::read(setting.value.as_str()) == Ok(false);
    if !off || setting.conditional || cluster.fencing_enabled() == Some(false) {
        return;
    }
    let message = "`startup-fencing` is disabled: a node that is unreachable at startup is not fenced, so its resources can run on two nodes at once";
    cx.report(
        Finding::for_option(&setting, message)
            .help("remove `startup-fencing`")
            .fix_by_removing(cluster, setting.pair, Safety::Unsafe),
    );
}
