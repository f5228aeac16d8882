//! Elements of a CIB as a reader puts them together, before they are written.

use std::collections::HashSet;

use super::spanned_text::Phrase;
use crate::text::Span;

/// An element of the translation.
#[derive(Debug, Clone)]
pub(crate) struct Element {
    pub(crate) tag: &'static str,
    /// The word that the element stands for: where findings about the element as a whole point.
    pub(crate) place: Span,
    pub(crate) attributes: Vec<Attribute>,
    /// The id that it gets if it is free, where the original gives it none.
    pub(crate) wanted_id: Option<String>,
    pub(crate) children: Vec<Child>,
}

#[derive(Debug, Clone)]
pub(crate) struct Attribute {
    pub(crate) name: String,
    pub(crate) name_place: Span,
    pub(crate) value: Phrase,
}

/// What is in an element.
#[derive(Debug, Clone)]
pub(crate) enum Child {
    Element(Element),
    /// Well-formed XML from the original.
    Xml(Phrase),
}

impl Element {
    pub(crate) fn new(tag: &'static str, place: Span) -> Self {
        Self {
            tag,
            place,
            attributes: Vec::new(),
            wanted_id: None,
            children: Vec::new(),
        }
    }

    /// Gives it an attribute whose name the original has at `name_place`, or only implies there. The last value of a name
    /// counts.
    pub(crate) fn set(&mut self, name: &str, name_place: Span, value: Phrase) {
        self.attributes.retain(|known| known.name != name);
        self.attributes.push(Attribute {
            name: name.to_owned(),
            name_place,
            value,
        });
    }

    /// Takes an attribute away.
    pub(crate) fn unset(&mut self, name: &str) {
        self.attributes.retain(|known| known.name != name);
    }

    /// The same for an attribute that the original has no name for.
    #[must_use]
    pub(crate) fn with(mut self, name: &str, value: Phrase) -> Self {
        self.set(name, value.place(), value);
        self
    }

    /// Gives it this id, or this id with a number if another element has it. What tools print often leaves ids out, and
    /// findings then name the object as its XML most probably does.
    #[must_use]
    pub(crate) fn with_id_like(mut self, wanted: impl Into<String>) -> Self {
        self.wanted_id = Some(wanted.into());
        self
    }

    /// Findings about the element as a whole point there.
    pub(crate) fn place_at(&mut self, place: Span) {
        self.place = place;
    }

    pub(crate) fn push(&mut self, child: Self) {
        self.children.push(Child::Element(child));
    }

    /// Puts XML in it that the original has as it is. It must be well-formed.
    pub(crate) fn push_xml(&mut self, xml: Phrase) {
        self.children.push(Child::Xml(xml));
    }

    /// The elements in it that are not XML already.
    pub(crate) fn elements(&self) -> impl Iterator<Item = &Self> {
        self.children.iter().filter_map(|child| match child {
            Child::Element(child) => Some(child),
            Child::Xml(_) => None,
        })
    }

    pub(crate) fn elements_mut(&mut self) -> impl Iterator<Item = &mut Self> {
        self.children.iter_mut().filter_map(|child| match child {
            Child::Element(child) => Some(child),
            Child::Xml(_) => None,
        })
    }

    /// The id that it has, or gets if that is free.
    pub(crate) fn probable_id(&self) -> &str {
        let own = self.value("id").map(Phrase::text);
        own.or(self.wanted_id.as_deref()).unwrap_or_default()
    }

    pub(crate) fn tag(&self) -> &'static str {
        self.tag
    }

    /// Where findings about the element as a whole point.
    pub(crate) fn place(&self) -> Span {
        self.place
    }

    /// Puts an element into the first child of that name, which is added if there is none.
    pub(crate) fn push_into(&mut self, tag: &'static str, element: Self) {
        if let Some(child) = self.elements_mut().find(|child| child.tag == tag) {
            return child.push(element);
        }
        let mut child = Self::new(tag, element.place);
        child.push(element);
        self.push(child);
    }

    /// Adds all that is in another element.
    pub(crate) fn merge(&mut self, other: Self) {
        self.children.extend(other.children);
    }

    /// Takes those elements out of it for which a test is true.
    pub(crate) fn take_out(&mut self, mut is_one: impl FnMut(&Self) -> bool) -> Vec<Self> {
        let mut taken = Vec::new();
        for child in std::mem::take(&mut self.children) {
            match child {
                Child::Element(child) if is_one(&child) => taken.push(child),
                child => self.children.push(child),
            }
        }
        taken
    }

    /// Of several pairs of a name keeps the last.
    pub(crate) fn keep_last_pairs(&mut self) {
        let mut known = HashSet::new();
        let children = std::mem::take(&mut self.children).into_iter().rev();
        let last = children.filter(|child| match child {
            Child::Element(pair) => {
                let name = pair.value("name").map(|name| name.text().to_owned());
                name.is_none_or(|name| known.insert(name))
            }
            Child::Xml(_) => true,
        });
        self.children = last.collect();
        self.children.reverse();
    }

    pub(crate) fn value(&self, name: &str) -> Option<&Phrase> {
        let attribute = self.attributes.iter().find(|known| known.name == name);
        attribute.map(|attribute| &attribute.value)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.children.is_empty()
    }
}
