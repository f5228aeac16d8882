//! Decides whether the files show all that the fence devices need to connect.

use std::collections::BTreeSet;

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::facts::{self, Through};
use cib_model::internal::{is_connection_parameter, is_stand_in};

use super::{device_that_logs_in_to_target, without_devices};
use crate::linter::core_checks::evidence;
use crate::report::core_outcome::CoreOutcome;
use crate::report::core_reason::Reason;

pub(super) fn outcome(cluster: &Cluster<'_>) -> CoreOutcome {
    if let Some(reason) = without_devices(cluster) {
        return reason.into();
    }

    let devices: Vec<_> = cluster
        .fence_devices()
        .iter()
        .filter(|device| may_connect(device))
        .collect();
    if devices.is_empty() {
        return match device_that_logs_in_to_target(cluster) {
            Some(device) => CoreOutcome::about_device(Reason::OnlyTargets, device),
            None => Reason::NoConnection.into(),
        };
    }

    let mut unknown_agents = Gaps::default();
    let mut placeholders = Gaps::default();
    let mut unknown_values = Gaps::default();
    for device in &devices {
        if device.resource.known_agent().is_none() {
            unknown_agents.add(device, device.agent());
        }

        for setting in device.parameters() {
            // crmsh masks every name that starts like this, also `password_script`.
            let is_secret = facts::is_secret(setting.name) || setting.name.starts_with("passw");
            if is_secret || setting.name.starts_with("pcmk_") {
                continue;
            }
            if setting.is_hidden() {
                unknown_values.add(device, setting.name);
            } else if is_stand_in(setting.value.as_str())
                && is_connection_parameter(device, setting.name)
            {
                placeholders.add(device, setting.name);
            }
        }
    }

    let empty_login = || {
        devices.iter().find_map(|device| {
            let name = empty_login(device)?.to_owned();
            Some(CoreOutcome::about_device(
                Reason::EmptyLogin(name),
                device.id(),
            ))
        })
    };
    unknown_agents
        .into_outcome(Reason::ParametersUnknown)
        .or_else(|| unknown_values.into_outcome(Reason::ValuesHidden))
        .or_else(|| placeholders.into_outcome(Reason::Placeholders))
        .or_else(empty_login)
        .unwrap_or_else(|| evidence::connections(cluster, &devices))
}

/// The agents or parameters that the files do not show, and the devices that have them.
#[derive(Default)]
struct Gaps {
    names: BTreeSet<String>,
    devices: BTreeSet<String>,
}

impl Gaps {
    fn add(&mut self, device: &FenceDevice<'_>, name: &str) {
        self.names.insert(name.to_owned());
        self.devices.insert(device.id().to_owned());
    }

    fn into_outcome(self, reason: fn(BTreeSet<String>) -> Reason) -> Option<CoreOutcome> {
        (!self.names.is_empty())
            .then(|| CoreOutcome::about_devices(reason(self.names), self.devices))
    }
}

/// Returns the name of an empty user or password. IPMI allows both, but more often a variable was undefined.
fn empty_login<'c>(device: &FenceDevice<'c>) -> Option<&'c str> {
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
            .filter_map(|name| device.parameter(name))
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
