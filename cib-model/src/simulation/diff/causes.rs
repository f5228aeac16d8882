//! Links each action to the changes that cause it, and finds the chain of constraints through which it spreads.
//!
//! The cause of a restart or reload is exact. The scheduler adds up many scores to choose a node, so the causes of a move are the
//! changes that can affect the placement, looked for in this order: of the resource, of related resources, of the whole cluster.

pub(super) mod relations;

use std::collections::VecDeque;

use relations::Relations;

use super::{ActionKind, Change, ChangeKind, ObjectKind, PropertyChange, PropertyKind};
use crate::cluster::Cluster;
use crate::simulation::drill::steps::{PlannedAction, Trigger};
use crate::text::hash::{HashMap, HashSet};

/// The settings that start or stop resources regardless of scores.
const SWITCHES: [&str; 7] = [
    "is-managed",
    "maintenance",
    "maintenance-mode",
    "standby",
    "stonith-enabled",
    "stop-all-resources",
    "target-role",
];

/// The other settings that affect the placement.
const PLACEMENT: [&str; 18] = [
    "allow-unhealthy-nodes",
    "clone-max",
    "clone-min",
    "clone-node-max",
    "critical",
    "globally-unique",
    "members",
    "migration-threshold",
    "node-health-strategy",
    "placement-strategy",
    "priority",
    "promotable",
    "promoted-max",
    "promoted-node-max",
    "replicas",
    "replicas-per-host",
    "resource-stickiness",
    "symmetric-cluster",
];

/// A change, or one property of it, that causes an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cause {
    /// An index into [`Diff::changes`](super::Diff::changes).
    pub change: usize,
    /// An index into [`Change::properties`]. `None` if the object as a whole is the cause.
    pub property: Option<usize>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Explanation {
    pub(super) causes: Vec<Cause>,
    pub(super) chain: Vec<String>,
    /// Empty if the change concerns the resource itself.
    pub(super) reason: String,
}

impl Explanation {
    fn direct(causes: Vec<Cause>) -> Option<Self> {
        (!causes.is_empty()).then(|| Self {
            causes,
            ..Self::default()
        })
    }

    /// Returns the explanation for a resource that is affected through `resource`, which this one explains.
    fn spread(&self, resource: &str, reason: String) -> Self {
        let mut chain = self.chain.clone();
        chain.push(resource.to_owned());
        Self {
            causes: self.causes.clone(),
            chain,
            reason,
        }
    }
}

pub(super) struct Explainer<'d, 'c> {
    changes: &'d [Change],
    /// The indexes of the changes of cluster options and defaults.
    option_changes: Vec<usize>,
    relations: Relations<'c>,
}

impl<'d, 'c> Explainer<'d, 'c> {
    pub(super) fn new(clusters: [&'c Cluster<'c>; 2], changes: &'d [Change]) -> Self {
        Self {
            changes,
            option_changes: (0..changes.len())
                .filter(|index| changes[*index].object.is_options())
                .collect(),
            relations: Relations::new(clusters, changes),
        }
    }

    /// Returns one explanation for each action.
    pub(super) fn explain(&self, actions: &[PlannedAction<'c>]) -> Vec<Explanation> {
        let own: Vec<_> = actions
            .iter()
            .map(|action| self.own_cause(action))
            .collect();

        // The resources that are placed differently, with the reason. Restarts in place do not move others.
        let mut placed: HashMap<&str, Explanation> = HashMap::default();
        for (action, explanation) in actions.iter().zip(&own) {
            if let (false, Some(explanation)) = (action.trigger == Trigger::Definition, explanation)
            {
                placed
                    .entry(action.resource)
                    .or_insert_with(|| explanation.clone());
            }
        }

        self.propagate_placement_causes(actions, &mut placed);

        let mut explanations = own;
        for (action, explanation) in actions.iter().zip(&mut explanations) {
            if explanation.is_none()
                && !matches!(
                    action.trigger,
                    Trigger::Group { .. } | Trigger::Order { .. } | Trigger::Container { .. }
                )
            {
                *explanation = Some(
                    placed
                        .get(action.resource)
                        .cloned()
                        .unwrap_or_else(|| self.global_cause()),
                );
            }
        }

        spread_restarts(actions, &mut explanations);
        explanations
            .into_iter()
            .map(|it| it.unwrap_or_else(|| self.global_cause()))
            .collect()
    }

    /// Returns the explanation for an action that does not come from another resource.
    fn own_cause(&self, action: &PlannedAction<'_>) -> Option<Explanation> {
        let own = || self.relations.changes_of(action.resource);
        match action.trigger {
            Trigger::Definition => {
                let of_primitive = self.select(own(), |change, property| {
                    change.object == ObjectKind::Primitive && is_in_digest(property)
                });
                let of_start = || {
                    self.select(own(), |_, property| {
                        property.property == PropertyKind::Operation && property.name == "start"
                    })
                };
                // Pacemaker derives the parameters of a container or connection from its bundle or virtual machine.
                let of_owner = || {
                    self.select(own(), |change, property| {
                        let is_definition = property.property == PropertyKind::Definition
                            && property.name != "description";
                        (change.object == ObjectKind::Bundle && is_definition)
                            || property.name.starts_with("remote-")
                    })
                };
                // A node attribute can change which value a rule chooses.
                let of_node = || self.of_nodes(action, |_| true);
                Explanation::direct(of_primitive)
                    .or_else(|| Explanation::direct(of_start()))
                    .or_else(|| Explanation::direct(of_owner()))
                    .or_else(|| Explanation::direct(of_node()))
                    .or_else(|| {
                        Some(Explanation {
                            reason: "has another definition than when it started".to_owned(),
                            ..Explanation::default()
                        })
                    })
            }
            Trigger::Unfencing(device) => {
                let changes = self.relations.changes_of(device);
                let explanation =
                    Explanation::direct(self.select(changes, |change, _| change.id == device))?;
                let reason =
                    format!("runs on a node that is unfenced, because {device} has changed");
                Some(if device == action.resource {
                    explanation
                } else {
                    explanation.spread(device, reason)
                })
            }
            Trigger::Group { .. } | Trigger::Order { .. } | Trigger::Container { .. } => None,
            Trigger::Placement | Trigger::Removed => {
                let is_new_or_gone = |index: &usize| {
                    let change = &self.changes[*index];
                    let is_start_or_stop = action.kind != ActionKind::Move;
                    matches!(change.object, ObjectKind::Primitive | ObjectKind::Bundle)
                        && change.kind != ChangeKind::Modified
                        && is_start_or_stop
                };
                let whole = own().filter(is_new_or_gone).map(|change| Cause {
                    change,
                    property: None,
                });
                Explanation::direct(whole.collect())
                    .or_else(|| {
                        Explanation::direct(
                            self.of_nodes(action, |it| SWITCHES.contains(&it.name.as_str())),
                        )
                    })
                    .or_else(|| self.placement_cause(action.resource))
                    .or_else(|| {
                        // A remote or guest node has the name of its connection.
                        let mut nodes = action.from.into_iter().chain(action.to);
                        let is_switch =
                            |_: &Change, it: &PropertyChange| SWITCHES.contains(&it.name.as_str());
                        nodes.find_map(|node| {
                            let causes = self.select(self.relations.changes_of(node), is_switch);
                            Some(
                                Explanation::direct(causes)?
                                    .spread(node, format!("depends on the node {node}")),
                            )
                        })
                    })
            }
        }
    }

    /// Returns the changes that affect the placement of a resource directly.
    fn placement_cause(&self, resource: &str) -> Option<Explanation> {
        let own = || self.relations.changes_of(resource);
        let is_switch = |change: &Change, property: &PropertyChange| {
            // A maintenance that begins only postpones what other changes do.
            let begins_maintenance = matches!(
                (&*property.name, property.new.as_deref()),
                ("maintenance-mode" | "maintenance", Some("true")) | ("is-managed", Some("false"))
            );
            (property.property == PropertyKind::Meta || change.object.is_options())
                && !begins_maintenance
                && SWITCHES.contains(&property.name.as_str())
        };
        let options = self.option_changes.iter().copied();
        let switches = self.select(own().chain(options), is_switch);
        Explanation::direct(switches)
            .or_else(|| Explanation::direct(self.select(own(), affects_placement)))
    }

    /// Explains the resources that follow others through groups, colocations and orders, nearest first.
    fn propagate_placement_causes<'a>(
        &'a self,
        actions: &[PlannedAction<'c>],
        placed: &mut HashMap<&'a str, Explanation>,
    ) {
        let mut queue: VecDeque<&str> = actions
            .iter()
            .map(|it| it.resource)
            .filter(|it| placed.contains_key(it))
            .collect();
        // A changed resource can move others without moving itself, for example if it stays stopped.
        let mut unmoved: Vec<_> = self
            .relations
            .changed_resources()
            .filter(|it| !placed.contains_key(it))
            .filter_map(|it| Some((it, self.placement_cause(it)?)))
            .collect();
        // A resource without an action explains only what no other one does.
        let acting: HashSet<_> = actions.iter().map(|it| it.resource).collect();

        let mut idle = VecDeque::new();
        loop {
            while let Some(resource) = queue.pop_front().or_else(|| idle.pop_front()) {
                for (neighbor, reason) in self.relations.neighbors(resource) {
                    if !placed.contains_key(neighbor) {
                        placed.insert(neighbor, placed[resource].spread(resource, reason.clone()));
                        if acting.contains(neighbor) {
                            queue.push_back(neighbor);
                        } else {
                            idle.push_back(neighbor);
                        }
                    }
                }
            }

            let Some((resource, explanation)) = unmoved.pop() else {
                break;
            };

            placed.entry(resource).or_insert(explanation);
            queue.push_back(resource);
        }
    }

    /// Explains an action on a resource that has no relation to any changed one. The result is empty if no global
    /// setting does.
    fn global_cause(&self) -> Explanation {
        let all = || 0..self.changes.len();
        let is_global = |change: &Change| {
            change.object.is_options()
                || matches!(change.object, ObjectKind::Node | ObjectKind::ResourceOrder)
        };
        let global = self.select(all(), |change, property| {
            is_global(change) && affects_placement(change, property)
        });
        Explanation::direct(global).unwrap_or_default()
    }

    /// Returns the changes of the nodes that an action involves.
    fn of_nodes(
        &self,
        action: &PlannedAction<'_>,
        is_cause: impl Fn(&PropertyChange) -> bool,
    ) -> Vec<Cause> {
        let nodes = (0..self.changes.len()).filter(|index| {
            let change = &self.changes[*index];
            change.object == ObjectKind::Node
                && [action.from, action.to].contains(&Some(change.id.as_str()))
        });
        let added = nodes
            .clone()
            .filter(|it| self.changes[*it].kind == ChangeKind::Added);
        let mut causes: Vec<_> = added
            .map(|change| Cause {
                change,
                property: None,
            })
            .collect();
        if causes.is_empty() {
            causes = self.select(nodes, |_, property| is_cause(property));
        }
        causes
    }

    /// Returns the matching properties of some changes. An added or removed object counts as a whole.
    fn select(
        &self,
        indexes: impl Iterator<Item = usize>,
        is_cause: impl Fn(&Change, &PropertyChange) -> bool,
    ) -> Vec<Cause> {
        let mut causes = Vec::new();
        for index in indexes {
            let change = &self.changes[index];
            let mut matching =
                (0..change.properties.len()).filter(|it| is_cause(change, &change.properties[*it]));
            if matches!(change.kind, ChangeKind::Added | ChangeKind::Removed) {
                causes.extend(matching.next().map(|_| Cause {
                    change: index,
                    property: None,
                }));
            } else {
                causes.extend(matching.map(|property| Cause {
                    change: index,
                    property: Some(property),
                }));
            }
        }
        causes
    }
}

/// Explains the restarts that an order or a group forces, from the action of the resource that comes first.
fn spread_restarts(actions: &[PlannedAction<'_>], explanations: &mut [Option<Explanation>]) {
    let mut followers: HashMap<&str, Vec<(usize, String)>> = HashMap::default();
    for (index, action) in actions.iter().enumerate() {
        let (first, reason) = match action.trigger {
            Trigger::Group { first, group } => {
                (first, format!("comes after {first} in the group {group}"))
            }
            Trigger::Order { first, order } => {
                (first, format!("comes after {first} (order {order})"))
            }
            Trigger::Container { first } => (first, format!("needs {first}")),
            _ => continue,
        };
        followers.entry(first).or_default().push((index, reason));
    }

    let is_source = |index: &usize| {
        explanations[*index].is_some() && actions[*index].kind != ActionKind::Reload
    };

    let mut queue: VecDeque<_> = (0..actions.len()).filter(is_source).collect();
    while let Some(first) = queue.pop_front() {
        let resource = actions[first].resource;
        for (index, reason) in followers.remove(resource).unwrap_or_default() {
            explanations[index] = explanations[first]
                .as_ref()
                .map(|it| it.spread(resource, reason));
            queue.push_back(index);
        }
    }
}

/// Returns whether a property of a primitive is part of the digest that Pacemaker compares.
pub(crate) fn is_in_digest(property: &PropertyChange) -> bool {
    match property.property {
        PropertyKind::Parameter => true,
        PropertyKind::Definition => property.name == "agent",
        _ => false,
    }
}

/// Returns whether a meta-attribute or cluster option can start, stop or move resources.
pub(crate) fn is_placement_setting(name: &str) -> bool {
    SWITCHES.contains(&name) || PLACEMENT.contains(&name)
}

fn affects_placement(change: &Change, property: &PropertyChange) -> bool {
    match property.property {
        _ if change.object.is_constraint() || change.object == ObjectKind::Tag => true,
        PropertyKind::Utilization => true,
        PropertyKind::Parameter if change.object == ObjectKind::Node => true,
        PropertyKind::Parameter if !change.object.is_options() => false,
        _ => PLACEMENT.contains(&property.name.as_str()),
    }
}
