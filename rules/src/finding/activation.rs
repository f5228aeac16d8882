//! Completes advice with the steps that put an edit of `corosync.conf` into effect without splitting the cluster.

use cib_model::Cluster;
use cib_model::input::{Companions, HostFiles};
use cib_model::internal::{
    GENERATED_COROSYNC, Unloaded, corosync_needs_restart, corosync_needs_same_value,
    corosync_reads_at_start, reload_endangers_sbd,
};

use super::{Finding, Help};

const RELOAD: &str = "run `corosync-cfgtool -R`";
const RELOAD_WITHOUT_SBD: &str =
    "run `corosync-cfgtool -R` (not if sbd runs without a disk: then restart the cluster instead)";
const RESTART: &str = "restart the whole cluster, which stops all services (restarting only corosync can get a node fenced)";
const RESTART_FOR_SBD: &str = "restart the whole cluster, which stops all services (after a reload, sbd without a disk can reset every node)";
const RESTART_EACH_NODE: &str =
    "restart the cluster software on one node after another, which moves or stops its services";
const ON_ALL_NODES: &str = "make this change on all nodes while the whole cluster is stopped, because nodes that differ cannot communicate";
const ON_ONE_OR_ALL_NODES: &str = "to make one node match the running nodes, restart the cluster software only there; \
    otherwise make the change on all nodes while the whole cluster is stopped";
const DEVICE: &str =
    "a quorum device also needs `corosync-qdevice` started or restarted on each node";

/// Appends the steps that load settings or sections such as `quorum.two_node` to the advice that edits them.
pub(crate) fn with_activation(
    advice: impl Into<Help>,
    cluster: &Cluster<'_>,
    settings: &[&str],
) -> Help {
    advice.into().then(loading_steps(cluster, settings))
}

/// Returns the steps that put a change of these settings into effect. With `may_concern_one_node`, the running nodes
/// may have the new values already.
pub fn activation_steps(
    cluster: &Cluster<'_>,
    settings: &[&str],
    may_concern_one_node: bool,
) -> String {
    // A stop of the whole cluster also loads any change of the votes.
    if !settings.iter().copied().any(corosync_needs_same_value) {
        return loading_steps(cluster, settings).into_string();
    }
    let step = if may_concern_one_node {
        ON_ONE_OR_ALL_NODES
    } else {
        ON_ALL_NODES
    };
    with_device_step(step.into(), settings).into_string()
}

fn loading_steps(cluster: &Cluster<'_>, settings: &[&str]) -> Help {
    let step = match reload_endangers_sbd(cluster, settings) {
        Some(true) => RESTART_FOR_SBD,
        _ if settings.iter().copied().any(corosync_needs_restart) => RESTART,
        _ if settings.iter().copied().any(corosync_reads_at_start) => RESTART_EACH_NODE,
        Some(false) => RELOAD,
        None => RELOAD_WITHOUT_SBD,
    };
    with_device_step(
        Help::from("copy corosync.conf to all nodes").and(step),
        settings,
    )
}

fn with_device_step(steps: Help, settings: &[&str]) -> Help {
    if settings
        .iter()
        .any(|name| name.starts_with("quorum.device"))
    {
        return steps.join("; ", DEVICE);
    }
    steps
}

impl Finding {
    /// Declares the settings of `corosync.conf` that the help changes, if that is not just the subject of the finding.
    /// Only `quorum.*` gets further steps, `nodelist`, which stands for the voters, and what must be the same on all nodes.
    #[must_use]
    pub(crate) fn edits_settings(mut self, settings: &[&str]) -> Self {
        self.edited_settings = Some(settings.iter().map(|name| (*name).to_owned()).collect());
        self
    }

    /// Declares that the running nodes may have a correct file: corosync refuses this one, or the copies differ.
    #[must_use]
    pub(crate) fn may_concern_one_node(mut self) -> Self {
        self.may_concern_one_node = true;
        self
    }

    /// Appends to the help the steps that put its change into effect.
    pub(crate) fn add_activation(
        &mut self,
        cluster: &Cluster<'_>,
        companions: &Companions<'_>,
        hosts: &HostFiles<'_>,
    ) {
        let mut confs = companions.corosync.iter();
        let conf = confs.find(|conf| conf.file == self.primary.file);
        let mut settings: Vec<_> = match &self.edited_settings {
            Some(settings) => settings.iter().map(String::as_str).collect(),
            None if conf.is_some() && self.subject.kind == "setting" => vec![&*self.subject.id],
            None => return,
        };
        // pcs, crm and Ansible write and load a generated file themselves.
        let Some(help) = self
            .help
            .as_mut()
            .filter(|_| self.primary.file != GENERATED_COROSYNC)
        else {
            return;
        };

        if settings.iter().copied().any(corosync_needs_same_value) {
            let steps = activation_steps(cluster, &settings, self.may_concern_one_node);
            if help.ends_with('?') {
                help.push_str(&format!(" If so, {steps}"));
            } else {
                *help = help.clone().with_remark(&steps);
            }
            return;
        }

        settings.retain(|name| name.starts_with("quorum.") || *name == "nodelist");
        if settings.is_empty() {
            return;
        }

        // Undoing an edit that corosync has never loaded needs no restart.
        if let (Some(conf), Some(running)) = (conf, hosts.running_votes()) {
            for difference in running.unloaded(conf) {
                if let Unloaded::Switch { setting, .. } = difference {
                    settings.retain(|name| *name != setting);
                }
            }
        }
        *help = with_activation(help.clone(), cluster, &settings);
    }
}
