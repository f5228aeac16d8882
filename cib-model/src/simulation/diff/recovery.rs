//! Makes the `on-fail` of single operations comparable: those of monitors that disagree, and that of a stop.

use crate::cluster::{Cluster, OnFail};
use crate::simulation::drill::{Drill, Event};

/// Returns the pairs of events to compare for an event of the old and the new drill. If the monitors of a failing resource
/// differ in `on-fail`, there is a pair for each of the new ones.
pub(super) fn for_each_monitor<'v>(
    [old, new]: [&Drill<'v, '_>; 2],
    events: [Event<'v>; 2],
) -> Vec<[Event<'v>; 2]> {
    let [old_event, new_event] = &events;
    let needs_monitor = matches!(new_event, Event::ResourceFails { .. })
        && (old.has_unknown_reaction(old_event) || new.has_unknown_reaction(new_event));
    let failures = old_event
        .failing_resource()
        .zip(new_event.failing_resource());
    let Some(failures) = failures.filter(|_| needs_monitor) else {
        return vec![events];
    };

    let mut pairs = Vec::new();
    for interval in new.monitor_intervals(new_event) {
        let found_by_monitor = |(resource, instance, node)| Event::MonitorFails {
            resource,
            instance,
            node,
            interval,
        };
        pairs.push(<[_; 2]>::from(failures).map(found_by_monitor));
    }
    if pairs.is_empty() {
        return vec![events];
    }
    pairs
}

/// Returns the primitives with `on-fail=block` for their stop. By default, Pacemaker fences the node, and recovers them.
pub(super) fn blocked_by_failed_stop<'v>(
    cluster: &'v Cluster<'_>,
) -> impl Iterator<Item = &'v str> {
    let primitives = cluster.primitives().iter();
    primitives.filter_map(|primitive| {
        let mut operations = cluster.operations(primitive).into_iter();
        let stop = operations.find(|operation| operation.action() == "stop");
        let is_blocked = cluster.on_fail(Some(primitive), stop, "stop") == Ok(Some(OnFail::Block));
        // Without fencing, the default is to block too.
        (is_blocked && cluster.fencing_enabled() != Some(false)).then(|| primitive.id())
    })
}
