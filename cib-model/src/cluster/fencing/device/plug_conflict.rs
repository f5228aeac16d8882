//! Finds a configured plug that the agent does not use, because it receives a second one, or that replaces the target.

use super::argument_order::plug_comes_last;
use super::arguments::{PREFERS_PLUG_SINCE, PREFERS_PORT_UNTIL, device_arguments};
use super::host_list::mapped_plug;
use super::machines::{is_certain, switched_machines};
use super::plugs::{received_plugs, uses_plug};
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::{Connection, FenceDevice};
use crate::cluster::platform::{Glib, glib};
use crate::facts::Through;
use crate::facts::fence_parameters::exclusive_plug_names;
use crate::libvirt::is_readable_uuid;
use crate::value::Version;

/// The parameters that can be in a [`PlugConflict`].
pub const CONFLICTING_NAMES: [&str; 4] = ["plug", "port", "domain", "nodename"];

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
    /// If the release is unknown and matters: the one of `PREFERS_PORT_UNTIL` and [`PREFERS_PLUG_SINCE`] that has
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
    /// It uses the configured value, which has replaced the target: `dynamic`, or the `nodename` of another node.
    UsesConfigured,
}

/// Returns the conflict between the plugs that the agent of a device receives for `node`.
pub fn plug_conflict<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    node: &str,
) -> Option<PlugConflict<'c>> {
    cluster.first_parameter(device, &CONFLICTING_NAMES)?;
    conflict_with(cluster, device, node, glib(cluster))
}

/// Returns whether a device has no conflict only if `GLib` is 2.60 or later, which the input does not show.
pub fn assumes_current_glib<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> bool {
    if cluster
        .first_parameter(device, &CONFLICTING_NAMES)
        .is_none()
        || glib(cluster) != Glib::Unknown
    {
        return false;
    }

    switched_machines(cluster, device).iter().any(|machine| {
        let has_conflict = |glib| conflict_with(cluster, device, machine.node, glib).is_some();
        has_conflict(Glib::Older) && !has_conflict(Glib::Current)
    })
}

fn conflict_with<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    node: &str,
    glib: Glib,
) -> Option<PlugConflict<'c>> {
    if device.resource.is_of_cluster_glue() {
        return replaced_node_name(device, node);
    }
    if !uses_plug(cluster, device) {
        return None;
    }

    let conflict_in = |release| conflict_in(cluster, device, node, release, glib);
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

/// Returns the conflict of a cluster-glue agent, which takes a configured `nodename` for its target.
fn replaced_node_name<'c>(device: &FenceDevice<'c>, node: &str) -> Option<PlugConflict<'c>> {
    let setting = device.parameter("nodename").filter(is_certain)?;
    if device.known?.through? == Through::Board || setting.value.as_str().eq_ignore_ascii_case(node)
    {
        return None;
    }
    Some(PlugConflict::new(
        setting,
        setting.name,
        PlugReading::UsesConfigured,
    ))
}

fn conflict_in<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    node: &str,
    release: Version,
    glib: Glib,
) -> Option<PlugConflict<'c>> {
    let arguments = device_arguments(device, release)?;
    let plugs = received_plugs(device, &arguments);
    let configured: Vec<_> = plugs
        .iter()
        .filter_map(|(name, _)| device.parameter(name))
        .collect();
    if configured.iter().any(|setting| setting.conditional) {
        return None;
    }

    // `fence_virsh` ignores `domain`, which is the plug of the other agents for libvirt.
    let domain = device
        .parameter("domain")
        .filter(|_| device.known.is_some_and(|agent| agent.libvirt));
    let setting = configured.first().copied().or(domain)?;
    let other = plugs
        .iter()
        .map(|(name, _)| *name)
        .find(|name| *name != setting.name);
    let last = device.parameter(plugs.last()?.0);

    if let Some(other) = other
        && exclusive_plug_names(device.agent()).is_some()
    {
        return Some(
            PlugConflict::new(setting, other, PlugReading::Rejects).fatal(cluster, device),
        );
    }
    if let Some(last) = last.filter(|last| last.value.as_str() == "dynamic") {
        return Some(
            PlugConflict::new(last, last.name, PlugReading::UsesConfigured).fatal(cluster, device),
        );
    }

    let other = other?;
    let second = cluster.first_parameter(device, &[other, "pcmk_host_map"]);
    if !is_certain(&setting) || !second.iter().all(is_certain) {
        return None;
    }

    let second_plug = second.and_then(|second| match second.name {
        "pcmk_host_map" => mapped_plug(second.value.as_str(), node, release),
        _ => Some(second.value.as_str()),
    });

    let plug = setting.value.as_str();
    let node = cluster.node(node).map_or(node, |node| &node.name);
    if second_plug.unwrap_or(node).replace('\\', "") == plug {
        return None;
    }
    let is_ordered = configured.len() == 1 && sends_configured_last(release);
    // The order of an older GLib is not predicted: with 2.56, the fencer sent `port` last for 14 of 22 usual devices.
    if plugs.len() > 1 && !is_ordered && (glib == Glib::Older || !plug_comes_last(&arguments)) {
        return Some(PlugConflict::new(setting, other, PlugReading::UsesEither));
    }
    // The agent uses a configured plug, or the map of a device for several nodes.
    if last.is_some() || (second_plug.is_some() && device.fences_several()) {
        return None;
    }

    // With `port=vm1 pcmk_host_list=node1`, the machine is not called `node1`. With a UUID as the port, it may be.
    let conflict = PlugConflict::new(setting, other, PlugReading::UsesOther);
    let has_other_name =
        device.only_target().is_some() && !is_readable_uuid(plug) && plug != "dynamic";
    Some(if second_plug.is_none() && has_other_name {
        conflict.fatal(cluster, device)
    } else {
        conflict
    })
}

/// Returns whether the fencer appends the configured parameters to its own. 1.1.21 and 2.0.2 put both into one hash table
/// (`make_args` in `lib/fencing/st_client.c`).
fn sends_configured_last(release: Version) -> bool {
    release < Version::new(1, 1, 21)
        || (Version::new(2, 0, 0)..Version::new(2, 0, 2)).contains(&release)
}

impl<'c> PlugConflict<'c> {
    fn new(setting: Setting<'c>, other: &'c str, reading: PlugReading) -> Self {
        Self {
            setting,
            other,
            reading,
            is_fatal: false,
            only_in: None,
        }
    }

    /// Makes the conflict fatal, unless a set that the text does not show may have a host map or `pcmk_host_argument`.
    fn fatal(mut self, cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Self {
        self.is_fatal = !cluster.hides_parameters(&device.resource);
        self
    }

    /// Returns the result of a request that misses the machine.
    pub fn result(&self, cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Connection {
        let ignores_missing = cluster.missing_as_off(device);
        if self.setting.name == "nodename"
            || (ignores_missing.is_some() && self.reading != PlugReading::Rejects)
        {
            Connection::Pretended
        } else {
            Connection::Refused
        }
    }
}
