//! Recognizes the devices that cib-gen created, by their ids and settings.

use cib_model::Cluster;
use cib_model::cib::{Operation, Primitive};
use cib_model::cluster::FenceDevice;

use super::targets::has_no_list;
use crate::agent::Agent;
use crate::base::ids;
use crate::plan::devices::ban;
use crate::plan::topology;
use crate::spec::{Hypervisor, SBD_AGENT, SBD_NAME, Spec};

/// Whether cib-gen manages the device: a plain primitive whose id is derived from its only guest or its host.
pub(crate) fn is_generated(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    let resource = &device.resource;
    if resource.container.is_some()
        || resource.template.is_some()
        || has_foreign_settings(device, cluster)
    {
        return false;
    }

    let is_second_level = ids::is_host_device_id(device.id())
        || (device.agent() == SBD_AGENT && ids::is_device_id(device.id(), SBD_NAME));
    if is_second_level && has_generated_parts(device, cluster) {
        return true;
    }

    Agent::named(device.agent()).is_some()
        && (device
            .only_target()
            .is_some_and(|only| ids::is_device_id(device.id(), only.name))
            || is_named_for_host(device, cluster)
            || is_named_for_migration(device, cluster))
}

/// Whether a libvirt device has settings that no release of cib-gen has written, such as `plug`.
pub(super) fn has_foreign_settings(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    const NEVER_WRITTEN: [&str; 8] = [
        "domain",
        "login",
        "nodename",
        "pcmk_host_argument",
        "pcmk_host_check",
        "pcmk_host_list",
        "plug",
        "port",
    ];

    let never_for_agent = match Agent::named(device.agent()) {
        None => return false,
        Some(Agent::Libvirt) => "pcmk_host_map",
        Some(Agent::Virsh) => "ipaddr",
        Some(Agent::Xvm | Agent::Virt) => "hostlist",
    };
    let mut names = NEVER_WRITTEN.into_iter().chain([never_for_agent]);
    if has_no_list(device) || names.any(|name| device.parameter(name).is_some()) {
        return true;
    }

    // cib-gen always writes a monitor with a timeout.
    let monitor = primitive_monitor(device.resource.primitive);
    monitor.is_none_or(|monitor| monitor.timeout.is_none()) && !has_generated_parts(device, cluster)
}

/// Like [`is_generated`], but false for a device that a user may have named `fence-NODE` or `fence-HOST` by hand.
pub(crate) fn is_surely_generated(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    is_generated(device, cluster)
        && (has_generated_parts(device, cluster) || is_named_for_migration(device, cluster))
}

/// Whether the id is the one that cib-gen gives to the shared device of the host that it connects to.
pub(crate) fn is_named_for_host(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    match Agent::named(device.agent()) {
        None => false,
        Some(Agent::Libvirt | Agent::Virsh) => cluster
            .endpoint(device)
            .is_some_and(|endpoint| ids::is_device_id(device.id(), &endpoint.host)),
        // No parameter of these agents names the host. A user's `fence-vm1` with a fixed plug is named for its domain,
        // even after `--adopt` has given it a ban, and moved the plug into the map.
        Some(Agent::Xvm | Agent::Virt) => {
            let only_of_users = ["domain", "plug", "port", "pcmk_host_list"];
            let domain = device.only_target().and_then(|target| target.plug);
            let is_users = cluster.first_parameter(device, &only_of_users).is_some()
                || domain.is_some_and(|domain| ids::is_device_id(device.id(), domain));

            ids::name_of_device_id(device.id()).is_some()
                && (has_generated_nvset(device)
                    || (!is_users && has_generated_parts(device, cluster)))
        }
    }
}

/// Whether the id is the one that cib-gen gives to the device for the migrating guests of its host.
pub(super) fn is_named_for_migration(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    device.id().starts_with(&ids::migration_device_id(""))
        && cluster.endpoint(device).is_some_and(|endpoint| {
            ids::is_numbered_id(device.id(), &ids::migration_device_id(&endpoint.host))
        })
}

/// Whether a device has the id that `id_of` gives to a hypervisor.
///
/// `fence-kvm-2` is either the device of `kvm-2`, or that of `kvm` with a number. It counts as the latter only if all
/// its targets run on `kvm`.
pub(in crate::plan) fn is_id_for_host(
    device: &FenceDevice<'_>,
    hypervisor: &Hypervisor,
    spec: &Spec,
    id_of: fn(&str) -> String,
) -> bool {
    let is_exact =
        |hypervisor: &Hypervisor| device.id().eq_ignore_ascii_case(&id_of(hypervisor.host()));
    let runs_here = |node| {
        spec.entries_of(node)
            .any(|guest| spec.hypervisor_of(guest).is_same_machine_as(hypervisor))
    };
    is_exact(hypervisor)
        || (ids::is_numbered_id(device.id(), &id_of(hypervisor.host()))
            && !spec.hypervisors.iter().any(is_exact)
            && device
                .known_targets()
                .iter()
                .all(|target| runs_here(target.name)))
}

/// Whether the device's nvset has the id that cib-gen writes. pcs replaces it with its own.
pub(super) fn has_generated_nvset(device: &FenceDevice<'_>) -> bool {
    let mut sets = device.resource.primitive.instance_attributes.iter();
    sets.any(|set| ids::is_part_id(set.id(), device.id(), "params"))
}

/// Whether cib-gen created the device's nvset, one of its bans, or one of its levels.
fn has_generated_parts(device: &FenceDevice<'_>, cluster: &Cluster<'_>) -> bool {
    has_generated_nvset(device)
        || cluster
            .cib
            .locations()
            .any(|location| ban::is_generated_ban_of(location, device.id()))
        || cluster
            .levels_with(device)
            .iter()
            .any(|level| topology::is_generated(level, topology::level_target_or_empty(level)))
}

/// Returns the monitor defined on the primitive itself, preferring a recurring one.
pub(crate) fn primitive_monitor<'c>(primitive: &'c Primitive<'c>) -> Option<&'c Operation<'c>> {
    let is_monitor = |operation: &&Operation<'_>| {
        operation
            .name
            .as_ref()
            .is_some_and(|name| name.as_str() == "monitor")
    };
    let recurring = primitive
        .own_operations()
        .find(|operation| operation.is_recurring_monitor());
    recurring.or_else(|| primitive.own_operations().find(is_monitor))
}
