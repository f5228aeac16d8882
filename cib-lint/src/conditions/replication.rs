//! Describes the replicas that cannot be promoted, from what their agent has recorded.

use cib_model::Cluster;
use cib_model::cib::{Attr, Location};
use cib_model::internal::{broken_replication, is_drbd_constraint, recorded_replication};
use cib_model::text::quote_value;

use super::names;

/// Returns a phrase such as "not in sync (SFAIL)", if the agent has recorded that about the replica of `id` on a node.
pub(crate) fn out_of_sync(cluster: &Cluster<'_>, id: &str, node: &str) -> Option<String> {
    broken_replication(cluster, id, node)?;
    Some(format!(
        "not in sync ({})",
        replica_state(cluster, id, node)?
    ))
}

/// Returns what the agent has recorded about the replica of `id` on a node, such as "SFAIL".
pub(crate) fn replica_state(cluster: &Cluster<'_>, id: &str, node: &str) -> Option<String> {
    let state = recorded_replication(cluster, id, node)?;
    let kind = if state.name.starts_with("master-") {
        "promotion score "
    } else {
        ""
    };
    Some(format!("{kind}{}", state.value.as_str()))
}

/// Says why the replicas of `id` on these nodes cannot take over, although they run. `None` without a node.
pub(crate) fn describe_replicas(cluster: &Cluster<'_>, id: &str, nodes: &[&str]) -> Option<String> {
    let first = nodes.first()?;
    Some(match out_of_sync(cluster, id, first) {
        Some(state) => format!("the replica on {} is {state}", quote_value(first)),
        None => format!(
            "the agent does not allow promotion on {}, probably because that replica is not in sync",
            names(nodes)
        ),
    })
}

/// Returns the constraint with which DRBD's fence handler keeps the primitive `id` from being promoted on a node.
pub(crate) fn outdating_constraint<'c>(
    cluster: &Cluster<'c>,
    id: &str,
    node: &str,
) -> Option<&'c Location<'c>> {
    let clone = cluster.outermost(cluster.resource(id)?).id();
    let node = cluster.node(node)?;
    cluster.cib.locations().find(|location| {
        let mut rules = location.rules.iter();
        is_drbd_constraint(location.id())
            && location.rsc.as_ref().map(Attr::as_str) == Some(clone)
            && rules.any(|rule| cluster.rule_holds_on(rule, node) == Some(true))
    })
}
