//! Finds the one reason why the files do not show whether a node can be fenced.

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, NodeFencing, StepDevice};
use cib_model::internal::{Quorum, has_one_machine};
use cib_model::text::quote_value;
use cib_rules::internal::PROBE_ADVICE;

use crate::report::core_outcome::{CoreOutcome, Status};

/// The reason for an unknown verdict, and how to settle it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Doubt {
    pub(crate) reason: String,
    pub(crate) help: String,
}

impl Doubt {
    fn new(reason: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            reason: reason.into(),
            help: help.into(),
        }
    }

    /// Explains why it is not known whether a device stops the node.
    pub(super) fn about_devices(cluster: &Cluster<'_>, fencing: &NodeFencing<'_, '_>) -> Self {
        let entries = fencing.steps.iter().flat_map(|step| &step.devices);
        for entry in
            entries.filter(|entry| entry.is_usable() != Some(false) && !entry.stops_nothing())
        {
            if let Some(device) = cluster.fence_device(entry.name)
                && let Some(doubt) = Self::about_device(cluster, device, entry)
            {
                return doubt;
            }
        }

        if !cluster.knows_fence_devices() || !cluster.knows_options() {
            Self::new(CoreOutcome::EXCERPT, CoreOutcome::QUERY)
        } else if cluster.fencing_enabled().is_none() {
            Self::new(
                "a rule or variable decides `stonith-enabled`",
                CoreOutcome::QUERY,
            )
        } else if cluster.cib.fencing_levels().next().is_some() {
            let name = quote_value(&fencing.node.name);
            Self::new(
                format!("the file does not show which fencing level stops {name}"),
                PROBE_ADVICE,
            )
        } else {
            Self::new(
                "a command about the fence devices may not run",
                CoreOutcome::QUERY,
            )
        }
    }

    fn about_device<'c>(
        cluster: &Cluster<'c>,
        device: &FenceDevice<'c>,
        entry: &StepDevice<'_, '_>,
    ) -> Option<Self> {
        let id = quote_value(device.id());
        if device.known.is_none() && device.resource.known_agent().is_none() {
            let reason = format!(
                "the agent {} of {id} is not known",
                quote_value(device.agent())
            );
            return Some(Self::new(reason, CoreOutcome::INSTALLED_AGENTS));
        }
        if entry.can_fence.is_none() {
            return Some(Self::about_targets(cluster, device));
        }
        if entry.is_usable().is_some() {
            return None;
        }
        Some(Self::new(
            format!("the file does not show whether another node can use {id}"),
            PROBE_ADVICE,
        ))
    }

    fn about_targets<'c>(cluster: &Cluster<'c>, device: &FenceDevice<'c>) -> Self {
        let id = quote_value(device.id());
        let own_list = device
            .known
            .and_then(|agent| agent.targets)
            .map(|list| list.name);
        let names = ["pcmk_host_check", "pcmk_host_list", "pcmk_host_map"]
            .into_iter()
            .chain(own_list);
        for setting in names.filter_map(|name| cluster.device_parameter(device, name)) {
            let name = quote_value(setting.name);
            if setting.is_hidden() {
                return Self::new(
                    format!("the {name} of {id} is not known"),
                    CoreOutcome::QUERY,
                );
            }
            if setting.conditional {
                return Self::new(format!("a rule decides the {name} of {id}"), PROBE_ADVICE);
            }
            if setting.name == "pcmk_host_check" && setting.value.as_str() != "static-list" {
                return Self::new(
                    format!("with its {name}, only the agent of {id} knows the targets"),
                    PROBE_ADVICE,
                );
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
        Self::new(
            format!("{id} has no host list"),
            format!("add `{}`, or {PROBE_ADVICE}", own_list.unwrap_or(usual)),
        )
    }

    /// Describes a device that has failed to start on a node. The cause may be gone, and the fencer still tries the device.
    pub(super) fn about_failed_start(device: &str, node: &str) -> Self {
        Self::new(
            format!(
                "{} has failed to start on {}",
                quote_value(device),
                quote_value(node)
            ),
            format!("{PROBE_ADVICE} there"),
        )
    }

    /// Explains why it is not known whether the other nodes may act.
    pub(super) fn about_votes(quorum: &Quorum<'_, '_>) -> Self {
        if quorum.resets_survivor().is_none() {
            return Self::about_sbd();
        }
        Self::new(
            "the files do not show whether the other nodes may act without quorum",
            CoreOutcome::QUERY,
        )
    }

    pub(in crate::linter) fn about_sbd() -> Self {
        Self::new(
            "if it has no disk, sbd resets the surviving node",
            "also pass /etc/sysconfig/sbd",
        )
    }

    pub(crate) fn to_outcome(&self) -> CoreOutcome {
        CoreOutcome::new(Status::NotChecked, &self.reason).help(&self.help)
    }
}
