//! Decides whether sbd resets the nodes that remain after a failure, or after a reload of corosync.
//!
//! Without a disk, sbd resets a node that has lost quorum, whatever `no-quorum-policy` is and whichever fence devices exist.
//! It does not trust the quorum that `two_node` gives a single node. Sources: `sbd-cluster.c` and `sbd-pacemaker.c` of sbd 1.5.

use crate::cluster::Cluster;
use crate::facts::FenceAgent;

/// Returns whether sbd runs without a disk. `None` if it runs, but only its own settings could show a disk.
pub fn has_diskless_sbd(cluster: &Cluster<'_>) -> Option<bool> {
    if !cluster.has_watchdog() || cluster.has_fence_agent(FenceAgent::leaves_message) {
        return Some(false);
    }
    // The option is meant only for clusters without a disk.
    let by_option = cluster.sets_watchdog_timeout().then_some(true);
    cluster.node_files.has_diskless_sbd.or(by_option)
}

/// Returns whether the settings of sbd name no disk, and no cluster option shows whether it runs.
pub fn may_run_diskless_sbd(cluster: &Cluster<'_>) -> bool {
    cluster.node_files.has_diskless_sbd == Some(true)
        && !cluster.knows_options()
        && cluster.option("have-watchdog").is_none()
}

/// Returns whether sbd may reset nodes if corosync reloads its file with a change of these settings. `None` if the input
/// shows nothing about sbd.
///
/// A running sbd keeps its timeout, which is too short for a new quorum device, and does not notice that `two_node` is gone
/// (tested with sbd 1.5.2).
pub fn reload_endangers_sbd(cluster: &Cluster<'_>, settings: &[&str]) -> Option<bool> {
    let files = &cluster.node_files;
    let is_aid = |name: &&str| *name == "quorum.two_node" || name.starts_with("quorum.device");
    // A reload also loads the edits that were made earlier.
    let has_unloaded_aid = files.running_votes.as_ref().is_some_and(|running| {
        files
            .votes
            .iter()
            .any(|written| !running.has_aid_of(written))
    });
    if !settings.iter().any(is_aid) && !has_unloaded_aid {
        return Some(false);
    }

    // The package installs its settings even where sbd does not run.
    if cluster.option("have-watchdog").is_some()
        && !cluster.has_watchdog()
        && !cluster.sets_watchdog_timeout()
    {
        return Some(false);
    }
    if files.has_diskless_sbd == Some(true) {
        return Some(true);
    }
    if cluster.has_fence_agent(FenceAgent::leaves_message) {
        return Some(false);
    }
    if cluster.sets_watchdog_timeout() || has_diskless_sbd(cluster) != Some(false) {
        return Some(true);
    }
    files
        .has_diskless_sbd
        .or(cluster.knows_options().then_some(false))
}
