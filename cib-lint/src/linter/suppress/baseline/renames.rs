//! Gives the objects of a baseline the ids that they have after a change, as `cib-lint diff` recognizes them.

use cib_model::SourceFile;
use cib_model::diff::{Change, ChangeKind, changes_between};
use foldhash::HashMap;

use super::SavedCluster;
use crate::linter::Config;
use crate::linter::project::{Project, have_same_texts};

/// Compares one cluster of the baseline with its new files, and records what they rename and remove.
pub(super) fn follow(cluster: &mut SavedCluster, new: &[SourceFile]) {
    let mut renames = HashMap::default();
    for change in changes(&cluster.sources, new) {
        if let Some(old_id) = change.old_id {
            renames.insert(old_id, change.id);
        } else if change.kind == ChangeKind::Removed && change.object.is_resource() {
            cluster.removed.insert(change.id);
        }
    }

    cluster.findings.rename(&renames);
    for verdict in cluster.verdicts.iter_mut().flatten() {
        for device in &mut verdict.devices {
            if let Some(id) = renames.get(device) {
                device.clone_from(id);
            }
        }
    }
}

/// Returns the objects that differ. Empty if one side is no single readable cluster.
fn changes(old: &[SourceFile], new: &[SourceFile]) -> Vec<Change> {
    if have_same_texts(old, new) {
        return Vec::new();
    }

    let config = Config::default();
    let compare = |old: &Project<'_>| {
        Project::load(new, &config, |new| {
            changes_between(old.cluster, new.cluster)
        })
        .ok()
    };
    Project::load(old, &config, compare)
        .ok()
        .flatten()
        .unwrap_or_default()
}
