//! Joins the verdict on the fencing of a node with the recorded state of its devices.

use cib_model::cluster::{FencingVerdict, StepDevice};
use cib_model::text::quote_value;

use super::snapshot::Snapshot;
use super::wording::names;

/// Returns why the fencing of a node cannot be expected to succeed, as a clause.
pub(super) fn obstacle(snapshot: &Snapshot<'_>, name: &str) -> Option<String> {
    let cluster = snapshot.cluster;
    let node = cluster.node(name)?;
    let (fencing, name) = (cluster.fencing_of(node), quote_value(name));
    match fencing.verdict {
        FencingVerdict::Uncovered | FencingVerdict::OnlyByItself => {
            return Some(format!("no device can fence {name}"));
        }
        FencingVerdict::Covered | FencingVerdict::Undecided
            if !cluster.is_fenced_by_watchdog(node) => {}
        _ => return None,
    }
    let mut failed = Vec::new();
    for step in fencing.steps.iter().filter(|it| it.works() != Some(false)) {
        let devices = step.devices.iter();
        let (broken, intact): (Vec<_>, Vec<_>) = devices
            .filter(|it| it.is_usable() != Some(false))
            .partition(|it| has_failed(snapshot, it));
        // A level needs all its devices. Without levels, one is enough.
        if broken.is_empty() || step.level.is_none() && !intact.is_empty() {
            return None;
        }
        failed.extend(broken.iter().map(|it| it.name));
    }
    match failed[..] {
        [] => None,
        [only] => Some(format!(
            "the fence device {} for {name} has failed",
            quote_value(only)
        )),
        _ => Some(format!(
            "the fence devices {} for {name} have failed",
            names(failed)
        )),
    }
}

/// Returns whether a device has failed, and works on no node. The fencer still tries it, usually in vain.
fn has_failed(snapshot: &Snapshot<'_>, device: &StepDevice<'_, '_>) -> bool {
    snapshot.service_of(device.name).is_some_and(|index| {
        let service = &snapshot.services[index];
        let mut failures = service.failures.iter();
        !snapshot.runs(service) && failures.any(|it| !it.is_expired && !it.is_masked_probe)
    })
}
