//! Compares the fencing of each node before and after a change.

use std::collections::BTreeSet;

use cib_model::internal::{SortedGroups, cannot_join};
use cib_model::text::{quote_value, truncated_list};
use cib_model::{Cluster, facts};
use cib_rules::internal::absent_node_advice;
use foldhash::HashMap;

use super::{Consequence, Kind, MAX_NAMES};
use crate::fencing::{Coverage, Device, FencedNode, FencingReport};
use crate::linter::core_checks::changes::{Decline, VerdictChanges, WorseNode};
use crate::linter::core_checks::verdict::NodeVerdict;
use crate::text::phrases::short_list;

/// Describes the nodes whose fencing is worse. Those with the same fate share a line.
pub(super) fn worse_nodes(nodes: &[WorseNode<'_>]) -> Vec<Consequence> {
    let mut groups = SortedGroups::default();
    for node in nodes {
        let (kind, predicate) = match node.decline {
            Decline::Broken if node.old.is_some() => (Kind::FencingLost, "can no longer be fenced"),
            Decline::LastDeviceLost => (Kind::FencingLost, node.decline.predicate()),
            Decline::Broken | Decline::Disputed => (Kind::NodeAtRisk, node.decline.predicate()),
        };
        groups.push((kind, predicate), node.new);
    }

    let describe = |((kind, predicate), verdicts): (_, Vec<&NodeVerdict>)| {
        let names: Vec<_> = verdicts.iter().map(|it| it.node.clone()).collect();
        let rules: BTreeSet<_> = verdicts.iter().flat_map(|it| &it.rules).copied().collect();
        let message = format!("{} {predicate}", short_list(&names, MAX_NAMES));
        Consequence {
            rules: rules.into_iter().collect(),
            ..Consequence::new(kind, message).about(names)
        }
    };
    groups.into_iter().map(describe).collect()
}

/// Advises to remove a node that cannot join, if it is among those without a device. It needs none, but its entry must go first.
pub(super) fn advice_for_leftover(old: &Cluster<'_>, new: &FencingReport) -> Option<String> {
    let leftover = new.gaps().find(|node| cannot_join(old, &node.name))?;
    Some(absent_node_advice(old, &leftover.name).into_string())
}

/// Describes the nodes that could not be fenced, and now can.
pub(super) fn repaired_nodes(changes: &VerdictChanges<'_>) -> Option<Consequence> {
    let names: Vec<_> = changes.repaired().map(|node| node.node.clone()).collect();
    let message = format!("{} can now be fenced", short_list(&names, MAX_NAMES));
    (!names.is_empty()).then(|| Consequence::new(Kind::FencingLost, message).about(names))
}

/// Returns a warning about the nodes whose fencing the new files no longer show.
pub(crate) fn describe_unknown(names: &[String]) -> Option<String> {
    let list = short_list(names, MAX_NAMES);
    (!names.is_empty())
        .then(|| format!("caution: after this change, the files do not show the fencing of {list}"))
}

/// Describes the nodes that can still be fenced, but lose a fencing level, a second device or SBD.
pub(super) fn lost_fallbacks(old: &FencingReport, new: &FencingReport) -> Vec<Consequence> {
    let old_nodes: HashMap<_, _> = old.nodes.iter().map(|node| (&node.name, node)).collect();
    let mut groups: Vec<(BTreeSet<&str>, Vec<String>)> = Vec::new();
    for node in new.nodes.iter().filter(|node| !node.coverage.is_gap()) {
        let Some(old_node) = old_nodes
            .get(&node.name)
            .filter(|node| !node.coverage.is_gap())
        else {
            continue;
        };
        let [before, after] = [*old_node, node].map(alternatives);
        let loses_sbd = has_sbd(&before) && !has_sbd(&after);
        // `worse_nodes` reports a node that is left with nothing.
        if after.is_empty() || (count_distinct(&after) >= count_distinct(&before) && !loses_sbd) {
            continue;
        }

        let lost = &device_names(&before) - &device_names(&after);
        match groups.iter_mut().find(|(known, _)| *known == lost) {
            Some((_, nodes)) => nodes.push(node.name.clone()),
            None => groups.push((lost, vec![node.name.clone()])),
        }
    }

    let mut all = Vec::new();
    for (lost, nodes) in groups {
        let mut message = format!(
            "the fencing of {} loses a fallback",
            truncated_list(nodes.iter().map(|node| quote_value(node)), MAX_NAMES)
        );
        if !lost.is_empty() {
            message.push_str(": Pacemaker no longer tries ");
            message.push_str(&truncated_list(
                lost.into_iter().map(quote_value),
                MAX_NAMES,
            ));
        }
        all.push(Consequence::new(Kind::FallbackLost, message).about(nodes));
    }
    all
}

/// Returns whether none of the nodes that are online in `cluster` can fence a node.
pub(super) fn is_unfenceable(name: &str, report: &FencingReport, cluster: &Cluster<'_>) -> bool {
    let Some(node) = report.nodes.iter().find(|node| node.name == name) else {
        return false;
    };
    let statuses = cluster.node_statuses();
    if node.coverage != Coverage::Covered || statuses.is_empty() {
        return node.coverage.is_gap();
    }

    let is_online = |name: &String| {
        statuses.iter().any(|status| {
            status.name.eq_ignore_ascii_case(name) && status.state.is_online() == Some(true)
        })
    };
    let is_available = |device: &Device| {
        device.is_watchdog
            || device.runs_on.iter().chain(&device.may_run_on).any(is_online)
            // An online node fences itself as a last resort.
            || (device.runs_on_target != Some(false) && is_online(&node.name))
    };
    !alternatives(node)
        .iter()
        .any(|devices| devices.iter().all(is_available))
}

/// Returns the sets of devices that may each fence a node alone: its levels, or else its single devices.
fn alternatives(node: &FencedNode) -> Vec<&[Device]> {
    let mut all = Vec::new();
    for way in node.ways.iter().filter(|way| way.works != Some(false)) {
        if way.level.is_some() {
            all.push(&way.devices[..]);
        } else {
            let usable = way
                .devices
                .iter()
                .filter(|device| device.usable != Some(false));
            all.extend(usable.map(std::slice::from_ref));
        }
    }
    all.retain(|devices| devices.iter().any(stops_node));
    all
}

/// Returns false for a device such as `fence_kdump`, which only confirms or checks something.
fn stops_node(device: &Device) -> bool {
    let agent = device.agent.as_deref().and_then(facts::fence_agent);
    !agent.is_some_and(|agent| agent.heuristic)
}

/// Counts the alternatives. Two that use the same agents and hosts fail together, and count as one.
fn count_distinct(alternatives: &[&[Device]]) -> usize {
    let mut distinct = BTreeSet::new();
    for devices in alternatives {
        let routes = devices
            .iter()
            .map(|device| (&device.agent, &device.endpoint));
        distinct.insert(routes.collect::<BTreeSet<_>>());
    }
    distinct.len()
}

fn has_sbd(alternatives: &[&[Device]]) -> bool {
    alternatives.iter().copied().flatten().any(|device| {
        device.is_watchdog || matches!(device.agent.as_deref(), Some("fence_sbd" | "external/sbd"))
    })
}

fn device_names<'r>(alternatives: &[&'r [Device]]) -> BTreeSet<&'r str> {
    alternatives
        .iter()
        .copied()
        .flatten()
        .map(|device| device.name.as_str())
        .collect()
}
