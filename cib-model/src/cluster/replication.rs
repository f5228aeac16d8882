//! Reads what agents have recorded about their replication.

use super::Cluster;
use crate::cib::Setting;
use crate::facts::replication::{default_drbd_scores, states};
use crate::value::{Scalar as _, Score};

/// Returns the attribute that shows that the replica of a primitive on a node is out of date.
pub fn broken_replication<'c>(cluster: &Cluster<'c>, id: &str, node: &str) -> Option<Setting<'c>> {
    let mut states = replication_states(cluster, id, node)?;
    states.find_map(|(setting, is_broken)| is_broken.then_some(setting))
}

/// Returns the attribute in which the agent of a primitive has recorded the state of its replica on a node, good or bad.
pub fn recorded_replication<'c>(
    cluster: &Cluster<'c>,
    id: &str,
    node: &str,
) -> Option<Setting<'c>> {
    let first = || Some(replication_states(cluster, id, node)?.next()?.0);
    broken_replication(cluster, id, node).or_else(first)
}

/// Returns the attributes about a replica that are set, each with whether its value means that the replica is out of date.
fn replication_states<'c>(
    cluster: &Cluster<'c>,
    id: &str,
    node: &str,
) -> Option<impl Iterator<Item = (Setting<'c>, bool)>> {
    let primitive = cluster.resolved(cluster.resource(id)?)?;
    let node = cluster.node(node)?;
    let text = |setting: Option<Setting<'c>>| setting.map_or("", |setting| setting.value.as_str());

    let states = states(primitive.agent()?.as_str());
    Some(states.filter_map(move |state| {
        if state
            .unless
            .is_some_and(|name| primitive.parameter(name).is_some())
        {
            return None;
        }

        let sid = text(primitive.parameter("SID")).to_ascii_lowercase();
        let site = text(cluster.recorded_attribute(node, &format!("hana_{sid}_site")));
        let name = state
            .attribute
            .replace("{id}", id)
            .replace("{sid}", &sid)
            .replace("{site}", site);
        let setting = cluster
            .recorded_attribute(node, &name)
            .or_else(|| cluster.private_option(&name))?;
        Some((setting, state.broken.contains(&setting.value.as_str())))
    }))
}

/// Returns the promotion score of a DRBD replica if it shows that the replica is disconnected or lacks current data, while
/// the score of another one does not. Pacemaker would still promote it.
pub fn doubtful_drbd_score(cluster: &Cluster<'_>, id: &str, node: &str) -> Option<Score> {
    let primitive = cluster.resolved(cluster.resource(id)?)?;
    if !primitive.is_agent("ocf", Some("linbit"), "drbd") {
        return None;
    }

    let scale = primitive.parameter("adjust_master_score");
    let scale = scale.map_or(default_drbd_scores(), |setting| setting.value.as_str());
    let scale: Vec<_> = scale
        .split_whitespace()
        .map(|word| Score::read(word).ok())
        .collect::<Option<_>>()?;
    // A connected diskless client gets one less than the best score, so the limit is the next step of the scale.
    let best = scale.last()?;
    let limit = *scale.iter().filter(|score| *score < best).max()?;

    let name = format!("master-{id}");
    let score_on = |node| Score::read(cluster.recorded_attribute(node, &name)?.value.as_str()).ok();
    let own = score_on(cluster.node(node)?)?;
    let mut all = cluster.nodes()?.iter().filter_map(score_on);
    (Score::ZERO < own && own <= limit && all.any(|score| score > limit)).then_some(own)
}
