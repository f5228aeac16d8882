//! Helpers for the rules about missing monitors.

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::Operation;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::facts::{OperationField, Topic};
use cib_model::value::Duration;
use foldhash::HashMap;

use crate::context::Context;
use crate::severity::Severity;
use crate::shared::profiles::Recommendations;

/// The intervals and timeouts that the selected profiles recommend for monitors, by the id of the resource.
pub(crate) struct RecommendedMonitors(HashMap<String, Vec<(OperationField, String)>>);

impl RecommendedMonitors {
    pub(crate) fn new(cx: &Context<'_>) -> Self {
        let mut by_resource: HashMap<_, Vec<_>> = HashMap::default();
        let Some(recommendations) = Recommendations::new(cx) else {
            return Self(by_resource);
        };
        let all = recommendations.for_topic(Topic::Operation);
        for advice in all.iter().filter(|it| it.row.name == "monitor") {
            for resource in recommendations.resources(advice.selector) {
                let own = by_resource.entry(resource.id().to_owned()).or_default();
                own.extend(advice.row.field.zip(advice.wanted_value()));
            }
        }
        Self(by_resource)
    }

    /// Returns the change that adds a monitor. A profile overrides its timeout, and the interval of one without a role.
    pub(crate) fn add(
        &self,
        resource: &str,
        role: Option<&'static str>,
        interval: Duration,
        timeout: Option<Duration>,
    ) -> Change {
        let recommended = |field| {
            let own = self.0.get(resource)?.iter().find(|it| it.0 == field)?;
            Some(own.1.clone())
        };
        let own_interval = recommended(OperationField::Interval).filter(|_| role.is_none());
        Change::Monitor {
            resource: resource.to_owned(),
            role,
            interval: own_interval.unwrap_or_else(|| interval.to_string()),
            timeout: recommended(OperationField::Timeout).or(timeout.map(|it| it.to_string())),
        }
    }
}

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
