//! Adds the verdicts on the nodes to the events in which they must be fenced.

use foldhash::HashMap;

use crate::drill::{DrillReport, NotFenced, PlayedEvent};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};

impl DrillReport {
    pub(super) fn add_verdicts(&mut self, verdicts: &[NodeVerdict]) {
        let by_name = verdicts.iter().map(|node| (&*node.node, node)).collect();
        for event in &mut self.events {
            add_to_event(event, &by_name);
        }
        self.apply_verdicts_to_pending(verdicts);
    }
}

fn add_to_event(event: &mut PlayedEvent, verdicts: &HashMap<&str, &NodeVerdict>) {
    let own = event
        .to_fence
        .as_ref()
        .map(|node| (node, &mut event.not_fenced));
    let guests = event
        .guests
        .iter_mut()
        .map(|guest| (&guest.node, &mut guest.not_fenced));

    event.fencing.clear();
    for (name, not_fenced) in own.into_iter().chain(guests) {
        let Some(&node) = verdicts.get(name.as_str()) else {
            continue;
        };
        // The simulation counts the same votes, for the nodes that are online in this event.
        if node.verdict == Fenceability::Broken && !node.is_decided_by_quorum {
            not_fenced.get_or_insert(NotFenced::Impossible);
        }
        event.fencing.push(node.clone());
    }

    for possible in &mut event.possible {
        add_to_event(possible, verdicts);
    }
}
