//! Tests the causes that a comparison names for a move, start or stop: without its cause, an action must disappear.

use super::merge::Source;
use super::tree::Tree;
use crate::cib::{Parsed, parse};
use crate::simulation::diff::{
    Action, Cause, Change, ChangeKind, Diff, DiffOptions, ObjectKind, is_in_digest,
};

/// The maximum number of simulations for one comparison.
const MAX_TRIALS: usize = 32;
/// The maximum number of bytes that all of them parse.
const MAX_TRIAL_BYTES: usize = 4 << 20;

/// Corrects the causes of the actions in `diff`, which compares `old` with `new`. A cause that cannot be tested is dropped.
pub fn verify_causes(diff: &mut Diff, old: &Parsed<'_>, new: &Parsed<'_>, options: &DiffOptions) {
    let changes = &diff.changes;
    let candidates = candidates(changes);
    let Ok(effects) = &mut diff.effects else {
        return;
    };

    let mut actions: Vec<_> = effects
        .actions
        .iter_mut()
        .filter(|action| !is_certain(action, changes))
        .collect();
    if candidates.len() < 2 || actions.is_empty() {
        return;
    }
    let Some(mut trials) = Trials::new(old, new, changes, options) else {
        return;
    };

    // The likely causes of all actions come first, because the budget can run out.
    for action in &mut actions {
        let mut causes = std::mem::take(&mut action.causes);
        causes.retain(|cause| trials.is_needed_for(action, *cause));
        action.causes = causes;
    }

    for action in actions
        .into_iter()
        .filter(|action| action.causes.is_empty())
    {
        action.causes = candidates
            .iter()
            .copied()
            .filter(|cause| trials.is_needed_for(action, *cause))
            .collect();
        // The chain has led to another change.
        if !action.causes.is_empty() {
            action.is_direct = true;
            action.chain.clear();
            action.reason.clear();
        }
    }
}

/// Returns each added, removed or renamed object, and each changed property of the others.
fn candidates(changes: &[Change]) -> Vec<Cause> {
    let mut causes = Vec::new();
    for (index, change) in changes.iter().enumerate() {
        let cause = |property| Cause {
            change: index,
            property,
        };
        if change.kind == ChangeKind::Modified {
            causes.extend((0..change.properties.len()).map(Some).map(cause));
        } else {
            causes.push(cause(None));
        }
    }
    causes
}

/// Returns whether the cause of an action needs no test: one command of a script, a new parameter, or a new, removed or
/// renamed resource.
fn is_certain(action: &Action, changes: &[Change]) -> bool {
    let is_definition = |cause: &Cause| {
        let change = &changes[cause.change];
        matches!(change.object, ObjectKind::Primitive | ObjectKind::Bundle)
            && cause
                .property
                .is_none_or(|index| is_in_digest(&change.properties[index]))
    };
    action.step.is_some() || action.causes.iter().any(is_definition)
}

/// Simulates the change without one of its parts.
struct Trials<'t> {
    old: &'t Parsed<'t>,
    old_tree: Tree,
    new: Source,
    changes: &'t [Change],
    options: DiffOptions,
    /// The actions without each part that was tried, if they are known.
    results: Vec<(Cause, Option<Vec<Action>>)>,
}

impl<'t> Trials<'t> {
    fn new(
        old: &'t Parsed<'t>,
        new: &Parsed<'_>,
        changes: &'t [Change],
        options: &DiffOptions,
    ) -> Option<Self> {
        let mut options = options.clone();
        options.skips_failures = true;
        Some(Self {
            old,
            old_tree: Tree::of(old)?,
            new: Source::new(&Tree::of(new)?, None),
            changes,
            options,
            results: Vec::new(),
        })
    }

    fn is_needed_for(&mut self, action: &Action, cause: Cause) -> bool {
        let budget = (MAX_TRIAL_BYTES / self.old.source.text().len().max(1)).clamp(1, MAX_TRIALS);
        if self.results.iter().all(|(tried, _)| *tried != cause) {
            if self.results.len() < budget {
                self.results.push((cause, self.actions_without(cause)));
            } else {
                log::debug!("limit: only {budget} changes are tried as the cause of an action");
            }
        }

        let Some((_, Some(remaining))) = self.results.iter().find(|(tried, _)| *tried == cause)
        else {
            return false;
        };
        !remaining.iter().any(|other| {
            (other.kind, &other.resource, &other.from, &other.to)
                == (action.kind, &action.resource, &action.from, &action.to)
        })
    }

    fn actions_without(&self, cause: Cause) -> Option<Vec<Action>> {
        let mut changes = self.changes.to_vec();
        let change = &mut changes[cause.change];
        match cause.property {
            // A merge copies a constraint as a whole.
            Some(index) if change.properties.len() > 1 && !change.object.is_constraint() => {
                change.properties.remove(index);
            }
            _ => {
                changes.remove(cause.change);
            }
        }

        let source = self.new.merge(&self.old_tree, &changes).to_source(self.old);
        let diff = Diff::new(self.old, &parse(&source).ok()?, &self.options).ok()?;
        Some(diff.effects.ok()?.actions)
    }
}
