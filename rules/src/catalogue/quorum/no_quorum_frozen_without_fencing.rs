//! `no-quorum-frozen-without-fencing`: `no-quorum-policy` is `freeze` while fencing is disabled

use crate::prelude::*;
use crate::shared::no_quorum::{QuorumRisk, quorum_risk};

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-frozen-without-fencing",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`no-quorum-policy` is `freeze` while fencing is disabled",
    why: "With `freeze`, a partition without quorum keeps its resources running and expects the \
          other partition to fence it. If fencing is disabled, the other partition assumes that \
          the lost nodes are dead, and starts their resources a second time. With the default, \
          `stop`, the partition without quorum at least stops them.",
    remedy: "Enable fencing with a device for every node, or set `no-quorum-policy` to `stop`.",
    references: &[references::CLUSTER_OPTIONS, references::VOTEQUORUM],
    bad: &[Example::new(
        "`freeze` while fencing is disabled",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«freeze»"/>
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "`freeze` while fencing is enabled",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((QuorumRisk::FrozenWithoutFencing, setting)) = quorum_risk(cx) else {
        return;
    };
    let message = "`no-quorum-policy` is `freeze`, but fencing is disabled: after a network split, both sides will run the same resources";
    let mut finding = Finding::for_option(&setting, message)
        .enables_fencing(cx.cluster)
        .help("enable fencing with a device for every node, or set `no-quorum-policy=stop`");
    if let Some(fencing) = cluster.option("fencing-enabled") {
        finding = finding.related(fencing.value.span(), "fencing is disabled");
    }
    cx.report(finding);
}
