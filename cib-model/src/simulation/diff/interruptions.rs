//! Finds the services that are down between the steps of a script, although it does not disable them.

use super::{Harm, Outage};
use crate::cluster::Cluster;
use crate::text::Span;

/// An outage that one command of a script causes as a side effect, and that a later one ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Interruption {
    /// The primitive, or a bundle without one.
    pub resource: String,
    /// [`Harm::RunsNowhere`] or [`Harm::NotPromoted`].
    pub harm: Harm,
    /// The span of the command that causes it.
    pub from: Span,
    /// The span of the command that ends it.
    pub until: Span,
}

/// Follows the outages from step to step.
#[derive(Default)]
pub(super) struct OutageTracker {
    /// The outages so far, each with the command that has caused it.
    open: Vec<(Outage, Span)>,
    pub(super) ended: Vec<Interruption>,
}

impl OutageTracker {
    /// Records the outages after a command, which has led to the configuration `cluster`.
    pub(super) fn update(
        &mut self,
        command: Span,
        cluster: &Cluster<'_>,
        mut outages: Vec<Outage>,
    ) {
        outages.retain(|outage| !matches!(outage.harm, Harm::Separated(_)));
        let mut open = Vec::new();
        for (mut known, from) in std::mem::take(&mut self.open) {
            if let Some(at) = outages
                .iter()
                .position(|outage| outage.resource == known.resource)
            {
                // A script that disables `db` right after its file system has asked for the outage of both.
                let outage = outages.remove(at);
                known.is_requested |= outage.is_requested;
                known.harm = known.harm.min(outage.harm);
                open.push((known, from));
            } else if !known.is_requested && cluster.resource(&known.resource).is_some() {
                self.ended.push(Interruption {
                    resource: known.resource,
                    harm: known.harm,
                    from,
                    until: command,
                });
            }
        }

        open.extend(outages.into_iter().map(|outage| (outage, command)));
        self.open = open;
    }
}
