//! `fence-device-unusable`: a fence device is not allowed on any node

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, FenceDevice, NodeKind, Targets};
use cib_model::internal::{has_one_machine, switched_machines};
use cib_model::value::Score;

use crate::prelude::*;
use crate::shared::device_access::Exclusions;

pub(crate) const RULE: Rule = Rule {
    id: "fence-device-unusable",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device is not allowed on any node",
    why: "A node can use a fence device only if the score of the device for this node is not negative, even if \
          the device runs elsewhere. A device without such a node cannot fence. This is only a warning if \
          other devices can fence every node. In rules, only permanent node attributes count: the fencer does \
          not see those that agents such as `ping` set.",
    remedy: "Remove the bans of the device, except the one on its target. No other score outweighs a ban. With \
          `symmetric-cluster=false`, allow the device on the other nodes with a score of 0 or more.",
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

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::DeviceFails)
};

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
            format!("{id} is not allowed on any node, so it cannot be used for fencing"),
        );
        finding = advise(cluster, device, finding);

        // One constraint can exclude several nodes.
        let mut labelled = BTreeSet::new();
        for reason in placements.iter().flat_map(|placement| &placement.reasons) {
            if reason.score < Some(Score::ZERO) && labelled.insert(reason.location.place.tag) {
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

/// Names the bans to remove, or the nodes to allow. The ban on the target of the device is right, and stays.
fn advise<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>, finding: Finding) -> Finding {
    let id = quote_value(device.id());
    let target = match switched_machines(cluster, device)[..] {
        [ref only] => Some(only.node),
        _ => cluster.on_own_target(device).map(|(target, _)| target.name),
    };

    // A BMC without a host list switches one machine, and the document does not show which.
    let is_guess = target.is_none() && has_one_machine(cluster, device);
    let Some(exclusions) = Exclusions::find(cluster, device, target).filter(|_| !is_guess) else {
        return finding.help(if cluster.is_symmetric() == Some(false) {
            format!("allow {id} with a score of 0 on every node except the one it fences")
        } else {
            format!("remove the bans on {id}, but keep it banned from the node it fences")
        });
    };

    // After a change to opt-in, all devices have this problem. With the same help, the report shows it once.
    let finding = finding.help(if target.is_some() && !exclusions.has_bans() {
        format!("allow {id} with a score of 0 on every node except the one it fences")
    } else {
        exclusions.help()
    });
    exclusions
        .changes()
        .into_iter()
        .fold(finding, Finding::change)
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
