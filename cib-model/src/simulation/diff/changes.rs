//! Compares the objects of two configurations, and detects renames.

use super::sections::is_text;
use super::shared;
use super::unprinted::Unprinted;
use crate::cib::gap::{Gap, is_pcs_output};
use crate::cluster::objects::{self, Detail, Object, ObjectKind, PropertyKind, Renames, Value};
use crate::cluster::{Cluster, ClusterResource};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::text::sort::{StableSort as _, sorted_unique};

/// The text that replaces a secret.
const MASK: &str = "******";

/// The way in which an object or a property differs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ChangeKind {
    /// Only the new configuration has it.
    Added,
    /// Only the old configuration has it.
    Removed,
    /// Both have it, with different values.
    Modified,
    /// It has a new id, and is otherwise so similar that it is probably the same object.
    Renamed,
}

/// An object that differs between two configurations.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Change {
    /// The way in which it differs.
    pub kind: ChangeKind,
    /// The kind of the object.
    pub object: ObjectKind,
    /// The id, or the name of a node. Empty for options and defaults.
    pub id: String,
    /// The old id of a renamed object.
    pub old_id: Option<String>,
    /// A one-line description, such as `vip never runs on pg1`. It can be empty.
    pub summary: String,
    /// The properties that differ. For an added or removed object, all its properties.
    pub properties: Vec<PropertyChange>,
    /// The object's span in the new configuration; in the old one if it was removed.
    pub span: Span,
    /// The resources that the object names, before or after the change.
    pub references: Vec<String>,
    /// Whether Pacemaker or an agent writes this itself, or [`DiffOptions::ignored`](super::DiffOptions::ignored) names it.
    pub is_state: bool,
}

/// A property of an object that differs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PropertyChange {
    /// Whether it was added, removed or modified.
    pub kind: ChangeKind,
    /// The kind of the property.
    pub property: PropertyKind,
    /// The name, such as `ip`, `target-role` or `monitor`.
    pub name: String,
    /// The old value.
    pub old: Option<String>,
    /// The new value.
    pub new: Option<String>,
    /// Whether the values are secret, and therefore replaced by `******`.
    pub is_secret: bool,
    /// Whether a value depends on a rule.
    pub(crate) is_conditional: bool,
    /// Set if no other property covers the value.
    pub(crate) detail: Option<Detail>,
    /// The value's span in the new configuration; in the old one if it was removed.
    pub span: Span,
}

impl Change {
    pub(super) fn resource_order() -> Self {
        Self {
            kind: ChangeKind::Modified,
            object: ObjectKind::ResourceOrder,
            id: String::new(),
            old_id: None,
            summary: "Pacemaker places resources of equal priority in the order of the file"
                .to_owned(),
            properties: Vec::new(),
            span: Span::NONE,
            references: Vec::new(),
            is_state: false,
        }
    }

    /// Returns whether one of the properties with these names differs.
    pub(crate) fn touches(&self, names: &[&str]) -> bool {
        self.properties
            .iter()
            .any(|it| names.contains(&it.name.as_str()))
    }
}

#[derive(Default)]
pub(crate) struct Comparison {
    /// The parts of the old and the new configuration that the other one cannot show.
    unprinted: [Unprinted; 2],
    pub(crate) changes: Vec<Change>,
    /// The changes to the definitions from which primitives inherit: used templates, and the parameters of containers.
    pub(crate) shared: Vec<Change>,
    pub(crate) not_compared: Vec<String>,
    /// Whether the resources that both have are in a different order.
    pub(super) is_reordered: bool,
}

pub(crate) fn compare(old: &Cluster<'_>, new: &Cluster<'_>) -> Comparison {
    compare_objects([old, new], [old.objects(), new.objects()])
}

/// Like [`compare`], with objects that may come from another interpretation of the same documents.
pub(super) fn compare_objects([old, new]: [&Cluster<'_>; 2], all: [&[Object]; 2]) -> Comparison {
    let is_compared = comparable(old, new);
    let [mut old_objects, new_objects] = all.map(|objects| {
        let compared = objects.iter().filter(|it| is_compared(it));
        compared.collect::<Vec<_>>()
    });

    let mut renames = Renames::default();
    let mut with_new_ids;
    // Inner resources come first: a renamed group is recognised by the new ids of its members.
    for kind in [
        ObjectKind::Primitive,
        ObjectKind::Group,
        ObjectKind::Clone,
        ObjectKind::Bundle,
        ObjectKind::Tag,
    ] {
        let found = find_renames(&old_objects, &new_objects, |it| it == kind);
        if !found.is_empty() {
            renames.extend(found);
            with_new_ids = objects::collect(old, &renames);
            old_objects = with_new_ids.iter().filter(|it| is_compared(it)).collect();
        }
    }

    renames.extend(find_renames(&old_objects, &new_objects, |kind| {
        kind.is_constraint() || kind == ObjectKind::Alert
    }));

    let new_id = |object: &Object| {
        let id = renames
            .get(&object.id)
            .filter(|_| object.kind != ObjectKind::Node);
        id.unwrap_or(&object.id).clone()
    };
    let mut unmatched: HashMap<_, _> = old_objects
        .iter()
        .map(|it| ((it.kind, new_id(it)), *it))
        .collect();
    let mut comparison = Comparison {
        unprinted: [Unprinted::new(old, new), Unprinted::new(new, old)],
        ..Comparison::default()
    };

    let mut seen = HashSet::default();
    for object in new_objects
        .iter()
        .filter(|it| seen.insert((it.kind, &it.id)))
    {
        comparison.add(
            unmatched.remove(&(object.kind, object.id.clone())),
            Some(object),
        );
    }

    for object in &old_objects {
        if let Some(removed) = unmatched.remove(&(object.kind, new_id(object))) {
            comparison.add(Some(removed), None);
        }
    }

    comparison.shared = shared::separate(&mut comparison.changes, [old, new]);
    comparison.changes.stable_sort_by_key(|it| it.object);
    comparison.is_reordered =
        !is_text(old.parsed()) && !is_text(new.parsed()) && order(old, new) != order(new, old);
    comparison
}

/// Returns a filter that drops what pcs does not print, and nodes unless both configurations list them.
fn comparable<'v>(
    old: &'v Cluster<'_>,
    new: &'v Cluster<'_>,
) -> impl Fn(&Object) -> bool + use<'v> {
    let lists_nodes =
        |cluster: &Cluster<'_>| cluster.nodes().is_some() && cluster.cib.nodes().next().is_some();
    let has_nodes = lists_nodes(old) && lists_nodes(new);
    // Without a cluster node, a list may be incomplete, but its entries are not.
    let names = |cluster: &Cluster<'_>| {
        let nodes = cluster
            .cib
            .nodes()
            .filter(|_| !cluster.parsed().has_gap(Gap::Nodes));
        let names = nodes.filter_map(|node| Some(node.uname.as_ref()?.as_str().to_owned()));
        names.collect::<HashSet<_>>()
    };
    let old_names = names(old);
    let new_names = names(new);
    let is_from_pcs = is_pcs_output(old.parsed()) || is_pcs_output(new.parsed());
    // `pcs config` lists only the nodes that run corosync.
    let remotes: HashSet<_> = old
        .cib
        .nodes()
        .chain(new.cib.nodes())
        .filter(|node| {
            node.kind
                .as_ref()
                .is_some_and(|kind| kind.as_str() == "remote")
        })
        .filter_map(|node| Some(node.uname.as_ref()?.as_str().to_owned()))
        .collect();
    move |object| match object.kind {
        ObjectKind::Acl | ObjectKind::Template if is_from_pcs => false,
        ObjectKind::Node => {
            let is_in_both = old_names.contains(&object.id) && new_names.contains(&object.id);
            (has_nodes || is_in_both) && !(is_from_pcs && remotes.contains(&object.id))
        }
        _ => true,
    }
}

/// Returns the top-level resources of `cluster` that `other` has too, in document order.
fn order<'c>(cluster: &Cluster<'c>, other: &Cluster<'_>) -> Vec<&'c str> {
    let is_top = |cluster: &Cluster<'_>, id: &str| {
        cluster
            .resource(id)
            .is_some_and(|it| cluster.container_of(it).is_none())
    };
    let ids = cluster.resources().iter().map(ClusterResource::id);
    ids.filter(|id| is_top(cluster, id) && is_top(other, id))
        .collect()
}

/// Pairs removed with added objects that have the same definition and parameters, where there is only one candidate each.
fn find_renames(
    old: &[&Object],
    new: &[&Object],
    is_wanted: impl Fn(ObjectKind) -> bool,
) -> Renames {
    let only_in = |objects: &[&Object], others: &[&Object]| {
        let wanted = others.iter().filter(|it| is_wanted(it.kind));
        let ids: HashSet<_> = wanted.map(|it| (it.kind, &it.id)).collect();
        let mut by_signature: HashMap<String, Vec<String>> = HashMap::default();
        for object in objects
            .iter()
            .filter(|it| is_wanted(it.kind) && !ids.contains(&(it.kind, &it.id)))
        {
            by_signature
                .entry(signature(object))
                .or_default()
                .push(object.id.clone());
        }
        by_signature
    };
    let added = only_in(new, old);
    let pairs = only_in(old, new)
        .into_iter()
        .filter_map(
            |(signature, old_ids)| match (&old_ids[..], &added.get(&signature)?[..]) {
                ([old_id], [new_id]) => Some((old_id.clone(), new_id.clone())),
                _ => None,
            },
        );
    pairs.collect()
}

fn signature(object: &Object) -> String {
    let properties: Vec<_> = object
        .properties
        .iter()
        .filter(|((kind, name), value)| {
            matches!(kind, PropertyKind::Definition | PropertyKind::Parameter)
                && !name.starts_with("description")
                && !value.is_secret()
        })
        .map(|(key, value)| (key, &value.text))
        .collect();
    format!("{:?} {properties:?}", object.kind)
}

/// Returns whether two objects have the same id and properties, and no value is hidden.
fn are_plainly_equal(old: &Object, new: &Object) -> bool {
    let mut pairs = old.properties.iter().zip(&new.properties);
    old.id == new.id
        && old.properties.len() == new.properties.len()
        && pairs.all(|((old_key, old), (new_key, new))| {
            old_key == new_key && old.text == new.text && !old.is_masked && !new.is_masked
        })
}

impl Comparison {
    fn add(&mut self, old: Option<&Object>, new: Option<&Object>) {
        let Some(object) = new.or(old) else { return };
        // Fast path: most objects are unchanged.
        if old
            .zip(new)
            .is_some_and(|(old, new)| are_plainly_equal(old, new))
        {
            return;
        }

        let both = || old.into_iter().chain(new);
        let keys = sorted_unique(both().flat_map(|it| it.properties.keys()));
        let mut properties = Vec::new();
        for key in keys {
            let [old_value, new_value] = [old, new].map(|object| object?.properties.get(key));
            let is_masked = old_value
                .into_iter()
                .chain(new_value)
                .any(|it| it.is_masked);
            // A masked secret is known to exist. A masked meta-attribute may be a placeholder for none.
            let may_be_equal =
                (old_value.is_some() && new_value.is_some()) || key.0 == PropertyKind::Meta;
            let is_omitted =
                both().any(|it| it.omitted.contains(&key.0) && !it.properties.contains_key(key));
            let is_default = old.is_some()
                && new.is_some()
                && old_value
                    .into_iter()
                    .chain(new_value)
                    .all(|it| it.is_default)
                && both().all(|it| !it.inherited.contains(&key.1.as_str()));
            if is_default {
                continue;
            }

            let [in_old, in_new] = &self.unprinted;
            let is_unprinted = match (old.zip(new), old_value, new_value) {
                (Some((old, _)), Some(value), None) => in_old.contains(old, key.0, value),
                (Some((_, new)), None, Some(value)) => in_new.contains(new, key.0, value),
                (_, Some(old), Some(new)) => {
                    in_old.explains(&key.1, old, new) || in_new.explains(&key.1, new, old)
                }
                _ => false,
            };
            if is_omitted || is_unprinted {
                let owner = match &*object.id {
                    "" => format!("the {}", object.kind.name()),
                    id => format!("`{id}`"),
                };
                let reason = match (object.kind, key.0) {
                    (ObjectKind::Options, PropertyKind::Definition) => "only a whole CIB shows",
                    _ => "pcs does not print",
                };
                self.not_compared
                    .push(format!("`{}` of {owner}, which {reason}", key.1));
            } else if is_masked && may_be_equal {
                if old.is_some() && new.is_some() {
                    self.not_compared.push(format!(
                        "`{}` of `{}`, whose value is hidden",
                        key.1, object.id
                    ));
                }
            } else if old_value.map(|it| &it.text) != new_value.map(|it| &it.text) {
                properties.push(PropertyChange::new(key, old_value, new_value));
            }
        }

        let old_id = old.map(|it| it.id.clone()).filter(|id| *id != object.id);
        let kind = match (old, new) {
            (None, _) => ChangeKind::Added,
            (_, None) => ChangeKind::Removed,
            _ if old_id.is_some() => ChangeKind::Renamed,
            _ if properties.is_empty() => return,
            _ => ChangeKind::Modified,
        };
        self.changes.push(Change {
            kind,
            object: object.kind,
            id: object.id.clone(),
            old_id,
            summary: object.summary.clone(),
            properties,
            span: object.span,
            is_state: false,
            references: both().flat_map(|it| it.references.clone()).collect(),
        });
    }
}

impl PropertyChange {
    fn new(
        (property, name): &(PropertyKind, String),
        old: Option<&Value>,
        new: Option<&Value>,
    ) -> Self {
        let is_secret = old.into_iter().chain(new).any(Value::is_secret);
        let text = |value: &Value| {
            if is_secret {
                MASK.to_owned()
            } else {
                value.text.clone()
            }
        };
        Self {
            kind: match (old, new) {
                (None, _) => ChangeKind::Added,
                (_, None) => ChangeKind::Removed,
                _ => ChangeKind::Modified,
            },
            property: *property,
            name: name.clone(),
            old: old.map(text),
            new: new.map(text),
            is_conditional: old.into_iter().chain(new).any(|it| it.is_conditional),
            detail: new.or(old).and_then(|it| it.detail),
            is_secret,
            span: new.or(old).map_or(Span::NONE, |it| it.span),
        }
    }
}
