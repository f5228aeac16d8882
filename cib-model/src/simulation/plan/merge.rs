//! Applies changes to a copy of the old configuration, with the elements of the new one. All else keeps its form.

use super::tree::Tree;
use super::values::{copy_descriptions, copy_operations, copy_value, set_value};
use crate::cluster::objects::Detail;
use crate::simulation::diff::{Change, ChangeKind, ObjectKind, PropertyChange, PropertyKind};
use crate::text::hash::HashMap;
use crate::value::placeholder::{NOT_SHOWN, is_masked};
use crate::value::{Role, Scalar as _, Version};

/// The configuration to copy elements from.
pub(super) struct Source(Tree);

impl Source {
    /// Resolves references, drops stand-ins, and chooses the spelling that the cluster's `schema` and its tools accept.
    pub(super) fn new(original: &Tree, schema: Option<Version>) -> Self {
        let by_id: HashMap<_, _> = original
            .descendants()
            .map(|it| ((&*it.tag, it.id()), it))
            .collect();
        let mut tree = original.clone();
        tree.edit_all(&mut |element| {
            // A rule that contains further references could contain itself.
            if let Some(id) = element.get("id-ref")
                && let Some(shared) = by_id.get(&(&*element.tag, id))
                && (shared.tag != "rule"
                    || shared.descendants().all(|it| it.get("id-ref").is_none()))
            {
                let mut copy = (*shared).clone();
                copy.set("name", element.get("name").or(shared.get("name")));
                *element = copy;
            }
            let is_meta = element.tag == "meta_attributes";
            element.children.retain(|child| {
                let is_stand_in = child.id().starts_with(NOT_SHOWN)
                    || (is_meta && child.get("value").is_some_and(is_masked));
                !child.tag.is_empty() && !is_stand_in
            });
            element.is_new = !element.is_resource();
            respell(element, schema);
        });
        Self(tree)
    }

    /// Returns `old` with the changes, which are from a comparison with this source.
    pub(super) fn merge(&self, old: &Tree, changes: &[Change]) -> Tree {
        let mut tree = old.clone();
        for change in changes {
            if let Some(old_id) = &change.old_id {
                rename(&mut tree, change.object, old_id, &change.id);
            }
        }

        if changes.iter().any(|it| {
            it.object.is_resource() && (it.kind != ChangeKind::Modified || it.touches(&["members"]))
        }) {
            self.arrange_resources(tree.section("resources"));
        }
        if changes
            .iter()
            .any(|it| it.object == ObjectKind::FencingLevel)
        {
            self.copy_levels(tree.section("fencing-topology"));
        }

        let mut by_id: HashMap<_, Vec<_>> = HashMap::default();
        for section in &self.0.children {
            for element in section.descendants() {
                let key = (&*section.tag, element.id());
                by_id.entry(key).or_default().push(element);
            }
        }

        for change in changes {
            let Some(tag) = section_of(change.object) else {
                continue;
            };
            let is_wanted = |it: &&Tree| is_object(it, change.object, &change.id);
            let same_id = by_id.get(&(tag, &*change.id)).into_iter().flatten();
            // Nodes, ACLs and options are not known by their id.
            let all = self.0.children_named(tag).flat_map(Tree::descendants);
            let wanted = same_id.copied().chain(all).find(is_wanted);
            self.apply(tree.section(tag), change, wanted);
        }

        tree.make_ids_unique();
        tree
    }

    fn objects(&self, section: &str) -> impl Iterator<Item = &Tree> {
        self.0
            .children_named(section)
            .flat_map(|section| &section.children)
    }

    /// Adds, removes and moves resources. Those that stay at the top level keep their order.
    fn arrange_resources(&self, section: &mut Tree) {
        let old = section.clone();
        let old: HashMap<_, _> = old
            .descendants()
            .filter(|it| it.is_resource())
            .map(|it| (it.id(), it))
            .collect();
        let wanted = || self.objects("resources").filter(|it| it.is_resource());
        let positions: HashMap<_, _> = wanted().map(Tree::id).zip(0..).collect();
        let mut new: Vec<_> = wanted().map(|it| Some(arranged(it, &old))).collect();
        section.children.retain_mut(|child| {
            if !child.is_resource() {
                return true;
            }
            let position: Option<&usize> = positions.get(child.id());
            let Some(kept) = position.and_then(|at| new[*at].take()) else {
                return false;
            };
            *child = kept;
            true
        });
        section.children.extend(new.into_iter().flatten());
    }

    fn copy_levels(&self, section: &mut Tree) {
        let is_same = |one: &Tree, other: &Tree| {
            one.attributes
                .iter()
                .all(|(name, value)| name == "id" || other.get(name) == Some(value))
        };
        section.children.retain(|old| {
            self.objects("fencing-topology")
                .any(|new| is_same(old, new))
        });
        for new in self.objects("fencing-topology") {
            if !section.children.iter().any(|old| is_same(new, old)) {
                section.children.push(new.clone());
            }
        }
    }

    /// Applies a change to its section. `wanted` is the object in this source.
    fn apply(&self, section: &mut Tree, change: &Change, wanted: Option<&Tree>) {
        let is_whole = matches!(change.kind, ChangeKind::Added | ChangeKind::Removed);
        let is_object = |element: &Tree| is_object(element, change.object, &change.id);
        let is_redefined = change
            .properties
            .iter()
            .any(|it| it.property == PropertyKind::Definition);
        if !change.object.is_resource()
            && (is_whole || (is_redefined && change.object != ObjectKind::Template))
        {
            let new = wanted
                .filter(|_| change.kind != ChangeKind::Removed)
                .map(|new| Tree {
                    is_new: false,
                    ..new.clone()
                });
            let end = section.children.len();
            let is_new = change.kind == ChangeKind::Added && change.object.is_constraint();
            let range = if is_new {
                end..end
            } else {
                let known = section.children.iter().position(is_object);
                known.map_or(end..end, |at| at..at + 1)
            };
            section.children.splice(range, new);
        } else if !is_whole && let Some(owner) = section.find_mut(&is_object) {
            self.update(owner, wanted.unwrap_or(&Tree::default()), change);
        }
    }

    fn update(&self, owner: &mut Tree, wanted: &Tree, change: &Change) {
        for property in &change.properties {
            let tag = match (change.object, property.property) {
                (_, PropertyKind::Definition) => {
                    copy_definition(owner, wanted, property);
                    continue;
                }
                (_, PropertyKind::Operation) => {
                    copy_operations(owner, wanted, &property.name);
                    continue;
                }
                (ObjectKind::Options, _) => "cluster_property_set",
                (ObjectKind::ResourceDefaults | ObjectKind::OperationDefaults, _)
                | (_, PropertyKind::Meta) => "meta_attributes",
                (_, PropertyKind::Utilization) => "utilization",
                (_, PropertyKind::Parameter) => "instance_attributes",
            };
            // The change itself has the value normalized or masked.
            let written = self
                .0
                .descendants()
                .find(|it| it.span == Some(property.span))
                .and_then(|it| it.get("value"));
            let value = property
                .new
                .as_deref()
                .map(|shown| written.unwrap_or(shown));
            copy_value(owner, wanted, tag, &property.name, value);
        }

        let mut properties = change.properties.iter();
        if properties.any(|it| it.detail == Some(Detail::OperationDescription)) {
            copy_descriptions(owner, wanted);
        }
    }
}

fn respell(element: &mut Tree, schema: Option<Version>) {
    let is_older = |minor| schema.map(|schema| schema < Version::new(3, minor, 0));
    if element.tag == "master" && is_older(0) != Some(true) {
        "clone".clone_into(&mut element.tag);
        set_value(element, "meta_attributes", "promotable", Some("true"));
    }

    for (_, value) in element
        .attributes
        .iter_mut()
        .filter(|(name, _)| name.ends_with("role"))
    {
        let role = match (Role::read(value), is_older(7)) {
            (Ok(Role::Promoted), Some(true)) => "Master",
            (Ok(Role::Unpromoted), Some(true)) => "Slave",
            (Ok(Role::Promoted), Some(false)) => "Promoted",
            (Ok(Role::Unpromoted), Some(false)) => "Unpromoted",
            _ => continue,
        };
        role.clone_into(value);
    }
}

fn section_of(object: ObjectKind) -> Option<&'static str> {
    Some(match object {
        ObjectKind::Options => "crm_config",
        ObjectKind::ResourceDefaults => "rsc_defaults",
        ObjectKind::OperationDefaults => "op_defaults",
        ObjectKind::Node => "nodes",
        ObjectKind::Tag => "tags",
        ObjectKind::Alert => "alerts",
        ObjectKind::Acl => "acls",
        ObjectKind::FencingLevel | ObjectKind::ResourceOrder => return None,
        _ if object.is_constraint() => "constraints",
        _ => "resources",
    })
}

fn is_object(element: &Tree, object: ObjectKind, id: &str) -> bool {
    match object {
        ObjectKind::Node => element.get("uname") == Some(id),
        ObjectKind::Acl => format!("{} {}", element.tag, element.id()) == format!("acl_{id}"),
        _ if id.is_empty() => section_of(object) == Some(&element.tag),
        _ if object.is_constraint() => element.id() == id && element.tag.ends_with(object.name()),
        _ => element.id() == id && !element.is_reference(),
    }
}

fn rename(tree: &mut Tree, object: ObjectKind, old: &str, new: &str) {
    tree.edit_all(&mut |element| {
        let has_id =
            element.is_reference() || (element.tag != "node" && is_object(element, object, old));
        for (name, value) in &mut element.attributes {
            let names_it = matches!(
                &**name,
                "rsc" | "with-rsc" | "first" | "then" | "reference" | "devices"
            ) || (has_id && name == "id");
            if names_it {
                *value = value
                    .split(',')
                    .map(|id| if id == old { new } else { id })
                    .collect::<Vec<_>>()
                    .join(",");
            }
        }
    });
}

/// Returns the old element of a resource if there is one, with the members of the new one.
fn arranged(new: &Tree, old: &HashMap<&str, &Tree>) -> Tree {
    let is_clone = |element: &Tree| matches!(&*element.tag, "clone" | "master");
    let known = old
        .get(new.id())
        .copied()
        .filter(|old| old.tag == new.tag || (is_clone(old) && is_clone(new)));
    let mut resource = known.unwrap_or(new).clone();
    let mut members = new
        .children
        .iter()
        .filter(|it| it.is_resource())
        .map(|it| arranged(it, old));
    let mut children = Vec::new();
    let last = resource.children.iter().rposition(Tree::is_resource);

    for (at, child) in resource.children.drain(..).enumerate() {
        if !child.is_resource() {
            children.push(child);
        } else if Some(at) == last {
            children.extend(&mut members);
        } else {
            children.extend(members.next());
        }
    }

    resource.children = children.into_iter().chain(members).collect();
    resource
}

fn copy_definition(owner: &mut Tree, wanted: &Tree, change: &PropertyChange) {
    let property = change.name.as_str();
    let is_nested = change.detail.is_some_and(|detail| detail != Detail::Own);

    match property {
        "members" => {}
        _ if is_nested && owner.tag != "bundle" => {}
        "agent" | "template" => {
            for name in ["class", "provider", "type", "template"] {
                owner.set(name, wanted.get(name));
            }
        }
        _ if property == "description" || owner.tag != "bundle" => {
            owner.set(property, wanted.get(property));
        }
        // The container, network or storage of a bundle.
        _ => {
            let is_part = |child: &Tree| {
                matches!(
                    &*child.tag,
                    "docker" | "podman" | "rkt" | "network" | "storage"
                )
            };
            owner.children.retain(|child| !is_part(child));
            owner.children.splice(
                ..0,
                wanted
                    .children
                    .iter()
                    .filter(|child| is_part(child))
                    .cloned(),
            );
        }
    }
}
