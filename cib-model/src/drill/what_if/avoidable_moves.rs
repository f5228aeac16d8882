//! What moves although nothing forces it.

use crate::drill::Drill;
use crate::drill::events::Assumed;
use crate::drill::model::Plan;
use crate::drill::outcome::Event;
use crate::drill::scheduler::trace::watched::Watched;
use crate::drill::state::Situation;
use crate::drill::transition::Settled;

impl<'v> Drill<'v, '_> {
    /// The primitives that an event moves although they could stay: the least stickiness would keep them.
    pub(in crate::drill) fn unforced(
        &self,
        plan: &Plan<'v>,
        event: &Event<'v>,
        assumed: Assumed,
        after: &Settled<'v>,
    ) -> Vec<&'v str> {
        let node = |now: &Situation, unit: usize| now.running[unit].map(|it| it.node);
        let old = |unit: usize| after.log.node_before(unit);
        let single = (0..plan.units.len()).filter(|unit| plan.clone_of(*unit).is_none());
        let moved = single.filter(|unit| {
            let could_stay = old(*unit)
                .is_some_and(|it| after.now.is_up(it) && !after.now.failed.contains(&(*unit, it)));
            let new = node(&after.now, *unit);
            could_stay && new.is_some() && old(*unit) != new
        });
        let mut moved: Vec<_> = moved.collect();
        // What the cluster does now, it has decided already.
        if moved.is_empty() || *event == Event::Now {
            return Vec::new();
        }
        let sticky = Assumed {
            is_sticky: true,
            ..assumed
        };
        let Ok(other) = self.after_if(plan, event, &Watched::default(), sticky) else {
            return Vec::new();
        };
        moved.retain(|it| node(&other.now, *it) == old(*it));
        moved.into_iter().map(|it| plan.units[it].id).collect()
    }
}
