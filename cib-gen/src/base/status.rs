//! Finds what `cibadmin --replace` could lose, because it overwrites the status section too.

use cib_model::cluster::{NodeKind, NodeStatus};
use cib_model::value::DateTime;
use cib_model::{Cib, Cluster};

use crate::diagnostic::note::Note;

/// Whether the status section has, or can get, something that the nodes do not report again at once.
///
/// With an empty status, Pacemaker revokes all tickets, fences stopped nodes as unseen, and lacks a dampened attribute
/// until its timer ends. (Tested on live clusters of 2.1.5 and 3.0.0.)
pub(crate) fn has_state(cluster: &Cluster<'_>) -> bool {
    let mut tickets = cluster.cib.status.iter().flat_map(|status| &status.tickets);

    is_configured_for_state(cluster)
        || tickets.any(|tickets| !tickets.states.is_empty())
        || cluster.node_statuses().iter().any(has_node_state)
        || may_start_migration(cluster)
        || !cluster.unseen_members().is_empty()
        || !cluster
            .recorded_failures(DateTime::from_epoch_seconds(0))
            .is_empty()
}

/// Whether the configuration uses tickets, shutdown locks or remote nodes.
pub(crate) fn is_configured_for_state(cluster: &Cluster<'_>) -> bool {
    cluster.cib.tickets().next().is_some()
        || cluster.switched_on("shutdown-lock").is_some()
        || cluster
            .nodes()
            .unwrap_or_default()
            .iter()
            .any(|node| node.kind != NodeKind::Member)
}

/// Describes a ticket, shutdown lock or remote node state of `target` that a base without node states would erase.
#[cfg(feature = "cli")]
pub(crate) fn erased_state(target: &Cluster<'_>, base: &Cib<'_>) -> Option<String> {
    let kept = ticket_states(base);
    let mut tickets = ticket_states(target.cib).into_iter();
    if let Some((id, ..)) = tickets.find(|ticket| !kept.contains(ticket)) {
        return Some(format!("the state of ticket `{id}`"));
    }
    target.node_statuses().iter().find_map(|status| {
        let name = status.name;
        if has_shutdown_locks(status) {
            return Some(format!("the shutdown locks of `{name}`"));
        }
        is_remote(status).then(|| format!("the state of remote node `{name}`"))
    })
}

/// Returns the id of each ticket, and whether it is granted and in standby.
#[cfg(feature = "cli")]
fn ticket_states<'c>(cib: &'c Cib<'_>) -> Vec<(&'c str, bool, bool)> {
    let lists = cib.status.iter().flat_map(|status| &status.tickets);
    let tickets = lists.flat_map(|list| &list.states).map(|ticket| {
        let [is_granted, is_standby] = [&ticket.granted, &ticket.standby]
            .map(|flag| flag.as_ref().is_some_and(|flag| flag.get() == Ok(true)));
        let id = ticket.id.as_ref().map_or("", |id| id.as_str());
        (id, is_granted, is_standby)
    });
    tickets.collect()
}

/// Warns of an action on a service that is in progress.
///
/// A replacement starts an election. If another node wins, it does not know the action, and schedules it again. (A live
/// cluster of 3.0.3 ran `migrate_to` twice.)
pub(crate) fn note_pending_action(cluster: &Cluster<'_>) -> Option<Note> {
    cluster
        .active_instances(DateTime::from_epoch_seconds(0))
        .iter()
        .find_map(|instance| {
            let action = instance.pending?;
            // The last action of a crashed node stays pending until the node is fenced.
            if is_online(cluster.cib, instance.node) == Some(false)
                || cluster.fence_device(instance.resource).is_some()
            {
                return None;
            }

            Some(Note::ActionPending {
                action: action.to_owned(),
                resource: instance.resource.to_owned(),
            })
        })
}

/// Whether a live migration can begin before the document is applied.
fn may_start_migration(cluster: &Cluster<'_>) -> bool {
    !cluster.node_statuses().is_empty()
        && cluster
            .primitives()
            .iter()
            .any(|primitive| cluster.allows_migration(primitive))
}

fn has_node_state(status: &NodeStatus<'_>) -> bool {
    let mut names = status
        .transient_sets()
        .flat_map(|set| &set.pairs)
        .flat_map(|pair| &pair.name);
    let has_attributes = names.any(|name| is_state(name.as_str()));
    has_attributes
        || has_shutdown_locks(status)
        || is_remote(status)
        || status.state.is_online() == Some(false)
}

fn has_shutdown_locks(status: &NodeStatus<'_>) -> bool {
    let mut histories = status
        .state
        .lrm
        .iter()
        .flat_map(|lrm| &lrm.resources)
        .flat_map(|list| &list.resources);
    histories.any(|history| {
        history
            .shutdown_lock
            .as_ref()
            .is_some_and(|time| time.as_str() != "0")
    })
}

fn is_remote(status: &NodeStatus<'_>) -> bool {
    let remote = status.state.remote_node.as_ref();
    remote.is_some_and(|remote| remote.get() == Ok(true))
}

/// Whether the loss of a transient attribute can affect services. That of most of Pacemaker's own cannot, such as
/// `#feature-set`.
fn is_state(attribute: &str) -> bool {
    !attribute.starts_with('#') || attribute.starts_with("#health") || attribute == "#node-unfenced"
}

/// Whether a node is a member of the running cluster, or `None` if the status does not show it.
pub(crate) fn is_online(cib: &Cib<'_>, node: &str) -> Option<bool> {
    cib.status
        .iter()
        .flat_map(|status| &status.node_states)
        .find(|state| {
            state
                .uname
                .as_ref()
                .is_some_and(|name| name.as_str().eq_ignore_ascii_case(node))
        })?
        .is_online()
}
