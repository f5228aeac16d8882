//! Finds the resources whose recovery settings have changed, and makes the `on-fail` of single operations comparable.

use std::collections::BTreeSet;

use super::{Change, edited};
use crate::cib::Setting;
use crate::cluster::{Cluster, OnFail, ResolvedPrimitive};
use crate::facts::{self, ReadBy};
use crate::simulation::drill::{Drill, Event};

/// Returns the new ids of the primitives for which the failure of an operation reads other settings.
pub(super) fn changed_resources<'c>(
    clusters: [&Cluster<'c>; 2],
    changes: &[Change],
) -> BTreeSet<&'c str> {
    let [old, new] = clusters;
    let mut ids = BTreeSet::new();
    for [before, after] in edited::resources(clusters, changes) {
        if let (Some(before), Some(after)) = (old.resolved(before), new.resolved(after))
            && settings(old, before) != settings(new, after)
        {
            ids.insert(after.id());
        }
    }
    ids
}

/// Returns the name and value of each recovery setting of a primitive. For `on-fail`, the name is the action, with its role.
fn settings<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> BTreeSet<(String, &'c str)> {
    let options = facts::cluster_options().iter();
    let options = options
        .filter(|option| option.read_by == ReadBy::ResourceFailure)
        .map(|option| cluster.option(option.name));
    let metas = facts::meta_attributes().iter();
    let metas = metas
        .filter(|meta| meta.read_by == ReadBy::ResourceFailure)
        .map(|meta| cluster.meta(primitive, meta.name));
    let all = options
        .chain(metas)
        .chain([cluster.default_operation_meta("on-fail")]);
    let entry = |setting: Setting<'c>| (setting.name.to_owned(), setting.value.as_str());
    let mut settings: BTreeSet<_> = all.flatten().map(entry).collect();

    for operation in cluster.operations(primitive) {
        if let Some(on_fail) = cluster.operation_value(operation, "on-fail") {
            let name = format!("{} {:?}", operation.action(), operation.for_role());
            settings.insert((name, on_fail.text));
        }
    }
    settings
}

/// Returns the pairs of events to compare for an event of the old and the new drill. If the monitors of a failing resource
/// differ in `on-fail`, there is a pair for each of the new ones.
pub(super) fn for_each_monitor<'v>(
    [old, new]: [&Drill<'v, '_>; 2],
    events: [Event<'v>; 2],
) -> Vec<[Event<'v>; 2]> {
    let [old_event, new_event] = &events;
    let mut pairs = Vec::new();
    if old.has_unknown_reaction(old_event) || new.has_unknown_reaction(new_event) {
        for interval in new.monitor_intervals(new_event) {
            let found = events
                .each_ref()
                .map(|event| event.found_by_monitor(interval));
            if let [Some(old_event), Some(new_event)] = found {
                pairs.push([old_event, new_event]);
            }
        }
    }
    if pairs.is_empty() {
        pairs.push(events);
    }
    pairs
}

/// Returns the primitives that are not recovered after a failed stop. By default, Pacemaker fences the node, and recovers them.
pub(super) fn blocked_by_failed_stop<'v>(
    cluster: &'v Cluster<'_>,
) -> impl Iterator<Item = &'v str> {
    let primitives = cluster.primitives().iter();
    primitives.filter_map(|primitive| {
        let is_blocked = after_failed_stop(cluster, primitive) == Some(OnFail::Block);
        // Without fencing, the default is to block too.
        (is_blocked && cluster.fencing_enabled() != Some(false)).then(|| primitive.id())
    })
}

/// Returns the `on-fail` for the stop of a primitive, unless it is the default or a rule decides.
pub(super) fn after_failed_stop<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> Option<OnFail> {
    let mut operations = cluster.operations(primitive).into_iter();
    let stop = operations.find(|operation| operation.action() == "stop");
    cluster.on_fail(Some(primitive), stop, "stop").ok()?
}
