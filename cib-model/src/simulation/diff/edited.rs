//! Finds the resources whose settings a change can affect, also through a parent, a template or the defaults.

use std::collections::BTreeSet;

use super::Change;
use super::outages::old_ids;
use crate::cluster::{Cluster, ClusterResource};

/// Returns the old and the new version of each such resource that both configurations have.
pub(super) fn resources<'v, 'c>(
    [old, new]: [&'v Cluster<'c>; 2],
    changes: &[Change],
) -> Vec<[&'v ClusterResource<'c>; 2]> {
    let concerns_all = changes.iter().any(|change| change.object.is_options());
    // The change of a template is shown at its primitives.
    let edited = changes.iter().filter(|change| change.object.is_resource());
    let edited: BTreeSet<_> = edited.map(|change| change.id.as_str()).collect();
    if edited.is_empty() && !concerns_all {
        return Vec::new();
    }

    let is_edited = |cluster: &'v Cluster<'c>, resource: &'v ClusterResource<'c>| {
        let mut parents = std::iter::successors(Some(resource), |it| cluster.container_of(it));
        parents.any(|it| edited.contains(it.id()))
    };
    let old_ids = old_ids(changes);
    let mut pairs = Vec::new();
    for after in new.resources() {
        if let Some(before) = old.resource(old_ids.get(after.id()).unwrap_or(&after.id()))
            && (concerns_all || is_edited(old, before) || is_edited(new, after))
        {
            pairs.push([before, after]);
        }
    }
    pairs
}
