//! Collects the operation history of each resource on each node from the status section.

use std::fmt;

use super::{Failure, NodeStatus, OnFail};
use crate::cib::Attr;
use crate::cib::{LrmOperation, LrmResource};
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::text::hash::HashMap;
use crate::value::{DateTime, Score};

/// The operation history of one resource on one node.
#[derive(Clone)]
pub struct History<'v, 'c> {
    /// The node.
    pub node: NodeStatus<'c>,
    /// The `<lrm_resource>` element.
    pub resource: &'c LrmResource<'c>,
    /// The id of the resource instance, such as `db:0`.
    pub id: &'c str,
    /// The primitive that the history belongs to, if it is still in the configuration.
    pub of: Option<&'v ResolvedPrimitive<'c>>,
    pub(super) cluster: &'v Cluster<'c>,
    /// The time from which the fail count expires, if there is a fail count.
    pub(super) last_counted: Option<i64>,
    operations: Vec<&'c LrmOperation<'c>>,
}

impl fmt::Debug for History<'_, '_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "History({} on {})", self.id, self.node.name)
    }
}

/// Strips the instance number from a resource id: `db:0` becomes `db`.
pub(super) fn strip_instance_number(id: &str) -> &str {
    let numbered = id.rsplit_once(':').filter(|(_, number)| {
        !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
    });
    numbered.map_or(id, |(of, _)| of)
}

/// Returns the operations of a history in the order in which Pacemaker applies them (`pe__is_newer_op`).
fn chronological<'c>(resource: &'c LrmResource<'c>) -> Vec<&'c LrmOperation<'c>> {
    // The results of a recurring operation share their call id. Within one second, the first in the document is last.
    let mut operations: Vec<_> = resource.operations.iter().rev().collect();
    operations.sort_by_cached_key(|it| (it.call(), it.time()));
    if operations.last().is_some_and(|it| it.call() == u64::MAX) {
        // A result from a later transition replaces a pending operation.
        let done = operations.iter().filter(|it| it.call() != u64::MAX);
        let latest: HashMap<_, _> = done.filter_map(|it| it.transition()).collect();
        operations.retain(|operation| {
            let transition = operation
                .transition()
                .filter(|_| operation.call() == u64::MAX);
            transition.is_none_or(|(controller, number)| latest.get(controller) <= Some(&number))
        });
    }
    operations
}

impl<'c> History<'_, 'c> {
    /// Returns the operation results in chronological order.
    pub(crate) fn results(&self) -> &[&'c LrmOperation<'c>] {
        &self.operations
    }

    pub(super) fn resource_id(&self) -> &'c str {
        strip_instance_number(self.id)
    }

    /// Returns the last result of an operation that does not recur, such as a start or a probe.
    pub fn last_action(&self) -> Option<&'c LrmOperation<'c>> {
        let mut latest = self.operations.iter().rev().copied();
        latest.find(|it| it.interval_ms() == 0 && !it.is_pending() && it.task() != "notify")
    }

    /// Returns whether the resource is running on the node, or may be because it is starting or has failed.
    pub fn is_active(&self) -> bool {
        self.replay(None).is_active
    }

    /// Returns whether the history includes a live migration, whose outcome cannot be determined from one node alone.
    pub fn has_migrated(&self) -> bool {
        let mut tasks = self.operations.iter().map(|operation| operation.task());
        tasks.any(|task| matches!(task, "migrate_to" | "migrate_from"))
    }

    /// Returns the failure that blocks the resource until an administrator cleans it up. This happens with
    /// `on-fail="block"`, and after a failed stop if fencing is disabled.
    ///
    /// If `now` is unknown, a failure that may have expired does not count.
    pub fn blocking_failure(&self, now: Option<DateTime>) -> Option<Failure<'c>> {
        let replay = self.replay(Some(latest_time(now)));
        let is_blocked = replay.reaction == OnFail::Block && replay.unknown.is_none();
        replay.failure.filter(|_| is_blocked && self.of.is_some())
    }
}

/// Returns the time in seconds since the epoch. If it is unknown, everything that can expire may have expired.
pub(super) fn latest_time(now: Option<DateTime>) -> i64 {
    now.map_or(i64::MAX, DateTime::epoch_seconds)
}

/// # Status: operation history
impl<'c> Cluster<'c> {
    /// Returns the operation history of each resource on each node, in document order.
    pub fn histories(&self) -> Vec<History<'_, 'c>> {
        let counts: HashMap<_, _> = self
            .fail_counts()
            .into_iter()
            .filter(|it| it.total > Score::ZERO)
            .map(|it| ((it.resource, it.node.name), it.last.unwrap_or(i64::MAX)))
            .collect();
        let statuses = self.node_statuses().into_iter();
        let resources = statuses.flat_map(|node| {
            let lists = node.state.lrm.iter().flat_map(|lrm| &lrm.resources);
            let resources = lists.flat_map(|list| &list.resources);
            resources.map(move |resource| (node, resource))
        });
        let histories = resources.filter_map(|(node, resource)| {
            let id = resource.id.as_ref()?.as_str();
            let configured = self.resource(strip_instance_number(id));
            Some(History {
                node,
                resource,
                id,
                of: configured.and_then(|resource| self.resolved(resource)),
                cluster: self,
                last_counted: counts.get(&(self.fail_count_id(id), node.name)).copied(),
                operations: chronological(resource),
            })
        });
        histories.collect()
    }

    /// Returns whether a history belongs to a configured resource: a primitive, a clone instance, or an implicit
    /// resource of a guest node or bundle.
    pub fn is_configured(&self, history: &History<'_, 'c>) -> bool {
        history.of.is_some()
            || self.node(history.id).is_some()
            || self.is_part_of_bundle(history.id)
    }

    /// Returns whether an id names an implicit resource such as `BUNDLE-0`, `BUNDLE-docker-0` or `BUNDLE-ip-192.0.2.1`.
    pub(super) fn is_part_of_bundle(&self, id: &'c str) -> bool {
        let front = |id: &'c str| id.rsplit_once('-').map(|(front, _)| front);
        let mut fronts = std::iter::successors(front(id), |it| front(it)).take(2);
        fronts.any(|id| self.resource(id).is_some_and(|it| it.kind() == "bundle"))
    }

    /// Returns the failures in a history that are neither ignored nor expired (`failure-timeout`), oldest first.
    ///
    /// If `now` is unknown, failures that may have expired are omitted.
    pub fn failures_of(
        &self,
        history: &History<'_, 'c>,
        now: Option<DateTime>,
    ) -> Vec<Failure<'c>> {
        history
            .replay(Some(latest_time(now)))
            .effective_failures()
            .collect()
    }
}

/// Returns whether the status shows that the agent of a resource has worked, so that it exists whatever the tables say.
pub fn has_run_agent(cluster: &Cluster<'_>, primitive: &ResolvedPrimitive<'_>) -> bool {
    let nodes = cluster.node_statuses();
    let lists = nodes
        .iter()
        .flat_map(|node| &node.state.lrm)
        .flat_map(|lrm| &lrm.resources);
    lists.flat_map(|list| &list.resources).any(|record| {
        let [class, provider, agent] = [&record.class, &record.provider, &record.kind].map(|name| name.as_ref().map(Attr::as_str));
        class == Some(primitive.class()) && provider == primitive.provider() && agent == primitive.agent().map(Attr::as_str)
            // Pacemaker stops a resource successfully even without its agent.
            && record.operations.iter().any(|result| result.task() != "stop" && result.has_succeeded())
    })
}
