//! What happens, in words: the first column of the table.

use cib_model::text::{comma_list, prose_list};

use crate::drill::EventKind;
use crate::text::phrases::name;

/// More names are counted.
const MOST_NAMES: usize = 8;

/// "web1 or web2 fails". A node is any one if all are meant.
pub(in crate::drill) fn of_nodes(event: EventKind, nodes: &[&str], members: usize) -> String {
    let who = match nodes.len() {
        0 | 1 => any_of(nodes),
        all if all == members => "any node".to_owned(),
        _ => any_of(nodes),
    };
    match event {
        EventKind::Start => "start".to_owned(),
        EventKind::Now => "now".to_owned(),
        EventKind::NodeFails | EventKind::ResourceFails => format!("{who} fails"),
        EventKind::NodeReturns => format!("{who} returns"),
        EventKind::NodeStandby => format!("{who} in standby"),
    }
}

/// "vip or shop fails on web1". Only of a clone it matters where.
pub(in crate::drill) fn of_services(names: &[&str], place: &str) -> String {
    format!("{} fails{place}", any_of(names))
}

/// "a, b or c"
pub(in crate::drill) fn any_of(names: &[&str]) -> String {
    let shown = names.iter().map(|it| name(it));
    if names.len() <= MOST_NAMES + 1 {
        return prose_list(shown, "or");
    }
    let first = comma_list(shown.take(MOST_NAMES));
    format!("{first} or {} others", names.len() - MOST_NAMES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_nodes_are_any_node_and_many_are_counted() {
        let label = |nodes: &[&str]| of_nodes(EventKind::NodeFails, nodes, 3);
        assert_eq!(label(&["a"]), "a fails");
        assert_eq!(label(&["a", "b"]), "a or b fails");
        assert_eq!(label(&["a", "b", "c"]), "any node fails");
        let names: Vec<_> = (0..12).map(|at| format!("r{at}")).collect();
        let names: Vec<_> = names.iter().map(|it| &**it).collect();
        assert_eq!(
            of_services(&names, " on a"),
            "r0, r1, r2, r3, r4, r5, r6, r7 or 4 others fails on a"
        );
    }
}
