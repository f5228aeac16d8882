//! A handle to an XML element, with access to its attributes and children.

use std::borrow::Cow;

use super::tree::{Document, Entry};
use crate::text::{SourceFile, Span};

/// A handle to an XML element. `'d` is the lifetime of the document, `'a` that of the text.
#[derive(Clone, Copy)]
pub(crate) struct Node<'d, 'a> {
    document: &'d Document<'a>,
    /// The index into the document's entries.
    at: usize,
    /// The element name with any prefix, cached because it is used often.
    tag: &'a str,
}

impl std::fmt::Debug for Node<'_, '_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "<{}>", self.tag)
    }
}

/// An untyped XML attribute with its spans.
pub(crate) struct RawAttr<'a> {
    /// The attribute name, including any namespace prefix.
    pub(crate) name: &'a str,
    pub(crate) value: Cow<'a, str>,
    pub(crate) name_span: Span,
    pub(crate) value_span: Span,
}

/// A child of an element: another element or text.
pub(crate) enum Content<'d, 'a> {
    Element(Node<'d, 'a>),
    /// Text other than whitespace. No part of a CIB that Pacemaker reads contains any.
    Text(Cow<'a, str>, Span),
}

impl<'a> Document<'a> {
    pub(crate) fn root(&self) -> Node<'_, 'a> {
        self.node(0)
    }

    fn node(&self, at: usize) -> Node<'_, 'a> {
        Node {
            document: self,
            at,
            tag: &self.text[self.tree.entries[at].tag_span().range()],
        }
    }

    /// Returns the unescaped text or attribute value at `span`.
    fn value(&self, span: Span) -> Cow<'a, str> {
        match self.tree.values.get(&span.start()) {
            Some(value) => Cow::Owned(value.clone()),
            None => Cow::Borrowed(&self.text[span.range()]),
        }
    }

    /// Returns the index of the first entry after the entry `at` and its descendants.
    fn subtree_end(&self, at: usize) -> usize {
        at + 1 + self.tree.entries[at].descendants as usize
    }
}

impl Entry {
    fn is_element(&self) -> bool {
        self.tag_length > 0
    }

    fn tag_span(&self) -> Span {
        let start = self.span.start() + 1;
        Span::new(start, start + self.tag_length)
    }
}

impl<'d, 'a> Node<'d, 'a> {
    fn entry(self) -> &'d Entry {
        &self.document.tree.entries[self.at]
    }

    /// Returns the element name as written, including any namespace prefix.
    pub(crate) fn tag(self) -> &'a str {
        self.tag
    }

    pub(crate) fn tag_span(self) -> Span {
        self.entry().tag_span()
    }

    /// Returns the span from the `<` of the start tag to the `>` of the end tag.
    pub(crate) fn span(self) -> Span {
        self.entry().span
    }

    /// Returns the position among the siblings: see [`ElementSpans::index`](crate::cib::ElementSpans::index).
    pub(crate) fn index(self) -> u32 {
        self.entry().index
    }

    /// Counts the following siblings that have one of these names, stopping at the next text node.
    pub(crate) fn count_following_siblings(self, tags: &[&str]) -> usize {
        let document = self.document;
        let is_sibling = |it: &Entry| it.is_element() && it.depth == self.entry().depth;
        let mut at = document.subtree_end(self.at);
        let mut count = 0;
        while document.tree.entries.get(at).is_some_and(is_sibling) {
            count += usize::from(tags.contains(&document.node(at).tag));
            at = document.subtree_end(at);
        }
        count
    }

    /// Returns the number of descendant elements and text nodes.
    pub(crate) fn descendant_count(self) -> usize {
        self.entry().descendants as usize
    }

    pub(crate) fn attribute_count(self) -> usize {
        self.entry().attributes.len()
    }

    pub(crate) fn attributes(self) -> impl Iterator<Item = RawAttr<'a>> + use<'d, 'a> {
        let document = self.document;
        let own = &self.entry().attributes;
        let own = &document.tree.attributes[own.start as usize..own.end as usize];
        own.iter().map(|&(name_span, value_span)| RawAttr {
            name: &document.text[name_span.range()],
            value: document.value(value_span),
            name_span,
            value_span,
        })
    }

    /// Returns the source file that contains the element.
    pub(crate) fn source(self) -> &'a SourceFile {
        self.document.source
    }

    /// Returns the element's namespace URI. Elements of a valid CIB have none.
    pub(crate) fn namespace(self) -> Option<&'d str> {
        let uri = self.document.tree.namespaces.get(&self.span().start())?;
        Some(uri)
    }

    pub(crate) fn content(self) -> impl Iterator<Item = Content<'d, 'a>> + use<'d, 'a> {
        let document = self.document;
        let mut rest = self.at + 1..document.subtree_end(self.at);
        std::iter::from_fn(move || {
            let at = rest.next()?;
            rest.start = document.subtree_end(at);
            Some(match &document.tree.entries[at] {
                entry if entry.is_element() => Content::Element(document.node(at)),
                text => Content::Text(document.value(text.span), text.span),
            })
        })
    }

    /// Iterates over the child elements.
    pub(crate) fn children(self) -> impl Iterator<Item = Self> + use<'d, 'a> {
        self.content().filter_map(|content| match content {
            Content::Element(child) => Some(child),
            Content::Text(..) => None,
        })
    }

    /// Iterates over this element and its descendants in document order, each with its relative depth.
    pub(crate) fn walk(self) -> impl Iterator<Item = (u32, Self)> + use<'d, 'a> {
        let document = self.document;
        let depth = self.entry().depth;
        let all = self.at..document.subtree_end(self.at);
        let elements = all.filter(|at| document.tree.entries[*at].is_element());
        elements.map(move |at| (document.tree.entries[at].depth - depth, document.node(at)))
    }

    /// Iterates over the text nodes of this element and its descendants.
    pub(crate) fn texts(self) -> impl Iterator<Item = Cow<'a, str>> + use<'d, 'a> {
        let document = self.document;
        let entries = &document.tree.entries[self.at..document.subtree_end(self.at)];
        let texts = entries.iter().filter(|entry| !entry.is_element());
        texts.map(move |text| document.value(text.span))
    }
}
