//! Updates the targets of a device that several guests share.

use cib_model::Cluster;
use cib_model::cluster::FenceDevice;
use cib_model::internal::StableSort as _;

use crate::diagnostic::note::Note;
use crate::plan::device::{Device, Target};
use crate::plan::existing::stale::is_superseded;
use crate::plan::existing::targets::targets_of;
use crate::spec::Spec;

/// Keeps the existing targets of a device in their order, and appends new ones. Targets missing from the specification
/// are kept unless pruning is enabled.
pub(in crate::plan) fn keep_existing_targets(
    targets: &mut Vec<Target>,
    current: &FenceDevice<'_>,
    spec: &Spec,
    cluster: &Cluster<'_>,
) {
    let known = targets_of(current, cluster);
    if !spec.prune {
        let left = known
            .iter()
            .filter(|target| !is_superseded(&target.node, spec, cluster));
        targets.extend(left.cloned());
    }
    let place = |target: &Target| {
        known
            .iter()
            .position(|it| it.node.eq_ignore_ascii_case(&target.node))
    };
    targets.stable_sort_by_key(|target| place(target).unwrap_or(known.len()));
}

/// Adds a note for each target that is not in the specification.
pub(in crate::plan) fn note_targets_not_in_spec(
    devices: &[Device],
    spec: &Spec,
    notes: &mut Vec<Note>,
) {
    let targets = devices.iter();
    let targets = targets.flat_map(|device| device.targets.iter().map(move |it| (device, it)));
    let left = targets.filter(|(_, target)| !spec.has_guest(&target.node));
    notes.extend(left.map(|(device, target)| Note::TargetStays {
        node: target.node.clone(),
        device: device.id.clone(),
    }));
}
