//! `fence-device-unusable`: no node is allowed to use a fence device

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, FenceDevice, NodeKind, Targets};
use cib_model::value::Score;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-unusable",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "No node is allowed to use a fence device",
    why: "A node can use a fence device only if the score of the device for this node is not negative, even if \
          the device runs elsewhere. A device without such a node cannot fence. This is only a warning if \
          other devices can fence every node. In rules, only permanent node attributes count: the fencer does \
          not see those that agents such as `ping` set.",
    remedy: "Remove a ban: at least one node other than the target must be able to use the device. With \
          `symmetric-cluster=false`, allow the device on a node with a score of 0 or more.",
    references: &[references::FENCING, references::CONSTRAINTS],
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

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        if !is_banned_everywhere(cluster, device) {
            continue;
        }

        let members = cluster.representative_nodes(&device.resource);
        let placement = |node: &&ClusterNode<'_>| cluster.placement(&device.resource, node);
        let placements: Vec<_> = members.iter().map(placement).collect();
        let id = quote_value(device.id());
        let mut finding = Finding::for_device(
            device,
            device.span(),
            format!("the fence device {id} cannot fence: no node is allowed to use it"),
        )
        .help(format!(
            "remove a ban of {id}, or add a location constraint with a score of 0 or more"
        ));

        for reason in placements.iter().flat_map(|placement| &placement.reasons) {
            if reason.score < Some(Score::ZERO) {
                let place = reason.location.place;
                finding = finding
                    .related(place.tag, "excludes a node")
                    .corrected_by(place.whole, "");
            }
        }

        if cluster.is_symmetric() == Some(false)
            && let Some(option) = cluster.option("symmetric-cluster")
        {
            finding = finding
                .related(
                    option.value.span(),
                    "resources run only where a constraint allows them",
                )
                .corrected_by(option.value.span(), "true");
        }
        // Only a warning if the other devices can still fence every node.
        if !cx.has_unfenceable_node() && cluster.knows_fence_devices() && cluster.knows_options() {
            finding = finding.severity(Severity::Warning);
        }
        cx.report(finding);
    }
}

/// Returns whether no node can use the device, and it is not intended for a node that joins later.
fn is_banned_everywhere<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let mut runners = cluster.runners(device).peekable();
    // No further constraint can undo a ban, but one can opt the device in.
    (cluster.knows_constraints() || cluster.is_symmetric() != Some(false))
        && runners.peek().is_some()
        && runners.all(|(_, may)| may == Some(false))
        && !is_for_future_members(cluster, device)
}

/// Returns whether the device targets only the single member of the cluster. It must be banned from that node, and the
/// next member to join can use it. Remote nodes cannot run the device, but need fencing now.
fn is_for_future_members(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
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
