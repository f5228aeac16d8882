//! Finds the settings of the base that keep a device from starting.

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterNode, FenceDevice};
use cib_model::internal::{Management, StableSort as _, management};
use cib_model::value::{Boolean, DateTime, Role, Scalar as _};

use crate::diagnostic::note::Note;
use crate::diagnostic::text::abbreviated_list;
use crate::plan::device::Device;

pub(crate) const TARGET_ROLE: &str = "target-role";

/// Whether the device would inherit `target-role=Stopped` from the resource defaults, which disables it. A default with
/// a rule may not apply to fence devices, so it is no reason to change a foreign one.
pub(in crate::plan) fn needs_target_role(device: &Device, cluster: &Cluster<'_>) -> bool {
    let stops = |default: Setting<'_>| {
        Role::read(default.value.as_str()) == Ok(Role::Stopped)
            && !(default.conditional && device.foreign.is_some())
    };
    let existing = device.existing_device(cluster);
    cluster.default_meta(TARGET_ROLE).is_some_and(stops)
        && existing.is_none_or(|own| cluster.own_meta(&own.resource, TARGET_ROLE).is_none())
}

/// Returns one warning for each reason why devices that do not run yet will stay stopped. `base` has the status, and
/// `result` the devices.
pub(crate) fn note_stopped_devices(
    devices: &[Device],
    result: &Cluster<'_>,
    base: &Cluster<'_>,
) -> Vec<Note> {
    // The time decides only whether failures have expired.
    let active = base.active_instances(DateTime::from_epoch_seconds(0));
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for device in devices {
        let is_active = active.iter().any(|it| it.resource == device.id);
        let own = result.fence_device(&device.id).filter(|_| !is_active);
        let Some(reason) = own.and_then(|own| {
            blocking_setting(own, result).or_else(|| unavailable_nodes(own, result, base))
        }) else {
            continue;
        };

        match groups.iter_mut().find(|(known, _)| *known == reason) {
            Some((_, devices)) => devices.push(device.id.clone()),
            None => groups.push((reason, vec![device.id.clone()])),
        }
    }

    let note = |(reason, devices)| Note::StaysStopped { devices, reason };
    let mut notes: Vec<_> = groups.into_iter().map(note).collect();

    // Pacemaker forgets the failures of a device whose parameters change.
    let unchanged = devices
        .iter()
        .filter(|device| definition(base, &device.id) == definition(result, &device.id));
    notes.extend(note_failed_starts(unchanged, base));
    notes
}

fn definition<'c>(cluster: &Cluster<'c>, id: &str) -> Option<&'c str> {
    let primitive = cluster.fence_device(id)?.resource.primitive;
    Some(cluster.parsed().source.slice(primitive.place.whole))
}

/// Returns a warning for each device that is stopped because its start has failed.
pub(crate) fn note_failed_starts<'d>(
    devices: impl Iterator<Item = &'d Device>,
    cluster: &Cluster<'_>,
) -> Vec<Note> {
    let any_time = DateTime::from_epoch_seconds(0);
    let mut failures = cluster.recorded_failures(any_time);
    failures.retain(|recorded| recorded.failure.task == "start" && recorded.expiry.is_none());
    let active = cluster.active_instances(any_time);

    let mut notes = Vec::new();
    for Device { id, .. } in devices {
        if failures.iter().any(|recorded| recorded.resource == id)
            && active.iter().all(|instance| instance.resource != id)
        {
            notes.push(Note::StaysStopped {
                devices: vec![id.clone()],
                reason: format!("it failed to start; once `cib-gen probe` passes, run `crm_resource --cleanup --resource {id}`"),
            });
        }
    }
    notes
}

/// Describes the cluster option or meta-attribute that keeps the device from starting.
fn blocking_setting(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> Option<String> {
    let setting = match management(cluster, cluster.resource(device.resource.id())?) {
        Management::Unmanaged(_, setting) => setting,
        Management::Managed | Management::Unknown => cluster.switched_on("stop-all-resources")?,
    };
    Some(format!(
        "`{}` is `{}`",
        setting.name,
        setting.value.as_str()
    ))
}

/// Describes the nodes that may run the device, if all of them are in standby or maintenance mode.
fn unavailable_nodes(
    device: &FenceDevice<'_>,
    result: &Cluster<'_>,
    base: &Cluster<'_>,
) -> Option<String> {
    let mode = |node: &ClusterNode<'_>| {
        ["maintenance", "standby"].into_iter().find(|name| {
            let setting = base.recorded_attribute(node, name);
            setting.is_some_and(|setting| has_value(&setting, true))
        })
    };

    let mut names = Vec::new();
    let mut modes = Vec::new();
    for (node, _) in result
        .runners(device)
        .filter(|(_, may)| *may != Some(false))
    {
        modes.push(mode(node)?);
        names.push(node.name.to_string());
    }

    modes.stable_sort();
    modes.dedup();
    let verb = if names.len() == 1 { "is" } else { "are" };
    let nodes = abbreviated_list(&names);
    let modes = modes.join(" or ");
    (!names.is_empty())
        .then(|| format!("{nodes} {verb} in {modes} mode, and no other node is allowed"))
}

fn has_value(setting: &Setting<'_>, value: bool) -> bool {
    !setting.conditional && Boolean::read(setting.value.as_str()) == Ok(value)
}
