//! The elements of a document as two flat lists of places.
//!
//! The tree of roxmltree is five times as large as its text. These lists are about as large as the text, and the model is built
//! in the memory that the tree leaves.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use super::{BLANKS, is_blank};
use crate::text::{SourceFile, Span};

/// A well-formed document.
#[derive(Debug)]
pub(crate) struct Document<'a> {
    pub(super) source: &'a SourceFile,
    pub(super) text: &'a str,
    /// In the order of the text. The first is the root element.
    pub(super) entries: Vec<Entry>,
    /// The places of each name and value.
    pub(super) attributes: Vec<(Span, Span)>,
    /// Texts, and the values of attributes that have escapes, by where they start.
    pub(super) values: BTreeMap<u32, Cow<'a, str>>,
    /// The namespaces of elements, by where these start.
    pub(super) namespaces: BTreeMap<u32, Arc<str>>,
}

/// An element, or a text other than blanks.
#[derive(Debug)]
pub(super) struct Entry {
    pub(super) span: Span,
    /// The length of the name with its prefix; 0 for a text.
    pub(super) tag_length: u32,
    pub(super) attributes: Range<u32>,
    /// How many of the next entries are within it.
    pub(super) descendants: u32,
    pub(super) depth: u32,
    /// How many elements, comments and processing instructions stand before it in its parent.
    pub(super) index: u32,
}

impl<'a> Document<'a> {
    /// Walks without recursion, however deep the document is.
    pub(super) fn new(source: &'a SourceFile, parsed: &roxmltree::Document<'a>) -> Self {
        let mut document = Self {
            source,
            text: source.text(),
            entries: Vec::new(),
            attributes: Vec::new(),
            values: BTreeMap::new(),
            namespaces: BTreeMap::new(),
        };
        let bytes = document.text.as_bytes();
        let count = |byte| memchr::memchr_iter(byte, bytes).count();
        document.entries.reserve_exact(count(b'<'));
        document.attributes.reserve_exact(count(b'='));
        // One long name may be the namespace of all elements: it is copied once.
        let mut uris: BTreeMap<*const u8, Arc<str>> = BTreeMap::new();
        // The open elements, each with the number of its entry.
        let mut open = Vec::new();
        let (mut next, mut index) = (Some(parsed.root_element()), 0);
        loop {
            match next {
                Some(node) if node.is_element() => {
                    // `xmlns=""` says that there is none.
                    if let Some(uri) = node.tag_name().namespace().filter(|it| !it.is_empty()) {
                        let uri = uris.entry(uri.as_ptr()).or_insert_with(|| uri.into());
                        document
                            .namespaces
                            .insert(small(node.range().start), Arc::clone(uri));
                    }
                    let at = document.entries.len();
                    document.add_element(node, small(open.len()), index);
                    open.push((node, at));
                    (next, index) = (node.first_child(), 0);
                }
                Some(node) => {
                    if node.is_text() {
                        document.add_text(node);
                    } else {
                        index += 1;
                    }
                    next = node.next_sibling();
                }
                None => {
                    let Some((node, at)) = open.pop() else {
                        return document;
                    };
                    document.entries[at].descendants = small(document.entries.len() - at - 1);
                    (next, index) = (node.next_sibling(), document.entries[at].index + 1);
                }
            }
        }
    }

    fn add_element(&mut self, node: roxmltree::Node<'_, 'a>, depth: u32, index: u32) {
        let first = small(self.attributes.len());
        for attribute in node.attributes() {
            let name = Span::from_range(&attribute.range_qname());
            let value = Span::from_range(&value_range(self.text, &attribute));
            if let unescaped @ Cow::Owned(_) = storage(attribute.value_storage()) {
                self.values.insert(value.start(), unescaped);
            }
            self.attributes.push((name, value));
        }
        // A name is as long as its local part, unless it has a prefix.
        let local = node.tag_name().name().len();
        let rest = self.text.bytes().skip(node.range().start + 1 + local);
        let more = rest.take_while(|byte| !is_blank(*byte) && !matches!(byte, b'/' | b'>'));
        self.entries.push(Entry {
            span: Span::from_range(&node.range()),
            tag_length: small(local + more.count()),
            attributes: first..small(self.attributes.len()),
            descendants: 0,
            depth,
            index,
        });
    }

    fn add_text(&mut self, node: roxmltree::Node<'_, 'a>) {
        let words = node.text_storage();
        let Some(words) = words.filter(|it| !it.as_str().bytes().all(is_blank)) else {
            return;
        };
        let trimmed = match storage(words) {
            Cow::Borrowed(words) => Cow::Borrowed(words.trim_matches(BLANKS)),
            Cow::Owned(words) => Cow::Owned(words.trim_matches(BLANKS).to_owned()),
        };
        let span = Span::from_range(&within(self.text, node.range()));
        self.values.insert(span.start(), trimmed);
        self.entries.push(Entry {
            span,
            tag_length: 0,
            attributes: 0..0,
            descendants: 0,
            depth: 0,
            index: 0,
        });
    }
}

/// A number that is less than the length of a text.
fn small(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// A range without the blanks at its ends.
fn within(text: &str, range: Range<usize>) -> Range<usize> {
    let words = text.get(range.clone()).unwrap_or_default();
    let start = range.start + words.len() - words.trim_start_matches(BLANKS).len();
    start..start + words.trim_matches(BLANKS).len()
}

fn storage<'a>(text: &roxmltree::StringStorage<'a>) -> Cow<'a, str> {
    match text {
        roxmltree::StringStorage::Borrowed(text) => Cow::Borrowed(text),
        roxmltree::StringStorage::Owned(text) => Cow::Owned(text.as_ref().to_owned()),
    }
}

/// The value without its quotes.
///
/// roxmltree keeps the distance from name to value in one byte, so behind more than 255 blanks around the `=` its
/// range is wrong; there the quote is searched.
fn value_range(text: &str, attribute: &roxmltree::Attribute<'_, '_>) -> Range<usize> {
    let range = attribute.range_value();
    let bytes = text.as_bytes();
    let quote = |at: usize| {
        bytes
            .get(at)
            .copied()
            .filter(|byte| matches!(byte, b'"' | b'\''))
    };
    if let Some(open) = range.start.checked_sub(1).and_then(quote)
        && quote(range.end) == Some(open)
    {
        return range;
    }
    let whole = attribute.range();
    let name_end = attribute.range_qname().end;
    let end = whole.end.saturating_sub(1);
    let start = (name_end..end).find(|at| quote(*at).is_some());
    start.map_or(end..end, |open| open + 1..end)
}

#[cfg(test)]
mod tests {
    use super::Document;
    use crate::text::SourceFile;
    use crate::xml::Content;

    #[test]
    fn elements_keep_their_names_depths_positions_and_texts() {
        let text = "<!--0--><a xmlns:p='u'><!--1--><p:b v='&lt;'> x&amp;y <c/></p:b> <?d?><é\n/></a><!--2-->";
        let source = SourceFile::new("t", text);
        let document = Document::parse(&source).ok().unwrap();
        let nodes: Vec<_> = document.root().walk().collect();
        let found = nodes
            .iter()
            .map(|(depth, it)| (*depth, it.tag(), it.index(), it.namespace()));
        let expected = [
            (0, "a", 0, None),
            (1, "p:b", 1, Some("u")),
            (2, "c", 0, None),
            (1, "é", 3, None),
        ];
        assert_eq!(found.collect::<Vec<_>>(), expected);
        let (_, b) = nodes[1];
        assert_eq!(b.attributes().next().unwrap().value, "<");
        let content: Vec<_> = b.content().collect();
        assert!(
            matches!(&content[..], [Content::Text(words, _), Content::Element(_)] if words == "x&y")
        );
        assert_eq!(b.walk().count(), 2);
    }
}
