//! The configuration that crm and pcs commands change, indexed by id.
//!
//! `cib-lint diff` starts from a complete configuration. The lint starts from an empty one, and knows only what the
//! commands have defined.

mod constraints;
mod moves;
mod nodes;
pub(super) mod nvsets;
pub(super) mod refusal;
mod regroup;
mod removed;
mod resources;
mod running;
pub(super) mod tree;

use constraints::Constraints;
pub(super) use constraints::resources as resources_in;
pub(super) use moves::Move;
pub(super) use regroup::GroupPosition;
use resources::Resources;

use super::draft::element::Child;
use super::draft::{Element, SpannedText};
use crate::text::Span;
use refusal::{Outcome, missing};
use tree::{RAW, has_id, is_resource};

#[derive(Debug, Default, Clone)]
pub(super) struct Store {
    /// Whether an object that is not here does not exist.
    is_complete: bool,
    /// The known sections. Those of the resources and constraints stay empty.
    sections: Vec<Element>,
    resources: Resources,
    constraints: Constraints,
}

impl Store {
    /// Creates the store of a complete `<configuration>`.
    pub(super) fn of(configuration: Element) -> Self {
        let mut store = Self {
            is_complete: true,
            ..Self::default()
        };
        for mut section in configuration.children.into_iter().map(tree::wrap) {
            if matches!(section.tag(), "resources" | "constraints") {
                for child in std::mem::take(&mut section.children) {
                    store.add_to_section(section.tag(), tree::wrap(child));
                }
            }
            store.sections.push(section);
        }
        store
    }

    /// Returns the sections with their content. A section that is not known is left out.
    pub(super) fn into_sections(mut self) -> Vec<Element> {
        let resources = std::mem::take(&mut self.resources).into_all();
        let constraints = std::mem::take(&mut self.constraints).into_all();
        for element in resources {
            self.section("resources", element.span()).push(element);
        }
        for element in constraints {
            self.section("constraints", element.span()).push(element);
        }
        self.sections
    }

    pub(super) fn into_configuration(self, span: Span) -> Element {
        let mut configuration = Element::new("configuration", span);
        configuration.children = self
            .into_sections()
            .into_iter()
            .map(Child::Element)
            .collect();
        tree::unwrap(&mut configuration);
        configuration
    }

    /// Appends an element to a section, and creates the section if needed.
    pub(super) fn add_to_section(&mut self, section: &'static str, element: Element) {
        match section {
            "resources" => self.add(element),
            "constraints" => self.add_constraint(element),
            _ => self.section(section, element.span()).push(element),
        }
    }

    /// Returns a section, and creates it at `span` if needed. The section then counts as known, even if it stays empty.
    pub(super) fn section(&mut self, name: &'static str, span: Span) -> &mut Element {
        let known = self.sections.iter().position(|it| it.tag() == name);
        let at = known.unwrap_or_else(|| {
            self.sections.push(Element::new(name, span));
            self.sections.len() - 1
        });
        &mut self.sections[at]
    }

    /// Returns a section if it already exists.
    pub(super) fn existing_section(&mut self, name: &str) -> Option<&mut Element> {
        self.sections.iter_mut().find(|it| it.tag() == name)
    }

    /// Returns the elements of a section.
    pub(super) fn elements(
        &self,
        section: &'static str,
    ) -> Box<dyn Iterator<Item = &Element> + '_> {
        match section {
            "resources" => Box::new(self.resources.iter()),
            "constraints" => Box::new(self.constraints.iter()),
            _ => {
                let known = self.sections.iter().filter(move |it| it.tag() == section);
                Box::new(known.flat_map(Element::elements))
            }
        }
    }

    pub(super) fn add(&mut self, resource: Element) {
        self.resources.push(resource);
    }

    pub(super) fn add_constraint(&mut self, constraint: Element) {
        self.constraints.push(constraint);
    }

    /// Returns whether any constraint that shares its resources with `like` matches a predicate.
    pub(super) fn has_constraint_like(
        &self,
        like: &Element,
        test: impl Fn(&Element) -> bool,
    ) -> bool {
        self.constraints.any_like(like, test)
    }

    /// Calls `keep` for each constraint that has the id `name` or refers to that resource. It can change the
    /// constraint, or return false to remove it.
    pub(super) fn retain_constraints(
        &mut self,
        name: &str,
        keep: impl FnMut(&mut Element) -> bool,
    ) {
        self.constraints.retain(name, keep);
    }

    /// Returns whether a resource exists, at any depth.
    pub(super) fn has(&self, id: &str) -> bool {
        self.resources.slot_of(id).is_some()
    }

    /// Returns the outermost resource that is or contains `id`.
    pub(super) fn top_level(&self, id: &str) -> Option<&Element> {
        self.resources.get(self.resources.slot_of(id)?)
    }

    /// Returns the group, clone or bundle that directly contains a resource.
    pub(super) fn parent(&self, id: &str) -> Option<&Element> {
        tree::path(self.top_level(id)?, id).into_iter().nth(1)
    }

    /// Returns the resource that a command names.
    pub(super) fn find(&self, id: &SpannedText) -> Outcome<&Element> {
        let top_level = self.top_level(id.text());
        let found = top_level.and_then(|it| tree::path(it, id.text()).into_iter().next());
        let found = found.filter(|it| is_resource(it) && it.tag() != RAW);
        found.map_or_else(|| missing("resource", id), Ok)
    }

    /// Like [`Self::find`], for changes to the settings of the resource.
    pub(super) fn find_mut(&mut self, id: &SpannedText) -> Outcome<&mut Element> {
        self.find(id)?;
        self.resource(id.text())
            .map_or_else(|| missing("resource", id), Ok)
    }

    /// Returns a resource or template, at any depth. Use [`Self::add_member`] to add members to it.
    pub(super) fn resource(&mut self, id: &str) -> Option<&mut Element> {
        find_resource_mut(self.resources.top_level_mut(id)?, id)
    }

    /// Returns the resource, constraint, tag, alert, ACL or nvset of a section that has this id.
    pub(super) fn object(&mut self, id: &str) -> Option<&mut Element> {
        if self.has(id) {
            return self.resource(id);
        }
        let sections = self.sections.iter_mut().filter(|it| it.tag() != "nodes");
        let mut others = sections.flat_map(Element::elements_mut);
        self.constraints
            .get_mut(id)
            .or_else(|| others.find(|it| has_id(it, id)))
    }

    /// Replaces each id of a tag with the ids of its resources.
    pub(super) fn without_tags(&self, ids: &[SpannedText]) -> Vec<SpannedText> {
        let expand = |id: &SpannedText| {
            let mut tags = self.elements("tags").take_while(|_| !self.has(id.text()));
            match tags.find(|it| has_id(it, id.text())) {
                Some(tag) => tag.elements().map(|it| tree::id_at(it, id)).collect(),
                None => vec![id.clone()],
            }
        };
        ids.iter().flat_map(expand).collect()
    }

    /// Appends a member to a group or bundle. If the parent does not exist, the member becomes a top-level resource.
    pub(super) fn add_member(&mut self, parent: &str, member: Element) {
        let Some(slot) = self.resources.slot_of(parent) else {
            return self.add(member);
        };
        self.resources.index(&member, slot);
        if let Some(parent) = self.resource(parent) {
            parent.push(member);
        }
    }

    /// Removes and returns a top-level resource. Returns `None` if it is missing or nested in another resource.
    pub(super) fn take_top_level(&mut self, id: &str) -> Option<Element> {
        let slot = self.resources.slot_of(id)?;
        self.resources.get(slot).filter(|it| has_id(it, id))?;
        self.resources.take(slot)
    }
}

fn find_resource_mut<'e>(element: &'e mut Element, id: &str) -> Option<&'e mut Element> {
    if has_id(element, id) {
        return Some(element);
    }
    let mut inner = element.elements_mut();
    inner.find_map(|it| is_resource(it).then(|| find_resource_mut(it, id))?)
}
