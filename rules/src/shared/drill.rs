//! What the rules about the fire drill have in common.

use std::sync::Arc;

use cib_model::drill::{Drill, Event, InstanceRole, Placement};

use crate::context::Context;

/// A drill of more pairs of a node and a primitive is only done where it is asked for.
const MOST_PAIRS: usize = 600;

/// The drill of a cluster, unless that would take too long for a rule. Where nothing can start, no constraint is to blame.
pub(crate) fn drill<'c>(cx: &Context<'c>) -> Option<Arc<Drill<'c, 'c>>> {
    (is_affordable(cx) && !cx.cluster.lacks_fencing()).then(|| cx.drill())
}

/// Whether the members are known, and the cluster is small or the drill is asked for.
pub(crate) fn is_affordable(cx: &Context<'_>) -> bool {
    cx.cluster.members().is_some_and(|members| {
        let pairs = members.len().saturating_mul(cx.cluster.primitives().len());
        cx.drills_all || pairs <= MOST_PAIRS
    })
}

/// Whether what is true after an event with the assumed promotion scores is true with other scores too.
pub(crate) fn is_certain<'c>(
    drill: &Drill<'c, '_>,
    event: &Event<'c>,
    is_true: impl Fn(&Placement<'c>) -> bool,
) -> bool {
    drill
        .play(event)
        .otherwise
        .iter()
        .all(|it| is_true(&it.after))
}

/// What runs after an event with the assumed promotion scores, if that is known.
pub(crate) fn after<'c>(drill: &Drill<'c, '_>, event: &Event<'c>) -> Option<Placement<'c>> {
    drill.placement_after(event).ok()
}

/// Where a primitive runs, promoted instances first.
pub(crate) fn nodes_of<'c>(
    placement: &Placement<'c>,
    resource: &str,
) -> Vec<(&'c str, InstanceRole)> {
    let instances = placement.instances.iter();
    let instances = instances.filter(|it| it.resource == resource);
    let nodes = instances.filter_map(|it| Some((it.node?, it.role)));
    let mut nodes: Vec<_> = nodes.collect();
    nodes.sort_by_key(|(_, role)| std::cmp::Reverse(*role));
    nodes
}
