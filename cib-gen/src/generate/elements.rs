//! Builds the CIB elements that cib-gen writes.

use cib_model::cib::{
    Attr, AttributeSet, FencingLevel, Location, NvPair, Operation, Operations, Primitive,
};
use cib_model::value::Score;

use crate::base::ids::{Ids, ban_id, child_id, opt_in_id};
use crate::plan::devices::on_fail::RESTART;
use crate::plan::devices::startup::TARGET_ROLE;
use crate::plan::{ClusterOption, Device, Level};

/// The suffixes of the ids of a device's `instance_attributes` and `meta_attributes`.
pub(crate) const PARAMS: &str = "params";
pub(crate) const META: &str = "meta";

/// The meta-attribute that overrides a resource default of `Stopped`.
pub(crate) const STARTED: (&str, &str) = (TARGET_ROLE, "Started");

/// Builds the `primitive` of a fence device.
pub(crate) fn build_primitive(device: &Device, ids: &mut Ids) -> Primitive<'static> {
    Primitive {
        id: Some(Attr::new(device.id.clone())),
        class: Some(Attr::new("stonith")),
        kind: Some(Attr::new(device.agent.clone())),
        instance_attributes: vec![build_device_attributes(device, ids)],
        meta_attributes: Vec::from_iter(
            device
                .needs_target_role
                .then(|| build_nvset(&device.id, META, &[STARTED], ids)),
        ),
        operations: vec![Operations {
            operations: planned_actions(device)
                .iter()
                .map(|action| build_operation(device, action, ids))
                .collect(),
            ..Operations::default()
        }],
        ..Primitive::default()
    }
}

fn build_device_attributes(device: &Device, ids: &mut Ids) -> AttributeSet<'static> {
    let wanted: Vec<_> = device
        .parameters
        .iter()
        .filter_map(|own| Some((own.name.as_str(), own.value.as_deref()?)))
        .collect();
    build_nvset(&device.id, PARAMS, &wanted, ids)
}

/// Builds an nvset of the device with the id `owner`. `suffix` is [`PARAMS`] or [`META`].
pub(crate) fn build_nvset(
    owner: &str,
    suffix: &str,
    wanted: &[(&str, &str)],
    ids: &mut Ids,
) -> AttributeSet<'static> {
    let id = ids.take(&child_id(owner, suffix));
    let pairs = wanted
        .iter()
        .map(|(name, value)| build_nvpair(owner, name, value, ids));
    AttributeSet {
        pairs: pairs.collect(),
        id: Some(Attr::new(id)),
        ..AttributeSet::default()
    }
}

/// Builds an `nvpair` whose id is derived from its owner's.
pub(crate) fn build_nvpair(owner: &str, name: &str, value: &str, ids: &mut Ids) -> NvPair<'static> {
    NvPair {
        id: Some(Attr::new(ids.take(&child_id(owner, name)))),
        name: Some(Attr::new(name.to_owned())),
        value: Some(Attr::new(value.to_owned())),
        ..NvPair::default()
    }
}

/// Returns the actions for which a device needs an operation.
pub(crate) fn planned_actions(device: &Device) -> &'static [&'static str] {
    if device.needs_on_fail.contains(&"start") {
        &["monitor", "start"]
    } else {
        &["monitor"]
    }
}

/// Builds the `op` for one of the [`planned_actions`]. The start of a device runs the same check as its monitor, and so has
/// the same timeout.
pub(crate) fn build_operation(
    device: &Device,
    action: &'static str,
    ids: &mut Ids,
) -> Operation<'static> {
    let interval = match action {
        "monitor" => &device.monitor.interval,
        _ => "0s",
    };
    Operation {
        id: Some(Attr::new(ids.take(&child_id(&device.id, action)))),
        name: Some(Attr::new(action)),
        interval: Some(Attr::new(interval.to_owned())),
        timeout: Some(Attr::new(device.monitor.timeout.clone())),
        on_fail: device
            .needs_on_fail
            .contains(&action)
            .then(|| Attr::new(RESTART)),
        ..Operation::default()
    }
}

/// Builds the constraint that bans a device from its target, so that a node does not have to fence itself.
pub(crate) fn build_ban(device: &Device, node: &str, ids: &mut Ids) -> Location<'static> {
    build_location(
        ids.take(&ban_id(&device.id)),
        device,
        node,
        Score::MINUS_INFINITY,
    )
}

/// Builds the constraint that allows a device on a node of an opt-in cluster, without preferring the node.
pub(crate) fn build_opt_in(device: &Device, node: &str, ids: &mut Ids) -> Location<'static> {
    build_location(
        ids.take(&opt_in_id(&device.id, node)),
        device,
        node,
        Score::ZERO,
    )
}

fn build_location(id: String, device: &Device, node: &str, score: Score) -> Location<'static> {
    Location {
        id: Some(Attr::new(id)),
        rsc: Some(Attr::new(device.id.clone())),
        node: Some(Attr::new(node.to_owned())),
        score: Some(Attr::new(score.to_string())),
        ..Location::default()
    }
}

/// Builds a `fencing-level` element.
pub(crate) fn build_level(level: &Level) -> FencingLevel<'static> {
    FencingLevel {
        id: Some(Attr::new(level.id.clone())),
        target: Some(Attr::new(level.node.clone())),
        index: Some(Attr::new(level.index.to_string())),
        devices: Some(Attr::new(level.devices.join(","))),
        ..FencingLevel::default()
    }
}

/// Builds a `cluster_property_set` with the options.
pub(crate) fn property_set(
    id: &str,
    options: &[ClusterOption],
    ids: &mut Ids,
) -> AttributeSet<'static> {
    let pairs = options
        .iter()
        .map(|option| build_nvpair(id, option.name, &option.value, ids));
    AttributeSet {
        pairs: pairs.collect(),
        id: Some(Attr::new(id.to_owned())),
        ..AttributeSet::default()
    }
}
