//! Simulates what a running cluster does when its configuration is replaced.
//!
//! The cluster first settles with the old configuration. Its state is then carried over to the new one (`transfer`), its history is
//! read again (`reinterpret`), instances whose definition has changed are marked (`definitions`, `unfencing`), and the scheduler runs until nothing is left to do (`steps`).

pub(crate) mod checkpoint;
mod nodes;
mod quorum;
mod reinterpret;
mod sequence;
mod transfer;
mod unfencing;

use std::collections::BTreeSet;

use reinterpret::Reading;

use super::definitions::{Definitions, Difference};
use super::index::{NodeId, UnitId};
use super::model::{Clock, Model};
use super::outcome::NotKnown;
use super::plan::FencingReason;
use super::state::{ClusterState, Condition, FencingCause, history};
use super::steps::{ActionKind, PlannedAction, Steps};

use super::simulator::Drill;
use crate::cluster::{Cluster, NoQuorumPolicy, OnFail, UncleanReason};
use crate::readers::{Cleanup, Operation};
use crate::text::hash::HashMap;
use crate::value::{Boolean, DateTime, Scalar as _, Score};

/// A running cluster whose configuration is replaced, once or several times.
pub(crate) struct Reconfiguration<'v, 'c> {
    /// The drill of the first configuration.
    pub(crate) before: Drill<'v, 'c>,
    /// The drill of the latest configuration, which starts from the state after the change.
    after: Option<Drill<'v, 'c>>,
    /// The actions of the latest change.
    pub(crate) actions: Vec<PlannedAction<'v>>,
    /// The nodes that the latest change unfences, each with the device that causes it.
    pub(crate) unfenced: Vec<(&'v str, &'v str)>,
    /// The nodes that the latest change fences.
    pub(crate) fenced: Vec<&'v str>,
    /// Those of them that the operation has not asked for, each with its reason.
    pub(crate) fencing_reasons: Vec<(&'v str, FencingReason<'v>)>,
    /// The nodes that the old status already waits to have fenced.
    pub(crate) due_fencing: Vec<&'v str>,
    /// The agents that are assumed not to reload, because neither the status section nor the catalogue describes them.
    pub(crate) unknown_agents: BTreeSet<String>,
    /// Whether the old state comes from the status section instead of a cold start.
    pub(crate) is_from_status: bool,
    now: Option<DateTime>,
    /// For each primitive and node where it runs unmanaged, the configuration whose definition it still has.
    deferred: HashMap<(&'v str, &'v str), &'v Cluster<'c>>,
    /// The pairs of resource and node whose recorded failures no longer count.
    cleared: BTreeSet<(&'v str, &'v str)>,
    /// The nodes that an earlier configuration has fenced because of the status section, or has connected to.
    already_fenced: BTreeSet<&'v str>,
    /// Whether the nodes that a script has stopped or fenced leave the others without quorum.
    lacks_quorum: bool,
    /// The number of the first transition without quorum, if the latest change has lost it.
    quorum_lost_at: Option<usize>,
}

impl<'v, 'c> Reconfiguration<'v, 'c> {
    /// Lets the cluster settle with its first configuration.
    pub(crate) fn start(old: &'v Cluster<'c>, now: Option<DateTime>) -> Result<Self, NotKnown<'v>> {
        let before = drill(old, now, None)?;
        let model = before.model.as_ref().map_err(Clone::clone)?;
        let state = before.initial_state().as_ref().map_err(Clone::clone)?;
        if let Some(stray) = state.strays.first() {
            let (id, _) = stray.name(model);
            return Err(NotKnown::new(format!(
                "`{id}` is an orphan or active on several nodes, and the cluster cannot stop it"
            ))
            .of(id));
        }

        let recorded = before.recorded_state(model)?;
        let due_fencing: Vec<_> = recorded
            .iter()
            .flat_map(|it| it.to_fence.keys())
            .map(|node| model.nodes[*node].name)
            .collect();
        let mut remotes = nodes::unseen_remotes(model, old, state);
        remotes.retain(|(_, is_connected)| !is_connected || recorded.is_none());
        let known = due_fencing
            .iter()
            .copied()
            .chain(remotes.into_iter().map(|it| it.0));
        Ok(Self {
            already_fenced: known.collect(),
            due_fencing,
            is_from_status: recorded.is_some(),
            fenced: Vec::new(),
            fencing_reasons: Vec::new(),
            before,
            after: None,
            actions: Vec::new(),
            unfenced: Vec::new(),
            unknown_agents: BTreeSet::new(),
            now,
            deferred: HashMap::default(),
            cleared: BTreeSet::new(),
            lacks_quorum: false,
            quorum_lost_at: None,
        })
    }

    /// Returns the drill of the latest configuration.
    pub(crate) fn latest(&self) -> &Drill<'v, 'c> {
        self.after.as_ref().unwrap_or(&self.before)
    }

    /// Replaces the configuration with `new`, which must have the same history, and runs an operation.
    pub(crate) fn apply(
        &mut self,
        new: &'v Cluster<'c>,
        operation: Option<&Operation>,
    ) -> Result<(), NotKnown<'v>> {
        let previous = self.latest();
        let mut after = drill(new, self.now, Some(self.before.cluster))?;
        let old_model = previous.model.as_ref().map_err(Clone::clone)?;
        let old_state = previous.initial_state().as_ref().map_err(Clone::clone)?;
        let model = after.model.as_ref().map_err(Clone::clone)?;
        let mut steps = Steps::default();
        let mut state = transfer::carry_over((old_model, old_state), model, new, &mut steps);
        nodes::end_transient_standby([previous.cluster, new], model, &mut state);
        history::apply_changed_scores(model, [previous.cluster, new], &mut state);
        let mut definitions = Definitions::new(previous.cluster, new);
        if self.is_from_status {
            if let (Ok(Some(old)), Ok(Some(recorded))) = (
                previous.recorded_state(old_model),
                after.recorded_state(model),
            ) {
                let readings = [
                    Reading {
                        model: old_model,
                        recorded: old,
                    },
                    Reading { model, recorded },
                ];
                reinterpret::apply(readings, &self.cleared, &mut state);
            }
            history::read_lasting_failures(model, new, &mut state)?;
            state.no_quorum =
                history::quorum_policy_after_change(model, [self.before.cluster, new]);
        }
        self.quorum_lost_at = None;
        if let Some(operation) = operation {
            self.run_operation(operation, new, model, &mut state)?;
        }
        if self.lacks_quorum {
            state.no_quorum = quorum::policy(new, model, &state)?;
        }
        let requested: Vec<_> = state
            .to_fence
            .keys()
            .map(|it| model.nodes[*it].name)
            .collect();
        self.already_fenced.extend(&requested);

        // A node that leaves the cluster loses its fail counts.
        for (unit, node) in state
            .failed
            .iter()
            .chain(&state.stopped)
            .filter(|it| !state.is_online(it.1))
        {
            self.cleared
                .insert((model.units[*unit].id, model.nodes[*node].name));
        }

        for bans in [&mut state.failed, &mut state.stopped] {
            // Pacemaker forgets the failures of a primitive whose definition has changed.
            bans.retain(|(unit, node)| {
                let id = model.units[*unit].id;
                let node = model.nodes[*node].name;
                if definitions
                    .compare(id, node)
                    .is_ok_and(|it| it != Difference::None)
                {
                    self.cleared.insert((id, node));
                }
                !self.cleared.contains(&(id, node))
            });
        }

        self.mark_redefined(model, &mut state, &mut definitions)?;
        self.unfenced.clear();
        self.fencing_reasons = self.fence_by_status(&after, model, &mut state);
        // With fencing enabled and no fence device, Pacemaker only stops orphans.
        if !model.starts_disabled {
            self.unfenced = unfencing::apply(model, &mut state, &mut definitions, &mut steps)?;
            let settled = after.settle_observed(model, &state, &mut |from, transition| {
                steps.add_transition(model, from, transition);
            });
            state = settled?.state;
        }

        for (name, is_connected) in nodes::unseen_remotes(model, new, &state) {
            if self.already_fenced.insert(name) && !is_connected {
                self.fencing_reasons
                    .push((name, FencingReason::Unclean(UncleanReason::Unseen)));
            }
        }
        let unrequested = self.fencing_reasons.iter().map(|(node, _)| *node);
        self.fenced = unrequested.chain(requested).collect();

        self.actions = steps.into_actions();
        if let Some(Operation::Stop(names)) = operation {
            state = self.stop_nodes(names, &after, model, state)?;
        }
        after.initial_state = Ok(state).into();
        self.after = Some(after);
        self.unknown_agents.append(&mut definitions.unknown_agents);
        Ok(())
    }

    /// Applies what an operation does before the cluster reacts.
    fn run_operation(
        &mut self,
        operation: &Operation,
        cluster: &'v Cluster<'c>,
        model: &Model<'v>,
        state: &mut ClusterState,
    ) -> Result<(), NotKnown<'v>> {
        match operation {
            Operation::Cleanup(cleanup) => self.clean_up(cleanup, cluster, model, state)?,
            Operation::Start(_) if state.no_quorum.is_some() => {
                return Err(NotKnown::new(
                    "the cluster has no quorum, and may get it when a node starts",
                ));
            }
            Operation::Start(names) => {
                self.lacks_quorum = nodes::start(names, self.lacks_quorum, cluster, model, state)?;
            }
            Operation::Fence(name) => {
                let lacked_quorum = self.lacks_quorum || state.no_quorum.is_some();
                self.lacks_quorum = nodes::fence(name, cluster, model, state)?;
                if self.lacks_quorum && !quorum::is_ignored(cluster, model) {
                    if lacked_quorum {
                        return Err(NotKnown::new(
                            "a node is fenced while the cluster has no quorum",
                        ));
                    }
                    self.quorum_lost_at = Some(0);
                }
            }
            Operation::SetTicket => history::apply_lost_tickets(model, cluster, state),
            Operation::Confirm => {
                return Err(NotKnown::new(
                    "confirming that a node is off is safe only if it really is",
                ));
            }
            Operation::Stop(_) | Operation::SetAttribute => {}
        }
        Ok(())
    }

    /// Takes emptied nodes offline. If that costs quorum, the others react to it.
    fn stop_nodes(
        &mut self,
        names: &[String],
        drill: &Drill<'v, 'c>,
        model: &Model<'v>,
        mut state: ClusterState,
    ) -> Result<ClusterState, NotKnown<'v>> {
        self.lacks_quorum = nodes::stop(names, drill.cluster, model, &mut state)?;
        if !self.lacks_quorum {
            return Ok(state);
        }

        state.no_quorum = quorum::policy(drill.cluster, model, &state)?;
        if state.no_quorum.is_none() || model.starts_disabled {
            return Ok(state);
        }

        // Separate steps keep a move and the later stop apart.
        let mut steps = Steps::default();
        let settled = drill.settle_observed(model, &state, &mut |from, transition| {
            steps.add_transition(model, from, transition);
        });
        let first = self
            .actions
            .iter()
            .map(|action| action.transition + 1)
            .max()
            .unwrap_or(0);
        self.quorum_lost_at = Some(first);
        for mut action in steps.into_actions() {
            action.transition += first;
            self.actions.push(action);
        }
        Ok(settled?.state)
    }

    /// Returns whether an action of the latest change is a stop or demotion because that change has cost quorum.
    pub(crate) fn follows_quorum_loss(&self, action: &PlannedAction<'_>) -> bool {
        matches!(action.kind, ActionKind::Stop | ActionKind::Demote)
            && self
                .quorum_lost_at
                .is_some_and(|first| action.transition >= first)
    }

    /// Marks and returns the nodes whose recorded state requires fencing only with the new configuration.
    fn fence_by_status(
        &mut self,
        drill: &Drill<'v, 'c>,
        model: &Model<'v>,
        state: &mut ClusterState,
    ) -> Vec<(&'v str, FencingReason<'v>)> {
        let mut fenced = Vec::new();
        // If all online nodes are fenced, `recorded_state` would take the cluster to be down already.
        let recorded = match state.no_quorum {
            Some(NoQuorumPolicy::Fence) => history::read(model, drill.cluster, state.no_quorum),
            _ => drill.recorded_state(model).map(Option::<&_>::cloned),
        };
        let Ok(Some(recorded)) = recorded else {
            return fenced;
        };
        for (&node, &cause) in &recorded.to_fence {
            let name = model.nodes[node].name;
            let is_cleared = matches!(cause, FencingCause::OperationFailed { .. })
                && self.cleared.iter().any(|(_, at)| *at == name);
            // The simulation finds by itself that a guest goes down with its host.
            if !matches!(cause, FencingCause::HostFenced(_))
                && !is_cleared
                && self.already_fenced.insert(name)
            {
                state.fence(model, node, cause);
                // The resources were blocked as long as the node could not be fenced.
                for running in state
                    .running
                    .iter_mut()
                    .flatten()
                    .filter(|it| it.node == node)
                {
                    running.condition = Condition::Healthy;
                }
                transfer::restore_history(model, &recorded, node, state);
                fenced.push((name, FencingReason::new(model, cause)));
            }
        }
        fenced
    }

    /// Records the failures that a cleanup clears. Fails if what follows depends on the new probes.
    fn clean_up(
        &mut self,
        cleanup: &Cleanup,
        cluster: &'v Cluster<'c>,
        model: &Model<'v>,
        state: &mut ClusterState,
    ) -> Result<(), NotKnown<'v>> {
        let failures =
            cluster.recorded_failures(self.now.unwrap_or(DateTime::from_epoch_seconds(0)));

        for (index, at) in cleaned_up(cleanup, cluster, model) {
            let unit = &model.units[index];
            let place = (unit.id, model.nodes[at].name);
            let condition = state.running[index]
                .filter(|it| it.node == at)
                .map(|it| it.condition);
            let mut own = failures.iter().filter(|it| (it.resource, it.node) == place);
            if condition.is_some_and(|it| it == Condition::Blocked || it.is_failed())
                || own.any(|it| it.reaction == Some(OnFail::Standby) && !it.is_expired)
            {
                let reason = format!(
                    "the failure of `{}` still blocks it or its node, and a cleanup depends on what the agent finds",
                    unit.id
                );
                return Err(NotKnown::new(reason).of(unit.id));
            }

            self.cleared.insert(place);
            if cleanup.is_refresh && condition.is_some() {
                self.deferred.remove(&place);
                state.set_condition(index, Condition::Healthy);
            }
        }
        Ok(())
    }

    /// Records a refresh during a maintenance. Pacemaker then takes the resources to run as `cluster` defines them.
    pub(crate) fn refresh(&mut self, cleanup: &Cleanup, cluster: &'v Cluster<'c>) {
        let Ok(model) = &self.before.model else {
            return;
        };
        for (unit, node) in cleaned_up(cleanup, cluster, model) {
            let place = (model.units[unit].id, model.nodes[node].name);
            self.deferred.insert(place, cluster);
        }
    }

    /// Marks the instances that must restart or reload because of their definition.
    fn mark_redefined(
        &mut self,
        model: &Model<'v>,
        state: &mut ClusterState,
        definitions: &mut Definitions<'v, 'c>,
    ) -> Result<(), NotKnown<'v>> {
        let old = definitions.old;
        for (index, unit) in model.units.indexed() {
            let Some(running) = state.running[index] else {
                continue;
            };

            let place = (unit.id, model.nodes[running.node].name);
            if model.starts_disabled || !state.is_managed(model, index) {
                self.deferred.entry(place).or_insert(old);
                continue;
            }

            definitions.old = self.deferred.remove(&place).unwrap_or(old);
            match definitions.compare(unit.id, place.1)? {
                Difference::Reload if running.condition == Condition::Healthy => {
                    state.set_condition(index, Condition::Reloading);
                }
                Difference::None | Difference::Reload => {}
                Difference::Restart => state.set_condition(index, Condition::Redefined),
            }
        }

        definitions.old = old;
        Ok(())
    }

    /// Returns whether a primitive runs on any node with the latest configuration.
    pub(crate) fn is_running(&self, id: &str) -> bool {
        let drill = self.latest();
        let (Ok(model), Ok(state)) = (&drill.model, drill.initial_state()) else {
            return false;
        };
        model
            .instances_of(id)
            .iter()
            .any(|it| state.running[*it].is_some())
    }

    /// Returns whether resources can affect each other without a constraint between them, apart from the
    /// [`node_providers`](Self::node_providers).
    pub(crate) fn couples_resources(&self) -> bool {
        let models = [&self.before, self.latest()].map(|it| it.model.as_ref());
        models.into_iter().flatten().any(|model| {
            let has_setters =
                !model.dynamic_locations.is_empty() || !model.dynamic_promotions.is_empty();
            let has_capacities = model.nodes.iter().any(|node| !node.capacity.is_empty());
            // Without stickiness, any failure can move a connection or a guest, by changing the load of the nodes.
            let has_loose_provider = model.nodes.iter().any(|node| node.connection.is_some())
                && model
                    .units
                    .iter()
                    .any(|unit| unit.stickiness <= Score::ZERO);
            has_setters || has_capacities || has_loose_provider || !model.health.is_empty()
        })
    }

    /// Returns the connections and containers of the remote and guest nodes. They affect whatever may run on these.
    pub(crate) fn node_providers(&self) -> Vec<&'v str> {
        let mut ids = Vec::new();
        for drill in [&self.before, self.latest()] {
            let Ok(model) = &drill.model else { continue };
            let units = model
                .nodes
                .iter()
                .flat_map(|node| [node.connection, node.container]);
            ids.extend(units.flatten().map(|unit| model.units[unit].id));
        }
        ids
    }

    /// Returns whether the scheduler moves a resource to another node.
    pub(crate) fn has_moves(&self) -> bool {
        let mut actions = self.actions.iter();
        actions.any(|it| matches!(it.kind, ActionKind::Move | ActionKind::Migrate))
    }
}

/// Returns the pairs of resource and node that a cleanup or a refresh applies to.
fn cleaned_up(
    cleanup: &Cleanup,
    cluster: &Cluster<'_>,
    model: &Model<'_>,
) -> Vec<(UnitId, NodeId)> {
    let wanted = cleanup
        .resource
        .as_deref()
        .and_then(|id| cluster.resource(id));
    let wanted = wanted.map(|resource| cluster.outermost(resource).id());

    let mut places = Vec::new();
    for unit in model.units.ids() {
        let mut parents = std::iter::successors(Some(unit), |it| model.units[*it].parent);
        if wanted.is_some_and(|id| parents.all(|it| model.units[it].id != id)) {
            continue;
        }
        for (at, node) in model.nodes.indexed() {
            if cleanup.node.as_ref().is_none_or(|name| name == node.name) {
                places.push((unit, at));
            }
        }
    }
    places
}

/// Creates a drill, unless a group has settings that change which of its running members restart.
fn drill<'v, 'c>(
    cluster: &'v Cluster<'c>,
    now: Option<DateTime>,
    origin: Option<&Cluster<'_>>,
) -> Result<Drill<'v, 'c>, NotKnown<'v>> {
    let is_off = |group, name| {
        cluster
            .meta_of(group, name)
            .is_some_and(|it| Boolean::read(it.value.as_str()) == Ok(false))
    };
    let mut groups = cluster.resources().iter().filter(|it| it.is_group());
    if let Some(group) = groups.find(|it| is_off(it, "ordered") || is_off(it, "collocated")) {
        return Err(NotKnown::new(format!(
            "the group `{}` is not ordered or not colocated, which the drill does not cover",
            group.id()
        ))
        .at(group.span())
        .of(group.id()));
    }

    Ok(Drill::with_clock(
        cluster,
        now.map(|now| Clock { now, zone: 0 }),
        origin,
    ))
}
