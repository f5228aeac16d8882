//! Describes the effect of a node event on the services.

use super::change::{Change, EventContext};
use super::changes::Changes;
use super::placement_index::{Locations, split_service};
use crate::drill::{DrillReport, EventKind, PlayedEvent};

/// The maximum number of names to list. The rest is counted.
pub(in crate::drill) const MAX_NAMES: usize = 5;

/// The description of an event that changes nothing.
pub(in crate::drill) const NOTHING_MOVES: &str = "nothing moves";

/// Describes the failure of a node that cannot be fenced. `words` is the outcome after an administrator confirms that
/// the node is off.
pub(in crate::drill) fn describe_unfenceable(words: &str) -> String {
    let then = match words {
        NOTHING_MOVES => "no service has to move then".to_owned(),
        _ => format!("then {words}"),
    };
    format!("NOTHING CAN FENCE IT: Pacemaker waits until somebody confirms that it is off; {then}")
}

/// A human-readable description of the outcome of an event.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(in crate::drill) struct Description {
    pub(in crate::drill) words: String,
    /// Whether a service cannot run anywhere, or has no promoted instance left.
    pub(in crate::drill) is_bad: bool,
}

/// Describes the effect on the services when a node fails, returns or goes into standby.
pub(in crate::drill) fn describe(report: &DrillReport, event: &PlayedEvent) -> Description {
    let is_back = event.event == EventKind::NodeReturns;
    let origin = is_back.then(|| Locations::new(&report.running));
    let (before, after) = (
        Locations::new(&event.before),
        Locations::new(&event.placement),
    );
    let context = EventContext {
        event,
        origin,
        nodes: report.nodes.len(),
    };
    let mut changes = Changes::default();
    for service in &report.services {
        for part in split_service(service, &before, &after) {
            changes.add(event, &part, &context.changes(&part));
            changes.add_restarts(&context, &part, Change::Restarts);
        }
    }
    let services = report.services.iter();
    let there = services.filter(|it| !it.is_clone && !it.is_fence_device);
    let there = there.filter(|it| {
        let mut resources = it.resources.iter();
        resources.any(|resource| before.runs_on(resource, event.affected_node()))
    });
    changes.describe(event.affected_node(), there.count())
}
