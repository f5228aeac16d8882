//! Reads the promotion scores of a running cluster, and the lack of them.

use crate::cluster::Cluster;
use crate::cluster::replication::broken_replication;
use crate::cluster::status::promotion_scores::promotion_scores;
use crate::simulation::drill::index::{NodeId, UnitId, on_any_node};
use crate::simulation::drill::model::{Model, UnitKind};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::state::{ClusterState, Condition};
use crate::text::sort::sorted_unique;
use crate::value::Score;

/// The score that Pacemaker uses for an instance without one.
const MISSING_SCORE: i64 = -1;

/// Records the scores in the node attributes, and that the other running instances have none.
pub(super) fn read_scores(model: &Model<'_>, cluster: &Cluster<'_>, state: &mut ClusterState) {
    for (key, score) in model.index_scores(&promotion_scores(cluster)) {
        record(model, state, key, score);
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
pub(in crate::simulation::drill) fn apply_changed_scores(
    model: &Model<'_>,
    clusters: [&Cluster<'_>; 2],
    state: &mut ClusterState,
) {
    let [old, new] = clusters.map(|cluster| model.index_scores(&promotion_scores(cluster)));
    let keys = sorted_unique(old.keys().chain(new.keys()));
    for key in keys.into_iter().filter(|key| old.get(key) != new.get(key)) {
        // Without a status, the other instances have assumed scores. Their permanent ones are comparable with this one.
        let peers: Vec<_> = state
            .promotion
            .range(on_any_node(key.0))
            .filter(|(peer, _)| !state.recorded_scores.contains_key(peer))
            .map(|(peer, assumed)| (*peer, *new.get(peer).unwrap_or(assumed)))
            .collect();
        for (peer, score) in peers {
            record(model, state, peer, score);
        }

        match new.get(key) {
            Some(score) => record(model, state, *key, *score),
            None if state.scored_instance(model, *key).is_some() => {
                record(model, state, *key, Score::new(MISSING_SCORE));
            }
            // The agent sets a score when it starts.
            None => {
                state.promotion_mut().remove(key);
                state.recorded_scores.remove(key);
            }
        }
    }
}

/// Applies a change of `container-attribute-target`, after which Pacemaker looks for the scores where no agent has set them.
pub(in crate::simulation::drill) fn apply_changed_targets(
    old_model: &Model<'_>,
    model: &Model<'_>,
    state: &mut ClusterState,
) {
    for inner in model.bundles.iter().filter_map(|bundle| bundle.inner) {
        let instances = model.children(inner);
        if let Some(&new) = instances.first()
            && let Some(&old) = old_model.instances_of(model.units[new].id).first()
            && old_model.has_host_attributes(old) != model.has_host_attributes(new)
        {
            record_other_instances(model, state, instances);
        }
    }
}

/// Records the missing score of each running instance that has none.
fn record_other_instances(model: &Model<'_>, state: &mut ClusterState, instances: &[UnitId]) {
    for instance in instances {
        let first = model
            .leaves(*instance)
            .first()
            .and_then(|leaf| state.running[*leaf]);
        let Some(running) = first.filter(|running| running.condition != Condition::Starting) else {
            continue;
        };

        let keys = model.promotion_score_keys(instances, *instance);
        let node = state.attribute_node(model, *instance, running.node);
        let has_score = keys
            .iter()
            .any(|key| state.promotion.contains_key(&(*key, node)));

        for (at, key) in keys.iter().enumerate() {
            // The scores of a group's members add up.
            let missing = if at == 0 && !has_score {
                Score::new(MISSING_SCORE)
            } else {
                Score::ZERO
            };
            let score = state.promotion.get(&(*key, node)).copied();
            record(model, state, (*key, node), score.unwrap_or(missing));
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
    for (&key, &(score, role)) in &recorded {
        let mut peers = recorded.range(on_any_node(key.0));
        if role != InstanceRole::Promoted
            && score >= Score::ZERO
            && is_broken(key)
            && peers.any(|(peer, (_, role))| *role == InstanceRole::Promoted && !is_broken(*peer))
        {
            record(model, state, key, Score::MINUS_INFINITY);
        }
    }
}

fn record(model: &Model<'_>, state: &mut ClusterState, key: (UnitId, NodeId), score: Score) {
    let role = state
        .scored_instance(model, key)
        .map_or(InstanceRole::Stopped, |running| running.role);
    state.promotion_mut().insert(key, score);
    state.recorded_scores.insert(key, (score, role));
}
