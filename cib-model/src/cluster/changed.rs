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

/// Returns whether two clusters have the same document, release, time and facts from the files of their nodes.
pub fn are_interpreted_alike(one: &Cluster<'_>, other: &Cluster<'_>) -> bool {
    let [first, second] = [one, other].map(Cluster::parsed);
    first.source.text() == second.source.text()
        && (&first.gaps, first.is_script) == (&second.gaps, second.is_script)
        && (one.version, one.known_version) == (other.version, other.known_version)
        && one.now == other.now
        && one.node_files == other.node_files
        && one.guest_disks == other.guest_disks
}
