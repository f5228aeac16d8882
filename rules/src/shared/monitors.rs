//! Helpers for the rules about missing monitors.

use cib_model::Cluster;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::value::Duration;

use crate::severity::Severity;

/// Returns whether the lack of a recurring monitor is an oversight: the author has neither disabled one, nor chosen `interval=0`.
pub(crate) fn is_forgotten<'c>(cluster: &Cluster<'c>, resource: &ResolvedPrimitive<'c>) -> bool {
    let mut operations = cluster.operations(resource).into_iter();
    unmonitored_severity(cluster, resource) == Severity::Warning
        && !operations.any(|it| it.action() == "monitor" && it.is_off())
}

/// Returns the severity of a missing recurring monitor: an info if the author chose `interval=0`.
pub(crate) fn unmonitored_severity<'c>(
    cluster: &Cluster<'c>,
    resource: &ResolvedPrimitive<'c>,
) -> Severity {
    let is_chosen = |operation: &Operation<'_>| {
        let interval = operation.interval.as_ref().and_then(|it| it.get().ok());
        // crmsh writes `interval="0"` and this id if the author forgot the interval (tested with crmsh 4.4).
        let may_be_forgotten = operation.id().ends_with("-monitor-0");
        operation.action() == "monitor" && interval == Some(Duration::ZERO) && !may_be_forgotten
    };
    if cluster.operations(resource).into_iter().any(is_chosen) {
        Severity::Info
    } else {
        Severity::Warning
    }
}
