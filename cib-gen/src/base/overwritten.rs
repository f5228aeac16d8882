//! Finds what a cluster would lose if a result that was made from another CIB replaced its configuration.

use std::fmt;

use cib_model::Cluster;
use cib_model::diff::{ChangeKind, ObjectKind, PropertyChange, PropertyKind, changes_between};
use foldhash::HashSet;

/// An object of a configuration, or one of its values. It is displayed by name, without the value.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Part {
    object: ObjectKind,
    id: String,
    property: Option<(PropertyKind, String)>,
}

/// Returns the objects and values of `target` that neither the base nor the result has.
pub(crate) fn overwritten_parts(
    target: &Cluster<'_>,
    base: &Cluster<'_>,
    result: &Cluster<'_>,
) -> Vec<Part> {
    let not_in_base: HashSet<_> = missing_parts(target, base).into_iter().collect();
    let mut parts = missing_parts(target, result);
    // The result can add an object that the base lacks, but with other values.
    parts.retain(|part| not_in_base.contains(part) || not_in_base.contains(&part.owner()));
    parts
}

/// Returns the objects and values of `target` that `other` lacks.
fn missing_parts(target: &Cluster<'_>, other: &Cluster<'_>) -> Vec<Part> {
    let mut parts = Vec::new();
    for change in changes_between(target, other) {
        let whole = Part {
            object: change.object,
            id: change.old_id.unwrap_or(change.id),
            property: None,
        };
        match change.kind {
            ChangeKind::Added => {}
            ChangeKind::Modified => {
                let lost = change.properties.into_iter().filter(is_lost);
                parts.extend(lost.map(|value| Part {
                    property: Some((value.property, value.name)),
                    ..whole.clone()
                }));
            }
            _ => parts.push(whole),
        }
    }
    parts
}

fn is_lost(change: &PropertyChange) -> bool {
    let is_list = change.property == PropertyKind::Operation
        || (change.property == PropertyKind::Definition && change.name == "members");
    match (&change.old, &change.new) {
        (None, _) => false,
        // Pacemaker takes a missing name from corosync.
        (Some(_), None) => change.name != "cluster-name",
        // A group can get a further member, and an operation a further setting.
        (Some(old), Some(new)) => change.is_secret || !is_list || !only_adds(old, new),
    }
}

/// Returns whether `new` has all words of `old`, in their order: `ip, fs, db` only adds to `ip, db`.
fn only_adds(old: &str, new: &str) -> bool {
    let mut words = new.split([',', ';', ' ']);
    old.split([',', ';', ' '])
        .all(|word| words.any(|other| other == word))
}

impl Part {
    fn owner(&self) -> Self {
        Self {
            property: None,
            ..self.clone()
        }
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = self.object.name();
        match (&self.property, &*self.id) {
            (None, id) => write!(f, "{kind} `{id}`"),
            (Some((_, name)), "") => write!(f, "`{name}` in the {kind}"),
            (Some((_, name)), id) => write!(f, "`{name}` of `{id}`"),
        }
    }
}
