//! The advice to use sbd, and the steps that load a change of its settings or its disks.

use cib_model::Cluster;
use cib_model::facts::Timer;
use cib_model::internal::{Quorum, QuorumAid, sbd_needs_restart, sbd_needs_same_value};
use cib_model::text::{prose_list, quote_value};
use cib_model::value::Duration;

use crate::context::Context;
use crate::finding::{Finding, Help};
use crate::shared::timeouts::TimeoutAdvice;
use crate::shared::watchdog::{
    DEFAULT_SYNC_TIMEOUT, RESTART_EACH_NODE, WATCHDOG_VARIABLE, WatchdogTimes, enabling_phrase,
    watchdog_option,
};

/// Returns whether sbd without a disk would reset a node when its only peer leaves, as it does with `two_node`
/// (`sbd_cpg_membership_health_update` in sbd's `src/sbd-cluster.c`).
pub(crate) fn sbd_needs_disk(cx: &Context<'_>) -> bool {
    let quorum = Quorum::new(cx.cluster, cx.companions);
    match quorum.aid() {
        Some(QuorumAid::TwoNode) => true,
        Some(QuorumAid::Device) => false,
        Some(QuorumAid::TieBreaker) | None => quorum.voting_nodes() == 2,
    }
}

/// Returns the name for SBD in a list of fencing methods.
pub(crate) fn sbd_method(cx: &Context<'_>) -> &'static str {
    if sbd_needs_disk(cx) {
        "SBD with a shared disk"
    } else {
        "SBD"
    }
}

/// Returns the advice to switch on watchdog fencing, in an order in which Pacemaker accepts the option.
pub(crate) fn enabling_advice(cx: &Context<'_>) -> Help {
    let cluster = cx.cluster;
    let timeouts = TimeoutAdvice::new(cx);
    let sync_timeout = timeouts
        .chain
        .longest(Timer::QuorumDevice)
        .map(|sync| sync.value);
    let watchdog = timeouts.shortest_watchdog().map(|watchdog| watchdog.value);
    let set_option = format!(
        "set {}",
        enabling_phrase(cluster, &format!("twice {WATCHDOG_VARIABLE}"))
    );

    if cluster.has_watchdog() {
        return match (watchdog, sync_timeout) {
            (Some(watchdog), Some(sync)) if watchdog <= sync => timeouts.watchdog_plan(sync),
            _ => set_option.into(),
        };
    }

    if sbd_needs_disk(cx) {
        if Quorum::new(cluster, cx.companions).is_assumed() {
            let enable = "enable sbd on every node (two nodes need a quorum device for that, instead of `two_node`)";
            return Help::first(enabling_steps(enable, &set_option));
        }
        let device = "add a quorum device instead of `two_node`, or sbd without a disk resets the surviving node";
        return Help::first(device)
            .then(enabling_with_quorum_device(cluster, DEFAULT_SYNC_TIMEOUT));
    }
    Help::first(match sync_timeout {
        Some(sync) if watchdog.is_none_or(|watchdog| watchdog <= sync) => {
            enabling_with_quorum_device(cluster, sync)
        }
        _ => enabling_steps("enable sbd on every node", &set_option),
    })
}

fn enabling_with_quorum_device(cluster: &Cluster<'_>, sync_timeout: Duration) -> Help {
    let times = WatchdogTimes::outlasting(sync_timeout);
    let seconds = times.watchdog.seconds_rounded_up();
    enabling_steps(
        &format!("enable sbd on every node with `SBD_WATCHDOG_TIMEOUT={seconds}`"),
        &format!(
            "set {}",
            prose_list(times.options_to_enable(cluster), "and")
        ),
    )
}

fn enabling_steps(enable: &str, set_options: &str) -> Help {
    Help::from(enable)
        .and("restart the cluster software there")
        .join("; ", format!("only then {set_options}"))
}

/// Returns the steps that write new timeouts to the SBD disks. No other command changes them, and a running sbd exits
/// if they change (`servant_md` in sbd's `src/sbd-md.c`).
pub(crate) fn header_steps(watchdog: Option<Duration>, msgwait: Option<Duration>) -> String {
    let [watchdog, msgwait] = [watchdog, msgwait].map(|time| {
        time.map_or_else(
            || "SECONDS".to_owned(),
            |time| time.seconds_rounded_up().to_string(),
        )
    });
    format!(
        "stop the whole cluster, and run `sbd -d DISK -1 {watchdog} -4 {msgwait} create` for each SBD disk, which also erases its slots"
    )
}

impl Finding {
    /// Appends to the help the steps that load a change of this variable of sbd.
    #[must_use]
    pub(crate) fn edits_sbd(mut self, cluster: &Cluster<'_>, variable: &str) -> Self {
        let name = quote_value(variable);
        self.help = self.help.map(|help| {
            if sbd_needs_same_value(variable) {
                help.with_remark(&format!(
                    "change {name} only while the whole cluster is stopped, because a running sbd keeps the old value"
                ))
            } else if !sbd_needs_restart(variable) {
                help
            } else if name == WATCHDOG_VARIABLE && cluster.sets_watchdog_timeout() {
                let check = format!(
                    "check that {} is at least twice {name} (Pacemaker exits if it is shorter than the variable)",
                    watchdog_option(cluster)
                );
                help.then(check).join("; finally, ", RESTART_EACH_NODE)
            } else {
                help.then(RESTART_EACH_NODE)
            }
        });
        self
    }
}
