//! The resources and constraints that pcs commands have created so far, which later commands can change.

mod constraints;
mod existing;
mod merged;
mod regroup;
mod removed;
mod resources;
mod running;

use std::collections::HashSet;

use constraints::Constraints;
pub(super) use regroup::GroupPosition;
use resources::Resources;

use super::builder::DraftBuilder;
use super::pairs::{self, Pair};
use crate::input::draft::{Element, SpannedText};
use crate::text::Span;

#[derive(Debug)]
pub(super) struct State {
    pub(super) builder: DraftBuilder,
    resources: Resources,
    constraints: Constraints,
}

impl State {
    pub(super) fn new() -> Self {
        Self {
            builder: DraftBuilder::new(Span::new(0, 0), HashSet::new()),
            resources: Resources::default(),
            constraints: Constraints::default(),
        }
    }

    pub(super) fn add(&mut self, resource: Element) {
        self.resources.push(resource);
    }

    pub(super) fn add_constraint(&mut self, constraint: Element) {
        self.constraints.push(constraint);
    }

    /// Adds an order or colocation of two resources unless it exists: pcs refuses duplicates without `--force`.
    pub(super) fn add_unique_constraint(&mut self, new: Element) {
        const KEY_ATTRIBUTES: [&str; 8] = [
            "first",
            "then",
            "first-action",
            "then-action",
            "rsc",
            "with-rsc",
            "rsc-role",
            "with-rsc-role",
        ];
        let is_repeated = |other: &Element| {
            let is_same = |name: &&str| {
                other.value(name).map(SpannedText::text) == new.value(name).map(SpannedText::text)
            };
            other.tag() == new.tag() && other.is_empty() && KEY_ATTRIBUTES.iter().all(is_same)
        };
        if !self.constraints.any_like(&new, is_repeated) {
            self.add_constraint(new);
        }
    }

    /// Returns whether a resource exists, at any depth.
    pub(super) fn has(&self, id: &str) -> bool {
        self.resources.slot_of(id).is_some()
    }

    /// Returns a resource, at any depth. Use [`Self::add_member`] to add members to it.
    pub(super) fn resource(&mut self, id: &str) -> Option<&mut Element> {
        find_resource_mut(self.resources.top_level_mut(id)?, id)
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

    /// Applies `NAME=VALUE` words to an nvset of an existing resource.
    pub(super) fn update_nvset(
        &mut self,
        id: &SpannedText,
        tag: &'static str,
        span: &SpannedText,
        words: &[SpannedText],
    ) {
        let pairs = self.parse_pairs(words);
        if let Some(resource) = self.resource(id.text()) {
            update_nvset(resource, tag, span.span(), &pairs);
        }
    }

    /// Parses `NAME=VALUE` words, and reports all other words as errors.
    pub(super) fn parse_pairs(&mut self, words: &[SpannedText]) -> Vec<Pair> {
        let mut pairs = Vec::new();
        for word in words {
            match word.split_once('=') {
                Some((name, value)) => pairs.push((name, value)),
                None => self.builder.report_unreadable(word, "`NAME=VALUE`"),
            }
        }
        pairs
    }

    /// Sets `NAME=VALUE` words as attributes of `element`.
    pub(super) fn set_attributes(&mut self, element: &mut Element, words: &[SpannedText]) {
        for (name, value) in self.parse_pairs(words) {
            let name = (name.text(), name.span());
            pairs::set_attribute(element, name, &value, &mut self.builder);
        }
    }

    pub(super) fn finish(self) -> DraftBuilder {
        let mut builder = self.builder;
        for resource in self.resources.into_all() {
            builder.add_to_section("resources", resource);
        }
        for constraint in self.constraints.into_all() {
            builder.add_to_section("constraints", constraint);
        }
        builder
    }
}

fn find_resource_mut<'e>(element: &'e mut Element, id: &str) -> Option<&'e mut Element> {
    if has_id(element, id) {
        return Some(element);
    }
    let mut inner = element.elements_mut();
    inner.find_map(|it| is_resource(it).then(|| find_resource_mut(it, id))?)
}

fn is_resource(element: &Element) -> bool {
    const RESOURCES: [&str; 5] = ["primitive", "group", "clone", "master", "bundle"];
    RESOURCES.contains(&element.tag())
}

fn has_id(element: &Element, id: &str) -> bool {
    element.effective_id() == id
}

/// Applies pairs to the element's first nvset with this tag, and creates the nvset if needed.
pub(in crate::input) fn update_nvset(
    element: &mut Element,
    tag: &'static str,
    span: Span,
    pairs: &[Pair],
) {
    let has_set = element.elements().any(|known| known.tag() == tag);
    if !has_set && pairs.iter().all(|(_, value)| value.is_empty()) {
        return;
    }
    if !has_set {
        let id = format!("{}-{tag}", element.effective_id());
        element.push(Element::new(tag, span).with_default_id(id));
    }
    if let Some(known) = element.elements_mut().find(|known| known.tag() == tag) {
        replace_pairs(known, pairs);
    }
}

/// Applies pairs to an nvset, replacing those with the same names. An empty value removes the pair.
pub(in crate::input) fn replace_pairs(set: &mut Element, pairs: &[Pair]) {
    let id = set.effective_id().to_owned();
    for pair in pairs {
        let (name, value) = pair;
        // A pair of an existing configuration keeps its id and position.
        let is_existing =
            |it: &&mut Element| it.value("id").is_some() && it.text("name") == Some(name.text());
        if !value.is_empty()
            && let Some(known) = set.elements_mut().find(is_existing)
        {
            known.set("value", name.span(), value.clone());
            continue;
        }
        set.extract_if(|known| {
            let known = known.value("name").map(SpannedText::text);
            known == Some(name.text())
        });
        if !value.is_empty() {
            set.push(pairs::new_nvpair(pair, &id));
        }
    }
}
