//! Selects the resources whose failure can end differently after a change. Simulating the others would take quadratic time.

use super::Change;
use super::causes::relations::Relations;
use crate::simulation::drill::Event;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::text::hash::HashSet;

/// The resources that have moved or are connected to a change, and those that can affect a remote or guest node.
pub(super) struct Reach<'r, 'v, 'c> {
    reconfiguration: &'r Reconfiguration<'v, 'c>,
    /// `None` if the change can affect any resource.
    resources: Option<HashSet<&'v str>>,
    has_providers: bool,
}

impl<'r, 'v, 'c> Reach<'r, 'v, 'c> {
    /// Without `relations`, all resources count.
    pub(super) fn new(
        reconfiguration: &'r Reconfiguration<'v, 'c>,
        relations: Option<&Relations<'v>>,
        changes: &[Change],
        moved: impl Iterator<Item = &'v str>,
    ) -> Self {
        let providers = reconfiguration.node_providers();
        let relations = relations.filter(|_| !reconfiguration.couples_resources());
        let resources = relations.and_then(|relations| {
            let connected = relations.reach(changes, moved)?;
            if providers.is_empty() {
                return Some(connected);
            }
            // A change to the provider of a node concerns all that may run there.
            if providers.iter().any(|id| connected.contains(id)) {
                return None;
            }
            // A failure that restarts a provider also hits the changed resources on its node.
            relations.reach(
                changes,
                connected.into_iter().chain(providers.iter().copied()),
            )
        });
        Self {
            reconfiguration,
            resources,
            has_providers: !providers.is_empty(),
        }
    }

    /// Returns whether the failure of a primitive must be simulated. The events are those of the old and the new configuration.
    pub(super) fn contains(&self, id: &str, old: &Event<'v>, new: &Event<'v>) -> bool {
        let Some(resources) = &self.resources else {
            return true;
        };
        let may_affect_node = || {
            self.reconfiguration.before.may_affect_node(old)
                || self.reconfiguration.latest().may_affect_node(new)
        };
        resources.contains(id) || (self.has_providers && may_affect_node())
    }
}
