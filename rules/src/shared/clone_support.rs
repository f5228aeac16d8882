//! Clones whose agents do not support what the clone is set to do.

use cib_model::Cluster;
use cib_model::cluster::{ClusterResource, ResolvedPrimitive};
use cib_model::facts::Agent;

/// The agent of a clone that does not support notifications. None if one of several agents supports them.
pub(crate) fn cannot_notify<'a, 'c>(
    cluster: &'a Cluster<'c>,
    clone: &ClusterResource<'c>,
) -> Option<&'a Agent> {
    first_if_all(cluster, clone, |_, agent| !agent.can("notify"))
}

/// The agent of a clone that cannot be promoted. None if one member of a cloned group can be.
pub(crate) fn cannot_promote<'a, 'c>(
    cluster: &'a Cluster<'c>,
    clone: &ClusterResource<'c>,
) -> Option<&'a Agent> {
    first_if_all(cluster, clone, |primitive, agent| {
        primitive.class() == "ocf" && !(agent.can("promote") && agent.can("demote"))
    })
}

/// The first agent in the clone, if all are known and this is true of each.
fn first_if_all<'a, 'c>(
    cluster: &'a Cluster<'c>,
    clone: &ClusterResource<'c>,
    is_so: impl Fn(&ResolvedPrimitive<'c>, &Agent) -> bool,
) -> Option<&'a Agent> {
    let within = cluster.primitives_within(clone);
    let agents = within.iter().map(|member| {
        let primitive = cluster.resolved(member)?;
        let agent = primitive.known_agent()?;
        is_so(primitive, agent).then_some(agent)
    });
    let agents: Option<Vec<_>> = agents.collect();
    agents?.first().copied()
}
