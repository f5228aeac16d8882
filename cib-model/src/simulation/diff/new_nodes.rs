//! Compares the failures as if the nodes that a change adds had joined. The old status cannot know them, so they would count
//! as lost, and their missing votes would cost every failover.

use super::causes::relations::Relations;
use super::resilience::{self, Failures};
use super::{Change, DiffOptions};
use crate::cib::{Attr, Cib, NodeState};
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;
use crate::cluster::quorum::cannot_join;
use crate::cluster::{Cluster, Membership};
use crate::simulation::drill::reconfigure::Reconfiguration;

/// Like [`resilience::compare`], with the new nodes online.
///
/// `relations` is `None` for a script that runs operations. Such a script starts its nodes itself.
pub(super) fn compare_failures<'c>(
    reconfiguration: &Reconfiguration<'c, '_>,
    clusters: [&'c Cluster<'c>; 2],
    changes: &'c [Change],
    relations: Option<&Relations<'c>>,
    options: &DiffOptions,
) -> Failures {
    if relations.is_some()
        && let Some(failures) = failures_after_joining(clusters, changes, options)
    {
        return failures;
    }
    resilience::compare(reconfiguration, clusters[0], changes, relations, options)
}

/// Returns `None` if the change adds no node that has yet to join, or if the result is not known.
fn failures_after_joining<'c>(
    [old, new]: [&'c Cluster<'c>; 2],
    changes: &[Change],
    options: &DiffOptions,
) -> Option<Failures> {
    let mut added = new.unseen_members();
    added.retain(|node| old.node(&node.name).is_none() && !cannot_join(new, &node.name));
    if added.is_empty() {
        return None;
    }

    let mut copy = new.parsed().with_cib(new.cib.clone());
    for node in added {
        join(&mut copy.cib, &node.name);
    }
    let joined = with_files_of(changed_cluster(new, &copy, &options.agents), new);
    let mut reconfiguration = Reconfiguration::start(old, options.now).ok()?;
    reconfiguration.apply(&joined, None).ok()?;
    Some(resilience::compare(
        &reconfiguration,
        old,
        changes,
        None,
        options,
    ))
}

/// Returns the cluster nodes that the status section does not show as online, and that can join.
pub(super) fn absent_nodes<'v>(cluster: &'v Cluster<'_>) -> Vec<&'v str> {
    let statuses = cluster.node_statuses();
    let mut absent = Vec::new();
    for node in cluster.members().unwrap_or_default() {
        let is_online = statuses.iter().any(|status| {
            node.is_named(status.name)
                && cluster.membership(status) == Membership::Online
                && cluster.shutdown_request(status).is_none()
        });
        if !statuses.is_empty() && !is_online && !cannot_join(cluster, &node.name) {
            absent.push(&*node.name);
        }
    }
    absent
}

/// Records a cluster node as online, without resources, failures or transient attributes.
pub(super) fn join(cib: &mut Cib<'_>, name: &str) {
    let is_own = |uname: &Option<Attr<'_>>| {
        uname
            .as_ref()
            .is_some_and(|uname| uname.as_str().eq_ignore_ascii_case(name))
    };
    let entry = cib.nodes().find(|node| is_own(&node.uname));
    let id = entry.and_then(|node| node.id.as_ref());
    let id = id.map_or(name, Attr::as_str).to_owned();

    let states = &mut cib.status.get_or_insert_default().node_states;
    states.retain(|state| !is_own(&state.uname));
    states.push(NodeState {
        id: Some(Attr::new(id)),
        uname: Some(Attr::new(name.to_owned())),
        in_ccm: Some(Attr::new("true")),
        crmd: Some(Attr::new("online")),
        join: Some(Attr::new("member")),
        expected: Some(Attr::new("member")),
        ..NodeState::default()
    });
}
