//! An element of a document, and the ways from it to others.

use std::borrow::Cow;

use super::tree::{Document, Entry};
use crate::text::{SourceFile, Span};

/// An element of a document. `'d` is the document, `'a` the text.
#[derive(Clone, Copy)]
pub(crate) struct Node<'d, 'a> {
    document: &'d Document<'a>,
    /// The number of its entry.
    at: usize,
    /// The name with its prefix, which is asked for many times.
    tag: &'a str,
}

/// An attribute as it stands in the text.
pub(crate) struct RawAttr<'a> {
    /// The name with its prefix.
    pub(crate) name: &'a str,
    pub(crate) value: Cow<'a, str>,
    pub(crate) name_span: Span,
    pub(crate) value_span: Span,
}

/// What stands between the tags of an element.
pub(crate) enum Content<'d, 'a> {
    Element(Node<'d, 'a>),
    /// Text other than blanks, which a CIB never holds where Pacemaker reads it.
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
            tag: &self.text[self.entries[at].tag_span().range()],
        }
    }

    /// What a text or a value says, without escapes.
    fn value(&self, span: Span) -> Cow<'a, str> {
        match self.values.get(&span.start()) {
            Some(value) => value.clone(),
            None => Cow::Borrowed(&self.text[span.range()]),
        }
    }

    /// The first entry behind all that is within this one.
    fn behind(&self, at: usize) -> usize {
        at + 1 + self.entries[at].descendants as usize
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
        &self.document.entries[self.at]
    }

    /// The name with its prefix, as written.
    pub(crate) fn tag(self) -> &'a str {
        self.tag
    }

    pub(crate) fn tag_span(self) -> Span {
        self.entry().tag_span()
    }

    /// From the `<` of the start tag to the `>` of the end tag.
    pub(crate) fn span(self) -> Span {
        self.entry().span
    }

    /// See [`Place::index`](crate::cib::ElementSpans::index).
    pub(crate) fn index(self) -> u32 {
        self.entry().index
    }

    /// How many of the elements behind it in its parent have one of these names, up to the next text.
    pub(crate) fn count_behind(self, tags: &[&str]) -> usize {
        let document = self.document;
        let is_sibling = |it: &Entry| it.is_element() && it.depth == self.entry().depth;
        let (mut at, mut count) = (document.behind(self.at), 0);
        while document.entries.get(at).is_some_and(is_sibling) {
            count += usize::from(tags.contains(&document.node(at).tag));
            at = document.behind(at);
        }
        count
    }

    /// How many elements and texts are in it, however deep.
    pub(crate) fn descendant_count(self) -> usize {
        self.entry().descendants as usize
    }

    pub(crate) fn attribute_count(self) -> usize {
        self.entry().attributes.len()
    }

    pub(crate) fn attributes(self) -> impl Iterator<Item = RawAttr<'a>> + use<'d, 'a> {
        let (document, own) = (self.document, &self.entry().attributes);
        let own = &document.attributes[own.start as usize..own.end as usize];
        own.iter().map(|&(name_span, value_span)| RawAttr {
            name: &document.text[name_span.range()],
            value: document.value(value_span),
            name_span,
            value_span,
        })
    }

    /// The text that it stands in.
    pub(crate) fn source(self) -> &'a SourceFile {
        self.document.source
    }

    /// The namespace that the element is in, which none of a configuration is.
    pub(crate) fn namespace(self) -> Option<&'d str> {
        let uri = self.document.namespaces.get(&self.span().start())?;
        Some(uri)
    }

    pub(crate) fn content(self) -> impl Iterator<Item = Content<'d, 'a>> + use<'d, 'a> {
        let document = self.document;
        let mut rest = self.at + 1..document.behind(self.at);
        std::iter::from_fn(move || {
            let at = rest.next()?;
            rest.start = document.behind(at);
            Some(match &document.entries[at] {
                entry if entry.is_element() => Content::Element(document.node(at)),
                text => Content::Text(document.value(text.span), text.span),
            })
        })
    }

    /// This element and all below it in document order, each with its depth below this one.
    pub(crate) fn walk(self) -> impl Iterator<Item = (u32, Self)> + use<'d, 'a> {
        let (document, depth) = (self.document, self.entry().depth);
        let all = self.at..document.behind(self.at);
        let elements = all.filter(|at| document.entries[*at].is_element());
        elements.map(move |at| (document.entries[at].depth - depth, document.node(at)))
    }
}
