//! Finds the changed settings that neither a simulated event nor a rule reads. [`ReadBy`] says which these are.

mod meta;
mod operations;

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use self::meta::MetaComparison;
use super::state::StateFilter;
use super::{Change, ChangeKind, ObjectKind, PropertyChange, PropertyKind, edited};
use crate::analysis::current_effect;
use crate::cib::Rule;
use crate::cluster::Cluster;
use crate::cluster::objects::values::normalize;
use crate::facts::{self, ReadBy};
use crate::simulation::drill::model::records_failures;
use crate::text::suggest;

/// People also write a description as a meta-attribute.
const DESCRIPTION: &str = "description";

/// A changed setting whose effect the comparison does not know.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Unmodelled {
    /// The name of the setting, or of the node attribute that a changed rule tests.
    pub name: String,
    /// The action, for an option of an operation.
    pub action: Option<String>,
    /// The resources or constraints for which it changes. Empty for a cluster option, and for a default with an unknown name.
    pub owners: Vec<String>,
    /// Whether the change itself can cause actions, so that [`Diff::effects`](super::Diff::effects) may lack some.
    pub acts_at_once: bool,
}

/// The owners of each setting, by its name, its action, and whether it acts at once.
#[derive(Default)]
struct Found<'f>(BTreeMap<(&'f str, Option<&'f str>, bool), Vec<&'f str>>);

impl<'f> Found<'f> {
    fn add(&mut self, read_by: ReadBy, (name, action): (&'f str, Option<&'f str>), owner: &'f str) {
        let key = (name, action, read_by == ReadBy::UnmodelledAtOnce);
        let owners = self.0.entry(key).or_default();
        if !owner.is_empty() && owners.last() != Some(&owner) {
            owners.push(owner);
        }
    }
}

/// Returns the unmodelled settings that change. `ignored` has the patterns of [`DiffOptions::ignored`](super::DiffOptions::ignored).
///
/// The settings of a resource that is added or removed do not count, because it has no other behavior to compare with.
pub(super) fn find(
    clusters: [&Cluster<'_>; 2],
    changes: &[Change],
    ignored: &[String],
) -> Vec<Unmodelled> {
    let [old, new] = clusters;
    // The changes of a script include state.
    let filter = LazyCell::new(|| StateFilter::new(old, ignored));
    let mut found = Found::default();
    let mut corrected = BTreeSet::new();

    let edits = changes
        .iter()
        .filter(|it| matches!(it.kind, ChangeKind::Modified | ChangeKind::Renamed));
    for change in edits {
        for property in &change.properties {
            let (name, read_by) = (
                property.name.as_str(),
                reader_of(clusters, change.object, property),
            );
            if !read_by.is_unmodelled()
                || filter.has_value(change.object, &change.id, property.property, name)
            {
                continue;
            }
            match intended_name(name) {
                Some(intended)
                    if property.kind == ChangeKind::Removed && !is_known(change.object, name) =>
                {
                    corrected.insert(intended);
                }
                _ => found.add(read_by, (name, None), &change.id),
            }
        }
    }

    let metas = LazyCell::new(|| MetaComparison::new(clusters));
    for resources @ [before, after] in edited::resources(clusters, changes) {
        let id = after.id();
        for (name, read_by) in metas.changed(resources) {
            if !filter.has_value(ObjectKind::Primitive, id, PropertyKind::Meta, name) {
                found.add(read_by, (name, None), id);
            }
        }
        if let (Some(before), Some(after)) = (old.resolved(before), new.resolved(after)) {
            for (name, action) in operations::changed(clusters, [before, after]) {
                found.add(ReadBy::Unmodelled, (name, Some(action)), id);
            }
        }
    }
    for (name, location) in tested_failures(clusters, changes) {
        found.add(ReadBy::UnmodelledAtOnce, (name, None), location);
    }

    // The correction of a name only puts into effect what the configuration has said all along.
    found
        .0
        .retain(|(name, _, acts_at_once), _| *acts_at_once || !corrected.contains(name));
    let settings = found
        .0
        .into_iter()
        .map(|((name, action, acts_at_once), owners)| Unmodelled {
            name: name.to_owned(),
            action: action.map(str::to_owned),
            owners: owners.into_iter().map(str::to_owned).collect(),
            acts_at_once,
        });
    settings.collect()
}

/// Returns each fail count that a changed location constraint tests, with its id. The simulated failures do not set them.
fn tested_failures<'c>(clusters: [&Cluster<'c>; 2], changes: &[Change]) -> Vec<(&'c str, &'c str)> {
    let edits = changes.iter().filter(|it| {
        it.object == ObjectKind::Location && !it.is_state && !it.properties.is_empty()
    });
    let ids: BTreeSet<_> = edits.map(|change| change.id.as_str()).collect();
    let mut tested = Vec::new();
    for cluster in clusters {
        for location in cluster.cib.locations().filter(|it| ids.contains(it.id())) {
            let rules = location
                .rules
                .iter()
                .map(|rule| cluster.resolved_rule(rule));
            let names = rules
                .flat_map(Rule::node_expressions)
                .filter_map(|it| it.attribute.as_ref());
            tested.extend(names.map(|name| (name.as_str(), location.id())));
        }
    }
    tested.retain(|(name, _)| records_failures(name));
    tested
}

/// Returns what reads a changed cluster option, or a name that the facts lack. Any other property counts as inert here.
fn reader_of(clusters: [&Cluster<'_>; 2], object: ObjectKind, property: &PropertyChange) -> ReadBy {
    let name = property.name.as_str();
    let is_setting = match property.property {
        PropertyKind::Parameter => object.is_options(),
        PropertyKind::Meta => object.is_resource(),
        _ => false,
    };
    if !is_setting || name == DESCRIPTION {
        return ReadBy::Inert;
    }

    match facts::cluster_option(name) {
        _ if !is_known(object, name) => ReadBy::Unmodelled,
        Some(option) if object == ObjectKind::Options && has_other_option(clusters, property) => {
            option.read_by
        }
        _ => ReadBy::Inert,
    }
}

/// Returns whether the facts have a setting with this name for a kind of object.
fn is_known(object: ObjectKind, name: &str) -> bool {
    match object {
        ObjectKind::Options => facts::cluster_option(name).is_some(),
        ObjectKind::OperationDefaults => facts::operation_option(name).is_some(),
        _ => facts::meta_attribute(name).is_some(),
    }
}

/// Returns the setting that an unknown name stands for, if it is misspelt or in the wrong place.
fn intended_name(name: &str) -> Option<&'static str> {
    let options = facts::cluster_options().iter().map(|option| option.name);
    let metas = facts::meta_attributes().iter().map(|meta| meta.name);
    let of_operations = facts::operation_options().iter().map(|option| option.name);
    suggest(
        &name.replace('_', "-"),
        options.chain(metas).chain(of_operations),
    )
}

/// Returns whether Pacemaker uses another value for a known cluster option. A rename does not count.
fn has_other_option([old, new]: [&Cluster<'_>; 2], property: &PropertyChange) -> bool {
    let name = property.name.as_str();
    let Some(retired) = facts::retired_option(name, "").filter(|it| it.removed.is_some()) else {
        let [before, after] = [old, new].map(|cluster| cluster.option(name));
        let [before, after] = [before, after]
            .map(|it| it.map(|it| normalize(ObjectKind::Options, name, it.value.as_str())));
        return before != after || property.is_conditional;
    };

    let is_ignored = retired.removed <= Some(new.version)
        && (new.known_version.is_none() || current_effect(new, retired).is_some());
    let is_replaced = property.kind == ChangeKind::Removed
        && retired.to.is_some_and(|to| {
            [new.option(to), new.default_meta(to)]
                .iter()
                .any(Option::is_some)
        });
    !is_ignored && !is_replaced
}
