//! The names of resources and nodes, as reasons have them.

use super::reasons::Reason;
use super::words::Words;
use crate::drill::outcome::InstanceRole;

impl<'v> Words<'_, 'v> {
    /// The nodes of a resource, or of its promoted instances.
    pub(super) fn nodes_of(&self, unit: usize, is_promoted: bool) -> Vec<&'v str> {
        let leaves = self.plan.leaves(unit).iter().copied();
        let leaves =
            leaves.filter(|it| !is_promoted || self.decision.roles[*it] == InstanceRole::Promoted);
        let mut nodes: Vec<_> = leaves.filter_map(|it| self.decision.nodes[it]).collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes
            .into_iter()
            .map(|it| self.plan.nodes[it].name)
            .collect()
    }

    /// The resource that a reason is about, by the name that the last colocation on the way has for it.
    pub(super) fn end(&self, reason: &Reason<'v>) -> &'v str {
        let last = self
            .ties(reason)
            .filter(|tie| tie.colocation.is_some())
            .last();
        let ends = last.map(|tie| [tie.dependent, tie.primary]);
        let mut ends = ends.into_iter().flatten();
        let named = ends.find(|end| self.is_within(reason.unit, *end));
        self.name(named.unwrap_or(reason.unit))
    }

    pub(super) fn is_within(&self, unit: usize, of: usize) -> bool {
        let mut above = std::iter::successors(Some(unit), |it| self.plan.units[*it].parent);
        above.any(|it| it == of)
    }

    /// What people call a resource: a clone has the name of what is in it.
    pub(super) fn name(&self, unit: usize) -> &'v str {
        self.plan.name_of(unit)
    }

    /// The group of a resource, else itself.
    pub(super) fn service(&self, unit: usize) -> &'v str {
        let group = self.plan.units[unit]
            .parent
            .filter(|_| self.plan.is_member(unit));
        self.name(group.unwrap_or(unit))
    }
}
