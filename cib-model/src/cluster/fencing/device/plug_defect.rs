//! Checks whether an agent can find a machine by the plug that it receives.

use super::machines::PlugSource;
use crate::cib::Setting;
use crate::cluster::Cluster;
use crate::cluster::fencing::FenceDevice;
use crate::facts;
use crate::facts::fence_parameters::plug_names;
use crate::facts::fence_values::{PlugOrigin, ValueCheck, plug_checks};

/// The reason why an agent does not find the machine of a node.
#[derive(Debug, Clone, Copy)]
pub enum PlugDefect<'c> {
    /// The plug fails this check.
    Form(&'static ValueCheck),
    /// The agent needs a plug, but receives none because of this `pcmk_host_argument`.
    NotPassed(Setting<'c>),
    /// The node is not in the agent's own host list.
    NotListed,
}

impl PlugDefect<'_> {
    /// Returns whether fencing is certain to fail.
    pub fn is_fatal(&self) -> bool {
        match self {
            Self::Form(check) => check.is_certain,
            Self::NotPassed(_) | Self::NotListed => true,
        }
    }
}

/// Returns the defect of the plug that a device receives for `node`.
pub fn plug_defect<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    node: &str,
) -> Option<PlugDefect<'c>> {
    let source = cluster.plug_table(device).source(node);
    if !matches!(source, PlugSource::Fixed(_) | PlugSource::Unknown)
        && let Some(argument) = unread_host_argument(cluster, device)
    {
        return Some(PlugDefect::NotPassed(argument));
    }

    let plugs = match source {
        PlugSource::Fixed(setting) if !setting.is_hidden() => setting.value.as_str(),
        PlugSource::Listed(plug) => plug.name,
        // The host map may be in a set that the text does not show.
        PlugSource::NodeName if cluster.hides_parameters(&device.resource) => return None,
        PlugSource::NodeName => cluster.node(node).map_or(node, |node| &node.name),
        PlugSource::NotListed(_) => return Some(PlugDefect::NotListed),
        PlugSource::Fixed(_) | PlugSource::Nothing | PlugSource::Unknown => return None,
    };

    for check in plug_checks(device.agent()) {
        if !applies(cluster, device, check, source) {
            continue;
        }

        let separator = cluster.first_parameter(device, &["plug_separator", "plug-separator"]);
        let separator = separator.map_or(",", |setting| setting.value.as_str());
        // Pacemaker removes the escapes of a host map: `node1:1\:4`.
        if plugs
            .replace('\\', "")
            .split(separator)
            .any(|plug| check.rejects(plug))
        {
            return Some(PlugDefect::Form(check));
        }
    }
    None
}

/// Returns whether a check is meant for this release, and for a plug from this source.
fn applies<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    check: &ValueCheck,
    source: PlugSource<'c>,
) -> bool {
    if check
        .before
        .is_some_and(|release| cluster.version >= release)
    {
        return false;
    }

    match (check.origin, source) {
        (PlugOrigin::Any, _) => true,
        (PlugOrigin::NodeName, _) => matches!(source, PlugSource::NodeName),
        (PlugOrigin::Key, PlugSource::Fixed(setting)) => setting.name == "key",
        (PlugOrigin::Key, _) => device
            .parameter("pcmk_host_argument")
            .is_some_and(|argument| argument.value.as_str() == "key"),
    }
}

/// Returns `pcmk_host_argument` if the agent requires a plug, and this value names none of its parameters for one.
fn unread_host_argument<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
) -> Option<Setting<'c>> {
    let argument = device.parameter("pcmk_host_argument")?;
    let name = argument.value.as_str();
    let is_read = plug_names(device.agent()).contains(&name)
        || facts::plug_parameter(device.agent()) == Some(name);
    // Some agents, such as `fence_scsi`, have other ways to learn the target.
    let is_required = plug_checks(device.agent()).any(|check| check.origin == PlugOrigin::Any)
        || matches!(
            device.agent(),
            "fence_virsh" | "fence_virt" | "fence_wti" | "fence_xvm"
        )
        || (cluster.port_as_ip(device).is_some()
            && !matches!(name, "ip" | "ipaddr")
            && cluster.first_parameter(device, &["ip", "ipaddr"]).is_none());
    (is_required && !is_read).then_some(argument)
}
