//! What a lost node does to the services, in words.

use super::change::{Change, Telling};
use super::changes::Changes;
use super::places::{Places, parts};
use crate::drill::{DrillReport, EventKind, PlayedEvent};

/// More names are counted.
pub(in crate::drill) const MOST_NAMES: usize = 5;

/// What follows if nothing does.
pub(in crate::drill) const NOTHING: &str = "nothing moves";

/// What follows where nothing can fence the node, before and after somebody has confirmed that it is off.
pub(in crate::drill) fn after_confirmation(words: &str) -> String {
    let then = match words {
        NOTHING => "no service has to move then".to_owned(),
        _ => format!("then {words}"),
    };
    format!("NOTHING CAN FENCE IT: Pacemaker waits until somebody confirms that it is off; {then}")
}

/// What follows an event, for people.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(in crate::drill) struct Course {
    pub(in crate::drill) words: String,
    /// Whether a service runs nowhere, or nobody is promoted any more.
    pub(in crate::drill) is_bad: bool,
}

/// What follows for the services when a node fails, returns or goes into standby.
pub(in crate::drill) fn of_node(report: &DrillReport, event: &PlayedEvent) -> Course {
    let is_back = event.event == EventKind::NodeReturns;
    let origin = is_back.then(|| Places::new(&report.running));
    let (before, after) = (Places::new(&event.before), Places::new(&event.placement));
    let telling = Telling {
        event,
        origin,
        nodes: report.nodes.len(),
    };
    let mut changes = Changes::default();
    for service in &report.services {
        for part in parts(service, &before, &after) {
            changes.add(event, &part, &telling.changes(&part));
            changes.add_restarts(&telling, &part, Change::Restarts);
        }
    }
    let services = report.services.iter();
    let there = services.filter(|it| !it.is_clone && !it.is_fence_device);
    let there = there.filter(|it| {
        let mut resources = it.resources.iter();
        resources.any(|resource| before.has(resource, event.at()))
    });
    changes.course(event.at(), there.count())
}
