//! Decides which resources a plan stops first, and which traps it refuses.

use super::PlanError;
use super::selection::is_deletion;
use crate::cluster::Cluster;
use crate::simulation::diff::{ActionKind, ChangeKind, Diff, ObjectKind, TrapKind};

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
        if !is_deletion(change) && !is_renamed {
            continue;
        }

        let id = change.old_id.as_ref().unwrap_or(&change.id);
        let primitive = old.resource(id).and_then(|it| old.resolved(it));
        let needs_no_order =
            primitive.is_some_and(|it| it.class() == "stonith" || old.is_stopped(it).is_some());
        let stops = actions.map_or(!leaves_orphans, |all| {
            all.iter()
                .any(|it| it.resource == *id && it.kind == ActionKind::Stop)
        });
        if stops && !needs_no_order {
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
