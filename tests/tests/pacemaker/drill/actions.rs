//! Converts the drill's plan into the actions that `crm_simulate` lists.

use std::collections::BTreeSet;

use cib_model::diff::ActionKind;
use cib_model::drill::Plan;

use super::transition::Action;

pub(super) fn of_plan(plan: &Plan<'_>) -> BTreeSet<Action> {
    // A guest node is fenced by a pseudo-action.
    let fenced = plan.fenced.iter().filter(|it| !it.is_guest);
    let mut actions: BTreeSet<_> = fenced
        .map(|it| ("fence", String::new(), it.node.to_owned()))
        .collect();
    for action in &plan.actions {
        let steps = match action.kind {
            ActionKind::Promote | ActionKind::Demote => vec![(action.kind.name(), action.from)],
            ActionKind::Reload => Vec::new(),
            _ => vec![("stop", action.from), ("start", action.to)],
        };
        let steps = steps.into_iter();
        actions.extend(
            steps.filter_map(|(name, node)| {
                Some((name, action.resource.to_owned(), node?.to_owned()))
            }),
        );
    }
    actions
}

/// Keeps only the first and the last of the starts and stops of a resource on a node, as a plan does.
pub(super) fn first_and_last(actions: &[Action]) -> BTreeSet<Action> {
    let is_toggle = |action: &&Action| matches!(action.0, "start" | "stop");
    let kept = actions.iter().filter(|action| {
        let mut toggles = actions
            .iter()
            .filter(is_toggle)
            .filter(|it| (&it.1, &it.2) == (&action.1, &action.2));
        !is_toggle(action) || [toggles.next(), toggles.next_back()].contains(&Some(action))
    });
    kept.cloned().collect()
}

/// Describes the actions that only one side has, or returns `None` if they are equal.
pub(super) fn difference(found: &BTreeSet<Action>, expected: &BTreeSet<Action>) -> Option<String> {
    let only = |one: &BTreeSet<Action>, other| {
        let actions = one
            .difference(other)
            .map(|(name, resource, node)| format!("{name} {resource}@{node}"));
        actions.collect::<Vec<_>>().join(", ")
    };
    (found != expected).then(|| {
        format!(
            "[{}] and not [{}]",
            only(found, expected),
            only(expected, found)
        )
    })
}
