//! Finds the parts of a change that cannot be predicted.

use std::fmt;

use cib_model::internal::{Phase, predictions, unknown_failures};

use super::quorum::QuorumChange;
use super::{Consequence, Evidence, Kind};
use crate::compare::unmodelled::unknown_actions;

pub(super) fn gaps(change: &Evidence<'_, '_, '_>) -> Vec<Consequence> {
    let mut all = Vec::new();
    // Nodes without quorum recover nothing, whatever the simulation would say.
    if !matches!(change.regressions.quorum, Some(QuorumChange::Lost { .. }))
        && let Some(reason) = unknown_failures(change.diff)
    {
        let message = format!("the failover is not checked, because {reason}");
        all.push(Consequence::new(Kind::FailuresUnpredicted, message));
    }

    if change.diff.effects.is_ok()
        && let Some(reason) = unknown_actions(change.diff)
    {
        all.push(Consequence::unpredicted(&reason));
    }

    let old = change.old.cluster;
    for prediction in predictions(change.diff) {
        let Err(unknown) = prediction.effects else {
            continue;
        };
        let has_never_run = old.nodes().is_none() && old.node_statuses().is_empty();
        let kind = match prediction.phase {
            Phase::WithAllNodes if has_never_run => continue,
            Phase::WithAllNodes => Kind::FailuresUnpredicted,
            _ if has_never_run => Kind::NeverRun,
            _ => Kind::Unpredicted,
        };
        let reason = prediction.phase.qualify(&unknown.reason);
        all.push(Consequence {
            kind,
            ..Consequence::unpredicted(&reason)
        });
    }
    all
}

impl Consequence {
    pub(crate) fn unpredicted(reason: &dyn fmt::Display) -> Self {
        let message = format!("the effect on running services is not checked, because {reason}");
        Self::new(Kind::Unpredicted, message)
    }
}
