//! The order of the steps that change watchdog fencing.
//!
//! Pacemaker exits if `stonith-watchdog-timeout` is set while sbd does not run, or has a longer timeout. And sbd reads its
//! settings only when it starts.

use cib_model::Cluster;
use cib_model::cluster::{NodeKind, WatchdogTimeout};
use cib_model::internal::{effective_option_name, has_diskless_sbd};
use cib_model::text::{prose_list, quote_value};
use cib_model::value::Duration;

use crate::finding::Help;

/// The default time that corosync waits for the quorum device (corosync-qdevice(8)).
pub(crate) const DEFAULT_SYNC_TIMEOUT: Duration = Duration::from_seconds(30);
/// The setting of sbd, as the chain of timeouts names it.
pub(crate) const WATCHDOG_VARIABLE: &str = "`SBD_WATCHDOG_TIMEOUT`";
/// The step after which sbd has read its settings again.
pub(crate) const RESTART_EACH_NODE: &str =
    "restart the cluster software on each node, which interrupts the services there";

/// Returns the quoted name of `stonith-watchdog-timeout` in this cluster.
pub(crate) fn watchdog_option(cluster: &Cluster<'_>) -> String {
    quote_value(effective_option_name(cluster, "fencing-watchdog-timeout"))
}

/// Returns a phrase such as "`stonith-watchdog-timeout` to 70" for a cluster that does not set the option yet.
pub(crate) fn enabling_phrase(cluster: &Cluster<'_>, value: &str) -> String {
    let phrase = format!("{} to {value}", watchdog_option(cluster));
    // A `fence_watchdog` device limits the option to its targets.
    let mut nodes = cluster.nodes().unwrap_or_default().iter();
    if nodes.any(|node| node.kind == NodeKind::Remote) && !has_watchdog_device(cluster) {
        return format!("{phrase} (once sbd also runs on the remote nodes)");
    }
    phrase
}

fn has_watchdog_device(cluster: &Cluster<'_>) -> bool {
    let mut devices = cluster.fence_devices().iter();
    devices.any(|device| device.agent() == "fence_watchdog")
}

/// Returns whether sbd runs without a disk, and the cluster has to fence through it.
fn needs_watchdog_fencing(cluster: &Cluster<'_>) -> bool {
    let lacks_device = cluster.fencing_enabled() == Some(true)
        && cluster.knows_fence_devices()
        && cluster.fence_devices().is_empty();
    has_diskless_sbd(cluster) == Some(true) && (lacks_device || has_watchdog_device(cluster))
}

/// A watchdog timeout, and the options that must grow with it, or the fencer gives up before the watchdog has acted.
#[derive(Clone, Copy)]
pub(crate) struct WatchdogTimes {
    pub(crate) watchdog: Duration,
    /// The value for `stonith-watchdog-timeout`.
    pub(crate) wait: Duration,
    /// The value for `stonith-timeout`.
    pub(crate) limit: Duration,
}

impl WatchdogTimes {
    /// Returns the times with which the watchdog outlasts the wait for a quorum device. The margins are those of crmsh.
    pub(crate) fn outlasting(sync_timeout: Duration) -> Self {
        let seconds = sync_timeout.seconds_rounded_up() + 5;
        Self {
            watchdog: Duration::from_seconds(seconds),
            wait: Duration::from_seconds(seconds * 2),
            limit: Duration::from_seconds((seconds * 12).div_ceil(5)),
        }
    }

    /// Returns the steps before the restart: the options that are too short, and then the `setting` of sbd.
    pub(crate) fn raising_steps(self, cluster: &Cluster<'_>, setting: &str) -> Help {
        let on_nodes = format!(
            "set {setting} to {} or more on every node",
            self.watchdog.seconds_rounded_up()
        );
        match &self.options_to_raise(cluster)[..] {
            [] => on_nodes.into(),
            options => {
                let options = prose_list(options.iter().cloned(), "and");
                Help::first(format!("set {options}")).then(on_nodes)
            }
        }
    }

    /// Returns a phrase such as "`stonith-timeout` to 84" for each option that is too short, or missing.
    pub(crate) fn options_to_raise(self, cluster: &Cluster<'_>) -> Vec<String> {
        let wait = format!(
            "{} to {}",
            watchdog_option(cluster),
            self.wait.seconds_rounded_up()
        );
        let mut options = Vec::from_iter(self.limit_to_raise(cluster));
        match cluster.watchdog_timeout() {
            Some((WatchdogTimeout::Fixed(current), _)) if current < self.wait => options.push(wait),
            // An automatic value follows the variable.
            Some(_) => {}
            None if !cluster.knows_options() => {
                options.push(format!("{wait} (if it is set, and lower)"));
            }
            None if needs_watchdog_fencing(cluster) => return self.options_to_enable(cluster),
            None => return Vec::new(),
        }
        options
    }

    /// Like [`Self::options_to_raise`], for a cluster that has no watchdog fencing yet.
    pub(crate) fn options_to_enable(self, cluster: &Cluster<'_>) -> Vec<String> {
        let wait = self.wait.seconds_rounded_up().to_string();
        let mut options = Vec::from_iter(self.limit_to_raise(cluster));
        options.push(enabling_phrase(cluster, &wait));
        options
    }

    fn limit_to_raise(self, cluster: &Cluster<'_>) -> Option<String> {
        if cluster
            .fencing_timeout()
            .is_some_and(|current| current >= self.limit)
        {
            return None;
        }
        Some(format!(
            "{} to {}",
            quote_value(effective_option_name(cluster, "fencing-timeout")),
            self.limit.seconds_rounded_up()
        ))
    }
}
