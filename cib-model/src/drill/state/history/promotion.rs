//! Reads the promotion scores of a running cluster, and the lack of them.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::Cluster;
use crate::cluster::replication::broken_replication;
use crate::drill::index::{NodeId, UnitId, on_any_node};
use crate::drill::model::{Model, UnitKind};
use crate::drill::outcome::InstanceRole;
use crate::drill::state::{ClusterState, Condition};
use crate::value::{Scalar as _, Score};

/// The score that Pacemaker uses for an instance without one.
const MISSING_SCORE: i64 = -1;

/// Records the scores in the transient node attributes, and those of the other running instances.
pub(super) fn read_scores(model: &Model<'_>, cluster: &Cluster<'_>, state: &mut ClusterState) {
    for status in cluster.node_statuses() {
        let Some(node) = model.node_index(status.name) else {
            continue;
        };

        for pair in status.transient_sets().flat_map(|set| &set.pairs) {
            if let (Some(name), Some(value)) = (&pair.name, &pair.value)
                && let Some(unit) = model.unit_for_promotion_attribute(name.as_str())
                && let Ok(score) = Score::read(value.as_str())
            {
                // Old releases number the scores of anonymous instances too. The first instance holds them all.
                let unit = match model.instances_of(model.units[unit].id) {
                    [first, ..] if model.is_anonymous(unit) => *first,
                    _ => unit,
                };
                for node in nodes_with_attribute(model, state, unit, node) {
                    record(model, state, (unit, node), score);
                }
            }
        }
    }

    for top in &model.top {
        if let UnitKind::Clone {
            instances,
            promoted: Some(_),
            ..
        } = &model.units[model.role_holder(*top)].kind
        {
            record_other_instances(model, state, instances);
        }
    }
}

/// Applies the promotion scores that a change sets or deletes, and assumes that the agents do not write them again.
pub(in crate::drill) fn apply_changed_scores(
    model: &Model<'_>,
    clusters: [&Cluster<'_>; 2],
    state: &mut ClusterState,
) {
    let [old, new] = clusters.map(score_attributes);
    for key in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
        if old.get(key) != new.get(key)
            && let Some(node) = model.node_index(&key.0)
            && let Some(unit) = model.unit_for_promotion_attribute(key.1)
        {
            for node in nodes_with_attribute(model, state, unit, node) {
                let mut instances = model.instances_of(model.units[unit].id).iter();
                let runs_there = instances.any(|at| state.node_of(model, *at) == Some(node));
                match new.get(key) {
                    Some(score) => record(model, state, (unit, node), *score),
                    None if runs_there => {
                        record(model, state, (unit, node), Score::new(MISSING_SCORE));
                    }
                    // The agent sets a score when it starts.
                    None => {}
                }
            }
        }
    }
}

/// Returns the promotion scores by node and attribute. A transient one replaces a permanent one.
fn score_attributes<'c>(cluster: &Cluster<'c>) -> BTreeMap<(String, &'c str), Score> {
    let mut scores = BTreeMap::new();
    let mut add = |node: &str, name: &'c str, value: &str| {
        if name.starts_with("master-")
            && let Ok(score) = Score::read(value)
        {
            scores.insert((node.to_ascii_lowercase(), name), score);
        }
    };

    for node in cluster.nodes().unwrap_or_default() {
        for setting in cluster.node_attributes(node) {
            add(&node.name, setting.name, setting.value.as_str());
        }
    }

    for status in cluster.node_statuses() {
        for pair in status.transient_sets().flat_map(|set| &set.pairs) {
            if let (Some(name), Some(value)) = (&pair.name, &pair.value) {
                add(status.name, name.as_str(), value.as_str());
            }
        }
    }
    scores
}

/// Records the permanent or missing score of each running instance that has no transient one.
fn record_other_instances(model: &Model<'_>, state: &mut ClusterState, instances: &[UnitId]) {
    let has_evidence = instances
        .iter()
        .flat_map(|instance| model.leaves(*instance))
        .any(|leaf| {
            state.promotion.range(on_any_node(*leaf)).next().is_some()
                || state.running[*leaf]
                    .is_some_and(|running| running.role == InstanceRole::Promoted)
        });
    // A clone that has just started has no scores yet.
    if !has_evidence {
        return;
    }

    for instance in instances {
        let first = model
            .leaves(*instance)
            .first()
            .and_then(|leaf| state.running[*leaf]);
        let Some(running) = first.filter(|running| running.condition != Condition::Starting) else {
            continue;
        };

        let keys = model.promotion_score_keys(instances, *instance);
        let has_score = keys
            .iter()
            .any(|key| state.promotion.contains_key(&(*key, running.node)));

        for (at, key) in keys.iter().enumerate() {
            // The scores of a group's members add up.
            let missing = if at == 0 && !has_score {
                Score::new(MISSING_SCORE)
            } else {
                Score::ZERO
            };
            let score = state.promotion.get(&(*key, running.node)).copied();
            record(model, state, (*key, running.node), score.unwrap_or(missing));
        }
    }
}

/// Rules out the promotion of replicas whose agent reports outdated data, even if their score does not show that yet.
pub(super) fn exclude_outdated_replicas(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
    state: &mut ClusterState,
) {
    let running = state.running.clone();
    let is_broken = |(unit, node): (UnitId, NodeId)| {
        // The agent in a bundle can write its attributes to the host of its container.
        let nodes = [node, ClusterState::machine(&running, model, node)];
        nodes.iter().any(|node| {
            broken_replication(cluster, model.units[unit].id, model.nodes[*node].name).is_some()
        })
    };

    let recorded = state.recorded_scores.clone();
    for (&key, &(score, is_promoted)) in &recorded {
        let mut peers = recorded.range(on_any_node(key.0));
        if !is_promoted
            && score >= Score::ZERO
            && is_broken(key)
            && peers.any(|(peer, (_, is_primary))| *is_primary && !is_broken(*peer))
        {
            record(model, state, key, Score::MINUS_INFINITY);
        }
    }
}

fn record(
    model: &Model<'_>,
    state: &mut ClusterState,
    (unit, node): (UnitId, NodeId),
    score: Score,
) {
    let mut running = model
        .instances_of(model.units[unit].id)
        .iter()
        .filter_map(|at| state.running[*at]);
    let is_promoted =
        running.any(|running| running.node == node && running.role == InstanceRole::Promoted);
    state.promotion_mut().insert((unit, node), score);
    state
        .recorded_scores
        .insert((unit, node), (score, is_promoted));
}

/// Returns the nodes to which an attribute of `unit` on `node` applies. These are the bundle nodes that it hosts, if the
/// bundle keeps its attributes on the host.
fn nodes_with_attribute(
    model: &Model<'_>,
    state: &ClusterState,
    unit: UnitId,
    node: NodeId,
) -> Vec<NodeId> {
    let mut bundles = model.bundles.iter();
    let Some(bundle) =
        bundles.find(|it| it.has_host_attributes && it.inner == model.units[unit].parent)
    else {
        return vec![node];
    };

    let hosted = bundle
        .replicas
        .iter()
        .filter(|it| state.running[it.container].is_some_and(|it| it.node == node));
    hosted
        .filter_map(|it| model.units[it.connection?].connects_to)
        .collect()
}
