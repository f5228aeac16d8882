//! Finds clones whose agents do not support notifications or promotion.

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, ResolvedPrimitive};
use cib_model::facts::Agent;

/// Returns the first agent in the clone if none of its agents supports notifications.
pub(crate) fn agent_without_notify<'a, 'c>(
    cluster: &'a Cluster<'c>,
    clone: &ClusterResource<'c>,
) -> Option<&'a Agent> {
    first_agent_if_all(cluster, clone, |_, agent| !agent.can("notify"))
}

/// Returns the first agent in the clone if none of its agents supports promotion.
pub(crate) fn agent_without_promote<'a, 'c>(
    cluster: &'a Cluster<'c>,
    clone: &ClusterResource<'c>,
) -> Option<&'a Agent> {
    first_agent_if_all(cluster, clone, |primitive, agent| {
        primitive.class() == "ocf" && !(agent.can("promote") && agent.can("demote"))
    })
}

/// Returns the first agent in the clone if all its agents are known and satisfy `predicate`.
fn first_agent_if_all<'a, 'c>(
    cluster: &'a Cluster<'c>,
    clone: &ClusterResource<'c>,
    predicate: impl Fn(&ResolvedPrimitive<'c>, &Agent) -> bool,
) -> Option<&'a Agent> {
    let within = cluster.primitives_within(clone);
    let agents: Option<Vec<_>> = within
        .iter()
        .map(|member| {
            let primitive = cluster.resolved(member)?;
            let agent = primitive.known_agent()?;
            predicate(primitive, agent).then_some(agent)
        })
        .collect();
    agents?.first().copied()
}
