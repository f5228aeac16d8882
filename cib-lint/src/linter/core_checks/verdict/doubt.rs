//! Finds the one reason why the files do not show whether a node can be fenced.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeFencing, StepDevice};
use cib_model::internal::{Quorum, has_one_machine};

use crate::report::core_outcome::CoreOutcome;
use crate::report::core_reason::{Concerned, Reason};

/// Explains why it is not known whether a device stops the node.
pub(super) fn about_devices(cluster: &Cluster<'_>, fencing: &NodeFencing<'_, '_>) -> CoreOutcome {
    let entries = fencing.steps.iter().flat_map(|step| &step.devices);
    for entry in entries.filter(|entry| entry.is_usable() != Some(false) && !entry.stops_nothing())
    {
        if let Some(device) = cluster.fence_device(entry.name)
            && let Some(reason) = about_device(cluster, device, entry)
        {
            return CoreOutcome::about_device(reason, device.id());
        }
    }

    if !cluster.knows_fence_devices() || !cluster.knows_options() {
        Reason::Excerpt.into()
    } else if cluster.fencing_enabled().is_none() {
        Reason::EnabledUnknown.into()
    } else if cluster.cib.fencing_levels().next().is_some() {
        CoreOutcome::about_nodes(Reason::LevelUnknown, [fencing.node.name.to_string()].into())
    } else {
        Reason::CommandMayNotRun.into()
    }
}

fn about_device<'c>(
    cluster: &Cluster<'c>,
    device: &FenceDevice<'c>,
    entry: &StepDevice<'_, '_>,
) -> Option<Reason> {
    if device.known.is_none() && device.resource.known_agent().is_none() {
        return Some(Reason::AgentUnknown(device.agent().to_owned()));
    }
    if entry.can_fence.is_none() {
        return Some(about_targets(cluster, device));
    }
    entry.is_usable().is_none().then_some(Reason::RunnerUnknown)
}

fn about_targets<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Reason {
    let own_list = device
        .known
        .and_then(|agent| agent.targets)
        .map(|list| list.name);
    let names = ["pcmk_host_check", "pcmk_host_list", "pcmk_host_map"]
        .into_iter()
        .chain(own_list);
    for setting in names.filter_map(|name| device.parameter(name)) {
        if setting.is_hidden() {
            return Reason::TargetsHidden(setting.name.to_owned());
        }
        if setting.conditional {
            return Reason::TargetsFromRule(setting.name.to_owned());
        }
        if setting.name == "pcmk_host_check" && setting.value.as_str() != "static-list" {
            return Reason::TargetsFromAgent;
        }
    }

    let needs_no_plugs = has_one_machine(cluster, device)
        || cluster.fixed_plug(device).is_some()
        || device.resource.is_of_cluster_glue();
    let usual = if needs_no_plugs {
        "pcmk_host_list"
    } else {
        "pcmk_host_map"
    };
    Reason::NoHostList(own_list.unwrap_or(usual))
}

/// Describes a device that has failed to start on a node. The cause may be gone, and the fencer still tries the device.
pub(super) fn about_failed_start(device: &str, node: &str) -> CoreOutcome {
    let concerned = Concerned {
        nodes: [node.to_owned()].into(),
        devices: [device.to_owned()].into(),
    };
    CoreOutcome::new(Reason::FailedStart, concerned)
}

/// Explains why it is not known whether the other nodes may act.
pub(super) fn about_votes(quorum: &Quorum<'_, '_>) -> CoreOutcome {
    match quorum.resets_survivor() {
        None => Reason::SbdDiskUnknown.into(),
        Some(_) => Reason::ActionWithoutQuorumUnknown.into(),
    }
}
