//! The constraints of a configuration, indexed by the names in them.

use super::tree::REFERENCES;
use crate::readers::draft::{Element, SpannedText};
use crate::text::hash::HashMap;

/// Constraints in the order of their creation. A slot stays empty after its constraint is removed.
#[derive(Debug, Default, Clone)]
pub(super) struct Constraints {
    slots: Vec<Option<Element>>,
    /// The slots of the constraints, by constraint id, rule id, resource id and resource pattern.
    by_name: HashMap<String, Vec<usize>>,
}

impl Constraints {
    pub(super) fn push(&mut self, constraint: Element) {
        for name in index_keys(&constraint) {
            let slots = self.by_name.entry(name.to_owned()).or_default();
            slots.push(self.slots.len());
        }
        self.slots.push(Some(constraint));
    }

    /// Returns whether any constraint that shares its resources with `like` matches a predicate.
    pub(super) fn any_like(&self, like: &Element, test: impl Fn(&Element) -> bool) -> bool {
        let lists =
            resources(like).map(|name| self.by_name.get(name).map_or(&[][..], Vec::as_slice));
        let shortest = lists.min_by_key(|slots| slots.len()).unwrap_or_default();
        shortest
            .iter()
            .filter_map(|slot| self.slots.get(*slot)?.as_ref())
            .any(test)
    }

    /// Calls `keep` for each constraint that is indexed under `name`. It can modify the constraint, or return false to
    /// remove it.
    pub(super) fn retain(&mut self, name: &str, mut keep: impl FnMut(&mut Element) -> bool) {
        if let Some(slots) = self.by_name.get_mut(name) {
            slots.retain(|slot| {
                self.slots.get_mut(*slot).is_some_and(|slot| {
                    slot.take_if(|constraint| !keep(constraint));
                    slot.is_some()
                })
            });
        }
    }

    /// Indexes the constraints that mention `name` under `alias` too.
    pub(super) fn alias(&mut self, name: &str, alias: &str) {
        let slots = self.by_name.get(name).cloned().unwrap_or_default();
        self.by_name
            .entry(alias.to_owned())
            .or_default()
            .extend(slots);
    }

    pub(super) fn get_mut(&mut self, id: &str) -> Option<&mut Element> {
        let has_id = |slot: &&usize| {
            self.slots[**slot]
                .as_ref()
                .is_some_and(|it| it.effective_id() == id)
        };
        let slot = *self.by_name.get(id)?.iter().find(has_id)?;
        self.slots[slot].as_mut()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Element> {
        self.slots.iter().flatten()
    }

    pub(super) fn into_all(self) -> impl Iterator<Item = Element> {
        self.slots.into_iter().flatten()
    }
}

/// Returns the resources and patterns that a constraint names, also in its sets.
pub(in crate::readers) fn resources(constraint: &Element) -> impl Iterator<Item = &str> {
    let attributes = REFERENCES.into_iter().chain(["rsc-pattern"]);
    let named = attributes.filter_map(|name| constraint.value(name).map(SpannedText::text));
    let members = constraint
        .elements()
        .flat_map(Element::elements)
        .filter(|it| it.tag() == "resource_ref");
    named.chain(members.map(Element::effective_id))
}

fn index_keys(constraint: &Element) -> impl Iterator<Item = &str> {
    let rules = constraint.elements().filter(|it| it.tag() == "rule");
    let ids = rules.chain([constraint]).map(Element::effective_id);
    resources(constraint).chain(ids)
}
