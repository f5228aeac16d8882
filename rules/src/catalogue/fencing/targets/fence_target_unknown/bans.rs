//! Compares the targets of the fence devices with their bans, in a document that does not list its nodes.

use cib_model::cib::{Attr, Condition, Location};
use cib_model::cluster::FenceDevice;
use cib_model::internal::is_unknown;
use cib_model::value::Score;
use foldhash::{HashMap, HashSet};

use crate::prelude::*;

/// Reports devices for `host1` and `host2` that are banned from `node1` and `node2`. A ban for each device is meant for
/// its target, so one of the two names is wrong.
pub(super) fn targets_differ(cx: &Context<'_>) -> Option<Finding> {
    let cluster = cx.cluster;
    if may_target_node(cx) {
        return None;
    }

    let mut bans: HashMap<_, Vec<_>> = HashMap::default();
    for location in cluster.cib.locations() {
        if let (Some(resource), Some((node, Some(score)))) =
            (&location.rsc, node_and_score(location))
            && score.get().is_ok_and(Score::is_ban)
        {
            bans.entry(resource.as_str()).or_default().push(node);
        }
    }

    let mut banned_devices = Vec::new();
    for device in cluster.fence_devices() {
        if let Some(target) = device.only_target()
            && let Some([node]) = bans.get(device.id()).map(Vec::as_slice)
        {
            banned_devices.push((device, target, *node));
        }
    }

    // Devices that all avoid one node may only spare a quorum node.
    let (device, target, node) = *banned_devices.first()?;
    if banned_devices
        .iter()
        .all(|(.., other)| other.as_str() == node.as_str())
    {
        return None;
    }

    let message = format!(
        "{} is set up to fence {}, which is probably not a cluster node: the device is banned from {}, but no device fences that node",
        quote_value(device.id()),
        quote_value(target.name),
        quote_value(node.as_str())
    );
    let finding = Finding::for_device(device, target.span, message)
        .related(node.span(), "banned from this node")
        .help("use node names in host lists and bans, not hypervisor or BMC names");
    Some(finding.uncertain())
}

/// Returns the node that a constraint names, directly or as the rule `#uname eq NODE`, and its score.
fn node_and_score<'l, 'c>(
    location: &'l Location<'c>,
) -> Option<(&'l Attr<'c>, Option<&'l Attr<'c, Score>>)> {
    let [rule] = &location.rules[..] else {
        return Some((location.node.as_ref()?, location.score.as_ref()));
    };
    let [Condition::Expression(expression)] = &rule.conditions[..] else {
        return None;
    };
    if expression.attribute.as_ref()?.as_str() != "#uname"
        || expression.operation.as_ref()?.as_str() != "eq"
    {
        return None;
    }
    Some((expression.value.as_ref()?, rule.score.as_ref()))
}

/// Returns whether any target can be one of the nodes that the rest of the input names.
fn may_target_node(cx: &Context<'_>) -> bool {
    let cluster = cx.cluster;
    let mut nodes = HashSet::default();
    for location in cluster.cib.locations() {
        nodes.extend(node_and_score(location).map(|(node, _)| node.as_str().to_ascii_lowercase()));
    }

    if nodes.iter().any(|node| is_unknown(node)) {
        return true;
    }

    for conf in &cx.companions.corosync {
        for member in conf.members() {
            nodes.insert(member.label().to_ascii_lowercase());
        }
    }

    let mut targets = cluster
        .fence_devices()
        .iter()
        .flat_map(FenceDevice::known_targets);
    targets.any(|target| {
        is_unknown(target.name)
            || cluster.node(target.name).is_some()
            || nodes.contains(&target.name.to_ascii_lowercase())
    })
}
