//! Splits the difference between two configurations into edits, in an order that crm and pcs accept.
//!
//! The tools have side effects: a new clone, for example, takes over the constraints of its member. The caller therefore
//! replays the edits of each phase, and compares again for the next.

use super::pcs::is_device;
use crate::simulation::change::definition::members;
use crate::simulation::change::definition::words::Tool;
use crate::simulation::change::{Element, ElementPair};
use crate::text::hash::HashMap;

/// A change to one object.
pub(crate) enum Edit<'t> {
    /// Removes an object. A group or clone leaves its members behind.
    Remove(Element<'t>),
    /// Creates an object. The members of a group or clone exist.
    Create(Element<'t>),
    Rename {
        old: &'t str,
        new: &'t str,
    },
    Leave {
        group: &'t str,
        member: &'t str,
    },
    /// Puts a resource into a group, before `next` or at the end.
    Join {
        group: &'t str,
        member: &'t str,
        next: Option<&'t str>,
    },
    /// Changes the settings of a resource, a node or a section of options.
    Update(ElementPair<'t>),
}

#[derive(Clone, Copy)]
pub(crate) enum Phase {
    RemoveLists,
    Rename,
    RemoveConstraints,
    Unclone,
    Ungroup,
    Replace,
    Group,
    Clone,
    Update,
    AddReferences,
}

pub(crate) const PHASES: [Phase; 11] = [
    Phase::RemoveLists,
    Phase::Rename,
    Phase::RemoveConstraints,
    Phase::Unclone,
    Phase::Ungroup,
    Phase::Replace,
    Phase::Group,
    Phase::Clone,
    Phase::RemoveConstraints,
    Phase::Update,
    Phase::AddReferences,
];

/// The resources of a configuration, at any depth.
#[derive(Default)]
pub(super) struct Resources<'t> {
    all: Vec<Element<'t>>,
    by_id: HashMap<&'t str, Element<'t>>,
    parents: HashMap<&'t str, Element<'t>>,
}

impl<'t> Resources<'t> {
    fn of(section: Option<Element<'t>>) -> Self {
        let mut resources = Self::default();
        for top in section.into_iter().flat_map(Element::children) {
            resources.add(top);
        }
        resources
    }

    fn add(&mut self, resource: Element<'t>) {
        for member in members(resource) {
            self.parents.insert(id(member), resource);
            self.add(member);
        }
        self.all.push(resource);
        self.by_id.insert(id(resource), resource);
    }

    /// Returns the resource with the same id and agent. Neither tool changes an agent in place.
    fn counterpart(&self, other: Element<'_>) -> Option<Element<'t>> {
        let own = *self.by_id.get(id(other))?;
        let has_same_agent = ["class", "provider", "type"]
            .iter()
            .all(|name| own.attribute(name) == other.attribute(name));
        (own.tag() == other.tag() && has_same_agent).then_some(own)
    }

    fn with_tag(&self, tags: &[&str]) -> Vec<Element<'t>> {
        self.all
            .iter()
            .copied()
            .filter(|it| tags.contains(&it.tag()))
            .collect()
    }

    /// Returns whether a resource is inside a clone or bundle.
    pub(super) fn is_cloned(&self, resource: &str) -> bool {
        let parents =
            std::iter::successors(self.parents.get(resource), |it| self.parents.get(id(**it)));
        parents.take(2).any(|parent| parent.tag() != "group")
    }
}

/// The current and the wanted configuration.
pub(crate) struct Difference<'t> {
    configuration: ElementPair<'t>,
    tool: Tool,
    old: Resources<'t>,
    pub(super) new: Resources<'t>,
}

impl<'t> Difference<'t> {
    pub(crate) fn new(configuration: ElementPair<'t>, tool: Tool) -> Self {
        let resources = section(configuration, "resources");
        Self {
            configuration,
            tool,
            old: Resources::of(resources.before),
            new: Resources::of(resources.after),
        }
    }

    /// Returns the edits of a phase. `renames` has the old and new ids of resources.
    pub(crate) fn edits(&self, phase: Phase, renames: &'t [(String, String)]) -> Vec<Edit<'t>> {
        match phase {
            Phase::RemoveLists => self.remove_lists(),
            // pcs has no such command, so the resource is replaced.
            Phase::Rename if self.tool == Tool::Pcs => Vec::new(),
            Phase::Rename => renames
                .iter()
                .map(|(old, new)| Edit::Rename { old, new })
                .collect(),
            Phase::RemoveConstraints => self.remove_constraints(),
            Phase::Unclone => self.removals(&["clone", "master"]),
            Phase::Ungroup => self.ungroup(),
            Phase::Replace => self.replace(),
            Phase::Group => self.group(),
            Phase::Clone => self.creations(&["clone", "master"]),
            Phase::Update => self.updates(),
            Phase::AddReferences => {
                let changed = ["tags", "constraints", "fencing-topology", "alerts", "acls"]
                    .map(|tag| self.changed(tag));
                changed
                    .iter()
                    .flatten()
                    .filter_map(|pair| pair.after.map(Edit::Create))
                    .collect()
            }
        }
    }

    /// Removes resources, then creates the new ones, which can have their ids and unique parameters. A fence device
    /// without such a conflict is created first, because crm, and pcs 0.11.10 and later, refuse to delete the last one.
    fn replace(&self) -> Vec<Edit<'t>> {
        const TAGS: [&str; 3] = ["template", "primitive", "bundle"];
        let (mut first, last): (Vec<_>, Vec<_>) = self
            .creations(&TAGS)
            .into_iter()
            .partition(|edit| matches!(edit, Edit::Create(new) if self.is_created_first(*new)));
        first.extend(self.removals(&TAGS));
        first.extend(last);
        first
    }

    fn is_created_first(&self, new: Element<'_>) -> bool {
        let mut old = self.old.all.iter();
        is_device(new)
            && old.all(|old| id(*old) != id(new) && old.attribute("type") != new.attribute("type"))
    }

    /// Returns whether an enabled fence device exists at all times.
    pub(super) fn keeps_device(&self) -> bool {
        let is_enabled = |device: Element<'_>| {
            let mut pairs = device
                .children_named("meta_attributes")
                .flat_map(Element::children);
            pairs.all(|pair| pair.attribute("value") != Some("Stopped"))
        };
        let devices = self.new.all.iter().copied().filter(|it| is_device(*it));
        let mut present = devices.filter_map(|new| {
            self.old
                .counterpart(new)
                .or_else(|| self.is_created_first(new).then_some(new))
        });
        present.any(is_enabled)
    }

    /// Returns whether an id names a resource afterwards, and not a tag or template.
    pub(super) fn is_resource(&self, id: &str) -> bool {
        self.new
            .by_id
            .get(id)
            .is_some_and(|it| it.tag() != "template")
    }

    /// Returns the objects of a section that differ. For crm, all fencing levels are one object.
    fn changed(&self, tag: &str) -> Vec<ElementPair<'t>> {
        let section = section(self.configuration, tag);
        let changed: Vec<_> = section.changed_children().collect();
        if (self.tool, tag) == (Tool::Crm, "fencing-topology") && !changed.is_empty() {
            let has_levels = |section: &Element<'_>| section.children().next().is_some();
            return vec![ElementPair::new(
                section.before.filter(has_levels),
                section.after.filter(has_levels),
            )];
        }
        changed
    }

    /// Removes the tags, levels and alerts that differ, after the constraints on those tags.
    fn remove_lists(&self) -> Vec<Edit<'t>> {
        let changed = ["tags", "fencing-topology", "alerts", "acls"].map(|tag| self.changed(tag));
        let lists: Vec<_> = changed
            .iter()
            .flatten()
            .filter_map(|pair| pair.before)
            .collect();
        let constraints = section(self.configuration, "constraints")
            .before
            .into_iter()
            .flat_map(Element::children);
        let dependent = constraints
            .filter(|it| references(*it).any(|name| lists.iter().any(|list| id(*list) == name)));
        dependent
            .chain(lists.iter().copied())
            .map(Edit::Remove)
            .collect()
    }

    /// Removes the constraints that differ, and those that a tool would rewrite because their resource gets a new parent.
    fn remove_constraints(&self) -> Vec<Edit<'t>> {
        let is_rebuilt = |name: &str| {
            let gets_new_parent = self.new.parents.get(name).is_some_and(|parent| {
                !self
                    .old
                    .counterpart(*parent)
                    .is_some_and(|old| self.survives(old))
            });
            gets_new_parent
                || self
                    .old
                    .by_id
                    .get(name)
                    .is_some_and(|old| !self.survives(*old))
        };

        let mut edits = Vec::new();
        for pair in section(self.configuration, "constraints").children() {
            if let Some(old) = pair.before
                && (pair.differs() || references(old).any(is_rebuilt))
            {
                edits.push(Edit::Remove(old));
            }
        }
        edits
    }

    /// Returns whether an old resource can be kept. A group or clone needs a member at all times.
    fn survives(&self, old: Element<'t>) -> bool {
        self.new.counterpart(old).is_some()
            && (members(old).next().is_none() || !self.staying_members(old).is_empty())
    }

    /// Returns the members that stay in a group or clone, and are in the right order already.
    fn staying_members(&self, old: Element<'t>) -> Vec<&'t str> {
        let wanted: Vec<_> = self
            .new
            .counterpart(old)
            .into_iter()
            .flat_map(members)
            .map(id)
            .collect();
        let mut rest = &wanted[..];
        let mut staying = Vec::new();
        for member in members(old).filter(|member| self.survives(*member)) {
            if let Some(at) = rest.iter().position(|name| *name == id(member)) {
                staying.push(id(member));
                rest = &rest[at + 1..];
            }
        }
        staying
    }

    fn removals(&self, tags: &[&str]) -> Vec<Edit<'t>> {
        self.old
            .with_tag(tags)
            .into_iter()
            .filter(|old| !self.survives(*old))
            .map(Edit::Remove)
            .collect()
    }

    fn creations(&self, tags: &[&str]) -> Vec<Edit<'t>> {
        self.new
            .with_tag(tags)
            .into_iter()
            .filter(|new| self.old.counterpart(*new).is_none())
            .map(Edit::Create)
            .collect()
    }

    fn ungroup(&self) -> Vec<Edit<'t>> {
        let mut edits = self.removals(&["group"]);
        for group in self
            .old
            .with_tag(&["group"])
            .into_iter()
            .filter(|group| self.survives(*group))
        {
            let staying = self.staying_members(group);
            for member in members(group)
                .filter(|member| self.survives(*member) && !staying.contains(&id(*member)))
            {
                edits.push(Edit::Leave {
                    group: id(group),
                    member: id(member),
                });
            }
        }
        edits
    }

    fn group(&self) -> Vec<Edit<'t>> {
        let mut edits = self.creations(&["group"]);
        for group in self.new.with_tag(&["group"]) {
            let Some(old) = self.old.counterpart(group) else {
                continue;
            };
            let mut present = members(old).map(id).peekable();
            for member in members(group).map(id) {
                if present.next_if_eq(&member).is_none() {
                    edits.push(Edit::Join {
                        group: id(group),
                        member,
                        next: present.peek().copied(),
                    });
                }
            }
        }
        edits
    }

    fn updates(&self) -> Vec<Edit<'t>> {
        let resources = self
            .new
            .all
            .iter()
            .map(|new| ElementPair::new(self.old.counterpart(*new), Some(*new)));
        let options = ["rsc_defaults", "op_defaults", "crm_config"]
            .map(|tag| section(self.configuration, tag));
        let owners = resources.chain(self.changed("nodes")).chain(options);
        owners
            .filter(|pair| has_other_attributes(*pair) || changed_settings(*pair).next().is_some())
            .map(Edit::Update)
            .collect()
    }
}

pub(super) fn has_other_attributes(pair: ElementPair<'_>) -> bool {
    pair.before
        .zip(pair.after)
        .is_some_and(|(old, new)| !old.has_the_same_attributes(new))
}

/// Returns the nvsets and lists of operations that differ.
pub(super) fn changed_settings(owner: ElementPair<'_>) -> impl Iterator<Item = ElementPair<'_>> {
    owner
        .changed_children()
        .filter(|child| !matches!(child.tag(), "primitive" | "group"))
}

/// Returns the resources and tags that a constraint names.
pub(super) fn references(constraint: Element<'_>) -> impl Iterator<Item = &str> {
    let named = ["rsc", "with-rsc", "first", "then"]
        .into_iter()
        .filter_map(move |name| constraint.attribute(name));
    named.chain(
        constraint
            .children_named("resource_set")
            .flat_map(Element::children)
            .map(id),
    )
}

fn section<'t>(configuration: ElementPair<'t>, tag: &str) -> ElementPair<'t> {
    let find = |root: Option<Element<'t>>| root?.children_named(tag).next();
    ElementPair::new(find(configuration.before), find(configuration.after))
}

fn id(element: Element<'_>) -> &str {
    element.id().unwrap_or_default()
}
