//! Decides which values of an existing device stay, and which contradict the specification.

use cib_model::Cluster;
use cib_model::cib::{Attr, Setting};
use cib_model::cluster::{FenceDevice, base_delay, host_list_entries};
use cib_model::internal::plug_names;
use cib_model::secrets::has_secret;
use cib_model::value::{Duration, Scalar as _};

use super::ownership::{has_generated_nvset, primitive_monitor};
use crate::base::ids;
use crate::diagnostic::note::Note;
use crate::plan::device::Device;
use crate::plan::devices::parameter::{AGENT_DELAY, DELAY, HOST_LIST, Parameter, SSH_OPTIONS};
use crate::spec::{Monitor, Spec};

/// The two names that fence-agents accepts for one parameter.
const ALIASES: [[&str; 2]; 5] = [
    ["ip", "ipaddr"],
    ["password", "passwd"],
    ["password_script", "passwd_script"],
    ["use_sudo", "sudo"],
    ["username", "login"],
];

/// The parameters that decide which `fence_virtd` answers.
pub(super) const DAEMON_SELECTORS: [&str; 3] = ["ipport", "key_file", "multicast_address"];

/// Adapts a planned device to the existing one. Returns a note about the values that the user might miss afterwards.
pub(in crate::plan) fn reconcile(
    device: &mut Device,
    spec: &Spec,
    cluster: &Cluster<'_>,
) -> Option<Note> {
    let existing = device.existing_device(cluster)?;
    let settings = existing.parameters();
    let mut changes = keep_monitor(device, existing);
    if !spec.adopt {
        changes.clear();
    }
    keep_spellings(device, settings);

    for setting in settings {
        let planned = device
            .parameters
            .iter()
            .find(|planned| planned.name == setting.name);
        if let Some(planned) = planned {
            if spec.adopt && !has_same_effect(planned, setting, device, cluster) {
                changes.push(describe_change(setting, planned));
            }
            continue;
        }

        let planned = if setting.name == HOST_LIST && !lists_targets(setting, device) {
            // Keep the list, which `pcmk_host_check=static-list` may need.
            let nodes: Vec<_> = device
                .targets
                .iter()
                .map(|target| target.node.as_str())
                .collect();
            Parameter::new(HOST_LIST, nodes.join(" "))
        } else if contradicts(setting, device, spec)
            || is_from_earlier_spec(setting, device, existing, spec)
        {
            Parameter::absent(setting.name)
        } else {
            continue;
        };
        changes.push(describe_change(setting, &planned));
        device.parameters.push(planned);
    }

    let device = device.id.clone();
    (!changes.is_empty()).then_some(Note::Overwritten { device, changes })
}

fn has_same_effect(
    planned: &Parameter,
    setting: &Setting<'_>,
    device: &Device,
    cluster: &Cluster<'_>,
) -> bool {
    let text = setting.value.as_str();
    if planned.name != DELAY {
        return planned.is_equivalent_to(text, cluster.version);
    }
    device.targets.iter().all(|target| {
        planned.base_delay_for_node(&target.node, cluster.version)
            == base_delay(text, &target.node, cluster.version)
    })
}

/// Keeps the user's interval and longer timeout, unless the specification sets others. Describes what changes.
fn keep_monitor(device: &mut Device, existing: &FenceDevice<'_>) -> Vec<String> {
    let Some(operation) = primitive_monitor(existing.resource.primitive) else {
        return Vec::new();
    };

    let read = |text: &str| Duration::read(text).ok();
    let usual = Monitor::default();
    let planned = &mut device.monitor;
    let mut changes = Vec::new();
    if let Some(interval) = operation.interval.as_ref().map(Attr::as_str) {
        if device.foreign.is_some()
            && planned.interval == usual.interval
            && read(interval) > Some(Duration::ZERO)
        {
            interval.clone_into(&mut planned.interval);
        } else if read(interval) != read(&planned.interval) {
            changes.push(format!(
                "the monitor interval changes from {interval} to {}",
                planned.interval
            ));
        }
    }
    if let Some(timeout) = operation.timeout.as_ref().map(Attr::as_str) {
        let is_users = device.foreign.is_some() || !has_generated_nvset(existing);
        if is_users && planned.timeout == usual.timeout && read(timeout) > read(&usual.timeout) {
            timeout.clone_into(&mut planned.timeout);
        } else if read(timeout) != read(&planned.timeout) {
            changes.push(format!(
                "the monitor timeout changes from {timeout} to {}",
                planned.timeout
            ));
        }
    }
    changes
}

/// Plans `ipaddr` instead of `ip` if the device has only that name, and likewise for the other aliases.
fn keep_spellings(device: &mut Device, settings: &[Setting<'_>]) {
    let has = |name: &str| settings.iter().any(|setting| setting.name == name);
    for parameter in &mut device.parameters {
        if let Some(alias) = alias_of(&parameter.name, &device.agent)
            && has(alias)
            && !has(&parameter.name)
        {
            alias.clone_into(&mut parameter.name);
        }
    }
}

fn alias_of(name: &str, agent: &str) -> Option<&'static str> {
    if matches!(agent, "external/libvirt" | "fence_virt" | "fence_xvm") {
        return None;
    }
    let names = ALIASES.into_iter().find(|names| names.contains(&name))?;
    names.into_iter().find(|alias| *alias != name)
}

fn lists_targets(list: &Setting<'_>, device: &Device) -> bool {
    let entries = host_list_entries(list.value.as_str());
    entries.len() == device.targets.len()
        && entries.iter().all(|entry| device.has_target(entry.host))
}

/// Whether a value that is not planned would make the device miss its target, or switch another machine.
fn contradicts(setting: &Setting<'_>, device: &Device, spec: &Spec) -> bool {
    let name = setting.name;
    let value = setting.value.as_str();
    if alias_of(name, &device.agent).is_some_and(|alias| device.parameter(alias).is_some()) {
        return true;
    }
    if device.hypervisor.is_none() {
        return false;
    }

    match name {
        // Even the right value conflicts with the one that some release of the fencer adds. The map works in all.
        _ if plug_names(&device.agent).contains(&name) => true,
        "domain" => device.targets.iter().any(|target| target.domain != value),
        // This replaces the target of a cluster-glue agent.
        "nodename" => true,
        "pcmk_host_argument" => !matches!(value, "plug" | "port"),
        "pcmk_host_check" => value == "none",
        "missing_as_off" => spec.adopt,
        // A misspelling, such as `hypervisor-uri`.
        _ if device.parameter(&name.replace('-', "_")).is_some() => spec.adopt,
        _ => {
            DAEMON_SELECTORS.contains(&name)
                && spec
                    .hypervisors
                    .iter()
                    .any(|other| other.parameter(name) == Some(value))
        }
    }
}

/// Whether cib-gen wrote a value that is no longer planned. Secrets and timeouts stay, because a specification that is
/// derived from the cluster lacks them. Generated `ssh_options` are recognized by their value instead.
fn is_from_earlier_spec(
    setting: &Setting<'_>,
    device: &Device,
    existing: &FenceDevice<'_>,
    spec: &Spec,
) -> bool {
    // The agent's own delay may decide who survives a split.
    if setting.name == AGENT_DELAY && !spec.states_delay() {
        return false;
    }

    let id = setting.pair.id();
    device.foreign.is_none()
        && has_generated_nvset(existing)
        && ids::is_part_id(id, &device.id, setting.name)
        && !setting.is_hidden()
        && !has_secret(setting.name, setting.value.as_str())
        && !matches!(
            setting.name,
            "pcmk_off_timeout" | "pcmk_reboot_timeout" | SSH_OPTIONS
        )
}

fn describe_change(old: &Setting<'_>, new: &Parameter) -> String {
    let name = old.name;
    let value = old.value.as_str();
    let is_secret = old.is_hidden() || has_secret(name, value);
    match &new.value {
        None if is_secret => format!("`{name}` is removed"),
        None => format!("`{name}={value}` is removed"),
        Some(new) if is_secret || has_secret(name, new) => format!("`{name}` is replaced"),
        Some(new) => format!("`{name}` changes from `{value}` to `{new}`"),
    }
}
