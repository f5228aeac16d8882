//! Keeps what a transition has decided, so that a placement can be explained afterwards.

use super::{Blocker, RestartReason};
use crate::simulation::drill::index::{PerUnit, UnitId};
use crate::simulation::drill::model::Model;
use crate::simulation::drill::scheduler::Decision;
use crate::text::hash::HashMap;

/// One transition of a traced simulation.
#[derive(Debug)]
pub(in crate::simulation::drill) struct TracedTransition<'v> {
    pub(in crate::simulation::drill) decision: Decision<'v>,
    /// The instances whose start or promotion was blocked, with the reasons.
    pub(in crate::simulation::drill) blockers: HashMap<UnitId, Blocker>,
    /// Marks the units that the transition changes, and all that are linked to a failed resource that it restarts.
    concerns: PerUnit<bool>,
}

impl<'v> TracedTransition<'v> {
    pub(super) fn new(
        model: &Model<'v>,
        decision: Decision<'v>,
        blockers: HashMap<UnitId, Blocker>,
        changed: impl Iterator<Item = UnitId>,
        restarts: &PerUnit<Option<RestartReason>>,
    ) -> Self {
        // The decision that restarts a failed resource explains more about its partners than the later ones.
        let mut concerns = model.units.with_each(false);
        let has_failed = |unit: &UnitId| restarts[*unit] == Some(RestartReason::Failed);
        let mut pending: Vec<_> = model.units.ids().filter(has_failed).collect();
        while let Some(unit) = pending.pop() {
            if !std::mem::replace(&mut concerns[unit], true) {
                pending.extend(model.linked_units(unit));
            }
        }

        for unit in changed {
            concerns[unit] = true;
        }
        Self {
            decision,
            blockers,
            concerns,
        }
    }
}

/// Returns the index of the transition that explains where these primitives end up: the last one that concerns them. This is
/// the final one if none does, or if one of them is still blocked.
pub(in crate::simulation::drill) fn deciding_transition(
    traced: &[TracedTransition<'_>],
    units: &[UnitId],
) -> usize {
    let last = traced.len() - 1;
    if units
        .iter()
        .any(|unit| traced[last].blockers.contains_key(unit))
    {
        return last;
    }
    let concerns_them =
        |transition: &TracedTransition<'_>| units.iter().any(|unit| transition.concerns[*unit]);
    traced[..last]
        .iter()
        .rposition(concerns_them)
        .unwrap_or(last)
}
