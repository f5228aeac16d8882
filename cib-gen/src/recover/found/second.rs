//! Recovers the second-level and SBD settings from the devices that cib-gen created.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, WATCHDOG};
use cib_model::internal::StableSort as _;
use cib_model::secrets::has_secret;

use super::time::recover_monitor;
use crate::agent::Agent;
use crate::base::ids;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;
use crate::plan::WATCHDOG_TIMEOUT;
use crate::spec::hypervisor::second_level;
use crate::spec::time::check_watchdog_timeout;
use crate::spec::{SBD_AGENT, SBD_NAME, Sbd, SecondLevel, Spec};

/// Adds the hypervisors' second levels and the SBD settings to the specification.
pub(super) fn recover_second_levels(spec: &mut Spec, cluster: &Cluster<'_>, notes: &mut Vec<Note>) {
    for device in cluster.fence_devices() {
        let hypervisors = fenced_hypervisors(spec, device);
        if hypervisors.is_empty() {
            notes.extend(note_unmatched_device(spec, device));
            continue;
        }

        match second_level_from_device(device, cluster, notes) {
            Err(problem) => notes.push(inexpressible_note(device, &problem)),
            Ok(level) => {
                for at in hypervisors {
                    spec.hypervisors[at].second_level = Some(level.clone());
                }
            }
        }
    }

    let mut devices = cluster.fence_devices().iter();
    let disks = devices
        .find(|device| device.agent() == SBD_AGENT && ids::is_device_id(device.id(), SBD_NAME));
    spec.sbd = recover_diskless_sbd(spec, cluster);
    if let Some(device) = disks {
        let paths = device.parameter("devices");
        let paths = paths.map_or("", |paths| paths.value.as_str()).split(',');
        match Sbd::with_disks(paths.map(str::to_owned).collect(), recover_monitor(device)) {
            Ok(sbd) => spec.sbd = Some(sbd),
            Err(problem) => notes.push(inexpressible_note(device, &problem)),
        }
    }
    if let Err(error) = spec.check_sbd(None) {
        notes.push(Note::NotSaid(error.to_string()));
        spec.sbd = None;
    }
}

/// Returns the indexes of the hypervisors for which cib-gen created this second-level device.
fn fenced_hypervisors(spec: &Spec, device: &FenceDevice<'_>) -> Vec<usize> {
    let all = spec.hypervisors.iter().enumerate();
    let fenced = all.filter(|(at, hypervisor)| {
        let mut guests = spec.guests.iter().filter(|guest| guest.hypervisor == *at);
        Agent::named(device.agent()).is_none()
            && ids::is_numbered_id(device.id(), &ids::host_device_id(hypervisor.host()))
            && guests.any(|guest| device.target(&guest.node).is_some())
    });
    fenced.map(|(at, _)| at).collect()
}

/// Returns a note for a second-level device whose host matches no hypervisor of the specification.
fn note_unmatched_device(spec: &Spec, device: &FenceDevice<'_>) -> Option<Note> {
    let host = ids::host_of_host_device_id(device.id())?;
    let mut guests = spec.guests.iter();
    let is_meant = Agent::named(device.agent()).is_none()
        && guests.any(|guest| device.target(&guest.node).is_some());
    let problem = Problem::NotSaid {
        id: device.id().to_owned(),
        reason: format!("none of its guests' devices refers to host `{host}`"),
    };
    is_meant.then(|| Note::NotSaid(problem.to_string()))
}

fn second_level_from_device(
    device: &FenceDevice<'_>,
    cluster: &Cluster<'_>,
    notes: &mut Vec<Note>,
) -> Result<SecondLevel, Problem> {
    let mut parameters = Vec::new();
    for setting in device.parameters() {
        if second_level::is_managed_parameter(setting.name) {
            continue;
        }
        if setting.is_hidden() || has_secret(setting.name, setting.value.as_str()) {
            notes.push(Note::SecretNotSaid {
                device: device.id().to_owned(),
                parameter: setting.name.to_owned(),
            });
            continue;
        }
        parameters.push((setting.name.to_owned(), setting.value.as_str().to_owned()));
    }

    parameters.stable_sort();
    let plug = cluster.plugs(device).into_iter().next();
    let plug = plug.map(|plug| plug.name.to_owned());
    SecondLevel::new(device.agent(), parameters, plug, recover_monitor(device))
}

/// Recovers diskless SBD, which needs the watchdog timeout option and a watchdog level that cib-gen created.
fn recover_diskless_sbd(spec: &Spec, cluster: &Cluster<'_>) -> Option<Sbd> {
    let timeout = cluster.option(WATCHDOG_TIMEOUT)?;
    let mut levels = cluster.cib.fencing_levels();
    let waits = levels.any(|level| {
        let id = level.id();
        let mut guests = spec.guests.iter();
        guests.any(|guest| ids::is_level_id(id, &guest.node))
            && level.device_names().any(|(name, _)| name == WATCHDOG)
    });
    let text = timeout.value.as_str();
    let is_taken = waits && !timeout.conditional && check_watchdog_timeout(text).is_ok();
    is_taken.then(|| Sbd::Watchdog {
        timeout: text.to_owned(),
    })
}

fn inexpressible_note(device: &FenceDevice<'_>, problem: &Problem) -> Note {
    let id = device.id().to_owned();
    let reason = problem.to_string();
    Note::NotSaid(Problem::NotSaid { id, reason }.to_string())
}
