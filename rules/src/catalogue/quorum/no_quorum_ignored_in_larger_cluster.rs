//! `no-quorum-ignored-in-larger-cluster`: quorum loss is ignored in a cluster of three or more nodes

use crate::prelude::*;
use crate::shared::no_quorum::{QuorumRisk, quorum_risk, replace_ignore};

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-ignored-in-larger-cluster",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Quorum loss is ignored in a cluster of three or more nodes",
    why: "A partition without quorum continues as if nothing had happened. With three or more \
          nodes, a majority can decide which partition continues. If the cluster ignores it, a \
          single node that lost its network fences all others, or runs all resources beside them.",
    remedy: "Remove the option. With the default, `stop`, the partition with the majority continues. If the \
          cluster runs DLM, set it to `freeze` instead.",
    references: &[references::CLUSTER_OPTIONS, references::VOTEQUORUM],
    bad: &[Example::new(
        "Three nodes that ignore quorum loss",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
    <node id="3" uname="node3"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«ignore»"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
    </cluster_property_set>
  </crm_config>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Two nodes, which another rule reports",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
    </cluster_property_set>
  </crm_config>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let Some((QuorumRisk::IgnoredInLargerCluster { members }, setting)) = quorum_risk(cx) else {
        return;
    };
    let message = format!(
        "quorum loss is ignored in this {members}-node cluster: a single isolated node can fence \
         the others"
    );
    let (advice, change) = replace_ignore(cx.cluster);
    let help = format!("{advice}, so that only the majority continues after a network split");
    cx.report(
        Finding::for_option(&setting, message)
            .help(help)
            .fix_by(change),
    );
}
