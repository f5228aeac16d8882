//! Decides whether a fence device can be banned from its target without affecting other resources.

use cib_model::Cluster;
use cib_model::cib::{Attr, Location};
use cib_model::cluster::{FenceDevice, OrderAction, OrderKind};
use cib_model::internal::misplaced_ban;
use foldhash::HashSet;

use crate::node_names::NodeNames;
use crate::prelude::*;

/// The resources that constraints connect to others.
pub(crate) struct BanObstacles<'c> {
    colocated: HashSet<&'c str>,
    /// The resources for whose start another must wait.
    awaited: HashSet<&'c str>,
}

impl<'c> BanObstacles<'c> {
    pub(crate) fn new(cx: &Context<'c>) -> Self {
        let colocated = cx
            .colocations()
            .flat_map(|pair| [pair.dependent.resource.id(), pair.primary.resource.id()])
            .collect();

        let mut awaited = HashSet::default();
        for (_, orderings) in cx.orders().iter() {
            let starts = orderings
                .iter()
                .flatten()
                .filter(|ordering| ordering.kind == OrderKind::Mandatory)
                .flat_map(|ordering| &ordering.first)
                .filter(|first| first.action == OrderAction::Start);
            awaited.extend(starts.map(|first| first.resource.id()));
        }

        Self { colocated, awaited }
    }

    /// Returns what the user must do before the ban. Empty if it is harmless.
    pub(crate) fn preparations(&self, device: &FenceDevice<'_>) -> Vec<String> {
        let id = quote_value(device.id());
        let mut steps = Vec::new();

        // A ban would also apply to the rest of a group, and to colocated resources.
        if device.resource.container.is_some() || self.colocated.contains(device.id()) {
            steps.push(format!(
                "separate {id} from its group, clone or colocations"
            ));
        }

        // With the ban, the device stops when its target is the last node, and so does what is ordered after it.
        if self.awaited.contains(device.id()) {
            steps.push(format!(
                "remove the ordering constraints that wait for {id}"
            ));
        }

        steps
    }
}

/// Returns the only ban of a device and its node, if that should evidently be the `target`. Otherwise the ban may be right,
/// and the host list wrong: the id of the device names the banned node, or that node has no device.
pub(crate) fn ban_to_correct<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    target: &str,
) -> Option<(&'c Location<'c>, &'c Attr<'c>)> {
    let (location, node) = misplaced_ban(cluster, device, target)?;
    let names = NodeNames::new([target, node.as_str()].into_iter());
    let may_be_meant = cluster.node(node.as_str()).is_some()
        && (names.other_in(device.id(), target).is_some()
            || cluster.has_device_for(node.as_str()) == Some(false));
    (!may_be_meant).then_some((location, node))
}
