//! `fence-board-shared`: a BMC is not limited to fencing its own node

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, Endpoint, FenceDevice, Targets, host_name};
use cib_model::facts::{FenceAction, FenceAgent};
use cib_model::internal::switched_machines;
use cib_model::internal::{SELECTORS, selectors};
use foldhash::{HashMap, HashMapExt as _, HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-board-shared",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A BMC is not limited to fencing its own node",
    why: "A BMC (IPMI, iLO, DRAC, ...) switches only the machine that contains it, whichever node \
          must be fenced. Pacemaker uses a device without a target list for every node, because the BMC \
          reports a status for any name. If several nodes depend on one BMC, fencing stops the wrong machine \
          and reports success: the failed node keeps running while its resources start elsewhere.",
    remedy: "Create one fence device per node, with the address of its own BMC and only this node in \
          `pcmk_host_list`.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "Two targets",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="«192.168.1.1»"/>
      <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "One node, with and without its DNS domain",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-list" name="pcmk_host_list" value="node1 node1.example.com"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Fencing, FencingEffect::FalseSuccess)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    if cluster.nodes().is_some_and(|nodes| nodes.len() < 2) {
        return;
    }

    let mut seen: HashMap<_, Vec<(Endpoint<'_>, &str, &str)>> =
        HashMap::with_capacity(cluster.fence_devices().len());
    for device in cluster.fence_devices() {
        if !switches_one_machine(device) {
            continue;
        }
        let Some(endpoint) = cluster.endpoint(device) else {
            continue;
        };

        let targets = distinct_targets(cluster, device);
        let target = match targets[..] {
            [target] => target,
            // This is the BMC of a host, which stops all its guests.
            [first, ..] if cluster.are_guests_of_one_host(&targets) => {
                if stops_whole_cluster(cluster, device, &targets) {
                    cx.report(whole_cluster_finding(device, &endpoint));
                }
                first
            }
            _ => {
                report_multiple_targets(cx, device, &endpoint, targets.len());
                continue;
            }
        };
        // Nearly every BMC is used by one device, so reserve one entry.
        let seen = seen.entry((endpoint.host.clone(), selectors(device)));
        let seen = seen.or_insert_with(|| Vec::with_capacity(1));
        let taken = seen.iter().find(|(other, taken, _)| {
            other.is_same_as(&endpoint)
                && host_name(taken) != host_name(target)
                && (!cluster.are_guests_of_one_host(&[taken, target])
                    || stops_whole_cluster(cluster, device, &[taken, target]))
        });
        if let Some((other, taken, other_device)) = taken {
            let message = format!(
                "{} and {} use the same BMC ({}), but a BMC controls only one machine",
                quote_value(taken),
                quote_value(target),
                quote_value(&endpoint.host)
            );
            cx.report(
                Finding::for_device(device, endpoint.span(), message)
                    .affects_all("primitive", [other_device, device.id()])
                    .related(other.span(), format!("used for {}", quote_value(taken)))
                    .help(format!(
                        "check which node this BMC belongs to, and correct {} on the other node's fence device", quote_value(endpoint.setting.name)
                    )),
            );
        }
        let is_known = |(other, taken, _): &(Endpoint<'_>, &str, &str)| {
            other.is_same_as(&endpoint) && *taken == target
        };
        if !seen.iter().any(is_known) {
            seen.push((endpoint, target, device.id()));
        }
    }
}

/// Returns whether these guests of one host are all cluster nodes, and Pacemaker may try the BMC first for one of them.
/// The BMC of that host would then leave no survivor.
fn stops_whole_cluster<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    guests: &[&str],
) -> bool {
    let Some(members) = cluster.members().filter(|members| members.len() > 1) else {
        return false;
    };
    let is_guest = |node: &&ClusterNode<'_>| guests.iter().any(|guest| node.is_named(guest));
    let is_tried_first = |node: &&ClusterNode<'c>| {
        let steps = cluster.fencing_of(node).steps;
        let first = steps.iter().take(1).flat_map(|step| &step.devices);
        first
            .into_iter()
            .any(|tried| tried.name == device.id() && tried.is_usable() != Some(false))
    };
    members.iter().all(is_guest) && members.iter().any(is_tried_first)
}

fn whole_cluster_finding(device: &FenceDevice<'_>, endpoint: &Endpoint<'_>) -> Finding {
    let id = quote_value(device.id());
    let message = format!(
        "{id} can be tried first, but its BMC powers off either the hypervisor of all nodes or the wrong machine"
    );
    Finding::for_device(device, endpoint.span(), message).help(format!(
        "if the BMC belongs to the hypervisor, remove {id} and any fencing level for it, because it would leave no node running; \
         otherwise create one fence device per node"
    ))
}

/// Reports a device that is used for more than one machine.
fn report_multiple_targets<'c>(
    cx: &mut Context<'c>,
    device: &FenceDevice<'c>,
    endpoint: &Endpoint<'_>,
    machines: usize,
) {
    let extent = if machines > 1 || device.targets == Targets::Any {
        "is used for several nodes"
    } else if matches_any_node(cx.cluster, device) {
        if let Some(finding) = selected_by_ban(cx.cluster, device, endpoint) {
            return cx.report(finding);
        }
        "has no host list, so it is used for every node"
    } else {
        return;
    };
    let message = format!(
        "{} {extent}, but its BMC controls only one machine",
        quote_value(device.id())
    );
    let ignores_list =
        device.targets == Targets::Any && device.parameter("pcmk_host_check").is_some();
    let help = if ignores_list {
        "remove `pcmk_host_check`, and list only the BMC's own node in `pcmk_host_list`"
    } else {
        "create one fence device per node, each with only its own node in `pcmk_host_list`"
    };
    cx.report(Finding::for_device(device, endpoint.span(), message).help(help));
}

/// Reports a device that only one of two nodes may use, and so uses against the other.
fn selected_by_ban<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    endpoint: &Endpoint<'_>,
) -> Option<Finding> {
    let nodes = cluster.nodes().filter(|nodes| nodes.len() == 2)?;
    let target = nodes
        .iter()
        .find(|node| cluster.may_use(device, node) == Some(false))?;
    let (id, node) = (quote_value(device.id()), quote_value(&target.name));
    let message = format!(
        "{id} has no host list: only its ban from {node} determines which node it is used to fence"
    );
    Some(
        Finding::for_device(device, endpoint.span(), message)
            .severity(Severity::Warning)
            .help(format!(
                "on {id}, set `pcmk_host_list` to {node} if the BMC belongs to that node"
            )),
    )
}

/// Returns whether the agent controls only the machine that contains the BMC. An agent with a `list` action manages
/// several.
fn switches_one_machine(device: &FenceDevice<'_>) -> bool {
    let lists = !device.lacks(FenceAction::List);
    let is_board = |agent: &FenceAgent| agent.is_onboard() && (!lists || agent.targets.is_some());
    // With `pcmk_host_argument=ipport`, the host map selects a BMC for each target.
    let argument = device.parameter("pcmk_host_argument");
    let is_selected = argument.is_some_and(|argument| SELECTORS.contains(&argument.value.as_str()));
    device.known.is_some_and(is_board) && !is_selected
}

/// Returns the targets of a device, one per machine: many users list a node with and without its DNS domain.
fn distinct_targets<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Vec<&'c str> {
    let mut hosts = HashSet::new();
    let mut targets = Vec::new();
    for machine in switched_machines(cluster, device) {
        let is_node = cluster.nodes().is_none() || cluster.node(machine.node).is_some();
        if is_node && hosts.insert(host_name(machine.node)) {
            targets.push(machine.node);
        }
    }
    targets
}

/// Returns whether the fencer selects the device by its `status` action, which a BMC answers for any node name.
fn matches_any_node(cluster: &Cluster<'_>, device: &FenceDevice<'_>) -> bool {
    const TARGET_PARAMETERS: [&str; 3] = ["pcmk_host_list", "pcmk_host_map", "pcmk_host_check"];
    device.targets == Targets::Unknown
        && device.agent().starts_with("fence_")
        && cluster
            .first_parameter(device, &TARGET_PARAMETERS)
            .is_none()
        && !cluster.is_in_topology(device)
}
