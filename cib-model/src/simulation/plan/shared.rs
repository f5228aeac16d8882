//! Changes what several objects share where it is defined: templates, the parameters of a group or clone, and the
//! targets of `id-ref`. Otherwise each object that uses them would get a value of its own.

use super::merge::Source;
use super::tree::Tree;
use super::values::set_value;
use crate::cluster::objects::values::current_name;
use crate::simulation::diff::{Change, ChangeKind};
use crate::text::hash::{HashMap, HashSet};
use crate::text::quote_value;
use crate::value::placeholder::is_masked;

/// Returns `old` with the shared definitions of `new`, or `None` if it has them already. `source` was made from `new`.
/// `shared` has the changes to templates and containers, and `changes` those to the effective values.
pub(super) fn apply(
    old: &Tree,
    new: &Tree,
    source: &Source,
    shared: &[Change],
    changes: &[Change],
) -> Option<Tree> {
    let targets = changed_targets(old, new);
    if targets.is_empty() && shared.is_empty() {
        return None;
    }

    let properties = changes.iter().flat_map(|it| &it.properties);
    let names: HashSet<_> = properties.map(|it| it.name.as_str()).collect();
    let mut tree = old.clone();
    tree.edit_all(&mut |element| {
        let Some(wanted) = targets.get(element.id()).filter(|it| it.tag == element.tag) else {
            return;
        };

        if is_plain_set(element) && is_plain_set(wanted) {
            copy_pairs(element, wanted, &names);
        } else {
            *element = (*wanted).clone();
            for child in &mut element.children {
                child.edit_all(&mut |inner| inner.is_new = true);
            }
        }
    });
    Some(source.merge(&tree, shared))
}

/// Returns the elements that both configurations refer to, and that differ, as `new` has them.
fn changed_targets<'n>(old: &Tree, new: &'n Tree) -> HashMap<&'n str, &'n Tree> {
    let known = targets(old);
    let mut wanted = targets(new);
    wanted.retain(|id, wanted| {
        known
            .get(id)
            .is_some_and(|it| !has_same_content(it, wanted))
    });
    wanted
}

fn targets(configuration: &Tree) -> HashMap<&str, &Tree> {
    let ids: HashSet<_> = configuration
        .descendants()
        .filter_map(|it| it.get("id-ref"))
        .collect();
    let elements = configuration
        .descendants()
        .filter(|it| ids.contains(it.id()));
    elements.map(|it| (it.id(), it)).collect()
}

/// Compares two elements without their ids and comments. A masked value equals any other.
fn has_same_content(old: &Tree, new: &Tree) -> bool {
    let is_kept = |(name, value): &(String, String)| {
        name == "id"
            || old
                .get(name)
                .is_some_and(|it| it == value || is_masked(value))
    };
    let [old_children, new_children] = [old, new].map(|it| it.elements().collect::<Vec<_>>());
    old.tag == new.tag
        && new.attributes.iter().all(is_kept)
        && old
            .attributes
            .iter()
            .all(|(name, _)| name == "id" || new.get(name).is_some())
        && old_children.len() == new_children.len()
        && old_children
            .iter()
            .zip(new_children)
            .all(|(old, new)| has_same_content(old, new))
}

fn is_plain_set(element: &Tree) -> bool {
    let is_pair = |child: &Tree| child.tag == "nvpair" && child.get("id-ref").is_none();
    element.elements().next().is_some() && element.elements().all(is_pair)
}

/// Sets the pairs with these `names`. The others may be masked or ignored, and the owner of the set removes what is gone.
fn copy_pairs(set: &mut Tree, wanted: &Tree, names: &HashSet<&str>) {
    let mut owner = Tree {
        children: vec![std::mem::take(set)],
        ..Tree::default()
    };
    for pair in wanted.elements() {
        if let Some(name) = pair
            .get("name")
            .filter(|it| names.contains(current_name(it)))
        {
            set_value(&mut owner, &wanted.tag, name, pair.get("value"));
        }
    }
    *set = owner.children.remove(0);
}

/// Returns a note for each new object that refers to another element, because the plan copies that element.
pub(super) fn copy_notes(new: &Tree, changes: &[Change]) -> Vec<String> {
    let added: HashSet<_> = changes
        .iter()
        .filter(|it| it.kind == ChangeKind::Added)
        .map(|it| it.id.as_str())
        .collect();

    let mut notes = Vec::new();
    for object in new.descendants().filter(|it| added.contains(it.id())) {
        let parts = object.elements().filter(|it| !it.is_resource());
        for id in parts
            .flat_map(Tree::descendants)
            .filter_map(|it| it.get("id-ref"))
        {
            notes.push(format!(
                "{} gets a copy of {}, not a reference to it",
                quote_value(object.id()),
                quote_value(id)
            ));
        }
    }
    notes
}
