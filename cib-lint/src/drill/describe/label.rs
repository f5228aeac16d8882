//! Labels for events: the first column of the table.

use cib_model::text::{comma_list, prose_list};

use crate::drill::EventKind;
use crate::text::phrases::name;

/// The maximum number of names to list. The rest is counted.
const MAX_NAMES: usize = 8;

/// Returns a label such as "web1 or web2 fails", or "any node fails" if `nodes` has all members.
pub(in crate::drill) fn node_event_label(
    event: EventKind,
    nodes: &[&str],
    members: usize,
) -> String {
    let who = match nodes.len() {
        0 | 1 => join_with_or(nodes),
        all if all == members => "any node".to_owned(),
        _ => join_with_or(nodes),
    };
    match event {
        EventKind::Start => "start".to_owned(),
        EventKind::Now => "now".to_owned(),
        EventKind::NodeFails | EventKind::ResourceFails => format!("{who} fails"),
        EventKind::NodeReturns => format!("{who} returns"),
        EventKind::NodeStandby => format!("{who} in standby"),
    }
}

/// Returns a label such as "vip or shop fails on web1". Only clones have a `place`.
pub(in crate::drill) fn failure_label(names: &[&str], place: &str) -> String {
    format!("{} fails{place}", join_with_or(names))
}

/// Joins names as "a, b or c", and counts the rest of a long list.
pub(in crate::drill) fn join_with_or(names: &[&str]) -> String {
    let shown = names.iter().map(|it| name(it));
    if names.len() <= MAX_NAMES + 1 {
        return prose_list(shown, "or");
    }
    let first = comma_list(shown.take(MAX_NAMES));
    format!("{first} or {} others", names.len() - MAX_NAMES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn abbreviates_all_nodes_and_long_lists() {
        let label = |nodes: &[&str]| node_event_label(EventKind::NodeFails, nodes, 3);
        assert_eq!(label(&["a"]), "a fails");
        assert_eq!(label(&["a", "b"]), "a or b fails");
        assert_eq!(label(&["a", "b", "c"]), "any node fails");
        let names: Vec<_> = (0..12).map(|at| format!("r{at}")).collect();
        let names: Vec<_> = names.iter().map(|it| &**it).collect();
        assert_eq!(
            failure_label(&names, " on a"),
            "r0, r1, r2, r3, r4, r5, r6, r7 or 4 others fails on a"
        );
    }
}
