//! Groups suggestions that can be tried in one simulation, because none can hide the effect of another.

use petgraph::unionfind::UnionFind;

use super::{Change, ChangeTarget, Commands};
use crate::cluster::Cluster;
use crate::text::hash::HashMap;

impl<'c> Commands<'_, 'c> {
    /// Splits suggestions into batches. Within a batch, they concern resources that no group, clone or colocation links.
    ///
    /// A suggestion that can concern any resource, such as a cluster option, is in no batch.
    #[doc(hidden)]
    pub fn independent_batches<T>(
        &self,
        suggestions: Vec<(T, Vec<Change>)>,
    ) -> Vec<Vec<(T, Vec<Change>)>> {
        let cluster = self.cluster;
        let linked = linked_resources(cluster);
        let mut references = References::default();
        for reference in cluster.cib.constraint_refs() {
            let names = references.entry(reference.constraint).or_default();
            names.push(reference.name.as_str());
        }

        let mut batches: Vec<Vec<_>> = Vec::new();
        // For each set of linked resources, the first batch after those that edit it.
        let mut next_batch = vec![0; cluster.resources().len()];
        for (key, changes) in suggestions {
            let names = changes
                .iter()
                .map(|change| self.edited_resources(change, &references));
            let Some(names) = names.collect::<Option<Vec<_>>>() else {
                continue;
            };

            let mut sets = Vec::new();
            for target in names
                .concat()
                .into_iter()
                .filter_map(|name| cluster.resolve_constraint_target(name))
            {
                sets.extend(
                    target
                        .resources()
                        .iter()
                        .map(|resource| linked.find(resource.at)),
                );
            }
            let batch = sets.iter().map(|set| next_batch[*set]).max().unwrap_or(0);
            for set in sets {
                next_batch[set] = batch + 1;
            }

            batches.resize_with(batches.len().max(batch + 1), Vec::new);
            batches[batch].push((key, changes));
        }
        batches
    }

    /// Returns the ids of the resources, tags and templates that a change concerns. `None` if it can concern any.
    fn edited_resources<'n>(
        &self,
        change: &'n Change,
        references: &References<'n>,
    ) -> Option<Vec<&'n str>>
    where
        'c: 'n,
    {
        let named_in = |attributes: &'n [(&str, String)]| {
            attributes
                .iter()
                .filter(|(name, _)| matches!(*name, "rsc" | "with-rsc" | "first" | "then"))
                .map(|(_, value)| value.as_str())
        };
        let owners = |id: &'n str| match references.get(id) {
            Some(names) => Some(names.clone()),
            None if self.has_resource(id) => Some(vec![id]),
            None => Some(vec![self.operation(id)?.0]),
        };

        match change {
            Change::Value {
                among: ChangeTarget::MetaAttributes(id) | ChangeTarget::Parameters(id),
                ..
            }
            | Change::Monitor { resource: id, .. }
            | Change::Location { resource: id, .. }
            | Change::Reorder { member: id, .. } => Some(vec![id]),
            Change::Operation { id, .. }
            | Change::Replace { id, .. }
            | Change::RemoveResource { id }
            | Change::RemoveConstraint { id } => owners(id),
            Change::Attributes { id, attributes, .. } => Some(
                owners(id)?
                    .into_iter()
                    .chain(named_in(attributes))
                    .collect(),
            ),
            Change::AddConstraint { attributes, .. } => Some(named_in(attributes).collect()),
            Change::Release { primitives } => Some(primitives.iter().map(String::as_str).collect()),
            Change::Value { .. } | Change::FenceDevice { .. } => None,
        }
    }
}

/// The resources that each constraint names, by the id of the constraint.
type References<'c> = HashMap<&'c str, Vec<&'c str>>;

/// Joins the resources whose placement depends on each other.
fn linked_resources(cluster: &Cluster<'_>) -> UnionFind<usize> {
    let mut linked = UnionFind::new(cluster.resources().len());
    for resource in cluster.resources() {
        linked.union(resource.at, cluster.outermost(resource).at);
    }
    for pair in cluster.colocations() {
        linked.union(pair.dependent.resource.at, pair.primary.resource.at);
    }
    linked
}
