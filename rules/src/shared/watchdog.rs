//! The order of the steps that change watchdog fencing.
//!
//! Pacemaker exits if `stonith-watchdog-timeout` is set while sbd does not run, or has a longer timeout. And sbd reads its
//! settings only when it starts.

use cib_model::Cluster;
use cib_model::cluster::WatchdogTimeout;
use cib_model::internal::effective_option_name;
use cib_model::text::{prose_list, quote_value};
use cib_model::value::Duration;

/// The default time that corosync waits for the quorum device (corosync-qdevice(8)).
pub(crate) const DEFAULT_SYNC_TIMEOUT: Duration = Duration::from_seconds(30);
/// The setting of sbd, as the chain of timeouts names it.
pub(crate) const WATCHDOG_VARIABLE: &str = "`SBD_WATCHDOG_TIMEOUT`";

/// Returns the quoted name of `stonith-watchdog-timeout` in this cluster.
pub(crate) fn watchdog_option(cluster: &Cluster<'_>) -> String {
    quote_value(effective_option_name(cluster, "fencing-watchdog-timeout"))
}

/// Returns the advice to switch on watchdog fencing. The option comes last.
pub(crate) fn enabling_advice(cluster: &Cluster<'_>) -> String {
    let last = format!(
        "set {} to twice {WATCHDOG_VARIABLE}",
        watchdog_option(cluster)
    );
    if cluster.has_watchdog() {
        return last;
    }
    format!(
        "first enable sbd on every node, and restart the cluster software there; only then {last}"
    )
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
    pub(crate) fn raising_steps(self, cluster: &Cluster<'_>, setting: &str) -> String {
        let on_nodes = format!(
            "set {setting} to {} or more on every node",
            self.watchdog.seconds_rounded_up()
        );
        match &self.options_to_raise(cluster)[..] {
            [] => on_nodes,
            options => format!(
                "first set {}; then {on_nodes}",
                prose_list(options.iter().cloned(), "and")
            ),
        }
    }

    /// Returns a phrase such as "`stonith-timeout` to 84" for each option that is too short.
    pub(crate) fn options_to_raise(self, cluster: &Cluster<'_>) -> Vec<String> {
        let wait = format!(
            "{} to {}",
            watchdog_option(cluster),
            self.wait.seconds_rounded_up()
        );
        let limit = format!(
            "{} to {}",
            quote_value(effective_option_name(cluster, "fencing-timeout")),
            self.limit.seconds_rounded_up()
        );
        let current = match cluster.watchdog_timeout() {
            Some((current, _)) => current,
            None if cluster.knows_options() => return Vec::new(),
            None => return vec![limit, format!("{wait} (if it is set, and lower)")],
        };

        let mut options = Vec::new();
        if cluster
            .fencing_timeout()
            .is_none_or(|current| current < self.limit)
        {
            options.push(limit);
        }
        // An automatic value follows the variable.
        if matches!(current, WatchdogTimeout::Fixed(current) if current < self.wait) {
            options.push(wait);
        }
        options
    }
}
