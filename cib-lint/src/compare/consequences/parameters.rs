//! Selects the changed parameters of a fence device that can lead to another machine, and correct no mistake.

use cib_model::Span;
use cib_model::cib::Setting;
use cib_model::cluster::FenceDevice;
use cib_model::internal::{RouteChange, route_changes};

use crate::linter::project::Project;

/// Compares the parameters of the devices of one node.
pub(super) struct Parameters<'p, 'o, 'n> {
    pub(super) old: &'p Project<'o>,
    pub(super) new: &'p Project<'n>,
    /// The places in the old file that the solved findings point at.
    pub(super) mistakes: &'p [Span],
    /// Whether the change removes a finding that kept the node from being fenced.
    pub(super) loses_fault: bool,
}

impl Parameters<'_, '_, '_> {
    /// Returns the changes that can select another machine, except those that correct a reported mistake.
    pub(super) fn changes<'c>(
        &'c self,
        before: &FenceDevice<'c>,
        after: &FenceDevice<'c>,
    ) -> Vec<RouteChange<'c, 'c>> {
        let mut changes = route_changes((self.old.cluster, before), (self.new.cluster, after));
        let is_mistake = |setting: &Setting<'_>| {
            let spans = [setting.pair.name.as_ref(), Some(setting.value)]
                .into_iter()
                .flatten();
            let mut written = spans.filter_map(|part| self.old.written_span(part.span()));
            written.any(|span| {
                self.mistakes
                    .iter()
                    .any(|it| span.start() <= it.start() && it.start() <= span.end())
            })
        };
        changes.retain(|change| {
            if !change.old.is_empty() {
                return !change.old.iter().any(is_mistake);
            }
            // A new parameter can be a missing one, or have the value of a misspelt one.
            let has_value = |old: &&Setting<'_>| {
                change
                    .new
                    .iter()
                    .any(|new| new.value.as_str() == old.value.as_str())
            };
            !self.loses_fault
                && !before
                    .resource
                    .parameters()
                    .iter()
                    .filter(has_value)
                    .any(is_mistake)
        });
        changes
    }
}
