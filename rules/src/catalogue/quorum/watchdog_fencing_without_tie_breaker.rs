//! `watchdog-fencing-without-tie-breaker`: watchdog fencing has no tie breaker for an even split

use cib_model::input::FileId;
use cib_model::internal::has_diskless_sbd;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::two_node_advice;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-fencing-without-tie-breaker",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Watchdog fencing has no tie breaker for an even split",
    why: "Without a shared disk, sbd resets a node that loses quorum, even if the cluster has other fence \
          devices. If an even number of nodes splits into two halves, neither has quorum, and all nodes reset. \
          sbd does not trust `two_node`: when one of the two nodes fails or stops, it resets the other.",
    remedy: "Use a quorum device instead of `two_node`. With four or more nodes, `auto_tie_breaker: 1` is enough.",
    references: &[references::VOTEQUORUM, references::FENCING],
    bad: &[Example::with_files(
        "Two nodes",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
    <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
  </cluster_property_set>
</crm_config>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: node2
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
quorum {
  provider: corosync_votequorum
  two_node: «1»
}
",
        )],
    )],
    good: &[Example::with_files(
        "A tie breaker",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
    <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
  </cluster_property_set>
</crm_config>
"#,
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  auto_tie_breaker: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    // `sbd-differs-from-cib` reports watchdog fencing beside a disk.
    if has_diskless_sbd(cluster) != Some(true) {
        return;
    }

    for conf in corosync_confs(cx) {
        let is_even = conf
            .node_votes()
            .is_some_and(|votes| votes > 0 && votes % 2 == 0);
        let is_decided = conf.quorum_device().is_some() || conf.is_on("quorum.auto_tie_breaker");
        let (Some(quorum), true, false) = (conf.section("quorum"), is_even, is_decided) else {
            continue;
        };

        let two_node = conf.value("quorum.two_node").filter(|_| conf.is_two_node());
        let finding = if let Some(entry) = two_node {
            let message = "diskless sbd does not trust `two_node`: if one node goes down, sbd resets the other";
            Finding::for_corosync_value(conf, entry, message)
        } else {
            let message = "watchdog fencing has no tie breaker: if the cluster splits in half, neither side has quorum and every node is reset";
            Finding::for_corosync_setting(
                conf.file,
                "quorum.auto_tie_breaker",
                quorum.span,
                message,
            )
        };

        // With `auto_tie_breaker`, a pair does not survive the failure of the node that wins the tie.
        let mut finding = finding.help(match (conf.members().len(), two_node) {
            (2, Some(_)) => format!("remove `two_node`, and {}", two_node_advice(cx.cluster)),
            (2, None) => two_node_advice(cx.cluster),
            _ => format!(
                "set `auto_tie_breaker: 1`, or {}",
                two_node_advice(cx.cluster)
            ),
        });
        finding = finding.edits_settings(match conf.members().len() {
            2 => &["quorum.device"],
            _ => &["quorum.device", "quorum.auto_tie_breaker"],
        });
        if let Some(setting) = cluster.option("fencing-watchdog-timeout") {
            finding = finding.related_in(
                FileId::Cib,
                setting.value.span(),
                "this enables watchdog fencing",
            );
        }
        cx.report(finding);
    }
}
