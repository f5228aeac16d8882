//! Stores configuration objects by section and id, in definition order.

use std::collections::{BTreeMap, HashMap};

use super::parse::raw::RawXml;
use super::section::Section;
use crate::input::draft::{Element, SpannedText};

/// A configuration object that a crm command defines.
#[derive(Debug)]
pub(in crate::input) struct Object {
    pub(in crate::input) section: Section,
    pub(in crate::input) id: String,
    pub(in crate::input) content: Content,
    /// The ids of its member resources.
    pub(in crate::input) members: Vec<SpannedText>,
    /// The source text of the defining command.
    pub(in crate::input) written: SpannedText,
}

#[derive(Debug)]
pub(in crate::input) enum Content {
    Element(Element),
    RawXml(RawXml),
}

#[derive(Debug, Default)]
pub(in crate::input) struct Objects {
    all: BTreeMap<usize, Object>,
    positions: HashMap<(Section, String), usize>,
    next: usize,
}

impl Objects {
    /// Appends an object. Returns the earlier object with the same section and id, which it replaces.
    pub(in crate::input) fn push(&mut self, object: Object) -> Option<Object> {
        let at = self.next;
        self.next += 1;
        let same = self
            .positions
            .insert((object.section, object.id.clone()), at);
        self.all.insert(at, object);
        same.and_then(|at| self.all.remove(&at))
    }

    /// Reinserts an object at the position that [`Self::take`] returned.
    pub(in crate::input) fn put_back(&mut self, at: usize, object: Object) {
        self.positions
            .insert((object.section, object.id.clone()), at);
        self.all.insert(at, object);
    }

    pub(in crate::input) fn take(&mut self, section: Section, id: &str) -> Option<(usize, Object)> {
        let at = self.positions.remove(&(section, id.to_owned()))?;
        Some((at, self.all.remove(&at)?))
    }

    pub(in crate::input) fn element_mut(
        &mut self,
        section: Section,
        id: &str,
    ) -> Option<&mut Element> {
        let at = self.positions.get(&(section, id.to_owned()))?;
        match &mut self.all.get_mut(at)?.content {
            Content::Element(element) => Some(element),
            Content::RawXml(_) => None,
        }
    }

    pub(in crate::input) fn iter(&self) -> impl Iterator<Item = &Object> {
        self.all.values()
    }

    pub(in crate::input) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Object> {
        self.all.values_mut()
    }

    pub(in crate::input) fn into_all(self) -> impl Iterator<Item = Object> {
        self.all.into_values()
    }
}
