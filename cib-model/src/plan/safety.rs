//! Decides which resources a plan stops first, and keeps it from showing secrets or writing masks.

use super::selection::is_deletion;
use super::tree::Tree;
use super::{PlanError, PlanFormat};
use crate::cluster::Cluster;
use crate::diff::{ActionKind, ChangeKind, Diff, ObjectKind, TrapKind};
use crate::secrets::has_secret;
use crate::text::quote_value;
use crate::value::placeholder::HIDDEN;

/// Fails for a trap that no order of steps avoids, and returns warnings for those that the administrator may accept.
pub(super) fn check_traps(diff: &Diff) -> Result<Vec<String>, PlanError> {
    let mut warnings = Vec::new();
    for trap in &diff.traps {
        let text = format!("{}; {}", trap.message, trap.help);
        match trap.kind {
            TrapKind::RenamedAddress | TrapKind::RenamedResource => {}
            TrapKind::DuringMaintenance | TrapKind::UnfencingDevice
                if diff.changes[trap.change].kind == ChangeKind::Modified =>
            {
                warnings.push(text);
            }
            TrapKind::DuringMaintenance => {
                return Err(PlanError::Refused(format!(
                    "{}; end the maintenance first",
                    trap.message
                )));
            }
            _ => return Err(PlanError::Refused(text)),
        }
    }
    Ok(warnings)
}

/// Returns the running resources that must stop while they are still configured.
///
/// Without its definition, a resource has no constraints, so it can stop before what needs it, or after its successor has
/// been probed. That is harmless only if nothing else happens.
pub(super) fn resources_to_stop(old: &Cluster<'_>, diff: &Diff) -> Vec<String> {
    let actions = diff.effects.as_ref().ok().map(|effects| &effects.actions);
    let leaves_orphans = old.switched_off("stop-orphan-resources").is_some();
    let mut ids = Vec::new();
    for change in &diff.changes {
        let is_renamed = change.old_id.is_some()
            && matches!(change.object, ObjectKind::Primitive | ObjectKind::Bundle);
        let id = change.old_id.as_ref().unwrap_or(&change.id);
        let primitive = old.resource(id).and_then(|it| old.resolved(it));
        let needs_no_order =
            primitive.is_some_and(|it| it.class() == "stonith" || old.is_stopped(it).is_some());
        let stops = actions.map_or(!leaves_orphans, |all| {
            all.iter()
                .any(|it| it.resource == *id && it.kind == ActionKind::Stop)
        });
        if (is_deletion(change) || is_renamed) && stops && !needs_no_order {
            ids.push(id.clone());
        }
    }
    if let ([only], Some(actions)) = (&ids[..], actions)
        && actions.iter().all(|action| action.resource == *only)
    {
        ids.clear();
    }
    ids
}

/// Returns the id of the owner, and the name and value, of each secret.
fn secrets(configuration: &Tree) -> Vec<[&str; 3]> {
    let mut secrets = Vec::new();
    for owner in configuration.descendants() {
        let pairs = owner
            .children
            .iter()
            .flat_map(|set| set.children_named("nvpair"));
        for pair in pairs.chain(owner.children_named("recipient")) {
            let (name, value) = (
                pair.get("name").unwrap_or("value"),
                pair.get("value").unwrap_or_default(),
            );
            if has_secret(name, value) {
                secrets.push([owner.id(), name, value]);
            }
        }
    }
    secrets
}

/// Checks the text of a plan, and returns a note for each secret in it.
pub(super) fn check_secrets(
    text: &str,
    old: &Tree,
    new: &Tree,
    format: PlanFormat,
) -> Result<Vec<String>, PlanError> {
    if text.contains(HIDDEN) {
        return Err(masked_value());
    }
    let known = secrets(old);
    let (unchanged, changed): (Vec<_>, Vec<_>) =
        secrets(new).into_iter().partition(|it| known.contains(it));
    for [owner, name, value] in unchanged {
        // Quoting leaves the start of a value as it is.
        let start = value
            .split(['\'', '"', '\\', '&', '<', '>'])
            .next()
            .unwrap_or_default();
        let is_shown = text
            .lines()
            .any(|line| line.contains(name) && line.contains(start));
        if is_shown
            && !changed
                .iter()
                .any(|other| other[1] == name && other[2].contains(start))
        {
            return Err(PlanError::inexpressible(
                format,
                format!(
                    "the change to {} without repeating its secret `{name}`",
                    quote_value(owner)
                ),
            ));
        }
    }
    Ok(changed
        .iter()
        .map(|[owner, name, _]| {
            format!(
                "the plan contains the secret `{name}` of {}",
                quote_value(owner)
            )
        })
        .collect())
}

pub(super) fn masked_value() -> PlanError {
    PlanError::Refused(
        "a value that the plan must write is masked or a placeholder; write it out, or use XML"
            .to_owned(),
    )
}
