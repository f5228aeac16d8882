//! Determines which resource instances are active, as `crm_mon` does. This needs only the status section, so it also works
//! where the drill cannot predict anything.

use super::{Failure, History, Membership, Migration, OnFail, Replay};
use crate::cib::LrmOperation;
use crate::cluster::Cluster;
use crate::text::hash::{HashMap, HashSet};
use crate::value::{DateTime, Role};

/// A resource instance that runs on a node, or may run there because it has failed.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct ActiveInstance<'c> {
    /// The id of the primitive or implicit resource, without an instance number.
    pub resource: &'c str,
    /// The instance number, for a globally unique clone.
    pub instance: Option<u32>,
    /// The node.
    pub node: &'c str,
    /// The role: `Started`, or one of the two roles of a promotable clone.
    pub role: Role,
    /// The failure that the cluster has not recovered from yet.
    pub failure: Option<Failure<'c>>,
    /// Whether the failure blocks the resource until an administrator cleans it up.
    pub is_blocked: bool,
    /// Whether the resource is no longer in the configuration.
    pub is_orphan: bool,
    /// The action in progress, such as `start`. During a live migration, it is `migrate_to` on both nodes.
    pub pending: Option<&'c str>,
    /// The last result of an operation that does not recur.
    pub last_action: Option<&'c LrmOperation<'c>>,
}

/// # Status: active resources
impl<'c> Cluster<'c> {
    /// Returns the instances that `crm_mon` shows as active at the time `now`, in the order of the status section. They
    /// include failed, starting and orphaned instances, and those on a node that waits for fencing.
    pub fn active_instances(&self, now: DateTime) -> Vec<ActiveInstance<'c>> {
        let histories = self.histories();
        let by_place: HashMap<_, _> = histories
            .iter()
            .map(|it| ((it.id, it.node.name), it))
            .collect();
        let is_fenced = self.fencing_enabled() != Some(false);
        let statuses = self.node_statuses().into_iter();
        let memberships: HashMap<_, _> =
            statuses.map(|it| (it.name, self.membership(&it))).collect();
        let orphans = histories.iter().filter(|it| it.of.is_none());
        let connected: HashSet<_> = orphans
            .filter(|it| it.is_active())
            .map(|it| it.id)
            .collect();

        let mut active = Vec::new();
        let mut arriving = Vec::new();
        for history in &histories {
            let is_offline = matches!(
                memberships.get(history.node.name),
                Some(Membership::Offline | Membership::Joining)
            );
            // A remote or guest node that is no longer configured exists until its connection stops.
            let is_removed =
                history.node.is_configured == Some(false) && !connected.contains(history.node.name);
            if is_removed || (is_offline && !is_fenced) {
                continue;
            }

            let mut replay = history.replay(Some(now.epoch_seconds()));
            if let Some(target) = replay.migration_target() {
                let there = by_place.get(&(history.id, target)).copied();
                let is_online = matches!(
                    memberships.get(target),
                    Some(Membership::Online | Membership::Unknown)
                );
                match replay.migration_progress(history, there, is_online) {
                    Some(Migration::Dangling) => continue,
                    // Pacemaker lists it on the target only to stop it there, as a precaution.
                    Some(Migration::FailedOnTarget)
                        if !replay.is_active
                            && replay.migration.is_some_and(|it| !it.has_succeeded()) => {}
                    Some(Migration::Partial | Migration::FailedOnTarget) => {
                        replay.pending = Some("migrate_to");
                        arriving.push(ActiveInstance {
                            node: target,
                            failure: None,
                            ..self.instance(history, &replay)
                        });
                    }
                    Some(Migration::Aborted) | None => {}
                }
            }
            // Without a recurring monitor, a pending action overwrites the only record that the resource has started.
            let is_busy = matches!(
                replay.pending,
                Some("stop" | "demote" | "migrate_to" | "reload" | "reload-agent")
            ) && history.node.state.is_online() == Some(true);
            if replay.is_active || is_busy {
                active.push(self.instance(history, &replay));
            }
        }

        let places: HashSet<_> = active.iter().map(|it| (it.resource, it.node)).collect();
        arriving.retain(|it| !places.contains(&(it.resource, it.node)));
        active.extend(arriving);
        if !is_fenced {
            self.remove_disconnected(&mut active);
        }
        active
    }

    /// Removes the instances on remote and guest nodes whose connection is stopped. Without fencing, Pacemaker ignores
    /// their history.
    fn remove_disconnected(&self, active: &mut Vec<ActiveInstance<'c>>) {
        let running: HashSet<_> = active.iter().map(|it| it.resource).collect();
        let statuses = self.node_statuses().into_iter();
        let disconnected: HashSet<_> = statuses
            .filter(|it| !it.is_member() && !running.contains(it.name))
            .map(|it| it.name)
            .collect();
        active.retain(|it| !disconnected.contains(it.node));
    }

    fn instance(&self, history: &History<'_, 'c>, replay: &Replay<'c>) -> ActiveInstance<'c> {
        let resource = history.resource_id();
        let configured = self.resource(resource);
        let is_promotable = configured.is_some_and(|it| self.is_promotable(it) == Some(true));
        ActiveInstance {
            resource,
            instance: self.unique_instance(history.id),
            node: history.node.name,
            role: match (replay.is_promoted, is_promotable) {
                (true, _) => Role::Promoted,
                (false, true) => Role::Unpromoted,
                (false, false) => Role::Started,
            },
            failure: replay.failure,
            is_blocked: replay.reaction == OnFail::Block && replay.unknown.is_none(),
            is_orphan: !self.is_configured(history),
            pending: replay.pending,
            last_action: history.last_action(),
        }
    }
}

impl ActiveInstance<'_> {
    /// Returns whether the instance has completed its promotion.
    pub fn is_promoted(&self) -> bool {
        self.role == Role::Promoted && self.pending != Some("promote")
    }
}
