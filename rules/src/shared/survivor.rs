//! Chooses the node of a pair that a fencing delay should protect.

use cib_model::drill::{Event, InstanceRole};

use crate::context::Context;
use crate::shared::drill::is_too_large;

/// Returns whether the second node has more promoted instances than the first, or else more services.
pub(crate) fn has_services_on_second(cx: &Context<'_>, nodes: [&str; 2]) -> bool {
    let cluster = cx.cluster;
    let is_service = |id: &str| cluster.fence_device(id).is_none();

    // Without a status or a preference, the services may run on either node.
    let has_preference = cluster.cib.locations().any(|location| {
        location
            .rsc
            .as_ref()
            .is_none_or(|id| is_service(id.as_str()))
    });
    if (cluster.node_statuses().is_empty() && !has_preference) || is_too_large(cx, 0) {
        return false;
    }
    let Ok(placement) = cx.drill().placement_after(&Event::Now) else {
        return false;
    };

    let [first, second] = nodes.map(|node| {
        let services = placement.instances.iter().filter(|instance| {
            instance.host.or(instance.node) == Some(node) && is_service(instance.resource)
        });
        let promoted = services
            .clone()
            .filter(|instance| instance.role == InstanceRole::Promoted);
        (promoted.count(), services.count())
    });
    second > first
}
