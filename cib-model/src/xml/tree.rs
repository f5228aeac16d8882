//! A compact XML tree, stored as flat lists of element and attribute spans.
//!
//! roxmltree's tree is five times as large as the text. These lists are about as large as the text, and the typed model
//! reuses the memory that is freed when roxmltree's tree is dropped.

use std::ops::Range;
use std::sync::{Arc, OnceLock};

use super::{XML_WHITESPACE, is_blank};
use crate::text::hash::HashMap;
use crate::text::{SourceFile, Span};

/// A parsed, well-formed XML document.
#[derive(Debug)]
pub(crate) struct Document<'a> {
    pub(super) source: &'a SourceFile,
    pub(super) text: &'a str,
    pub(super) tree: Arc<Tree>,
}

/// The structure of a document. It borrows nothing, so that its source file can keep it.
#[derive(Debug, Default)]
pub(super) struct Tree {
    /// All elements and text nodes in document order. The first is the root element.
    pub(super) entries: Vec<Entry>,
    /// The name span and value span of each attribute.
    pub(super) attributes: Vec<(Span, Span)>,
    /// The unescaped content of text nodes and of attribute values with escapes, keyed by start offset.
    pub(super) values: HashMap<u32, String>,
    /// The namespace URIs of elements, keyed by the element's start offset.
    pub(super) namespaces: HashMap<u32, Arc<str>>,
    passed_validation: OnceLock<u64>,
}

impl Document<'_> {
    /// Returns the cache for the first validation that the text has passed, as a key that the validator chooses.
    pub(crate) fn passed_validation(&self) -> &OnceLock<u64> {
        &self.tree.passed_validation
    }
}

/// An element, or a text node that is not only whitespace.
#[derive(Debug)]
pub(super) struct Entry {
    pub(super) span: Span,
    /// The length of the element name including any prefix, or 0 for a text node.
    pub(super) tag_length: u32,
    pub(super) attributes: Range<u32>,
    /// The number of following entries that are descendants of this one.
    pub(super) descendants: u32,
    pub(super) depth: u32,
    /// The number of preceding sibling elements, comments and processing instructions.
    pub(super) index: u32,
}

impl Tree {
    /// Converts roxmltree's tree. Iterative, so that deep nesting cannot overflow the stack.
    pub(super) fn new(parsed: &roxmltree::Document<'_>) -> Self {
        let mut tree = Self::default();
        let text = parsed.input_text();
        let bytes = text.as_bytes();
        let count = |byte| memchr::memchr_iter(byte, bytes).count();
        tree.entries.reserve_exact(count(b'<'));
        tree.attributes.reserve_exact(count(b'='));
        // Share each namespace URI: one long URI may apply to every element.
        let mut uris: HashMap<*const u8, Arc<str>> = HashMap::default();

        // The stack of open elements, each with its entry index.
        let mut open = Vec::new();
        let mut next = Some(parsed.root_element());
        let mut index = 0;
        loop {
            match next {
                Some(node) if node.is_element() => {
                    // `xmlns=""` means no namespace.
                    if let Some(uri) = node.tag_name().namespace().filter(|it| !it.is_empty()) {
                        let uri = uris.entry(uri.as_ptr()).or_insert_with(|| uri.into());
                        tree.namespaces
                            .insert(to_u32(node.range().start), Arc::clone(uri));
                    }
                    let at = tree.entries.len();
                    tree.add_element(text, node, to_u32(open.len()), index);
                    open.push((node, at));
                    (next, index) = (node.first_child(), 0);
                }
                Some(node) => {
                    if node.is_text() {
                        tree.add_text(text, node);
                    } else {
                        index += 1;
                    }
                    next = node.next_sibling();
                }
                None => {
                    let Some((node, at)) = open.pop() else {
                        return tree;
                    };
                    tree.entries[at].descendants = to_u32(tree.entries.len() - at - 1);
                    (next, index) = (node.next_sibling(), tree.entries[at].index + 1);
                }
            }
        }
    }

    fn add_element(&mut self, text: &str, node: roxmltree::Node<'_, '_>, depth: u32, index: u32) {
        let first = to_u32(self.attributes.len());
        for attribute in node.attributes() {
            let name = Span::from_range(&attribute.range_qname());
            let value = Span::from_range(&value_range(text, &attribute));
            if let roxmltree::StringStorage::Owned(unescaped) = attribute.value_storage() {
                self.values.insert(value.start(), unescaped.to_string());
            }
            self.attributes.push((name, value));
        }

        // A prefixed name is longer than its local part, so scan on to its end.
        let local = node.tag_name().name().len();
        let rest = text.bytes().skip(node.range().start + 1 + local);
        let more = rest.take_while(|byte| !is_blank(*byte) && !matches!(byte, b'/' | b'>'));
        self.entries.push(Entry {
            span: Span::from_range(&node.range()),
            tag_length: to_u32(local + more.count()),
            attributes: first..to_u32(self.attributes.len()),
            descendants: 0,
            depth,
            index,
        });
    }

    fn add_text(&mut self, text: &str, node: roxmltree::Node<'_, '_>) {
        let words = node.text().unwrap_or_default();
        if words.bytes().all(is_blank) {
            return;
        }

        let trimmed = words.trim_matches(XML_WHITESPACE).to_owned();
        let span = Span::from_range(&trim_range(text, node.range()));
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

/// Converts an offset or count to `u32`. It fits because it is bounded by the length of the text.
fn to_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// Shrinks `range` to exclude leading and trailing XML whitespace.
fn trim_range(text: &str, range: Range<usize>) -> Range<usize> {
    let words = text.get(range.clone()).unwrap_or_default();
    let start = range.start + words.len() - words.trim_start_matches(XML_WHITESPACE).len();
    start..start + words.trim_matches(XML_WHITESPACE).len()
}

/// Returns the range of an attribute's value, without its quotes.
///
/// roxmltree stores the distance from name to value in one byte, so its range is wrong if more than 255 spaces surround
/// the `=`. In that case this function searches for the quote.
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
