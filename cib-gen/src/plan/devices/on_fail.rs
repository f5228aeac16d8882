//! Keeps a device from inheriting an `on-fail` with which an unreachable hypervisor would stop the services.

use cib_model::cib::{Operation, Primitive, Scope};
use cib_model::{Cluster, facts};

use crate::plan::device::Device;
use crate::plan::existing::ownership::primitive_monitor;

pub(crate) const ON_FAIL: &str = "on-fail";
/// Pacemaker's own default for a start and a monitor.
pub(crate) const RESTART: &str = "restart";

/// Returns the actions of a device that would inherit `standby` or `fence`. Only these two contact the hypervisor.
pub(in crate::plan) fn actions_to_override(
    device: &Device,
    cluster: &Cluster<'_>,
) -> Vec<&'static str> {
    let may_change = device.foreign.is_none_or(|foreign| foreign.adopt_requested);
    if !may_change || !has_harmful_default(cluster) {
        return Vec::new();
    }

    let mut actions = vec!["monitor", "start"];
    if let Some(existing) = device.existing_device(cluster) {
        actions.retain(|action| {
            own_operation(existing.resource.primitive, action)
                .is_none_or(|operation| cluster.operation_value(operation, ON_FAIL).is_none())
        });
    }
    actions
}

/// Returns the operation that a primitive itself defines for an action.
pub(crate) fn own_operation<'c>(
    primitive: &'c Primitive<'c>,
    action: &str,
) -> Option<&'c Operation<'c>> {
    match action {
        "monitor" => primitive_monitor(primitive),
        _ => primitive
            .own_operations()
            .find(|operation| operation.action() == action),
    }
}

fn has_harmful_default(cluster: &Cluster<'_>) -> bool {
    let is_harmful = |text: &str| {
        facts::on_fail_value(text).is_some_and(|value| matches!(value.name, "standby" | "fence"))
    };
    match cluster.operation_default(ON_FAIL) {
        None => false,
        Some(default) if !default.conditional => is_harmful(default.text),
        // Rules decide which of the sets applies to a device.
        Some(_) => cluster
            .cib
            .scoped_sets()
            .iter()
            .filter(|scoped| matches!(scoped.holder, Scope::OpDefaults))
            .filter_map(|scoped| scoped.set.pair(ON_FAIL)?.value.as_ref())
            .any(|value| is_harmful(value.as_str())),
    }
}
