//! Lists the areas beside the core checks in which a cluster was checked.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::NodeKind;
use cib_model::input::Companions;
use cib_rules::Area;

use crate::linter::Linter;
use crate::linter::document::is_placeholder;

/// Returns the areas with a selected rule in which the cluster has something to check. Fencing and quorum have the core
/// checks instead.
pub(in crate::linter) fn areas(
    cluster: &Cluster<'_>,
    companions: &Companions<'_>,
    linter: &Linter,
) -> Vec<Area> {
    let cib = cluster.cib;
    let has_resource = |tags: &[&str]| {
        cluster
            .resources()
            .iter()
            .any(|resource| tags.contains(&resource.tag()))
    };
    let nodes = cluster.nodes().unwrap_or_default();
    let applies = |area: &Area| match area {
        Area::Acls => cib
            .configuration
            .as_ref()
            .is_some_and(|sections| sections.acls.is_some()),
        Area::Alerts => cib.alerts().next().is_some(),
        Area::Bundles => has_resource(&["bundle"]),
        Area::Clones => has_resource(&["clone", "master"]),
        Area::ClusterOptions => cib.property_sets().next().is_some(),
        Area::Colocation => cib.colocations().next().is_some(),
        Area::Corosync => !companions.corosync.is_empty(),
        Area::FencingTopology => cib.fencing_levels().next().is_some(),
        Area::Groups => has_resource(&["group"]),
        Area::Location => cib.locations().next().is_some(),
        Area::Nodes => !nodes.is_empty(),
        Area::Operations | Area::Primitives => !cluster.primitives().is_empty(),
        Area::Ordering => cib.orders().next().is_some(),
        Area::Remote => nodes
            .iter()
            .any(|node| matches!(node.kind, NodeKind::Remote | NodeKind::Guest)),
        Area::Rules => cib.locations().any(|location| !location.rules.is_empty()),
        Area::Schema => !is_placeholder(cluster.parsed().source),
        Area::Status => !cluster.node_statuses().is_empty(),
        Area::Tags => cib.tags().next().is_some() || cib.templates().next().is_some(),
        Area::Tickets => cib.tickets().next().is_some(),
        Area::Fencing | Area::Quorum => false,
    };
    let selected: BTreeSet<_> = linter.config.rules.iter().map(|rule| rule.area).collect();
    selected.into_iter().filter(applies).collect()
}
