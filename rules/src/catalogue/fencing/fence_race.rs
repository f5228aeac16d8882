//! `fence-race`: two nodes can fence each other at once in a split

use cib_model::{Change, Duration, FenceDevice, NodeFencing, Values};

use crate::corosync::race_of_two;
use crate::finding::{Finding, Subject, shown};
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "fence-race",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two nodes can fence each other at the same time in a split",
    why: "When the two nodes lose contact, both are alive, and each fences the other at once. Without a delay, \
          both nodes go down, and the service with them. A node that starts again finds the same split and \
          fences again.",
    remedy: "Set `pcmk_delay_base` on the device that fences the more important node, `pcmk_delay_max` on a \
          device that fences both, or the cluster option `priority-fencing-delay`. With a quorum device, no \
          delay is needed: pass corosync.conf too, and this rule finds nothing.",
    references: &[sources::FENCING, sources::VOTEQUORUM],
    bad: &[Example::new(
        "One device for both nodes, without a delay",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="«f»" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A random delay of up to 15 seconds",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="15s"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(fencing) = race_of_two(cx) else {
        return;
    };
    let [one, other] = fencing.each_ref().map(|fencing| &fencing.node);
    let [of_one, of_other] = fencing.each_ref().map(NodeFencing::tried_first);
    let (Some(of_one), Some(of_other)) = (of_one, of_other) else {
        return;
    };
    let (Some(first), Some(second)) = (of_one.first(), of_other.first()) else {
        return;
    };
    for shot in of_one.iter().chain(&of_other) {
        let waits = shot.delay.is_none_or(|(_, most)| most > Duration::ZERO);
        let known = shot.device.and_then(|device| device.known);
        // `fence-delay-unreadable` reports a delay that Pacemaker cannot parse.
        let is_meant = shot
            .device
            .is_some_and(|device| cluster.has_unread_delay(device));
        if waits || is_meant || shot.is_watchdog || known.is_some_and(|agent| agent.storage) {
            return;
        }
    }
    let message = format!(
        "the nodes {} and {} fence each other at once in a split: no fence device has a delay",
        shown(&one.name),
        shown(&other.name)
    );
    let mut finding = Finding::new(Subject::new("cluster", ""), first.device.map_or(first.span, FenceDevice::span), message)
        .label(format!("fences {} without a delay", shown(&one.name)))
        .help("set `pcmk_delay_base` on the device that fences the more important node, or set `priority-fencing-delay`");
    if second.name != first.name {
        let parameters = Values::Parameters(first.name.to_owned());
        finding = finding.change(Change::set(parameters, "pcmk_delay_base", "5s"));
        finding = finding.related(
            second.device.map_or(second.span, FenceDevice::span),
            format!("fences {} without a delay", shown(&other.name)),
        );
    }
    cx.report(finding);
}
