//! Reads the fail counts of resources from the status section.

use super::history::{latest_time, strip_instance_number};
use super::{NodeStatus, OnFail};
use crate::cib::{NodeState, NvPair};
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::text::hash::HashMap;
use crate::value::{DateTime, Scalar as _, Score, Version};

/// The fail count of a resource on a node, summed over all its operations.
#[derive(Debug, Clone)]
pub struct FailCount<'c> {
    /// The node.
    pub node: NodeStatus<'c>,
    /// The resource id. For an anonymous clone, this is the primitive's id without an instance number.
    pub resource: &'c str,
    /// The `fail-count-*` attributes, of which there is at least one.
    pub pairs: Vec<&'c NvPair<'c>>,
    /// The sum of the counters.
    pub total: Score,
    /// The time of the last failure, in seconds since the epoch.
    pub last: Option<i64>,
}

/// The first feature set with one counter per operation: `fail-count-RESOURCE#OPERATION_INTERVAL`.
///
/// With an older or missing feature set, a scheduler before 3.0 reads only a single counter per resource
/// (`lib/pengine/failcounts.c`; tested with `crm_simulate`).
const PER_OPERATION_COUNTS_SINCE: Version = Version::new(3, 0, 13);

/// Extracts the resource id from an attribute name such as `fail-count-db#monitor_10000`.
fn resource_in_counter_name<'n>(
    name: &'n str,
    prefix: &str,
    by_operation: bool,
) -> Option<&'n str> {
    let counted = name.strip_prefix(prefix)?;
    match counted.split_once('#') {
        Some((resource, _)) if by_operation => Some(resource),
        None if !by_operation => Some(counted),
        _ => None,
    }
}

/// # Status: fail counts
impl<'c> Cluster<'c> {
    fn counts_by_operation(&self) -> bool {
        let feature_set = self.cib.crm_feature_set.as_ref();
        let version = feature_set.and_then(|version| version.get().ok());
        self.surely_runs(Version::new(3, 0, 0))
            || version.is_some_and(|version| version >= PER_OPERATION_COUNTS_SINCE)
    }

    /// Returns all `fail-count-*` attributes that the scheduler reads, each with its node.
    pub fn failure_counters(&self) -> Vec<(NodeStatus<'c>, &'c NvPair<'c>)> {
        let by_operation = self.counts_by_operation();
        let statuses = self.node_statuses().into_iter();
        let counters = statuses.flat_map(|status| {
            let pairs = status.transient_sets().flat_map(|set| &set.pairs);
            let counters = pairs.filter(|pair| {
                let name = pair.name.as_ref();
                name.is_some_and(|name| {
                    resource_in_counter_name(name.as_str(), "fail-count-", by_operation).is_some()
                })
            });
            counters.map(move |pair| (status, pair)).collect::<Vec<_>>()
        });
        counters.collect()
    }

    /// Returns the fail count of each resource on each node, in document order. Counters that are not numbers are
    /// ignored.
    pub fn fail_counts(&self) -> Vec<FailCount<'c>> {
        let by_operation = self.counts_by_operation();
        let mut counts: Vec<FailCount<'c>> = Vec::new();
        let last = self.last_failures(by_operation);

        let mut places: HashMap<(*const NodeState<'c>, &str), usize> = HashMap::default();
        for (node, pair) in self.failure_counters() {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };
            let (Some(resource), Ok(count)) = (
                resource_in_counter_name(name.as_str(), "fail-count-", by_operation),
                Score::read(value.as_str()),
            ) else {
                continue;
            };

            let resource = self.fail_count_id(resource);
            let key = (std::ptr::from_ref(node.state), resource);
            let place = *places.entry(key).or_insert(counts.len());
            match counts.get_mut(place) {
                Some(known) => {
                    known.pairs.push(pair);
                    known.total = known.total.plus(count);
                }
                None => counts.push(FailCount {
                    node,
                    resource,
                    pairs: vec![pair],
                    total: count,
                    last: last.get(&key).copied(),
                }),
            }
        }
        counts
    }

    /// Returns the number in an id such as `db:1`, unless the clone is anonymous.
    pub(super) fn unique_instance(&self, instance: &str) -> Option<u32> {
        let name = strip_instance_number(instance);
        let suffix = self.fail_count_id(instance).strip_prefix(name)?;
        suffix.strip_prefix(':')?.parse().ok()
    }

    /// Returns the id under which an instance's failures are counted. The instances of an anonymous clone share their
    /// primitive's id (tested with `crm_simulate`).
    pub(super) fn fail_count_id<'n>(&self, instance: &'n str) -> &'n str {
        let name = strip_instance_number(instance);
        let mut around = self.resource(name).filter(|_| name != instance);
        while let Some(resource) = around {
            if resource.is_clone() {
                let is_unique = self.is_globally_unique(resource) != Some(false);
                return if is_unique { instance } else { name };
            }
            around = self.container_of(resource);
        }
        instance
    }

    /// Returns the time of the last failure of each resource on each node.
    fn last_failures(&self, by_operation: bool) -> HashMap<(*const NodeState<'c>, &'c str), i64> {
        let mut last: HashMap<_, i64> = HashMap::default();
        for node in self.node_statuses() {
            for pair in node.transient_sets().flat_map(|set| &set.pairs) {
                let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                    continue;
                };

                let resource =
                    resource_in_counter_name(name.as_str(), "last-failure-", by_operation);
                let (Some(resource), Ok(time)) = (resource, value.as_str().parse()) else {
                    continue;
                };

                let resource = self.fail_count_id(resource);
                let known = last.entry((std::ptr::from_ref(node.state), resource));
                let known = known.or_insert(time);
                *known = time.max(*known);
            }
        }
        last
    }

    /// Returns the fail count that bans a resource from a node. `None` if no count does, or if that depends on a rule.
    pub fn migration_threshold(&self, of: &ResolvedPrimitive<'c>) -> Option<Score> {
        let setting = self.meta(of, "migration-threshold");
        if setting.is_some_and(|setting| setting.conditional) {
            return None;
        }
        let written = setting.and_then(|setting| Score::read(setting.value.as_str()).ok());
        Some(written.unwrap_or(Score::INFINITY)).filter(|it| *it > Score::ZERO)
    }

    /// Returns the resource's `migration-threshold` if this fail count reaches it, which bans the resource from the
    /// node until the failures are cleared.
    ///
    /// Also returns `None` if the threshold is unknown. Source: `lib/pacemaker/pcmk_sched_primitive.c`; tested with
    /// `crm_simulate`.
    pub fn reached_threshold(&self, count: &FailCount<'c>, now: Option<DateTime>) -> Option<Score> {
        let resource = self.resource(strip_instance_number(count.resource))?;
        let resolved = self.resolved(resource)?;
        let expiry = count.last.zip(self.failure_timeout(resolved));
        if expiry.is_some_and(|(last, timeout)| latest_time(now) > last.saturating_add(timeout)) {
            return None;
        }

        let threshold = self.migration_threshold(resolved)?;
        if count.total < threshold {
            return None;
        }

        let operations = self.operations(resolved);
        let may_ignore = |operation, task| {
            matches!(
                self.on_fail(Some(resolved), operation, task),
                Ok(Some(OnFail::Ignore)) | Err(_)
            )
        };
        // A counter's name ends in the failed operation, such as `#monitor_10000`, except in old releases.
        let mut names = count.pairs.iter().filter_map(|pair| pair.name.as_ref());
        let ignores = names.any(|name| {
            let mut all = operations.iter().copied();
            match name
                .as_str()
                .split_once('#')
                .and_then(|it| it.1.rsplit_once('_'))
            {
                Some((task, interval)) => may_ignore(
                    all.find(|operation| {
                        operation.action() == task
                            && interval.parse() == Ok(operation.period().milliseconds())
                    }),
                    task,
                ),
                None => all.any(|it| may_ignore(Some(it), it.action())),
            }
        });
        (!ignores).then_some(threshold)
    }
}
