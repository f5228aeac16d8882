//! Finds what `cibadmin --replace` could lose, because it overwrites the status section too.

use cib_model::cluster::NodeKind;
#[cfg(feature = "cli")]
use cib_model::cluster::NodeStatus;
use cib_model::value::DateTime;
use cib_model::{Cib, Cluster};

use crate::diagnostic::note::Note;

/// Whether a CIB has no status that a result could keep: it has no node states or tickets, and needs none.
pub(crate) fn is_stateless(cluster: &Cluster<'_>) -> bool {
    let mut tickets = cluster.cib.status.iter().flat_map(|status| &status.tickets);
    cluster.node_statuses().is_empty()
        && tickets.all(|tickets| tickets.states.is_empty())
        && !is_configured_for_state(cluster)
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

/// Describes a state of `target` that the status of a base would overwrite, and that no node reports again.
///
/// With an empty status, Pacemaker revokes all tickets, and can fence stopped nodes as unseen. With the old history of a node
/// that has left, it fences that node and restarts its services. (Tested on live clusters of 2.1.5.)
#[cfg(feature = "cli")]
pub(crate) fn overwritten_state(target: &Cluster<'_>, base: &Cluster<'_>) -> Option<String> {
    let [current, saved] = [target.cib, base.cib].map(ticket_states);
    let changed = current.iter().find(|ticket| !saved.contains(ticket));
    let revoked = || saved.iter().find(|it| it.1 && !current.contains(it));
    let [current_nodes, saved_nodes] = [target, base].map(Cluster::node_statuses);
    // A CIB without node states does not run, and so can take any ticket.
    if let Some((id, ..)) = changed.or_else(|| revoked().filter(|_| !current_nodes.is_empty())) {
        return Some(format!("the state of ticket `{id}`"));
    }

    for status in &current_nodes {
        let name = status.name;
        let saved = saved_nodes.iter().find(|saved| saved.name == name);
        let is_online = status.state.is_online();
        let has_changed = saved.is_none_or(|saved| saved.state.is_online() != is_online);
        if has_shutdown_locks(status) && !saved.is_some_and(has_shutdown_locks) {
            return Some(format!("the shutdown locks of `{name}`"));
        } else if has_changed && is_remote(status) {
            return Some(format!("the state of remote node `{name}`"));
        } else if has_changed && is_online == Some(false) {
            return Some(format!("the state of offline node `{name}`"));
        }
    }

    // After a restart, the cluster has no entry for a node that has stayed away.
    let is_absent = |name| current_nodes.iter().all(|status| status.name != name);
    let mut online = saved_nodes
        .iter()
        .filter(|it| it.state.is_online() == Some(true));
    let absent = online.find(|status| !current_nodes.is_empty() && is_absent(status.name))?;
    Some(format!("the state of offline node `{}`", absent.name))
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

#[cfg(feature = "cli")]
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

#[cfg(feature = "cli")]
fn is_remote(status: &NodeStatus<'_>) -> bool {
    let remote = status.state.remote_node.as_ref();
    remote.is_some_and(|remote| remote.get() == Ok(true))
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
