//! A mutable tree of CIB elements, which the crm and pcs readers build before it is written as XML.

use super::spanned_text::SpannedText;
use crate::text::Span;
use crate::text::hash::HashSet;

/// An XML element that a crm or pcs reader builds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Element {
    pub(crate) tag: &'static str,
    /// The source span for findings about the element as a whole, usually its keyword.
    pub(crate) span: Span,
    pub(crate) attributes: Vec<Attribute>,
    /// The id to generate if the source has none. A number is appended if the id is already taken.
    pub(crate) default_id: Option<String>,
    pub(crate) children: Vec<Child>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Attribute {
    pub(crate) name: String,
    pub(crate) name_span: Span,
    pub(crate) value: SpannedText,
}

/// A child of an [`Element`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Child {
    Element(Element),
    /// Well-formed XML, copied from the source.
    Xml(SpannedText),
}

impl Element {
    pub(crate) fn new(tag: &'static str, span: Span) -> Self {
        Self {
            tag,
            span,
            attributes: Vec::new(),
            default_id: None,
            children: Vec::new(),
        }
    }

    /// Sets an attribute, replacing any earlier value. `name_span` is where the source has or implies the name.
    pub(crate) fn set(&mut self, name: &str, name_span: Span, value: SpannedText) {
        self.attributes.retain(|known| known.name != name);
        self.attributes.push(Attribute {
            name: name.to_owned(),
            name_span,
            value,
        });
    }

    /// Removes an attribute.
    pub(crate) fn unset(&mut self, name: &str) {
        self.attributes.retain(|known| known.name != name);
    }

    /// Replaces the agent of a primitive with an undefined template, so that rules treat its settings as unknown.
    pub(crate) fn mark_settings_unknown(&mut self) {
        if self.tag == "primitive" {
            for name in ["class", "provider", "type"] {
                self.unset(name);
            }
            self.set("template", Span::NONE, SpannedText::synthetic("elsewhere"));
        }
    }

    /// Returns the element with an attribute whose name is not in the source. The name gets the span of the value.
    #[must_use]
    pub(crate) fn with(mut self, name: &str, value: SpannedText) -> Self {
        self.set(name, value.span(), value);
        self
    }

    /// Sets the id to generate if the element has none. A number is appended if the id is already taken.
    ///
    /// Tool output often omits ids. Callers pass the id that the real CIB most likely has, so that findings use it.
    #[must_use]
    pub(crate) fn with_default_id(mut self, wanted: impl Into<String>) -> Self {
        self.default_id = Some(wanted.into());
        self
    }

    /// Sets the span for findings about the element as a whole.
    pub(crate) fn set_span(&mut self, span: Span) {
        self.span = span;
    }

    pub(crate) fn push(&mut self, child: Self) {
        self.children.push(Child::Element(child));
    }

    /// Appends raw XML from the source, which must be well-formed.
    pub(crate) fn push_xml(&mut self, xml: SpannedText) {
        self.children.push(Child::Xml(xml));
    }

    /// Returns the child elements, except raw XML.
    pub(crate) fn elements(&self) -> impl Iterator<Item = &Self> {
        self.children.iter().filter_map(|child| match child {
            Child::Element(child) => Some(child),
            Child::Xml(_) => None,
        })
    }

    /// Returns the children that are raw XML.
    pub(crate) fn raw_xml(&self) -> impl Iterator<Item = &str> {
        self.children.iter().filter_map(|child| match child {
            Child::Element(_) => None,
            Child::Xml(xml) => Some(xml.text()),
        })
    }

    pub(crate) fn elements_mut(&mut self) -> impl Iterator<Item = &mut Self> {
        self.children.iter_mut().filter_map(|child| match child {
            Child::Element(child) => Some(child),
            Child::Xml(_) => None,
        })
    }

    /// Returns the explicit id, or else the id that is generated unless it is already taken.
    pub(crate) fn effective_id(&self) -> &str {
        let own = self.value("id").map(SpannedText::text);
        own.or(self.default_id.as_deref()).unwrap_or_default()
    }

    pub(crate) fn tag(&self) -> &'static str {
        self.tag
    }

    /// Returns the span for findings about the element as a whole.
    pub(crate) fn span(&self) -> Span {
        self.span
    }

    /// Appends an element to the first child with this tag, and creates that child if needed.
    pub(crate) fn push_into(&mut self, tag: &'static str, element: Self) {
        if let Some(child) = self.elements_mut().find(|child| child.tag == tag) {
            return child.push(element);
        }
        let mut child = Self::new(tag, element.span);
        child.push(element);
        self.push(child);
    }

    /// Returns the first child with this tag, and creates it at `span` if needed.
    pub(crate) fn child_or_new(&mut self, tag: &'static str, span: Span) -> Option<&mut Self> {
        if !self.elements().any(|child| child.tag == tag) {
            self.push(Self::new(tag, span));
        }
        self.elements_mut().find(|child| child.tag == tag)
    }

    /// Appends all children of `other`.
    pub(crate) fn merge(&mut self, other: Self) {
        self.children.extend(other.children);
    }

    /// Removes and returns the child elements that match a predicate.
    pub(crate) fn extract_if(&mut self, mut predicate: impl FnMut(&Self) -> bool) -> Vec<Self> {
        let mut taken = Vec::new();
        for child in std::mem::take(&mut self.children) {
            match child {
                Child::Element(child) if predicate(&child) => taken.push(child),
                child => self.children.push(child),
            }
        }
        taken
    }

    /// Removes nvpairs with repeated names, keeping the last of each.
    pub(crate) fn keep_last_pairs(&mut self) {
        let mut known = HashSet::default();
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

    pub(crate) fn value(&self, name: &str) -> Option<&SpannedText> {
        let attribute = self.attributes.iter().find(|known| known.name == name);
        attribute.map(|attribute| &attribute.value)
    }

    /// Returns the text of an attribute.
    pub(crate) fn text(&self, name: &str) -> Option<&str> {
        self.value(name).map(SpannedText::text)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.children.is_empty()
    }
}
