//! Derives the running resources and their failures from the operation history of each node.

use super::fail_counts::{FailCounts, counting_unit};
use super::instances::free_instance;
use super::{digests, locks};
use crate::cluster::{Cluster, FailureBan, History, Migration, OnFail, Replay, UncleanReason};
use crate::simulation::drill::definitions::Difference;
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{Model, MultipleActive, Requirement};
use crate::simulation::drill::on_fail::depends_on_rule;
use crate::simulation::drill::outcome::{InstanceRole, NotKnown};
use crate::simulation::drill::state::strays::split_instance;
use crate::simulation::drill::state::{
    ClusterState, Condition, FencingCause, NodeState, Running, Stray, StrayKind,
};
use crate::text::hash::HashSet;
use crate::value::DateTime;

/// Applies the resource histories to a cluster state.
struct Reader<'r, 'v, 'c> {
    model: &'r Model<'v>,
    cluster: &'v Cluster<'c>,
    histories: &'r [History<'v, 'c>],
    state: &'r mut ClusterState,
    counts: FailCounts,
    /// The units whose migration threshold does not apply, because a failure was ignored.
    exempt: HashSet<UnitId>,
    /// The containers that restart because a resource in them has failed.
    to_restart: Vec<UnitId>,
    /// The migrations that involve a second node: the unit, that node, and the progress.
    migrations: Vec<(UnitId, NodeId, Migration)>,
}

/// Records the running resources, their failures, and the nodes that must be fenced because of them.
pub(super) fn read_resources<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    let histories = cluster.histories();
    let mut reader = Reader::new(model, cluster, &histories, state);
    let by_node = histories.chunk_by(|one, other| std::ptr::eq(one.node.state, other.node.state));
    let mut waiting = Vec::new();
    let mut unknown = Vec::new();
    for histories in by_node {
        match histories
            .first()
            .and_then(|it| model.node_index(it.node.name))
        {
            Some(node) => waiting.push((node, histories)),
            None => unknown.extend(histories),
        }
    }

    // The history of a remote node counts only once its connection is known to run, or if the node can be fenced.
    while let Some(next) = waiting
        .iter()
        .position(|(node, _)| reader.is_readable(*node))
    {
        let (node, histories) = waiting.remove(next);
        reader.read_node(node, histories)?;
    }

    for (node, histories) in waiting.into_iter().filter(|_| model.fencing_enabled) {
        reader.read_node(node, histories)?;
    }

    reader.check_removed_nodes(&unknown)?;
    reader.add_migration_targets();
    locks::add_shutdown_locks(model, cluster, &histories, reader.state);
    reader.counts.add_bans(model, &reader.exempt, reader.state);
    Ok(())
}

/// Adds only the failures that last until they are cleaned up, for a state that has already recovered from them.
pub(in crate::simulation::drill) fn read_lasting_failures<'v>(
    model: &Model<'v>,
    cluster: &'v Cluster<'_>,
    state: &mut ClusterState,
) -> Result<(), NotKnown<'v>> {
    let histories = cluster.histories();
    let mut reader = Reader::new(model, cluster, &histories, state);
    for history in &histories {
        if let Some(node) = model
            .node_index(history.node.name)
            .filter(|it| reader.state.is_online(*it))
        {
            reader.replay(history, node)?;
        }
    }
    locks::add_shutdown_locks(model, cluster, &histories, reader.state);
    reader.counts.add_bans(model, &reader.exempt, reader.state);
    Ok(())
}

impl<'r, 'v, 'c> Reader<'r, 'v, 'c> {
    fn new(
        model: &'r Model<'v>,
        cluster: &'v Cluster<'c>,
        histories: &'r [History<'v, 'c>],
        state: &'r mut ClusterState,
    ) -> Self {
        Self {
            model,
            cluster,
            histories,
            state,
            counts: FailCounts::read(model, cluster),
            exempt: HashSet::default(),
            to_restart: Vec::new(),
            migrations: Vec::new(),
        }
    }

    fn is_readable(&self, node: NodeId) -> bool {
        let mut needed = [
            self.model.nodes[node].connection,
            self.model.nodes[node].container,
        ]
        .into_iter()
        .flatten();
        (self.model.fencing_enabled || self.state.is_online(node))
            && needed.all(|it| self.state.running[it].is_some())
    }

    fn read_node(
        &mut self,
        node: NodeId,
        histories: &[History<'v, 'c>],
    ) -> Result<(), NotKnown<'v>> {
        self.state.fence_if_broken_guest(self.model, node);
        for history in histories {
            self.read_history(history, node)?;
        }
        for container in std::mem::take(&mut self.to_restart) {
            if !self.state.has_failed(container) {
                self.state.set_condition(container, Condition::Restarting);
            }
        }
        Ok(())
    }

    /// Replays a history, and records the bans that follow from it.
    fn replay(
        &mut self,
        history: &History<'v, 'c>,
        node: NodeId,
    ) -> Result<Replay<'c>, NotKnown<'v>> {
        let model = self.model;
        let unit = counting_unit(model, history.id);
        // The model has evaluated the rules that these settings may depend on.
        let settings = || {
            let mut settings = history.settings();
            if let Some(unit) = unit.map(|it| &model.units[it]) {
                settings.is_managed = unit.is_managed;
                settings.timeout = unit.recovery.failure_timeout;
            }
            settings
        };
        let replay = history.replay_with(settings, model.now.map(DateTime::epoch_seconds));
        if let Some(span) = replay.unknown {
            return Err(depends_on_rule(history.of, span));
        }

        let Some(unit) = unit else { return Ok(replay) };
        if replay.ignores_failures {
            self.exempt.insert(unit);
        }
        let ban = replay.failures.iter().map(|it| it.ban).max();
        let is_banned = ban > Some(FailureBan::Nowhere);
        if (is_banned || self.counts.contains(unit, node))
            && digests::changed_since_failure(self.cluster, history)
        {
            self.counts.clear(unit, node);
        } else if ban == Some(FailureBan::Everywhere) {
            let remote = model.units[unit]
                .connects_to
                .filter(|_| replay.expires_with_fencing);
            self.state.stopped.push((unit, remote.unwrap_or(node)));
        } else if is_banned {
            self.state.failed.push((unit, node));
        }
        Ok(replay)
    }

    fn read_history(
        &mut self,
        history: &History<'v, 'c>,
        node: NodeId,
    ) -> Result<(), NotKnown<'v>> {
        let mut replay = self.replay(history, node)?;
        let unit = counting_unit(self.model, history.id);
        if let Some(unit) = unit {
            self.read_migration(history, (unit, node), &mut replay);
        }
        let is_managed = unit.map_or_else(
            || history.is_managed(),
            |it| self.model.units[it].is_managed,
        );
        if replay.is_active && is_managed && !self.model.nodes[node].in_maintenance {
            self.suspect_if_offline(node);
        }
        // Fencing recovers from everything on the node.
        if self.state.to_fence.contains_key(&node) && self.model.nodes[node].container.is_none() {
            replay.reaction = OnFail::Ignore;
        }
        self.apply_to_nodes(history, (unit, node), &replay);
        if !replay.is_active {
            return Ok(());
        }

        let condition = match replay.reaction {
            OnFail::Ignore if replay.pending == Some("start") => Condition::Starting,
            OnFail::Ignore => match digests::difference(self.cluster, history) {
                Difference::None => Condition::Healthy,
                Difference::Reload => Condition::Reloading,
                Difference::Restart => Condition::Redefined,
            },
            OnFail::Demote => Condition::Demoting,
            OnFail::Block => Condition::Blocked,
            _ if replay.failure.is_some_and(|it| it.task == "promote") => {
                Condition::PromotionFailed
            }
            _ => Condition::Failed,
        };
        if let (Some(unit), Condition::Reloading | Condition::Redefined) = (unit, condition) {
            self.counts.clear(unit, node);
        }
        let role = if replay.is_promoted {
            InstanceRole::Promoted
        } else {
            InstanceRole::Started
        };
        let role = unit.map_or(role, |it| self.model.role_of(it, role));
        self.add_running(
            history.id,
            Running {
                node,
                role,
                condition,
            },
            is_managed,
        );
        Ok(())
    }

    /// Marks a node for fencing if it is out of reach, although its history shows an active resource.
    fn suspect_if_offline(&mut self, node: NodeId) {
        let model = self.model;
        match model.nodes[node].connection {
            None if self.state.is_online(node) => {}
            None => self.state.fence(
                model,
                node,
                FencingCause::Unclean(UncleanReason::LeftRunning),
            ),
            Some(connection) if self.is_readable(node) && !self.state.has_failed(connection) => {}
            Some(_) if model.nodes[node].container.is_some() => {
                self.state.fence(model, node, FencingCause::ConnectionLost);
            }
            Some(_) if !model.fencing_enabled => {}
            Some(connection) if self.state.has_failed(connection) => {
                self.state.fence(model, node, FencingCause::ConnectionLost);
            }
            Some(_) => self.state.unconfirmed.extend([node]),
        }
    }

    /// Applies the reactions that reach beyond the failed resource.
    fn apply_to_nodes(
        &mut self,
        history: &History<'v, 'c>,
        (unit, node): (Option<UnitId>, NodeId),
        replay: &Replay<'c>,
    ) {
        let model = self.model;
        let unit = unit.map(|it| &model.units[it]);
        // A remote node whose failed connection cannot be recovered is fenced.
        if replay.reaction != OnFail::Ignore && replay.reaction != OnFail::ResetRemote {
            let connection =
                unit.filter(|it| it.container.is_none() && it.is_managed && replay.is_active);
            self.state
                .unconfirmed
                .extend(connection.and_then(|it| it.connects_to));
        }
        match replay.reaction {
            OnFail::Standby if self.state.is_up(node) => {
                self.state.nodes[node] = NodeState::Standby;
            }
            OnFail::Fence => {
                let task = replay.failure.map(|it| it.task);
                let mut tasks = [
                    "start",
                    "stop",
                    "monitor",
                    "promote",
                    "demote",
                    "migrate_to",
                    "migrate_from",
                ]
                .into_iter();
                let cause = FencingCause::OperationFailed {
                    resource: self.history_index(history.id),
                    operation: tasks.find(|it| Some(*it) == task).unwrap_or("operation"),
                };
                self.state.fence(model, node, cause);
            }
            OnFail::RestartContainer => self.to_restart.extend(unit.and_then(|it| it.container)),
            OnFail::ResetRemote
                if model.fencing_enabled && !self.cluster.was_fenced(history.id) =>
            {
                if let Some(remote) = unit.and_then(|it| it.connects_to) {
                    self.state
                        .fence(model, remote, FencingCause::ConnectionLost);
                }
            }
            _ => {}
        }
    }

    fn history_index(&self, id: &str) -> usize {
        self.model
            .history_ids
            .binary_search(&id)
            .unwrap_or_default()
    }

    /// Records an active resource as an instance, as a duplicate of one, or as an orphan.
    fn add_running(&mut self, history_id: &str, mut running: Running, is_managed: bool) {
        let (model, (id, number)) = (self.model, split_instance(history_id));
        let known = counting_unit(model, history_id);
        if let Some(unit) =
            known.and_then(|_| free_instance(model, self.state, id, number, running.node))
        {
            self.state.running[unit] = Some(running);
            return;
        }

        let is_single = |it: &UnitId| !model.is_anonymous(*it);
        if let Some((unit, first)) = known
            .filter(is_single)
            .and_then(|it| Some((it, self.state.running[it]?)))
        {
            let awaits_fencing = model.units[unit].recovery.requires == Requirement::Fencing;
            if awaits_fencing
                || (self.state.is_online(first.node) && self.state.is_online(running.node))
            {
                self.add_duplicate(unit, running);
                return;
            }

            // The copy on a lost node does not count for a resource that needs no fencing.
            if self.state.is_online(running.node) {
                self.state.running[unit] = Some(running);
                running = first;
            }
        }
        if !is_managed {
            running.condition = Condition::Blocked;
        }
        let kind = StrayKind::Orphan(self.history_index(history_id));
        self.state.strays.push(Stray { kind, running });
    }

    fn add_duplicate(&mut self, unit: UnitId, running: Running) {
        let model = self.model;
        self.state.strays.push(Stray {
            kind: StrayKind::Duplicate(unit),
            running,
        });
        let blocks =
            |it: &UnitId| model.units[*it].recovery.multiple_active == MultipleActive::Block;
        if blocks(&unit) {
            let group = model.units[unit]
                .parent
                .filter(|it| model.is_group_member(unit) && blocks(it));
            for &leaf in model.leaves(group.unwrap_or(unit)) {
                self.state.set_condition(leaf, Condition::Blocked);
            }
        } else if running.condition == Condition::Blocked {
            self.state.set_condition(unit, Condition::Blocked);
        }
    }

    /// Corrects the state on the source of a live migration, and remembers what it means for the target.
    fn read_migration(
        &mut self,
        history: &History<'v, 'c>,
        (unit, node): (UnitId, NodeId),
        replay: &mut Replay<'c>,
    ) {
        let Some(name) = replay.migration_target() else {
            return;
        };

        let target = self.model.node_index(name).filter(|node| {
            self.state.is_online(*node)
                || (!self.state.is_lost(*node) && self.state.to_fence.contains_key(node))
        });
        let on_target = self
            .histories
            .iter()
            .find(|it| it.id == history.id && it.node.name == name);
        match replay.migration_progress(history, on_target, target.is_some()) {
            Some(Migration::Dangling) => {
                replay.is_active = false;
                self.state.strays.push(Stray {
                    kind: StrayKind::MigrationSource(unit),
                    running: Running::healthy(node, InstanceRole::Started),
                });
            }
            Some(Migration::Aborted) => replay.reaction = replay.reaction.max(OnFail::Restart),
            Some(progress) => self
                .migrations
                .extend(target.map(|target| (unit, target, progress))),
            None => {}
        }
    }

    fn add_migration_targets(&mut self) {
        for (unit, node, progress) in std::mem::take(&mut self.migrations) {
            let running = Running::healthy(node, InstanceRole::Started);
            let is_duplicate =
                |it: &Stray| it.kind == StrayKind::Duplicate(unit) && it.running.node == node;
            match self.state.running[unit] {
                None => {
                    self.state.running[unit] = Some(running);
                    self.state.set_condition(unit, Condition::Failed);
                }
                Some(first) if first.node == node || self.state.strays.iter().any(is_duplicate) => {
                }
                Some(first)
                    if progress == Migration::Partial && self.state.is_online(first.node) =>
                {
                    let kind = StrayKind::MigrationTarget(unit);
                    self.state.strays.push(Stray { kind, running });
                }
                Some(_) => self.add_duplicate(unit, running),
            }
        }
    }

    /// Fails if resources run on a remote node that is no longer configured, but whose connection is still active.
    fn check_removed_nodes(&self, histories: &[&History<'v, 'c>]) -> Result<(), NotKnown<'v>> {
        let is_connected = |name: &str| {
            self.state
                .strays
                .iter()
                .any(|it| it.name(self.model).0 == name)
        };
        let active = histories
            .iter()
            .find(|it| is_connected(it.node.name) && it.is_active());
        active.map_or(Ok(()), |history| {
            Err(NotKnown::new(format!(
                "`{}` runs on `{}`, which was removed from the configuration",
                history.id, history.node.name
            )))
        })
    }
}
