//! `fence-delay-in-larger-cluster`: fencing is delayed in a cluster of more than two nodes

use cib_model::cluster::NoQuorumPolicy;
use cib_model::internal::voting_members;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-delay-in-larger-cluster",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Fencing is delayed in a cluster of more than two nodes",
    why: "A delay decides which of two nodes survives when they fence each other. With three or more nodes, \
          only the partition with quorum fences, and the delay only slows down every recovery.",
    remedy: "Remove `pcmk_delay_base` and `pcmk_delay_max` from the device. `cib-lint --fix --unsafe-fixes` \
          does that; the device then fences without a delay.",
    references: &[references::FENCING, references::VOTEQUORUM],
    bad: &[Example::new(
        "A random delay with three nodes",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2 node3"/>
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="«15s»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Three nodes without a delay",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2 node3"/>
        <nvpair id="f-pcmk_delay_max" name="pcmk_delay_max" value="0"/>
      </instance_attributes>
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
    let voters = cluster.members().and(voting_members(cluster));
    let count = voters.map_or(0, |voters| voters.len());
    // If the cluster ignores quorum, any two partitions can fence each other.
    let ignores = cluster
        .no_quorum_policy()
        .is_some_and(|(policy, _)| policy == NoQuorumPolicy::Ignore);
    if count <= 2 || ignores || cluster.fencing_enabled() != Some(true) {
        return;
    }

    for device in cluster.fence_devices() {
        let Some((setting, delay)) = cluster.longest_delay(device) else {
            continue;
        };

        let message = format!(
            "{} delays fencing by up to {delay}, which only slows down recovery in a cluster of {count} nodes",
            quote_value(device.id())
        );
        cx.report(
            Finding::for_device(device, setting.value.span(), message)
                .help(format!("remove `{}`", setting.name))
                .fix_by_removing(cluster, setting.pair, Safety::Unsafe),
        );
    }
}
