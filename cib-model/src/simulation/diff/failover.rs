//! Checks only whether a change costs a service its failover, which is much faster than comparing all failures.

use std::borrow::Cow;

use super::causes::relations::Relations;
use super::{Change, Diff, DiffOptions, EventChange, Harm, Scenario};
use crate::cluster::Cluster;

/// The changes for which the failures of nodes are simulated, if they can affect a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailoverCheck {
    /// Those of any kind.
    AllChanges,
    /// Those of constraints, such as the ban of a fence device.
    Constraints,
    /// None. A change of constraints is still simulated with all nodes back, for its outages.
    Never,
}

impl FailoverCheck {
    /// Limits a comparison to this check. The caller must compare the fencing itself.
    pub fn limit(self, options: &mut DiffOptions) {
        options.only_failover = Some(self);
    }

    /// Returns what a comparison with a wider check would be with this one.
    pub fn narrow<'d, 'c>(self, diff: &'d Diff, clusters: [&'c Cluster<'c>; 2]) -> Cow<'d, Diff> {
        let mut diff = Cow::Borrowed(diff);
        if !self.is_needed(clusters, &diff.changes) {
            diff.to_mut().remove_failures();
        }
        diff
    }

    /// Returns whether the changes concern a service, or a fence device that a group or constraint connects to one.
    pub(super) fn is_needed<'c>(self, clusters: [&'c Cluster<'c>; 2], changes: &[Change]) -> bool {
        let mut changes = changes.to_vec();
        changes.retain(|change| self == Self::AllChanges || change.object.is_constraint());
        if changes.is_empty() {
            return false;
        }

        // A cluster option or a pattern can affect any service.
        let Some(reach) = Relations::new(clusters, &changes).reach(&changes, std::iter::empty())
        else {
            return true;
        };
        reach.iter().any(|id| {
            clusters
                .iter()
                .all(|cluster| cluster.fence_device(id).is_none())
        })
    }
}

/// Returns the first service that no longer survives the failure of a node, and that node.
pub fn lost_failover(events: &[EventChange]) -> Option<(&str, &str)> {
    for event in events {
        if event.is_worse
            && matches!(event.harm, Harm::RunsNowhere | Harm::NotPromoted)
            && let Scenario::NodeFails(node) = &event.scenario
        {
            return Some((&event.resource, node));
        }
    }
    None
}
