//! `no-quorum-ignored-without-fencing`: quorum loss is ignored and fencing is disabled

use cib_model::internal::Quorum;

use crate::finding::with_activation;
use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::no_quorum::{QuorumRisk, quorum_risk, replace_ignore};

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-ignored-without-fencing",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Quorum loss is ignored and fencing is disabled",
    why: "After a split, nothing stops the partitions: neither needs quorum, and neither fences \
          the other. Both start the same resources and write to the same data. This is a split \
          brain.",
    remedy: "Enable fencing with a device for every node, and remove the option. With two nodes and no \
          quorum device, set and load `two_node: 1` before you remove it.",
    references: &[references::CLUSTER_OPTIONS, references::VOTEQUORUM],
    bad: &[Example::new(
        "Quorum loss is ignored and fencing is disabled",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«ignore»"/>
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "A single node cannot split",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="false"/>
    </cluster_property_set>
  </crm_config>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((QuorumRisk::IgnoredWithoutFencing, setting)) = quorum_risk(cx) else {
        return;
    };

    let message = "quorum loss is ignored and fencing is disabled: in a network split, both sides will run all resources";
    let (advice, change) = replace_ignore(cluster);
    let is_larger = cluster.members().is_some_and(|members| members.len() > 2);
    let has_aid =
        Quorum::new(cluster, cx.companions).aid().is_some() && !corosync_confs(cx).is_empty();
    let enable = "enable fencing with a device for every node";
    let finding = Finding::for_option(&setting, message).enables_fencing(cluster);
    let mut finding = if cluster.is_before_corosync_2() && !is_larger {
        finding.help(enable)
    } else if is_larger || has_aid {
        finding.help(format!("{enable}, and {advice}"))
    } else {
        let (condition, scope) = match cluster.members() {
            Some(members) if members.len() == 2 => ("", ""),
            _ => (
                " if the cluster has two nodes",
                ", whatever the number of nodes",
            ),
        };
        let edit = format!("set `two_node: 1` in corosync.conf{condition}");
        let mut steps = with_activation(edit, cluster, &["quorum.two_node"]);
        if !condition.is_empty() {
            steps = Help::conditional(steps);
        }
        finding.help(
            Help::from(enable)
                .then(steps)
                .join("; then ", format!("{advice}{scope}")),
        )
    };

    // Two nodes need `two_node` first: without it, everything stops when a node fails.
    if is_larger && !cluster.is_before_corosync_2() {
        finding = finding.change(change);
    }
    if let Some(fencing) = cluster.option("fencing-enabled") {
        finding = finding.related(fencing.value.span(), "fencing is disabled");
    }
    cx.report(finding);
}
