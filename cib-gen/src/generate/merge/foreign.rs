//! Handles matching devices that cib-gen did not create. They are used unchanged, unless `--adopt` is given.

use cib_model::cluster::FenceDevice;

use super::edits::Merge;
use crate::base::Base;
use crate::diagnostic::error::{Error, Input, Problem};
use crate::diagnostic::note::Note;
use crate::plan::Plan;

/// Returns a note for each foreign device that is reused or adopted. Fails if one needs changes that are not allowed.
pub(super) fn check_foreign_devices(plan: &Plan, base: &Base<'_>) -> Result<Vec<Note>, Error> {
    let mut notes = Vec::new();
    for device in &plan.devices {
        let Some(foreign) = device.foreign else {
            continue;
        };

        let id = device.id.clone();
        let lacking = Merge::new(base).missing_settings(device);
        if lacking.is_empty() {
            notes.push(Note::Recognised { device: id });
            continue;
        }
        if !(foreign.is_adoptable && foreign.adopt_requested) {
            let adoptable = if foreign.is_adoptable {
                lacking
            } else {
                Vec::new()
            };
            let span = device.existing_device(&base.cluster).map(FenceDevice::span);
            let targets = device.targets.first();
            let problem = Problem::Foreign {
                id,
                node: targets.map_or_else(String::new, |target| target.node.clone()),
                reason: foreign.reason,
                adoptable: adoptable.into(),
            };
            return Err(problem.at(Input::Base, span.unwrap_or(cib_model::Span::NONE)));
        }
        notes.push(Note::Adopted { device: id });
    }
    Ok(notes)
}
