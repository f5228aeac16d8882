//! A generic view of an XML element, from which crm and pcs text is written. It also covers elements unknown to the model.

use std::fmt;

use crate::cib::{RawElement, RawNode, parse};
use crate::text::{SourceFile, Span};
use crate::value::placeholder::is_unknown;

/// An element or change that a tool or output format cannot express.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("cannot express {what}")]
#[non_exhaustive]
pub struct Inexpressible {
    /// A description that contains no values, such as ``a new `rsc_ticket` `t` ``.
    pub what: String,
    /// The span of the element.
    pub place: Span,
}

/// Calls `read` with the element in an XML text. Returns `None` if the text is not exactly one element, or has a value that
/// is masked or a variable.
pub(super) fn with_element<T>(xml: &str, read: impl FnOnce(Element<'_>) -> Option<T>) -> Option<T> {
    let source = SourceFile::new("", format!("<configuration>{xml}</configuration>"));
    let parsed = parse(&source).ok()?;
    let raw = parsed.raw_configuration()?;
    let mut attributes = raw.nodes.iter().flat_map(|node| &node.attributes);
    if attributes.any(|it| is_unknown(it.value.as_str())) {
        return None;
    }
    match Element::root(&raw)?.children().collect::<Vec<_>>()[..] {
        [only] => read(only),
        _ => None,
    }
}

/// An XML element with its descendants.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Element<'t> {
    /// The element, then its descendants in document order. Never empty.
    nodes: &'t [RawNode<'t>],
}

impl<'t> Element<'t> {
    /// Returns the outermost element, or `None` if `raw` has no nodes.
    pub fn root(raw: &'t RawElement<'t>) -> Option<Self> {
        (!raw.nodes.is_empty()).then_some(Self { nodes: &raw.nodes })
    }

    fn node(self) -> &'t RawNode<'t> {
        &self.nodes[0]
    }

    /// Returns the element name.
    pub fn tag(self) -> &'t str {
        &self.node().tag
    }

    /// Returns the value of `id`.
    pub fn id(self) -> Option<&'t str> {
        self.attribute("id")
    }

    /// Returns the element's position among its siblings, counting comments.
    pub(crate) fn index(self) -> u32 {
        self.node().place.index
    }

    /// Returns the span of the tag.
    pub(crate) fn span(self) -> Span {
        self.node().place.tag
    }

    /// Returns the value of an attribute.
    pub fn attribute(self, name: &str) -> Option<&'t str> {
        let mut attributes = self.attributes();
        attributes.find(|(own, _)| *own == name).map(|own| own.1)
    }

    /// Returns the names and values of the attributes, in source order.
    pub fn attributes(self) -> impl Iterator<Item = (&'t str, &'t str)> {
        let attributes = self.node().attributes.iter();
        attributes.map(|attribute| (&*attribute.name, attribute.value.as_str()))
    }

    /// Returns the child elements.
    pub fn children(self) -> impl Iterator<Item = Self> {
        let depth = self.node().depth + 1;
        let subtrees = self.nodes[1..].chunk_by(move |_, next| next.depth > depth);
        subtrees.map(|nodes| Self { nodes })
    }

    /// Returns the child elements with this tag.
    pub(super) fn children_named(self, tag: &str) -> impl Iterator<Item = Self> {
        self.children().filter(move |child| child.tag() == tag)
    }

    /// Returns the nodes of the element and its descendants.
    pub(crate) fn subtree(self) -> &'t [RawNode<'t>] {
        self.nodes
    }

    /// Returns whether two subtrees at the same depth are equal, ignoring attribute order.
    pub(super) fn is_equivalent(self, other: Self) -> bool {
        let own = self.subtree();
        let others = other.subtree();
        let same = |(own, other): (&RawNode<'_>, &RawNode<'_>)| {
            own.depth == other.depth
                && own.tag == other.tag
                && own.text == other.text
                && have_the_same_attributes(own, other)
        };
        own.len() == others.len() && own.iter().zip(others).all(same)
    }

    /// Returns whether two elements have the same attributes, in any order.
    pub(crate) fn has_the_same_attributes(self, other: Self) -> bool {
        have_the_same_attributes(self.node(), other.node())
    }

    /// Returns the error for a tool that cannot express a part of the element.
    pub(super) fn inexpressible(self, part: &str) -> Inexpressible {
        Inexpressible {
            what: format!("{part} in {self}"),
            place: self.span(),
        }
    }

    /// Returns the error for a tool that cannot express a child.
    pub(super) fn unsupported(self, child: Self) -> Inexpressible {
        self.inexpressible(&format!("a `{}`", child.tag()))
    }

    /// Returns the value of an attribute. Fails if it is missing or empty.
    pub(super) fn required(self, name: &str) -> Result<&'t str, Inexpressible> {
        let value = self.attribute(name).filter(|value| !value.is_empty());
        value.ok_or_else(|| self.inexpressible(&format!("a missing `{name}`")))
    }

    /// Fails if the element has text, or attributes or children other than `id` and the listed ones.
    pub(super) fn allow_only(
        self,
        attributes: &[&str],
        children: &[&str],
    ) -> Result<(), Inexpressible> {
        let mut names = self.attributes().map(|(name, _)| name);
        match names.find(|name| *name != "id" && !attributes.contains(name)) {
            Some(name) => Err(self.inexpressible(&format!("`{name}`"))),
            None => self.allow_children(children),
        }
    }

    /// Fails if the element has text, or children with other tags.
    pub(super) fn allow_children(self, tags: &[&str]) -> Result<(), Inexpressible> {
        match self.children().find(|child| !tags.contains(&child.tag())) {
            Some(child) => Err(self.unsupported(child)),
            None if self.node().text.is_empty() => Ok(()),
            None => Err(self.inexpressible("text")),
        }
    }
}

fn have_the_same_attributes(own: &RawNode<'_>, other: &RawNode<'_>) -> bool {
    let own = &own.attributes;
    let other = &other.attributes;
    own == other || (own.len() == other.len() && own.iter().all(|one| other.contains(one)))
}

impl fmt::Display for Element<'_> {
    /// Formats the element's tag and id for messages.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.id() {
            Some(id) => write!(f, "`{}` `{id}`", self.tag()),
            None => write!(f, "`{}`", self.tag()),
        }
    }
}
