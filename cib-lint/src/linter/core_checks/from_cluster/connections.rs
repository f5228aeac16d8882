//! Decides whether the files show all that the fence devices need to connect.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::facts::{self, Through};
use cib_model::internal::{is_connection_parameter, is_stand_in};
use cib_model::text::quote_value;

use super::{QUERY, without_devices};
use crate::linter::core_checks::evidence;
use crate::report::core_outcome::{CoreOutcome, Status};
use crate::report::not_checked::unjudged::list;

pub(super) fn outcome(cluster: &Cluster<'_>) -> CoreOutcome {
    if let Some(outcome) = without_devices(cluster) {
        return outcome;
    }

    let devices: Vec<_> = cluster
        .fence_devices()
        .iter()
        .filter(|device| may_connect(device))
        .collect();
    if devices.is_empty() {
        return CoreOutcome::new(Status::NotApplicable, "no fence device connects to a host");
    }

    let mut unknown_agents = BTreeSet::new();
    let mut placeholders = BTreeSet::new();
    let mut unknown_values = BTreeSet::new();
    for device in &devices {
        if device.resource.known_agent().is_none() {
            unknown_agents.insert(device.agent().to_owned());
        }

        for setting in &cluster.parameters_given_to(&device.resource) {
            // crmsh masks every name that starts like this, also `password_script`.
            let is_secret = facts::is_secret(setting.name) || setting.name.starts_with("passw");
            if is_secret || setting.name.starts_with("pcmk_") {
                continue;
            }
            if setting.is_hidden() {
                unknown_values.insert(setting.name.to_owned());
            } else if is_stand_in(setting.value.as_str())
                && is_connection_parameter(device, setting.name)
            {
                placeholders.insert(setting.name.to_owned());
            }
        }
    }

    if !unknown_agents.is_empty() {
        let reason = format!("the parameters of {} are not known", list(&unknown_agents));
        return CoreOutcome::new(Status::NotChecked, reason).help(CoreOutcome::INSTALLED_AGENTS);
    }
    if !unknown_values.is_empty() {
        let reason = format!("the value of {} is not known", list(&unknown_values));
        return CoreOutcome::new(Status::NotChecked, reason).help(QUERY);
    }
    if !placeholders.is_empty() {
        let reason = format!("there is a placeholder in {}", list(&placeholders));
        return CoreOutcome::new(Status::NotChecked, reason).help("write the real value");
    }
    if let Some((device, name)) = devices
        .iter()
        .find_map(|device| Some((device, empty_login(cluster, device)?)))
    {
        let reason = format!("the `{name}` of {} is empty", quote_value(device.id()));
        return CoreOutcome::new(Status::NotChecked, reason).help("give it a value, or remove it");
    }
    evidence::connections(cluster, &devices)
}

/// Returns the name of an empty user or password. IPMI allows both, but more often a variable was undefined.
fn empty_login<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Option<&'c str> {
    let user = ["username", "login"];
    let proof = [
        "identity_file",
        "password_script",
        "passwd_script",
        "password",
        "passwd",
    ];
    [&user[..], &proof].into_iter().find_map(|names| {
        let settings: Vec<_> = names
            .iter()
            .filter_map(|name| cluster.device_parameter(device, name))
            .collect();
        let is_empty = settings
            .iter()
            .all(|setting| setting.value.as_str().is_empty());
        Some(settings.first().filter(|_| is_empty)?.name)
    })
}

fn may_connect(device: &FenceDevice<'_>) -> bool {
    device.known.is_none_or(|agent| {
        agent
            .through
            .is_some_and(|through| through != Through::Disk)
    })
}
