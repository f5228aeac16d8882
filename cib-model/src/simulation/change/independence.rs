//! Groups suggestions that can be tried in one simulation, because none can hide the effect of another.

use petgraph::graph::{DiGraph, NodeIndex};
use petgraph::visit::{Dfs, Walker as _};

use super::{Change, ChangeTarget, Commands};
use crate::cluster::{Cluster, Colocated};
use crate::text::hash::HashMap;
use crate::value::{Integer, Role, Scalar as _, Score};

impl<'c> Commands<'_, 'c> {
    /// Splits suggestions into batches. Within a batch, no two can restrict the nodes of the same resource.
    ///
    /// A suggestion that can concern any resource, such as a cluster option, is in no batch.
    #[doc(hidden)]
    pub fn independent_batches<T>(
        &self,
        suggestions: Vec<(T, Vec<Change>)>,
    ) -> Vec<Vec<(T, Vec<Change>)>> {
        let cluster = self.cluster;
        let restrictions = restrictions(cluster);
        let mut references = References::default();
        for reference in cluster.cib.constraint_refs() {
            let names = references.entry(reference.constraint).or_default();
            names.push(reference.name.as_str());
        }

        let mut batches: Vec<Vec<_>> = Vec::new();
        // For each resource, the first batch after those that concern it.
        let mut next_batch = vec![0; cluster.resources().len()];
        for (key, changes) in suggestions {
            let names = changes
                .iter()
                .map(|change| self.edited_resources(change, &references));
            let Some(names) = names.collect::<Option<Vec<_>>>() else {
                continue;
            };

            let targets = names
                .concat()
                .into_iter()
                .filter_map(|name| cluster.resolve_constraint_target(name));
            let mut search = Dfs::empty(&restrictions);
            for target in targets {
                search.stack.extend(
                    target
                        .resources()
                        .iter()
                        .map(|resource| NodeIndex::new(resource.at)),
                );
            }
            let concerned: Vec<_> = search.iter(&restrictions).map(NodeIndex::index).collect();
            let batch = concerned
                .iter()
                .map(|at| next_batch[*at])
                .max()
                .unwrap_or(0);
            for at in concerned {
                next_batch[at] = batch + 1;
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

/// Returns a graph of the resources, with an edge from each to those whose nodes it restricts.
fn restrictions(cluster: &Cluster<'_>) -> DiGraph<(), (), usize> {
    let mut edges = Vec::new();
    for resource in cluster.resources() {
        let outermost = cluster.outermost(resource);
        edges.extend([(resource.at, outermost.at), (outermost.at, resource.at)]);
    }

    let is_mandatory = |score: Score| score == Score::INFINITY || score.is_ban();
    for pair in cluster.colocated_pairs() {
        if pair.score.is_none_or(is_mandatory) {
            let (dependent, primary) = (pair.dependent.resource.at, pair.primary.resource.at);
            edges.push((primary, dependent));
            // Many services can need one clone, such as DLM, without affecting each other.
            if !runs_wherever_allowed(cluster, &pair.primary) {
                edges.push((dependent, primary));
            }
        }
    }
    DiGraph::from_edges(edges)
}

/// Returns whether one side of a colocation is a clone with an instance for each node, which its dependents cannot move.
fn runs_wherever_allowed<'c>(cluster: &Cluster<'c>, side: &Colocated<'_, 'c>) -> bool {
    let clone = cluster.outermost(side.resource);
    let nodes = cluster.members().map_or(0, |members| members.len());
    let has_enough_instances = cluster.meta_of(&clone, "clone-max").is_none_or(|limit| {
        let limit = Integer::read(limit.value.as_str()).ok();
        limit.and_then(|limit| usize::try_from(limit).ok()) >= Some(nodes)
    });
    clone.is_clone() && has_enough_instances && side.role.is_none_or(|role| role == Role::Started)
}
