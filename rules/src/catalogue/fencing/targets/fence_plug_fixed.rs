//! `fence-plug-fixed`: a fixed plug can make a fence device miss its target

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeKind, OnOwnTarget, Target, Targets, host_name};
use cib_model::facts::{FenceAgent, Through};
use cib_model::internal::{fencing_members, node_parameter, plug_names, switched_machines};

use crate::host_lists::evidence::may_switch_host;
use crate::prelude::*;
use crate::shared::plug_conflicts::{address_help, conflict_finding};

pub(crate) const RULE: Rule = Rule {
    id: "fence-plug-fixed",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fixed plug can make a fence device miss its target",
    why: "With a fixed `plug` or `port`, a device stops the same machine for every target, whatever `pcmk_host_map` \
          says. Pacemaker also passes the target itself: as `port` up to 3.0.0, and as `plug` in 3.0.1 and later. \
          `fence_xvm` and `fence_virt` reject two such parameters, and other agents use the last, usually `plug`, \
          but often `port` on Enterprise Linux 8 and older systems. The monitor still succeeds. `fence_gce` with a \
          `zone` and without a host list is used only for the nodes in that zone.",
    remedy: "Remove the parameter, and map each node to its plug: `pcmk_host_map=\"node1:plug1;node2:plug2\"`. This \
          works in every release. For a device with one target, `cib-lint --fix --unsafe-fixes` does it.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "One plug for two nodes",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      <nvpair id="f-plug" name="plug" value="«vm1»"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A plug for each node",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:vm1;node2:vm2"/>
    </instance_attributes>
    <operations><op id="f-monitor" name="monitor" interval="60s"/></operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    spares_owner_of_plug: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    let upgraded = cx
        .upgrade
        .map(|upgrade| Cluster::new(cx.cluster.parsed(), Some(upgrade.target)));

    for device in cx.cluster.fence_devices() {
        cx.report_if(wrong_machine_finding(cx, device).or_else(|| {
            conflict_finding(
                cx,
                device,
                only_target(cx.cluster, device),
                upgraded.as_ref(),
            )
        }));
    }
}

/// Returns the node that the plug of a device without a host list names, if the fencer uses the device for no other.
fn only_target<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<&'c str> {
    let plug = configured_plug(cluster, device).filter(|plug| cluster.node(plug).is_some())?;
    let is_only = has_no_target(cluster, device)
        && (fences_only_peer(cluster, device, plug)
            || lists_other_node(cluster, device, plug) == Some(false));
    is_only.then_some(plug)
}

/// Returns the plug that a device sets, even if the fencer overrides it with the target.
fn configured_plug<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<&'c str> {
    let overridden = || {
        cluster
            .first_parameter(device, plug_names(device.agent()))
            .filter(|plug| !plug.conditional)
    };
    Some(
        cluster
            .fixed_plug(device)
            .or_else(overridden)?
            .value
            .as_str(),
    )
}

/// Returns the finding for a fixed plug that does not belong to each target.
fn wrong_machine_finding<'c>(cx: &Context<'c>, device: &FenceDevice<'c>) -> Option<Finding> {
    let cluster = cx.cluster;
    let plug = cluster.fixed_plug(device)?;
    let id = quote_value(device.id());
    let does = if plug.name == "key" {
        // This value is a key, so keep it out of the message.
        format!("uses the same {}", quote_value(plug.name))
    } else {
        format!("fences {}", quote_value(plug.value.as_str()))
    };
    if let Some(finding) = misplaced_ban_finding(cluster, device, &does) {
        return Some(finding);
    }

    let mut severity = None;
    let (message, help) = if has_several_machines(cluster, device) {
        (
            format!("{id} always {does}, no matter which node is the target"),
            if device.resource.is_of_cluster_glue() || node_parameter(device.agent()).is_some() {
                format!(
                    "remove `{}` so that the agent uses the node name",
                    plug.name
                )
            } else {
                format!(
                    "remove `{}` and map each node to its plug in `pcmk_host_map`",
                    plug.name
                )
            },
        )
    } else if has_no_target(cluster, device)
        && !fences_only_peer(cluster, device, plug.value.as_str())
    {
        let targets = match lists_other_node(cluster, device, plug.value.as_str()) {
            Some(true) => "no matter which node is the target",
            Some(false) => return None,
            None => {
                severity = Some(Severity::Warning);
                "even if the target is another node in its `zone`"
            }
        };
        (
            format!("{id} has no host list and always {does}, {targets}"),
            if plug_names(device.agent()).contains(&plug.name) {
                format!(
                    "remove `{}` and map the node to that plug in `pcmk_host_map`, which works in every release",
                    plug.name
                )
            } else {
                format!(
                    "keep `{}`, and set `pcmk_host_list` to the node it belongs to",
                    plug.name
                )
            },
        )
    } else {
        let target = contradicting_target(device, plug.value.as_str())
            .filter(|_| !plug.is_hidden() && !cx.has_broken_list(device))?;
        let node = quote_value(target.name);
        (
            format!(
                "{id} always {does}: `pcmk_host_map` has a different plug for {node}, but Pacemaker ignores it"
            ),
            format!(
                "check which plug belongs to {node}, put it in `pcmk_host_map`, and remove `{}`",
                plug.name
            ),
        )
    };
    let help = address_help(cluster, device, plug.name).unwrap_or(help);

    let mut finding = Finding::for_device(device, plug.value.span(), message).help(help);
    finding.severity = severity;
    for target in device.known_targets().iter().take(3) {
        finding = finding.related(target.span, "a target");
    }
    Some(finding)
}

/// Returns the finding for `port=node1` with a ban from `node2`. With the ban on `node1`, this pair would need no host list.
fn misplaced_ban_finding<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    does: &str,
) -> Option<Finding> {
    let (target, OnOwnTarget::Confined(location)) = cluster.on_own_target(device)? else {
        return None;
    };
    let banned = location.node.as_ref()?;
    let is_pair = fencing_members(cluster).is_some_and(|members| members.len() == 2);
    if !is_pair || !has_no_target(cluster, device) || target.is(banned.as_str()) {
        return None;
    }

    let message = format!(
        "{} always {does}, but only that node is allowed to use it: the node would power itself off",
        quote_value(device.id())
    );
    let help = format!(
        "change the node in constraint {} from {} to {}",
        quote_value(location.id()),
        quote_value(banned.as_str()),
        quote_value(target.name)
    );
    let finding = Finding::for_device(device, banned.span(), message)
        .related(target.span, "the machine it fences")
        .corrected_by(banned.span(), target.name);
    Some(finding.help(help))
}

/// Returns whether the targets of a device, from its lists or else its levels, need different plugs.
fn has_several_machines<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    let machines = switched_machines(cluster, device);
    let nodes: Vec<_> = machines.iter().map(|machine| machine.node).collect();
    let Some(first) = nodes.first() else {
        return device.fences_several();
    };
    // A node may be listed with and without its DNS domain, and the outlet of a host stops all its guests.
    let is_alias = |node: &&str| {
        host_name(node) == host_name(first)
            && (node == first || cluster.node(node).and(cluster.node(first)).is_none())
    };
    let is_one_host =
        || may_switch_host(cluster, device, first) && cluster.are_guests_of_one_host(&nodes);
    !nodes.iter().all(is_alias) && !is_one_host()
}

/// Returns the only target if `pcmk_host_map` gives it another plug than the fixed one.
fn contradicting_target<'d, 'c>(
    device: &'d FenceDevice<'c>,
    fixed: &str,
) -> Option<&'d Target<'c>> {
    let target = device.only_target()?;
    let uses_plugs = !device.known.is_some_and(FenceAgent::is_onboard)
        && node_parameter(device.agent()).is_none();
    (uses_plugs && target.plug?.replace('\\', "") != fixed).then_some(target)
}

/// Returns whether only one node of a two-node cluster may use the device, which then fences only its peer.
fn fences_only_peer(cluster: &Cluster<'_>, device: &FenceDevice<'_>, plug: &str) -> bool {
    let may: Vec<_> = cluster
        .runners(device)
        .filter(|(_, may)| *may != Some(false))
        .map(|(node, _)| node)
        .collect();
    let is_pair = fencing_members(cluster).is_some_and(|members| members.len() == 2);
    is_pair && matches!(may[..], [only] if !only.is_named(plug))
}

/// Returns whether the agent's `list` action has another node than `plug`, or `None` if that depends on an unknown zone.
///
/// `fence_gce` lists only the instances in its `zone` (`get_nodes_list` in fence-agents 4.12). The device of each node shows
/// where that node is.
fn lists_other_node<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    plug: &str,
) -> Option<bool> {
    if device.agent() != "fence_gce" || device.parameter("zone").is_none() {
        return Some(true);
    }
    // No zone helps a node that every device misses.
    if has_node_without_plug(cluster) {
        return Some(true);
    }

    let own_zones = zones(device)?;
    let mut located = BTreeSet::from([plug]);
    for other in cluster.fence_devices() {
        let machine =
            configured_plug(cluster, other).or(other.only_target().map(|target| target.name));
        if other.agent() == device.agent()
            && let Some(machine) = machine.filter(|machine| *machine != plug)
            && let Some(other_zones) = zones(other)
        {
            if !own_zones.is_disjoint(&other_zones) {
                return Some(true);
            }
            located.insert(machine);
        }
    }

    let mut nodes = cluster
        .nodes()?
        .iter()
        .filter(|node| node.kind != NodeKind::Guest);
    let are_all_located =
        cluster.node(plug).is_some() && nodes.all(|node| located.contains(&*node.name));
    are_all_located.then_some(false)
}

/// Returns whether each device has a node as its fixed plug, and a cluster node is left over.
fn has_node_without_plug(cluster: &Cluster<'_>) -> bool {
    let mut plugs = Vec::new();
    for device in cluster.fence_devices() {
        match cluster.fixed_plug(device).map(|plug| plug.value.as_str()) {
            Some(plug) if cluster.node(plug).is_some() => plugs.push(plug),
            _ => return false,
        }
    }
    let mut members = cluster.members().unwrap_or_default().into_iter();
    members.any(|node| !plugs.iter().any(|plug| node.is_named(plug)))
}

/// Returns the zones of a `fence_gce` device, if they are known.
fn zones<'c>(device: &FenceDevice<'c>) -> Option<BTreeSet<&'c str>> {
    let zone = device.parameter("zone")?;
    (!zone.is_hidden() && !zone.conditional).then(|| zone.value.as_str().split(',').collect())
}

/// Returns whether the device has no configured targets, so that the fencer queries the agent. The agent knows no node
/// names: it lists plugs, or reports the status of its fixed plug.
fn has_no_target(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    const TARGET_PARAMETERS: [&str; 3] = ["pcmk_host_list", "pcmk_host_map", "pcmk_host_check"];
    // BMCs have no plugs, and a storage switch may serve only one node.
    let has_plugs = |agent: &FenceAgent| {
        let is_storage_switch = agent.storage && agent.through != Some(Through::Disk);
        !agent.is_onboard() && !is_storage_switch && !agent.heuristic && !agent.testing
    };
    device.known.is_some_and(has_plugs)
        && device.targets == Targets::Unknown
        && cluster
            .first_parameter(device, &TARGET_PARAMETERS)
            .is_none()
        && !cluster.is_in_topology(device)
        && cluster.nodes().is_none_or(|nodes| nodes.len() > 1)
}
