//! `watchdog-fencing-of-two-nodes`: a two-node cluster relies on watchdog fencing alone

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::two_node_advice;

pub(crate) const RULE: Rule = Rule {
    id: "watchdog-fencing-of-two-nodes",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A two-node cluster relies on watchdog fencing alone",
    why: "SBD without a disk relies on quorum: a node without quorum stops itself, and after the \
          timeout the others assume that it is down. Two nodes have no majority, so sbd resets \
          the survivor too, even with `two_node`. This is safe only if a quorum device or \
          `auto_tie_breaker` in corosync.conf decides which node keeps quorum.",
    remedy: "Add a quorum device (qdevice), a third node or an SBD disk. If corosync.conf \
          already has a quorum device or `auto_tie_breaker`, allow this finding.",
    references: &[references::VOTEQUORUM, "https://manpages.debian.org/sbd.8"],
    bad: &[Example::new(
        "No fence device",
        r#"<configuration>
  <nodes>
    <node id="1" uname="node1"/>
    <node id="2" uname="node2"/>
  </nodes>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-have-watchdog" name="have-watchdog" value="true"/>
      <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
      <nvpair id="opt-stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="«10s»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Three nodes",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="have-watchdog" name="have-watchdog" value="true"/>
      <nvpair id="stonith-watchdog-timeout" name="stonith-watchdog-timeout" value="10s"/>
    </cluster_property_set>
  </crm_config>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources/>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some((_, setting)) = cluster.watchdog_timeout() else {
        return;
    };

    let alone = cluster.has_watchdog_fencing() && cluster.knows_fence_devices();
    let Some([one, other]) = cluster.two_members().filter(|_| alone) else {
        return;
    };

    let mut devices = cluster.fence_devices().iter();
    let has_device = devices.any(|device| device.agent() != "fence_watchdog");
    if has_device || setting.conditional || cluster.fencing_enabled() != Some(true) {
        return;
    }
    if corosync_confs(cx)
        .iter()
        .any(|conf| conf.quorum_device().is_some())
    {
        return;
    }

    let message = format!(
        "{} and {} rely on watchdog fencing alone: without a quorum device, sbd resets the surviving node too",
        quote_value(&one.name),
        quote_value(&other.name)
    );
    cx.report(
        Finding::for_option(&setting, message)
            .help(Help::conditional(format!("unless corosync.conf has a quorum device or `auto_tie_breaker`, add an SBD disk, or {}", two_node_advice(cluster))))
            .edits_settings(&["quorum.device"]),
    );
}
