//! The resources of a configuration, indexed by id.

use super::tree::{has_id, is_resource};
use crate::readers::draft::Element;
use crate::text::hash::HashMap;

/// Top-level resources in the order of their creation. A slot stays empty after its resource is taken out.
#[derive(Debug, Default, Clone)]
pub(super) struct Resources {
    slots: Vec<Option<Element>>,
    /// The slot in which each resource was last put, at any depth. Entries of removed resources remain.
    slot_by_id: HashMap<String, usize>,
}

impl Resources {
    pub(super) fn push(&mut self, resource: Element) {
        self.index(&resource, self.slots.len());
        self.slots.push(Some(resource));
    }

    /// Records that a resource and its members are in this slot.
    pub(super) fn index(&mut self, resource: &Element, slot: usize) {
        self.index_id(resource.effective_id(), slot);
        for inner in resource.elements().filter(|it| is_resource(it)) {
            self.index(inner, slot);
        }
    }

    pub(super) fn index_id(&mut self, id: &str, slot: usize) {
        self.slot_by_id.insert(id.to_owned(), slot);
    }

    /// Returns the slot of the top-level resource that is or contains `id`.
    pub(super) fn slot_of(&self, id: &str) -> Option<usize> {
        let slot = *self.slot_by_id.get(id)?;
        self.get(slot).filter(|it| contains(it, id)).map(|_| slot)
    }

    pub(super) fn get(&self, slot: usize) -> Option<&Element> {
        self.slots.get(slot)?.as_ref()
    }

    /// Returns the top-level resource that is or contains `id`.
    pub(super) fn top_level_mut(&mut self, id: &str) -> Option<&mut Element> {
        let slot = self.slot_of(id)?;
        self.slots.get_mut(slot)?.as_mut()
    }

    pub(super) fn take(&mut self, slot: usize) -> Option<Element> {
        self.slots.get_mut(slot)?.take()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Element> {
        self.slots.iter().flatten()
    }

    pub(super) fn into_all(self) -> impl Iterator<Item = Element> {
        self.slots.into_iter().flatten()
    }
}

fn contains(resource: &Element, id: &str) -> bool {
    has_id(resource, id)
        || resource
            .elements()
            .any(|it| is_resource(it) && contains(it, id))
}
