//! Plans the parameters of `fence_virsh` that depend on the existing device: `ssh_options` and a kept password.

use cib_model::Cluster;

use super::parameter::{Parameter, SSH_OPTIONS};
use crate::agent::Agent;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::note::Note;
use crate::plan::device::Device;
use crate::spec::hypervisor::parameters::{PASSWORD_NAMES, is_kept_password};
use crate::spec::{Hypervisor, ssh_options};

/// Plans `ssh_options` that keep `virsh` in English, and select its driver if necessary.
pub(super) fn plan_ssh_options(
    device: &mut Device,
    hypervisor: &Hypervisor,
    cluster: Option<&Cluster<'_>>,
) {
    let current = current_value(device, cluster, SSH_OPTIONS);
    let Some(wanted) = wanted_options(hypervisor, current) else {
        return;
    };

    // A user's device that lacks only the language or the new prompt is not refused. It gets a warning.
    let is_read_only = device
        .foreign
        .is_some_and(|foreign| !(foreign.is_adoptable && foreign.adopt_requested));
    let upgraded = current.map_or_else(|| ssh_options::generate(None), ssh_options::upgrade);
    let planned = if is_read_only && upgraded == wanted {
        Parameter::optional(SSH_OPTIONS, current)
    } else {
        Parameter::new(SSH_OPTIONS, wanted)
    };
    let mut parameters = device.parameters.iter_mut();
    match parameters.find(|parameter| parameter.name == SSH_OPTIONS) {
        Some(specified) => *specified = planned,
        None => device.parameters.push(planned),
    }
}

/// Returns the options that the device should have, or `None` if cib-gen leaves the current ones alone.
fn wanted_options(hypervisor: &Hypervisor, current: Option<&str>) -> Option<String> {
    if let Some(specified) = hypervisor.parameter(SSH_OPTIONS) {
        return Some(ssh_options::upgrade(specified));
    }
    if hypervisor.sets_default_uri() {
        return Some(ssh_options::generate(Some(&hypervisor.local_uri())));
    }
    match current {
        // Keep the user's options. Those that cib-gen wrote may select the wrong driver.
        Some(own) if !ssh_options::are_generated(own) => {
            let sets_prompt = own.contains("EXPECT");
            sets_prompt.then(|| ssh_options::upgrade(own))
        }
        _ => Some(ssh_options::generate(None)),
    }
}

/// Replaces `password = "****"` with the password of the existing device. Fails if there is none.
pub(super) fn keep_password(
    device: &mut Device,
    cluster: Option<&Cluster<'_>>,
) -> Result<(), Error> {
    let mut names = PASSWORD_NAMES.into_iter();
    let current = names.find_map(|name| current_value(device, cluster, name));
    for parameter in &mut device.parameters {
        let value = parameter.value.as_deref().unwrap_or_default();
        if !is_kept_password(&device.agent, &parameter.name, value) {
            continue;
        }
        let Some(current) = current else {
            let problem = Problem::NoPasswordToKeep {
                device: device.id.clone(),
            };
            return Err(problem.in_spec(None));
        };
        parameter.value = Some(current.to_owned());
    }
    Ok(())
}

/// Adds a note for each device whose `ssh_options` are upgraded, or leave the language of `virsh` open.
pub(in crate::plan) fn note_ssh_options(
    devices: &[Device],
    cluster: Option<&Cluster<'_>>,
    notes: &mut Vec<Note>,
) {
    let mut upgraded = Vec::new();
    let mut translatable = Vec::new();
    for device in devices {
        if device.guest_agent() != Some(Agent::Virsh) {
            continue;
        }

        let current = current_value(device, cluster, SSH_OPTIONS);
        let planned = device.parameter(SSH_OPTIONS).or(current);
        if !planned.is_some_and(ssh_options::select_english) {
            translatable.push(device.id.clone());
        } else if device.exists && !current.is_some_and(ssh_options::select_english) {
            upgraded.push(device.id.clone());
        }
        if current.is_some_and(ssh_options::have_legacy_prompt) && planned != current {
            let device = device.id.clone();
            notes.push(Note::PromptChanged { device });
        }
    }

    if !upgraded.is_empty() {
        notes.push(Note::LanguageSet { devices: upgraded });
    }
    if !translatable.is_empty() {
        let devices = translatable;
        notes.push(Note::LanguageNotSet { devices });
    }
}

/// Returns the value of a parameter of the existing device.
fn current_value<'c>(
    device: &Device,
    cluster: Option<&Cluster<'c>>,
    name: &str,
) -> Option<&'c str> {
    let cluster = cluster?;
    let setting = device.existing_device(cluster)?.parameter(name)?;
    Some(setting.value.as_str())
}
