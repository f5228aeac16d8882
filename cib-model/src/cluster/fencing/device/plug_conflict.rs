//! Finds a configured plug that the agent does not use, because it receives a second one.

use super::argument_order::plug_comes_last;
use super::arguments::{Argument, PREFERS_PLUG_SINCE, PREFERS_PORT_UNTIL, device_arguments};
use super::host_list::mapped_plug;
use super::plugs::{received_plugs, uses_plug};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::{Connection, FenceDevice};
use crate::facts::fence_parameters::exclusive_plug_names;
use crate::libvirt::is_readable_uuid;
use crate::value::Version;

/// A configured plug, and a second one that the agent receives.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct PlugConflict<'c> {
    /// The configured plug.
    pub setting: Setting<'c>,
    /// The parameter with the second plug.
    pub other: &'c str,
    /// What the agent does with the two.
    pub reading: PlugReading,
    /// Whether the agent is certain to miss the machine.
    pub is_fatal: bool,
    /// If the release is unknown and matters: the one of [`PREFERS_PORT_UNTIL`] and [`PREFERS_PLUG_SINCE`] that has
    /// the conflict.
    pub only_in: Option<Version>,
}

/// What an agent does with two plugs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PlugReading {
    /// It exits, even if they are equal.
    Rejects,
    /// It uses the second.
    UsesOther,
    /// It uses the last that it reads, which may be either.
    UsesEither,
}

/// Returns the conflict between the plugs that the agent of a device receives for `node`.
pub fn plug_conflict<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    node: &str,
) -> Option<PlugConflict<'c>> {
    cluster.first_parameter(device, &["plug", "port", "domain"])?;
    if !uses_plug(cluster, device) {
        return None;
    }

    let conflict_in = |release| conflict_in(cluster, device, node, release);
    if let Some(release) = cluster.known_version {
        return conflict_in(release);
    }

    let (conflict, release) = match (
        conflict_in(PREFERS_PORT_UNTIL),
        conflict_in(PREFERS_PLUG_SINCE),
    ) {
        (Some(conflict), Some(_)) => return Some(conflict),
        (Some(conflict), None) => (conflict, PREFERS_PORT_UNTIL),
        (None, conflict) => (conflict?, PREFERS_PLUG_SINCE),
    };
    Some(PlugConflict {
        is_fatal: false,
        only_in: Some(release),
        ..conflict
    })
}

fn conflict_in<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    node: &str,
    release: Version,
) -> Option<PlugConflict<'c>> {
    let arguments = device_arguments(cluster, device, release)?;
    let plugs = received_plugs(device, &arguments);
    let (name, _) = plugs
        .iter()
        .find(|(_, value)| *value == Argument::Configured)?;
    let &(other, other_value) = plugs.iter().find(|(other, _)| other != name)?;

    let setting = cluster.device_parameter(device, name)?;
    let second = match other_value {
        Argument::Configured => cluster.device_parameter(device, other),
        _ => cluster.device_parameter(device, "pcmk_host_map"),
    };
    if setting.conditional || second.is_some_and(|second| second.conditional) {
        return None;
    }

    // A set that the text does not show may have a host map, or `pcmk_host_argument`.
    let is_complete = !cluster.hides_parameters(&device.resource);
    let conflict = |reading, is_fatal| PlugConflict {
        setting,
        other,
        reading,
        is_fatal: is_fatal && is_complete,
        only_in: None,
    };
    if exclusive_plug_names(device.agent()).is_some() {
        return Some(conflict(PlugReading::Rejects, true));
    }
    if setting.is_hidden() || second.is_some_and(|second| second.is_hidden()) {
        return None;
    }

    let plug = setting.value.as_str();
    let second_plug = match other_value {
        Argument::Configured => second.map(|second| second.value.as_str()),
        _ => second.and_then(|map| mapped_plug(map.value.as_str(), node, release)),
    };
    let node = cluster.node(node).map_or(node, |node| &node.name);
    if second_plug.unwrap_or(node).replace('\\', "") == plug {
        return None;
    }
    if !plug_comes_last(&arguments) {
        return Some(conflict(PlugReading::UsesEither, false));
    }
    if setting.name == "plug" || other_value == Argument::Configured {
        return None;
    }

    // With `port=vm1 pcmk_host_list=node1`, the machine is not called `node1`. With a UUID as the port, it may be.
    let has_other_name =
        device.only_target().is_some() && !is_readable_uuid(plug) && plug != "dynamic";
    Some(conflict(
        PlugReading::UsesOther,
        second_plug.is_none() && has_other_name,
    ))
}

impl<'c> PlugConflict<'c> {
    /// Returns the result of a request that misses the machine.
    pub fn result(&self, cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Connection {
        let ignores_missing = cluster.agent_flag(device, &["missing_as_off", "missing-as-off"]);
        if ignores_missing.is_some() && self.reading != PlugReading::Rejects {
            Connection::Pretended
        } else {
            Connection::Refused
        }
    }
}
