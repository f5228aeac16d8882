//! Looks up the resource and node names used in explanations.

use super::phrases::ReasonFormatter;
use super::reasons::Reason;
use crate::simulation::drill::index::UnitId;
use crate::simulation::drill::outcome::InstanceRole;

impl<'v> ReasonFormatter<'_, 'v> {
    /// Returns the nodes assigned to a resource, or only those of its promoted instances.
    pub(super) fn nodes_of(&self, unit: UnitId, is_promoted: bool) -> Vec<&'v str> {
        let holder = if is_promoted {
            self.model.role_holder(unit)
        } else {
            unit
        };
        let leaves = self
            .model
            .leaves(holder)
            .iter()
            .copied()
            .filter(|it| !is_promoted || self.decision.roles[*it] == InstanceRole::Promoted);
        let mut nodes: Vec<_> = leaves
            .filter_map(|it| self.decision.nodes[self.model.placed_unit(it)])
            .collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes
            .into_iter()
            .map(|it| self.model.nodes[it].name)
            .collect()
    }

    /// Returns the name of the resource that a reason refers to, as the last colocation in the chain names it.
    pub(super) fn origin_name(&self, reason: &Reason<'v>) -> &'v str {
        let last = self
            .colocations(reason)
            .filter(|colocation| colocation.constraint.is_some())
            .last();
        let mut ends = last
            .map(|colocation| [colocation.dependent, colocation.primary])
            .into_iter()
            .flatten();
        let named = ends.find(|end| self.is_within(reason.unit, *end));
        self.name(named.unwrap_or(reason.unit))
    }

    pub(super) fn is_within(&self, unit: UnitId, ancestor: UnitId) -> bool {
        let mut above = std::iter::successors(Some(unit), |it| self.model.units[*it].parent);
        above.any(|it| it == ancestor)
    }

    /// Returns the display name of a resource. A clone is shown under the name of its child.
    pub(super) fn name(&self, unit: UnitId) -> &'v str {
        self.model.display_name(unit)
    }

    /// Returns the name of a resource's group, or its own name if it is not in a group.
    pub(super) fn group_or_own_name(&self, unit: UnitId) -> &'v str {
        let group = self.model.units[unit]
            .parent
            .filter(|_| self.model.is_group_member(unit));
        self.name(group.unwrap_or(unit))
    }
}
