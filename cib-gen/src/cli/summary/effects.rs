//! The part of the summary for `--diff`: what the cluster does when the result is applied.

use std::collections::{BTreeMap, BTreeSet};

use cib_lint::compare::{Action, DiffReport, NodeAction};
use cib_model::diff::TrapKind;
use cib_model::internal::Phase;
use cib_model::text::truncated_list;

use super::{Line, MAX_NAMES};
use crate::diagnostic::safety::Safety;

/// Returns the predicted actions and the traps.
pub(super) fn lines(comparison: &DiffReport, safety: Safety) -> Vec<Line> {
    let actions = match &comparison.reason {
        None => describe(comparison, safety),
        Some(reason) => format!("not known, because {reason}"),
    };
    let traps = comparison
        .traps
        .iter()
        // A node that is fenced has a warning, with the remedy for its state.
        .filter(|trap| trap.kind != TrapKind::NodeFenced)
        .map(|trap| ("side effect", format!("{}; {}", trap.message, trap.help)));
    [("actions", actions)].into_iter().chain(traps).collect()
}

fn describe(comparison: &DiffReport, safety: Safety) -> String {
    let mut parts = list_actions(&comparison.actions, &comparison.fencing);
    if let Some(later) = &comparison.after_maintenance {
        let deferred = list_actions(&later.actions, &later.fencing);
        parts.extend(
            deferred
                .iter()
                .map(|part| Phase::AfterMaintenance.qualify(part)),
        );
    }

    if safety != Safety::Harmless {
        parts.push("see the warnings".to_owned());
    } else if !comparison.is_disruptive() {
        parts.push("nothing stops, restarts or moves".to_owned());
    }
    parts.join("; ")
}

/// Lists the nodes and resources by action, as in `start fence-b, fence-c`.
fn list_actions(actions: &[Action], fencing: &[NodeAction]) -> Vec<String> {
    let mut by_action: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for action in fencing {
        by_action
            .entry(action.action.name())
            .or_default()
            .insert(action.node.clone());
    }

    for action in actions {
        by_action
            .entry(action.action.name())
            .or_default()
            .insert(action.resource.clone());
    }

    let mut parts = Vec::new();
    for (action, names) in by_action {
        parts.push(format!(
            "{action} {}",
            truncated_list(names.into_iter(), MAX_NAMES)
        ));
    }
    parts
}
