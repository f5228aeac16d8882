//! Plans the fence devices, delays, levels and cluster options that a specification needs.

mod delay;
mod device;
pub(crate) mod devices;
pub(crate) mod existing;
mod hypervisor;
pub(crate) mod options;
pub(crate) mod topology;

use cib_model::corosync::CorosyncConf;
use cib_model::{Cluster, Version};
use delay::DelayPlanner;
pub(crate) use delay::current_delay;
pub use device::{Device, Target};
pub use devices::parameter::Parameter;
pub(crate) use devices::parameter::{AGENT_DELAY, DELAY, DELAY_MAX};
pub(crate) use devices::watchdog::OPTION as WATCHDOG_TIMEOUT;
pub(crate) use existing::ownership::is_named_for_host;
pub(crate) use existing::ownership::primitive_monitor;
pub use options::ClusterOption;
#[cfg(feature = "cli")]
pub(crate) use options::is_planned_option;
pub(crate) use options::timeout::OPTION as FENCING_TIMEOUT;
pub(crate) use options::{contains, existing_option_setting as option_setting};
pub use topology::Level;
use topology::Topology;
use topology::copies::lacks_original;

use crate::base::Base;
use crate::base::ids::Ids;
use crate::base::membership::Membership;
use crate::base::release::standalone_release;
use crate::base::schema::is_future_schema;
use crate::base::status::{is_configured_for_state, note_pending_action};
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::spec::{Guest, Spec};

/// The devices, levels and cluster options needed to fence the guests of a [`Spec`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    /// The target Pacemaker release.
    pub version: Version,
    /// The devices, in the order of the specification.
    pub devices: Vec<Device>,
    /// The fencing levels that cib-gen manages, ordered by guest and index. Empty if one device per guest is enough.
    pub levels: Vec<Level>,
    /// The cluster options to set in the set with the highest precedence. Omits values that the base already has.
    pub options: Vec<ClusterOption>,
    /// Notes and warnings for the user.
    pub notes: Vec<Note>,
}

impl Plan {
    /// Returns the warning that the cluster is too busy for a replacement.
    pub(crate) fn pending_action(&self) -> Option<&Note> {
        self.notes
            .iter()
            .find(|note| matches!(note, Note::ActionPending { .. }))
    }

    /// Whether this device of the base is pruned.
    pub(crate) fn removes(&self, device: &str) -> bool {
        let mut notes = self.notes.iter();
        notes.any(|note| matches!(note, Note::Pruned { id } if id == device))
    }

    /// Returns the ids of the planned devices and levels.
    pub(crate) fn element_ids(&self) -> impl Iterator<Item = &str> {
        let levels = self.levels.iter().map(|level| level.id.as_str());
        let devices = self.devices.iter().map(|device| device.id.as_str());
        devices.chain(levels)
    }

    /// Returns the index, device and target with which the guest's hypervisor fences it.
    pub(crate) fn first_level_device(&self, guest: &Guest) -> Option<(usize, &Device, &Target)> {
        for (at, device) in self.devices.iter().enumerate() {
            if device.hypervisor == Some(guest.hypervisor)
                && let Some(target) = device
                    .targets
                    .iter()
                    .find(|target| target.node.eq_ignore_ascii_case(&guest.node))
            {
                return Some((at, device, target));
            }
        }
        None
    }

    /// Returns the names of the target nodes, without duplicates.
    pub(crate) fn nodes(&self) -> Vec<String> {
        let nodes = topology::target_nodes(&self.devices).into_iter();
        nodes.map(str::to_owned).collect()
    }
}

/// Builds the plan for a specification. `pacemaker` applies only without a base, which has its own target release.
pub(crate) fn build_plan(
    spec: &Spec,
    base: Option<&Base<'_>>,
    corosync: Option<&CorosyncConf<'_>>,
    pacemaker: Option<Version>,
) -> Result<Plan, Error> {
    let cluster = base.map(|base| &base.cluster);
    let version = match cluster {
        Some(cluster) => cluster.version,
        None => standalone_release(pacemaker),
    };
    let membership = Membership::new(cluster, corosync);
    let mut ids = base.map_or_else(Ids::default, |base| base.ids.clone());

    let mut notes = spec.notes.clone();
    notes.extend(hypervisor::check_hypervisors_are_not_nodes(
        spec,
        &membership,
    )?);

    // The devices, with their bans.
    let mut devices = plan_devices(spec, &membership, &mut ids)?;
    devices::shared::note_targets_not_in_spec(&devices, spec, &mut notes);

    // The levels, if a guest has several devices.
    let levels = topology::plan_fencing_levels(spec, cluster, &devices, &mut ids, &mut notes)?;
    let topology = Topology {
        levels: &levels,
        cluster,
    };

    // The delays, which decide who survives a split.
    let delay_planner = DelayPlanner {
        spec,
        membership: &membership,
        version,
        topology,
    };
    delay_planner.assign_delays(&mut devices, &mut notes)?;

    let options = plan_options(spec, base, version, &mut devices, &mut notes)?;
    topology.note_untried(&devices, &mut notes);
    notes.extend(devices::watchdog::sbd_requirement_notes(
        spec,
        &membership,
        &devices,
    ));

    // Existing devices keep what the specification leaves open.
    if let Some(cluster) = cluster {
        for device in &mut devices {
            notes.extend(existing::settings::reconcile(device, spec, cluster));
        }
        note_base(spec, cluster, &devices, topology, &mut notes);
    }

    note_risks(spec, &membership, &devices, topology, &mut notes);
    Ok(Plan {
        version,
        devices,
        levels,
        options,
        notes,
    })
}

/// Plans the cluster options, and the timeouts of the devices that depend on them.
fn plan_options(
    spec: &Spec,
    base: Option<&Base<'_>>,
    version: Version,
    devices: &mut [Device],
    notes: &mut Vec<Note>,
) -> Result<Vec<ClusterOption>, Error> {
    let mut all = options::fencing::plan_options(base, version, notes)?;
    all.extend(options::timeout::plan_options(
        spec, base, version, devices,
    )?);
    all.extend(delay::plan_priority_delay(spec, base, version, notes)?);
    all.extend(devices::watchdog::plan_options(spec, base, version)?);
    all.extend(options::quorum::plan_options(spec, base, version, notes)?);
    Ok(all)
}

/// Adds notes about what can still go wrong with the planned fencing.
fn note_risks(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    devices: &[Device],
    topology: Topology<'_, '_>,
    notes: &mut Vec<Note>,
) {
    devices::virsh::note_ssh_options(devices, membership.cluster, notes);
    notes.extend(devices::ban::note_only_node(membership, devices));
    notes.extend(note_new_nodes(spec, membership));
    notes.extend(existing::foreign::note_uncovered_nodes(
        membership, devices, topology,
    ));
    notes.extend(options::quorum::note_quorum_critical_hosts(
        spec, membership,
    ));

    let migrating: Vec<_> = spec
        .distinct_guests()
        .filter(|guest| guest.migrates)
        .map(|guest| guest.node.clone())
        .collect();
    if !migrating.is_empty() {
        notes.push(Note::StaysOff { nodes: migrating });
    }
}

/// Returns a note for each guest that has not joined yet.
///
/// A controller that starts copies the nodes of corosync into the CIB (`do_ha_control`), where such a guest is then unseen.
fn note_new_nodes(spec: &Spec, membership: &Membership<'_, '_>) -> Vec<Note> {
    let Some(cluster) = membership.cluster else {
        return Vec::new();
    };
    let may_be_fenced = cluster.fences_unseen()
        || cluster
            .option("startup-fencing")
            .is_some_and(|setting| setting.conditional);
    spec.distinct_guests()
        .filter_map(|guest| membership.new_node(&guest.node))
        .map(|new| Note::NotJoined {
            node: new.name,
            may_be_fenced,
        })
        .collect()
}

/// Adds notes about how the plan affects the base: overruled constraints, removed delays, foreign and stale devices.
fn note_base(
    spec: &Spec,
    cluster: &Cluster<'_>,
    devices: &[Device],
    topology: Topology<'_, '_>,
    notes: &mut Vec<Note>,
) {
    devices::ban::note_overruled_constraints(cluster, devices, notes);
    delay::note_removed(cluster, devices, notes);

    let stale = existing::stale::stale_devices(cluster, devices);
    existing::foreign::note_foreign_devices(cluster, devices, topology, &stale, notes);

    let mut left = existing::stale::stale_levels(spec, cluster, devices);
    if !spec.prune {
        let levels = cluster.cib.fencing_levels();
        left.extend(levels.filter(|level| lacks_original(level, spec, cluster)));
    }
    let planned = topology.levels;
    left.retain(|level| !planned.iter().any(|own| own.id == level.id()));
    notes.extend(devices::watchdog::note_leftover_timeout(&left, cluster));

    let opt_ins = existing::stale::stale_opt_ins(cluster, devices);
    let left = existing::stale::reported_ids(&stale, &left, &opt_ins).into_iter();
    notes.extend(left.map(|id| Note::LeftBehind { id }));

    notes.extend(note_schema(cluster));
    notes.extend(note_pending_action(cluster));
    if cluster.node_statuses().is_empty() && is_configured_for_state(cluster) {
        notes.push(Note::StatusMissing);
    }
}

/// Plans the fence devices, without their delays. Reuses matching devices of the base.
pub(crate) fn plan_devices(
    spec: &Spec,
    membership: &Membership<'_, '_>,
    ids: &mut Ids,
) -> Result<Vec<Device>, Error> {
    let mut devices = Vec::new();
    devices::first_level::add_guest_devices(spec, membership, ids, &mut devices)?;
    devices::second_level::add_second_level_devices(spec, membership, ids, &mut devices)?;
    devices::connection::check_connection_parameters(&devices)?;
    if let Some(cluster) = membership.cluster {
        existing::matching::check_layouts(spec, &devices, cluster)?;
        existing::noop_actions::remove_noop_actions(&mut devices, cluster);
        for device in &mut devices {
            device.needs_target_role = devices::startup::needs_target_role(device, cluster);
            device.needs_on_fail = devices::on_fail::actions_to_override(device, cluster);
        }
    }
    Ok(devices)
}

/// Returns a note if the base's schema is missing or too new to validate against.
fn note_schema(cluster: &Cluster<'_>) -> Option<Note> {
    let Some(named) = &cluster.cib.validate_with else {
        return Some(Note::NoSchema);
    };
    let schema = named.as_str();
    is_future_schema(schema).then(|| Note::NewSchema {
        schema: schema.to_owned(),
    })
}
