//! `fence-device-unusable`: no node is allowed to use a fence device

use cib_model::{Cluster, ClusterNode, FenceDevice, NodeKind, Score, Targets};

use crate::finding::{Finding, shown};
use crate::rule::{Area, Category, Context, Example, Rule, Severity};
use crate::sources;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-unusable",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "No node is allowed to use a fence device",
    why: "A node can use a fence device only if the score of the device for this node is not negative, even if \
          the device runs elsewhere. A device without such a node cannot fence, and its targets may stay \
          without fencing.",
    remedy: "Remove a ban: at least one node other than the target must be able to use the device. With \
          `symmetric-cluster=false`, allow the device on a node with a score of 0 or more.",
    references: &[sources::FENCING, sources::CONSTRAINTS],
    bad: &[Example::new(
        "`fence-node1` is banned from both nodes",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="«fence-node1»" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="ban-1" rsc="fence-node1" node="node1" score="-INFINITY"/>
    <rsc_location id="ban-2" rsc="fence-node1" node="node2" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`fence-node1` is banned only from its target",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence-node1" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-node1-params">
        <nvpair id="fence-node1-pcmk_host_list" name="pcmk_host_list" value="node1"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="ban-1" rsc="fence-node1" node="node1" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if !cluster.knows_constraints() {
        return;
    }
    for device in cluster.fence_devices() {
        let members = cluster.telling_members(&device.resource);
        let placement = |node: &&ClusterNode<'_>| cluster.placement(&device.resource, node);
        let nowhere = members
            .iter()
            .all(|node| placement(node).is_allowed() == Some(false));
        if !nowhere || members.is_empty() || waits_for_members(cluster, device) {
            continue;
        }
        let placements: Vec<_> = members.iter().map(placement).collect();
        let id = shown(device.id());
        let mut finding = Finding::of_device(
            device,
            device.span(),
            format!("the fence device {id} cannot fence: no node is allowed to use it"),
        )
        .help(format!(
            "remove a ban of {id}, or add a location constraint with a score of 0 or more"
        ));
        for reason in placements.iter().flat_map(|placement| &placement.reasons) {
            if reason.score < Some(Score::ZERO) {
                finding = finding.related(reason.location.place.tag, "excludes a node");
            }
        }
        if cluster.is_symmetric() == Some(false)
            && let Some(option) = cluster.option("symmetric-cluster")
        {
            finding = finding.related(
                option.value.span(),
                "resources run only where a constraint allows them",
            );
        }
        cx.report(finding);
    }
}

/// Whether the device is only for the single member of the cluster, from which it must be banned: the next member can use
/// it. Remote nodes cannot use it, and need it now.
fn waits_for_members(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    let members = cluster.members().unwrap_or_default();
    let [only] = members[..] else {
        return false;
    };
    match &device.targets {
        Targets::Known(targets) => targets.iter().all(|target| only.is_named(target.name)),
        Targets::Any => {
            let mut nodes = cluster.nodes().unwrap_or_default().iter();
            !nodes.any(|node| node.kind == NodeKind::Remote)
        }
        Targets::Unknown => true,
    }
}
