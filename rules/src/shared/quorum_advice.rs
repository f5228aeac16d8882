//! Completes advice about quorum that depends on the number of nodes that remain.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::text::{prose_list, quote_value};
use cib_model::value::{Duration, Scalar as _, Timeout};

use crate::context::Context;
use crate::finding::{Finding, Help};
use crate::shared::corosync::{ConfFile, relies_on_watchdog};
use crate::shared::watchdog::{DEFAULT_SYNC_TIMEOUT, WATCHDOG_VARIABLE, WatchdogTimes};

/// Returns the step that lets one of two nodes keep quorum, with the delay that it makes necessary.
pub(crate) fn two_node_advice(cluster: &Cluster<'_>) -> String {
    // With `two_node`, sbd resets the survivor. Corosync waits for a device, which the watchdog must outlast.
    if relies_on_watchdog(cluster) {
        let times = WatchdogTimes::outlasting(DEFAULT_SYNC_TIMEOUT);
        format!(
            "add a quorum device, with a longer watchdog timeout ({})",
            times.raising_steps(cluster, WATCHDOG_VARIABLE)
        )
    } else if lacks_delay(cluster) {
        "set `two_node: 1` in the `quorum` section, and add a fencing delay".to_owned()
    } else {
        "set `two_node: 1` in the `quorum` section".to_owned()
    }
}

/// Returns the setting that [`two_node_advice`] changes.
pub(crate) fn two_node_setting(cluster: &Cluster<'_>) -> &'static str {
    if relies_on_watchdog(cluster) {
        "quorum.device"
    } else {
        "quorum.two_node"
    }
}

impl Finding {
    /// Declares that the help has the [`two_node_advice`], and also changes these `other_settings`.
    #[must_use]
    pub(crate) fn advises_two_node(self, cluster: &Cluster<'_>, other_settings: &[&str]) -> Self {
        self.edits_settings(&[other_settings, &[two_node_setting(cluster)]].concat())
            .needs_fencing_if(!relies_on_watchdog(cluster))
    }
}

/// Returns a continuation such as ", and set `two_node: 1`" if this number of nodes needs it, and else nothing. The caller
/// checks that no quorum device remains.
pub(crate) fn two_node_suffix(cx: &Context<'_>, conf: &ConfFile<'_>, nodes: usize) -> String {
    if nodes != 2 || conf.is_on("quorum.two_node") || conf.is_on("quorum.auto_tie_breaker") {
        return String::new();
    }
    format!(", and {}", two_node_advice(cx.cluster))
}

/// Returns the help for a setting that does not fit the number of listed nodes. If it fits that of the CIB, the entries that
/// the CIB lacks are the more likely mistake.
pub(crate) fn unless_entries_are_stale(
    cx: &Context<'_>,
    conf: &ConfFile<'_>,
    fits: impl Fn(usize) -> bool,
    help: &str,
) -> Help {
    let cluster = cx.cluster;
    let mut absent = conf.members();
    absent.retain(|member| cluster.node(member.label()).is_none());
    let present = conf.members().len() - absent.len();
    let has_all_members = cluster
        .members()
        .is_some_and(|nodes| nodes.len() == present);
    if absent.is_empty() || !has_all_members || !fits(present) {
        return help.into();
    }
    let names = prose_list(absent.iter().map(|node| quote_value(node.label())), "and");
    Help::conditional(format!(
        "remove {names} from `nodelist` if no longer in the cluster; otherwise {help}"
    ))
}

/// Returns whether two nodes would fence each other at once if both had quorum.
pub(crate) fn lacks_delay(cluster: &Cluster<'_>) -> bool {
    const DELAYS: [&str; 3] = ["pcmk_delay_base", "pcmk_delay_max", "delay"];
    let devices = cluster.fence_devices();
    let has_delay = |device: &FenceDevice<'_>| {
        let mut settings = DELAYS.iter().filter_map(|name| device.parameter(name));
        settings.any(|setting| Timeout::read(setting.value.as_str()) != Ok(Duration::ZERO))
    };
    cluster.split_of_two().is_some() && !devices.is_empty() && !devices.iter().any(has_delay)
}

/// Says how to place this number of nodes, so that the cluster keeps quorum without any one hypervisor.
pub fn distribution_advice(nodes: usize) -> &'static str {
    // Of four nodes on three hosts, one host would still have half.
    if nodes.is_multiple_of(2) {
        "spread the nodes evenly across the hosts, and run a quorum device on a separate host"
    } else {
        "spread the nodes evenly across at least three hosts"
    }
}
