//! Interprets a changed configuration in the same way as the original.

use super::Cluster;
use crate::cib::Parsed;
use crate::facts::Agent;

/// Interprets a changed configuration of the `old` cluster, for the same release and time. An assumed release stays assumed.
pub fn changed_cluster<'n>(
    old: &Cluster<'_>,
    parsed: &'n Parsed<'n>,
    agents: &[Agent],
) -> Cluster<'n> {
    let mut changed = Cluster::with_agents(parsed, Some(old.version), agents);
    changed.known_version = old.known_version;
    changed.at(old.now)
}
