//! The weak point of nodes that can be fenced only while their hypervisor answers.

use std::collections::BTreeMap;

use cib_model::Cluster;

use crate::fencing::Weakness;
use crate::fencing::labels::ONLY_OWN_HYPERVISOR;

/// Returns the weakness of each such node, by its name.
pub(super) fn weaknesses_by_node(cluster: &Cluster<'_>) -> BTreeMap<String, Weakness> {
    let hypervisors = cluster.hypervisors();
    let dependents = hypervisors.iter().flat_map(|host| &host.dependents);
    let text = "not fenced if its hypervisor fails";
    let weakness = || Weakness::new(ONLY_OWN_HYPERVISOR, text.to_owned());
    dependents
        .map(|node| (node.name.to_string(), weakness()))
        .collect()
}
