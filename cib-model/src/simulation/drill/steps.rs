//! Records the operations that agents run over all transitions, and combines them into actions such as a restart or a move.

use std::collections::BTreeSet;

use super::index::{PerUnit, UnitId};
use crate::simulation::drill::model::{Model, MultipleActive, Unit};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::{ClusterState, Condition, Running, StrayKind};
use crate::simulation::drill::transition::{RestartReason, Transition};
use crate::text::hash::HashMap;
use crate::text::sort::SortedGroups;

/// An action of the cluster on one resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum ActionKind {
    /// The resource stops, and starts nowhere else.
    Stop,
    /// The resource stops and starts on the same node.
    Restart,
    /// The resource stops on one node and starts on another.
    Move,
    /// The resource migrates live to another node.
    Migrate,
    /// The instance is demoted, on its own or as part of a stop, restart or move.
    Demote,
    /// The instance is promoted.
    Promote,
    /// The agent applies new parameters without a restart.
    Reload,
    /// The resource starts, and ran nowhere else.
    Start,
}

impl ActionKind {
    /// Returns the verb, such as `restart`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Stop => "stop",
            Self::Restart => "restart",
            Self::Move => "move",
            Self::Migrate => "migrate",
            Self::Demote => "demote",
            Self::Promote => "promote",
            Self::Reload => "reload",
            Self::Start => "start",
        }
    }

    /// Returns whether the action stops, moves or demotes something that runs.
    pub fn is_disruptive(self) -> bool {
        !matches!(self, Self::Promote | Self::Reload | Self::Start)
    }
}

/// The immediate reason for an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Trigger<'v> {
    /// The scheduler chose another node or role.
    Placement,
    /// The agent or a parameter has changed.
    Definition,
    /// The new configuration has no such instance.
    Removed,
    /// The node is unfenced, because this device has changed.
    Unfencing(&'v str),
    /// An earlier member of the group starts or restarts.
    Group { first: &'v str, group: &'v str },
    /// The virtual machine, container or address that the resource needs starts or restarts.
    Container { first: &'v str },
    /// The first resource of an order constraint starts or restarts.
    Order { first: &'v str, order: &'v str },
}

#[derive(Debug, Clone)]
pub(crate) struct PlannedAction<'v> {
    pub(crate) resource: &'v str,
    /// The instance number, for unique clones only.
    pub(crate) instance: Option<u32>,
    pub(crate) kind: ActionKind,
    pub(crate) from: Option<&'v str>,
    pub(crate) to: Option<&'v str>,
    pub(crate) trigger: Trigger<'v>,
    /// The number of the transition that completes the action.
    pub(crate) transition: usize,
}

/// One operation of an agent. Its kind is never a restart or a move.
#[derive(Debug, Clone, Copy)]
struct Step<'v> {
    kind: ActionKind,
    node: &'v str,
    /// The target node of a migration.
    target: Option<&'v str>,
    trigger: Trigger<'v>,
    transition: usize,
}

#[derive(Debug, Default)]
pub(super) struct Steps<'v> {
    /// The operations in their order, by primitive and unique instance.
    by_resource: SortedGroups<InstanceName<'v>, Step<'v>>,
    /// The units that restart in the first transition because their node is unfenced, with the device.
    pub(super) unfenced_by: HashMap<UnitId, &'v str>,
    /// The number of recorded transitions.
    transitions: usize,
}

/// The id of a primitive, and its instance number in a unique clone.
pub(super) type InstanceName<'v> = (&'v str, Option<u32>);

pub(super) fn instance_name<'v>(unit: &Unit<'v>) -> InstanceName<'v> {
    (unit.id, unit.is_unique.then_some(unit.number))
}

impl<'v> Steps<'v> {
    pub(super) fn add(
        &mut self,
        name: InstanceName<'v>,
        kind: ActionKind,
        node: &'v str,
        trigger: Trigger<'v>,
    ) {
        self.by_resource.push(
            name,
            Step {
                kind,
                node,
                target: None,
                trigger,
                transition: self.transitions,
            },
        );
    }

    pub(super) fn add_stop(
        &mut self,
        name: InstanceName<'v>,
        node: &'v str,
        role: InstanceRole,
        trigger: Trigger<'v>,
    ) {
        if role == InstanceRole::Promoted {
            self.add(name, ActionKind::Demote, node, trigger);
        }
        self.add(name, ActionKind::Stop, node, trigger);
    }

    /// Records one transition. No agent runs on a fenced node, so its resources have no stop.
    pub(super) fn add_transition(
        &mut self,
        model: &Model<'v>,
        from: &ClusterState,
        transition: &Transition,
    ) {
        let Transition {
            next,
            restarts,
            fenced,
            ..
        } = transition;
        let node_name = |it: Running| model.nodes[it.node].name;

        let mut running = from.running.clone();
        for stray in from.strays.iter().filter(|it| from.can_stop(model, it)) {
            let is_chosen =
                |unit: UnitId| next.running[unit].is_some_and(|it| it.node == stray.running.node);
            let stopped = match stray.kind {
                StrayKind::MigrationTarget(unit) if is_chosen(unit) && restarts[unit].is_none() => {
                    None
                }
                StrayKind::Duplicate(unit)
                    if is_chosen(unit)
                        && model.units[unit].recovery.multiple_active
                            == MultipleActive::StopUnexpected =>
                {
                    running[unit].replace(stray.running)
                }
                _ => Some(stray.running),
            };
            if let Some(running) = stopped.filter(|it| !fenced.contains_key(&it.node)) {
                self.add_stop(
                    stray.name(model),
                    node_name(running),
                    running.role,
                    Trigger::Removed,
                );
            }
        }

        // All stops come first: one instance of an anonymous clone can start where another one stops.
        let mut starts = Vec::new();
        for (index, unit) in model
            .units
            .indexed()
            .filter(|(at, _)| from.is_managed(model, *at))
        {
            let old = running[index].filter(|it| !fenced.contains_key(&it.node));
            let new = next.running[index];
            let keeps_running = restarts[index].is_none();
            let stays = old.map(|it| it.node) == new.map(|it| it.node);
            let trigger = if stays {
                self.trigger(model, index, restarts)
            } else {
                Trigger::Placement
            };
            let name = instance_name(unit);
            match (old, new) {
                (Some(old), Some(new)) if keeps_running && stays => {
                    self.add_in_place(name, node_name(new), (old, new));
                }
                (Some(old), Some(new)) if transition.migrates(model, index, old) => {
                    self.by_resource.push(
                        name,
                        Step {
                            kind: ActionKind::Migrate,
                            node: node_name(old),
                            target: Some(node_name(new)),
                            trigger,
                            transition: self.transitions,
                        },
                    );
                }
                _ => {
                    if let Some(old) = old {
                        self.add_stop(name, node_name(old), old.role, trigger);
                    }
                    starts.extend(new.map(|new| (name, new, trigger)));
                }
            }
        }

        for (name, running, trigger) in starts {
            self.add(name, ActionKind::Start, node_name(running), trigger);
            if running.role == InstanceRole::Promoted {
                self.add(name, ActionKind::Promote, node_name(running), trigger);
            }
        }
        self.transitions += 1;
    }

    /// Records the operations of an instance that keeps running on its node.
    fn add_in_place(
        &mut self,
        name: InstanceName<'v>,
        node: &'v str,
        (old, new): (Running, Running),
    ) {
        if old == new {
            return;
        }

        match old.condition {
            Condition::Starting => self.add(name, ActionKind::Start, node, Trigger::Placement),
            Condition::Reloading => self.add(name, ActionKind::Reload, node, Trigger::Definition),
            _ => {}
        }
        let changes_role = old.role != new.role || old.condition == Condition::Demoting;
        if changes_role && old.role == InstanceRole::Promoted {
            self.add(name, ActionKind::Demote, node, Trigger::Placement);
        }
        if changes_role && new.role == InstanceRole::Promoted {
            self.add(name, ActionKind::Promote, node, Trigger::Placement);
        }
    }

    fn trigger(
        &self,
        model: &Model<'v>,
        unit: UnitId,
        restarts: &PerUnit<Option<RestartReason>>,
    ) -> Trigger<'v> {
        match restarts[unit] {
            None | Some(RestartReason::Failed) => Trigger::Placement,
            Some(RestartReason::Redefined) => self
                .unfenced_by
                .get(&unit)
                .copied()
                .map_or(Trigger::Definition, Trigger::Unfencing),
            Some(RestartReason::InGroup { first }) => Trigger::Group {
                first: model.units[first].id,
                group: model.units[unit]
                    .parent
                    .map_or("", |group| model.units[group].id),
            },
            Some(RestartReason::InContainer { first }) => Trigger::Container {
                first: model.units[first].id,
            },
            Some(RestartReason::Ordered { order, first }) => Trigger::Order {
                first: model.units[last_restarted(model, order, first, restarts)].id,
                order: model.orderings[order].order.id(),
            },
        }
    }

    pub(super) fn into_actions(self) -> Vec<PlannedAction<'v>> {
        let mut actions = Vec::new();
        for ((resource, instance), steps) in self.by_resource {
            let combined = combine(&steps).into_iter();
            actions.extend(combined.map(|(kind, from, to, trigger)| PlannedAction {
                resource,
                instance,
                kind,
                from,
                to,
                trigger,
                transition: last_transition(&steps, kind, to.or(from)),
            }));
        }
        actions
    }
}

/// Returns the last group member that an ordering waits for: its second resource follows the whole chain of restarts.
fn last_restarted(
    model: &Model<'_>,
    order: usize,
    first: UnitId,
    restarts: &PerUnit<Option<RestartReason>>,
) -> UnitId {
    let leaves = model.orderings[order]
        .first
        .iter()
        .flat_map(|(unit, _)| model.leaves(*unit));
    leaves.fold(first, |last, leaf| {
        if restarts[*leaf] == Some(RestartReason::InGroup { first: last }) {
            *leaf
        } else {
            last
        }
    })
}

/// An action with its source node, target node and trigger.
type Combined<'v> = (ActionKind, Option<&'v str>, Option<&'v str>, Trigger<'v>);

/// Combines the steps of one resource: a stop and a start are a restart on one node, and a move on two.
fn combine<'v>(history: &[Step<'v>]) -> Vec<Combined<'v>> {
    let mut actions = Vec::new();
    let mut stops = Vec::new();
    let mut starts = Vec::new();
    let nodes: BTreeSet<_> = history.iter().map(|it| it.node).collect();
    for node in nodes {
        let on_node = || history.iter().filter(move |it| it.node == node);
        let mut toggles =
            on_node().filter(|it| matches!(it.kind, ActionKind::Start | ActionKind::Stop));
        let first = toggles.next();
        if let Some((first, last)) = first.zip(toggles.next_back().or(first)) {
            match (first.kind, last.kind) {
                (ActionKind::Stop, ActionKind::Start) => {
                    actions.push((ActionKind::Restart, Some(node), Some(node), first.trigger));
                }
                (ActionKind::Start, ActionKind::Stop) => {
                    actions.push((ActionKind::Start, None, Some(node), first.trigger));
                    actions.push((ActionKind::Stop, Some(node), None, last.trigger));
                }
                (ActionKind::Start, _) => starts.push(first),
                _ => stops.push(first),
            }
        }

        for kind in [
            ActionKind::Migrate,
            ActionKind::Demote,
            ActionKind::Promote,
            ActionKind::Reload,
        ] {
            let Some(step) = on_node().find(|it| it.kind == kind) else {
                continue;
            };

            // The promotion that follows a restart happens in a later transition, but has the same cause.
            let demotion =
                on_node().find(|it| kind == ActionKind::Promote && it.kind == ActionKind::Demote);
            actions.push((
                kind,
                Some(node),
                Some(step.target.unwrap_or(node)),
                demotion.unwrap_or(step).trigger,
            ));
        }
    }

    let moves = stops.len().min(starts.len());
    let pairs = stops.iter().zip(&starts);
    actions.extend(pairs.map(|(stop, start)| {
        (
            ActionKind::Move,
            Some(stop.node),
            Some(start.node),
            stop.trigger,
        )
    }));
    actions.extend(
        stops[moves..]
            .iter()
            .map(|it| (ActionKind::Stop, Some(it.node), None, it.trigger)),
    );
    actions.extend(
        starts[moves..]
            .iter()
            .map(|it| (ActionKind::Start, None, Some(it.node), it.trigger)),
    );
    actions
}

/// Returns the transition with the last operation of an action. A move or restart ends with its start on `node`.
fn last_transition(history: &[Step<'_>], action: ActionKind, node: Option<&str>) -> usize {
    let kind = match action {
        ActionKind::Move | ActionKind::Restart => ActionKind::Start,
        kind => kind,
    };
    let last = history
        .iter()
        .rfind(|step| step.kind == kind && Some(step.target.unwrap_or(step.node)) == node);
    last.map_or(0, |step| step.transition)
}
