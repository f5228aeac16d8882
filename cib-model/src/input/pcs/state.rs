//! What has been made so far, where one thing changes or holds another.

mod constraints;
mod merged;
mod moved;
mod removed;
mod resources;
mod running;

use std::collections::HashSet;

use constraints::Constraints;
pub(super) use moved::Beside;
use resources::Resources;

use super::builder::Sheet;
use super::pairs::{self, Pair};
use crate::input::draft::{Element, Phrase};
use crate::text::Span;

#[derive(Debug)]
pub(super) struct Made {
    pub(super) sheet: Sheet,
    resources: Resources,
    constraints: Constraints,
}

impl Made {
    pub(super) fn new() -> Self {
        Self {
            sheet: Sheet::new(Span::new(0, 0), HashSet::new()),
            resources: Resources::default(),
            constraints: Constraints::default(),
        }
    }

    pub(super) fn add(&mut self, resource: Element) {
        self.resources.push(resource);
    }

    pub(super) fn constrain(&mut self, constraint: Element) {
        self.constraints.push(constraint);
    }

    /// Adds an order or colocation of two resources unless it exists: pcs refuses duplicates without `--force`.
    pub(super) fn constrain_once(&mut self, new: Element) {
        const SAID: [&str; 8] = [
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
                other.value(name).map(Phrase::text) == new.value(name).map(Phrase::text)
            };
            other.tag() == new.tag() && other.is_empty() && SAID.iter().all(is_same)
        };
        if !self.constraints.any_like(&new, is_repeated) {
            self.constrain(new);
        }
    }

    /// Returns whether a resource exists, at any depth.
    pub(super) fn has(&self, id: &str) -> bool {
        self.resources.slot_of(id).is_some()
    }

    /// Returns a resource, at any depth. Use [`Self::put_into`] to add members to it.
    pub(super) fn resource(&mut self, id: &str) -> Option<&mut Element> {
        within(self.resources.outermost(id)?, id)
    }

    /// Appends a member to a group or bundle. If that does not exist, the member becomes a top-level resource.
    pub(super) fn put_into(&mut self, holder: &str, member: Element) {
        let Some(slot) = self.resources.slot_of(holder) else {
            return self.add(member);
        };
        self.resources.index(&member, slot);
        if let Some(holder) = self.resource(holder) {
            holder.push(member);
        }
    }

    /// Takes a resource out, so that it can go into another. None if it is in one already.
    pub(super) fn take(&mut self, id: &str) -> Option<Element> {
        let slot = self.resources.slot_of(id)?;
        self.resources.get(slot).filter(|it| has_id(it, id))?;
        self.resources.take(slot)
    }

    /// Sets values of a resource that an earlier command made.
    pub(super) fn set(&mut self, id: &Phrase, tag: &'static str, place: &Phrase, words: &[Phrase]) {
        let pairs = self.pairs(words);
        if let Some(resource) = self.resource(id.text()) {
            set(resource, tag, place.place(), &pairs);
        }
    }

    /// Words as names and values.
    pub(super) fn pairs(&mut self, words: &[Phrase]) -> Vec<Pair> {
        let mut pairs = Vec::new();
        for word in words {
            match word.split_once('=') {
                Some((name, value)) => pairs.push((name, value)),
                None => self.sheet.cannot_read(word, "`NAME=VALUE`"),
            }
        }
        pairs
    }

    /// Gives an element attributes.
    pub(super) fn give(&mut self, element: &mut Element, words: &[Phrase]) {
        for (name, value) in self.pairs(words) {
            let name = (name.text(), name.place());
            pairs::set(element, name, &value, &mut self.sheet);
        }
    }

    pub(super) fn finish(self) -> Sheet {
        let mut sheet = self.sheet;
        for resource in self.resources.into_all() {
            sheet.put("resources", resource);
        }
        for constraint in self.constraints.into_all() {
            sheet.put("constraints", constraint);
        }
        sheet
    }
}

fn within<'e>(element: &'e mut Element, id: &str) -> Option<&'e mut Element> {
    if has_id(element, id) {
        return Some(element);
    }
    let mut inner = element.elements_mut();
    inner.find_map(|it| is_resource(it).then(|| within(it, id))?)
}

fn is_resource(element: &Element) -> bool {
    const RESOURCES: [&str; 5] = ["primitive", "group", "clone", "master", "bundle"];
    RESOURCES.contains(&element.tag())
}

fn has_id(element: &Element, id: &str) -> bool {
    element.probable_id() == id
}

/// Sets values of a set that an element has, or gets.
pub(super) fn set(element: &mut Element, tag: &'static str, place: Span, pairs: &[Pair]) {
    let has_set = element.elements().any(|known| known.tag() == tag);
    if !has_set && pairs.iter().all(|(_, value)| value.is_empty()) {
        return;
    }
    if !has_set {
        let id = format!("{}-{tag}", element.probable_id());
        element.push(Element::new(tag, place).with_id_like(id));
    }
    if let Some(known) = element.elements_mut().find(|known| known.tag() == tag) {
        replace(known, pairs);
    }
}

/// Gives a set these values instead of those that it has. An empty value takes the name away.
pub(super) fn replace(set: &mut Element, pairs: &[Pair]) {
    let id = set.probable_id().to_owned();
    for pair in pairs {
        let (name, value) = pair;
        set.take_out(|known| {
            let known = known.value("name").map(Phrase::text);
            known == Some(name.text())
        });
        if !value.is_empty() {
            set.push(pairs::element(pair, &id));
        }
    }
}
