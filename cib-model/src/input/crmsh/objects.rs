//! The objects of a configuration by their names, in the order in which they were defined.

use std::collections::{BTreeMap, HashMap};

use super::parse::raw::Raw;
use super::section::Section;
use crate::input::draft::{Element, Phrase};

/// Something that a command defines.
#[derive(Debug)]
pub(in crate::input) struct Object {
    pub(in crate::input) section: Section,
    pub(in crate::input) id: String,
    pub(in crate::input) made: Made,
    /// The resources that go into it.
    pub(in crate::input) members: Vec<Phrase>,
    /// The command as it is written.
    pub(in crate::input) written: Phrase,
}

#[derive(Debug)]
pub(in crate::input) enum Made {
    Element(Element),
    Raw(Raw),
}

#[derive(Debug, Default)]
pub(in crate::input) struct Objects {
    all: BTreeMap<usize, Object>,
    places: HashMap<(Section, String), usize>,
    next: usize,
}

impl Objects {
    /// Adds an object behind all others. Gives back the one that it takes the place of.
    pub(in crate::input) fn push(&mut self, object: Object) -> Option<Object> {
        let at = self.next;
        self.next += 1;
        let same = self.places.insert((object.section, object.id.clone()), at);
        self.all.insert(at, object);
        same.and_then(|at| self.all.remove(&at))
    }

    /// Puts an object back where it was taken.
    pub(in crate::input) fn put_back(&mut self, at: usize, object: Object) {
        self.places.insert((object.section, object.id.clone()), at);
        self.all.insert(at, object);
    }

    pub(in crate::input) fn take(&mut self, section: Section, id: &str) -> Option<(usize, Object)> {
        let at = self.places.remove(&(section, id.to_owned()))?;
        Some((at, self.all.remove(&at)?))
    }

    pub(in crate::input) fn element_mut(
        &mut self,
        section: Section,
        id: &str,
    ) -> Option<&mut Element> {
        let at = self.places.get(&(section, id.to_owned()))?;
        match &mut self.all.get_mut(at)?.made {
            Made::Element(element) => Some(element),
            Made::Raw(_) => None,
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
