//! Finds resources that would have stayed in place with any positive stickiness.

use crate::simulation::drill::assumptions::Assumptions;
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::model::Model;
use crate::simulation::drill::outcome::Event;
use crate::simulation::drill::simulator::Drill;
use crate::simulation::drill::state::ClusterState;
use crate::simulation::drill::transition::Settled;
use crate::value::Score;

impl<'v> Drill<'v, '_> {
    /// Returns the primitives that an event moves, but that would have stayed with a stickiness of 1.
    pub(in crate::simulation::drill) fn avoidable_moves(
        &self,
        model: &Model<'v>,
        event: &Event<'v>,
        assumptions: Assumptions,
        after: &Settled<'v>,
    ) -> Vec<&'v str> {
        let node = |state: &ClusterState, unit: UnitId| state.running[unit].map(|it| it.node);
        let old = |unit: UnitId| after.log.node_before(unit);
        let single = model
            .units
            .ids()
            .filter(|unit| model.clone_of(*unit).is_none());
        let mut moved: Vec<_> = single
            .filter(|unit| {
                let could_stay = old(*unit).is_some_and(|old_node| {
                    after.state.is_up(old_node) && !after.state.failed.contains(&(*unit, old_node))
                });
                let new = node(&after.state, *unit);
                could_stay && new.is_some() && old(*unit) != new
            })
            .collect();
        // `Event::Now` only completes moves that the cluster has already decided on.
        let is_sticky = || model.units.iter().all(|it| it.stickiness > Score::ZERO);
        if moved.is_empty() || is_sticky() || *event == Event::Now {
            return Vec::new();
        }

        let sticky = Assumptions {
            force_stickiness: true,
            ..assumptions
        };
        let Ok(other) = self.simulate_with(model, event, sticky) else {
            return Vec::new();
        };

        moved.retain(|it| node(&other.state, *it) == old(*it));
        moved.into_iter().map(|it| model.units[it].id).collect()
    }
}
