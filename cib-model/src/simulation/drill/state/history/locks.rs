//! Reads the locks that `shutdown-lock` puts on resources.

use super::fail_counts::counting_unit;
use crate::cluster::{Cluster, History};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::state::ClusterState;
use crate::value::{Duration, Scalar as _};

/// Ties resources to the node that was shut down, or is shutting down, while they ran there (`shutdown-lock`).
pub(super) fn add_shutdown_locks(
    model: &Model<'_>,
    cluster: &Cluster<'_>,
    histories: &[History<'_, '_>],
    state: &mut ClusterState,
) {
    if cluster.switched_on("shutdown-lock").is_none() {
        return;
    }

    let limit = cluster
        .option("shutdown-lock-limit")
        .and_then(|it| Duration::read(it.value.as_str()).ok());
    let limit = limit
        .and_then(|it| i64::try_from(it.milliseconds() / 1000).ok())
        .filter(|it| *it > 0);

    for history in histories
        .iter()
        .filter(|it| it.of.is_some_and(|of| of.class() != "stonith"))
    {
        let unit = counting_unit(model, history.id)
            .filter(|it| model.clone_of(*it).is_none() && model.units[*it].connects_to.is_none());
        let (Some(unit), Some(node)) = (unit, model.node_index(history.node.name)) else {
            continue;
        };

        let is_locked = if let Some(running) = state.running[unit] {
            running.node == node
                && state.is_online(node)
                && cluster.shutdown_request(&history.node).is_some()
        } else {
            let since = history
                .resource
                .shutdown_lock
                .as_ref()
                .and_then(|it| it.as_str().parse::<i64>().ok());
            since.filter(|it| *it != 0).is_some_and(|since| {
                limit.is_none_or(|limit| {
                    model
                        .now
                        .is_some_and(|now| now.epoch_seconds() <= since.saturating_add(limit))
                })
            })
        };
        state.locks.extend(is_locked.then_some((unit, node)));
    }
}
