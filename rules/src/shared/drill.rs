//! Helpers for the rules that simulate failures.

use std::sync::Arc;

use cib_model::cluster::{ClusterResource, NodeKind};
use cib_model::drill::{Drill, Event, Harm, HarmKind, InstanceRole, NotKnown, Placement};
use cib_model::internal::{Budget, StableSort as _};
use cib_model::text::quote_value;
use cib_model::{Cluster, facts};

use crate::context::Context;

/// Returns whether the cluster has too many nodes and primitives to simulate this many events.
pub(crate) fn is_too_large(cx: &Context<'_>, events: usize) -> bool {
    if cx.drills_all || Budget::admits_rule(cx.cluster, events) {
        return false;
    }
    log::debug!("limit: without --drill, rules simulate only within the budget of the report");
    true
}

/// Returns the failure simulator, or records why the rule cannot simulate its number of events. Call it once the
/// configuration is suspect.
///
/// Also returns `None` if missing fencing prevents all starts, since no constraint is at fault then.
pub(crate) fn drill<'c>(cx: &mut Context<'c>, events: usize) -> Option<Arc<Drill<'c, 'c>>> {
    let drill = simulator(cx, events)?;
    if let Err(unknown) = drill.placement_after(&Event::Now) {
        skip_unknown(cx, unknown);
    }
    Some(drill)
}

/// Like [`drill`], but leaves it to the caller to record a first placement that is not known.
pub(crate) fn simulator<'c>(cx: &mut Context<'c>, events: usize) -> Option<Arc<Drill<'c, 'c>>> {
    let cluster = cx.cluster;
    if cluster.lacks_fencing() {
        return None;
    }
    if cluster.members().is_none() {
        cx.skip(
            "the nodes are not listed",
            "check the output of `cibadmin --query`",
        );
        return None;
    }
    if is_too_large(cx, events) {
        cx.skip_at_limit(
            "the cluster is too large to simulate failures by default",
            "use `cib-lint --drill`",
        );
        return None;
    }
    Some(cx.drill())
}

/// Returns the number of events for a cold start and the failure of each cluster node.
pub(crate) fn count_node_events(cluster: &Cluster<'_>) -> usize {
    1 + cluster.members().map_or(0, |members| members.len())
}

/// Records that the rule gives up, because a placement is not known.
pub(crate) fn skip_unknown(cx: &mut Context<'_>, unknown: NotKnown<'_>) {
    let help = if unknown.never_settles() {
        "end the loop, and check again"
    } else {
        "simulate the failures with `crm_simulate`"
    };
    cx.skip(unknown.reason, help);
}

/// Like [`skip_unknown`], for the placement after an event. The simulator's reason for a guest or remote node advises
/// another event, which only the user of `cib-lint drill` can choose.
fn skip_event(cx: &mut Context<'_>, event: &Event<'_>, unknown: NotKnown<'_>) {
    if let Event::NodeFails(name) | Event::NodeReturns(name) = event
        && cx
            .cluster
            .node(name)
            .is_none_or(|node| node.kind != NodeKind::Member)
    {
        let reason = format!("{} is a guest or remote node", quote_value(name));
        return cx.skip(reason, "check this with `crm_simulate`");
    }
    skip_unknown(cx, unknown);
}

/// Returns whether `is_true` applies after `event` with each alternative to the assumed promotion scores.
pub(crate) fn is_true_for_all_scores<'c>(
    drill: &Drill<'c, '_>,
    event: &Event<'c>,
    is_true: impl Fn(&Placement<'c>) -> bool,
) -> bool {
    drill
        .simulate(event)
        .otherwise
        .iter()
        .all(|it| is_true(&it.after))
}

/// Returns the placement after `event` with the assumed promotion scores, or records why it is not known.
pub(crate) fn placement_after<'c>(
    cx: &mut Context<'c>,
    drill: &Drill<'c, '_>,
    event: &Event<'c>,
) -> Option<Placement<'c>> {
    drill
        .placement_after(event)
        .map_err(|unknown| skip_event(cx, event, unknown))
        .ok()
}

/// Returns the nodes and roles of a primitive's running instances, promoted ones first. In a bundle, the node is the
/// host of the container.
pub(crate) fn running_instances<'c>(
    placement: &Placement<'c>,
    resource: &str,
) -> Vec<(&'c str, InstanceRole)> {
    let instances = placement
        .instances
        .iter()
        .filter(|it| it.resource == resource);
    let mut nodes: Vec<_> = instances
        .filter_map(|it| Some((it.host.or(it.node)?, it.role)))
        .collect();
    nodes.stable_sort_by_key(|(_, role)| std::cmp::Reverse(*role));
    nodes
}

/// Returns the harms of one kind that an event does whatever the promotion scores are, with their causes.
pub(crate) fn harms<'c>(
    cx: &mut Context<'c>,
    drill: &Drill<'c, '_>,
    event: &Event<'c>,
    kind: HarmKind,
) -> Vec<Harm<'c>> {
    let mut harms = drill
        .certain_harms(event, kind)
        .map_err(|unknown| skip_event(cx, event, unknown))
        .unwrap_or_default();
    drill.find_causes(None, event, &mut harms);
    harms
}

/// Returns the failure of a primitive where it runs, or where it is promoted.
pub(crate) fn failure_of<'c>(placement: &Placement<'c>, resource: &str) -> Option<Event<'c>> {
    let instances = placement
        .instances
        .iter()
        .filter(|it| it.resource == resource);
    let failing = instances.min_by_key(|it| std::cmp::Reverse(it.role))?;
    Some(Event::ResourceFails {
        resource: failing.resource,
        instance: failing.instance,
        node: failing.node?,
    })
}

/// Describes an event for the start of a message, such as ``if `db` fails``.
pub(crate) fn condition(event: &Event<'_>) -> String {
    match event {
        Event::NodeFails(name) | Event::ResourceFails { resource: name, .. } => {
            format!("if {} fails", quote_value(name))
        }
        _ => "at a cold start".to_owned(),
    }
}

/// Returns whether the resource is a service that users need. A resource that only provides a device, mount or address
/// may exist just for the accessory.
pub(crate) fn is_user_service<'c>(cluster: &Cluster<'c>, resource: &ClusterResource<'c>) -> bool {
    let Some(primitive) = cluster.resolved(resource) else {
        return false;
    };
    let name = primitive.agent_name();
    let gives = facts::agent_needs(&name).map_or(&[][..], |needs| needs.gives);
    let is_plumbing = gives
        .iter()
        .any(|it| matches!(it.source.thing.name, "mount" | "device" | "address"));
    !is_plumbing && !facts::is_accessory(&name)
}
