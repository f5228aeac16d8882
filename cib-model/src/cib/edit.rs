//! Edits a configuration as text, leaving all other bytes unchanged.

mod layout;

use std::hash::Hash;
use std::ops::Range;

use foldhash::{HashMap, HashSet};
use layout::{Layout, join_lines};

use crate::cib::attr::Attr;
use crate::cib::element::ElementSpans;
use crate::cib::elements::document::Cib;
use crate::text::sort::StableSort as _;
use crate::text::{Edit, SourceFile, Span, apply_edits};

/// A builder of text edits that follow the indentation and line endings of the source file.
///
/// It edits the text where a value is written, which several resources can share. `change::set_parameter` changes one resource.
///
/// ```
/// use cib_model::cib::Edits;
/// use cib_model::{SourceFile, parse};
///
/// let source = SourceFile::new("cib.xml", r#"<resources><primitive id="vip" class='lsb' type="vip"/></resources>"#);
/// let parsed = parse(&source)?;
/// let vip = parsed.cib.primitives().next().unwrap();
/// let mut edits = Edits::new(&source, &parsed.cib);
/// edits.set(vip.class.as_ref().unwrap(), "systemd");
/// assert_eq!(
///     edits.apply()?,
///     r#"<resources><primitive id="vip" class='systemd' type="vip"/></resources>"#
/// );
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug)]
pub struct Edits<'s> {
    layout: Layout<'s>,
    changes: Vec<Edit>,
    /// The values for empty or missing attributes, by position and name. These insertions conflict without overlapping.
    new_values: HashMap<(Span, String), String>,
    conflict: Option<Span>,
    children: Vec<(ElementSpans, Vec<String>)>,
    siblings: Vec<(ElementSpans, Vec<String>)>,
}

/// The error for two different edits of the same bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("two edits overlap at byte {}", span.start())]
#[non_exhaustive]
pub struct OverlappingEdits {
    /// The bytes that the second edit changes.
    pub span: Span,
}

/// Keeps the first of equal items.
fn distinct<T: Clone + Eq + Hash>(mut items: Vec<T>) -> Vec<T> {
    if items.len() > 1 {
        let mut seen = HashSet::default();
        items.retain(|item| seen.insert(item.clone()));
    }
    items
}

impl<'s> Edits<'s> {
    /// Creates an empty set of edits for `source`, from which `cib` was parsed.
    pub fn new(source: &'s SourceFile, cib: &Cib<'_>) -> Self {
        Self {
            layout: Layout::new(source, cib),
            changes: Vec::new(),
            new_values: HashMap::default(),
            conflict: None,
            children: Vec::new(),
            siblings: Vec::new(),
        }
    }

    /// Replaces an attribute's value, keeping its quotes.
    pub fn set<T>(&mut self, attr: &Attr<'_, T>, value: &str) {
        let text = self.escape_for_attribute(attr, value);
        if attr.as_str().is_empty() {
            self.record_new_value(attr.span(), "", value);
        }
        self.replace(attr.span(), text);
    }

    /// Replaces a byte range of an attribute's value. A value that contains escapes is rewritten as a whole.
    pub fn set_part<T>(&mut self, attr: &Attr<'_, T>, part: &Range<usize>, text: &str) {
        if attr.is_verbatim() {
            let text = self.escape_for_attribute(attr, text);
            self.replace(attr.part(part), text);
        } else {
            let value = attr.as_str();
            self.set(
                attr,
                &[&value[..part.start], text, &value[part.end..]].concat(),
            );
        }
    }

    /// Escapes `text` for the kind of quotes that `attr` uses.
    fn escape_for_attribute<T>(&self, attr: &Attr<'_, T>, text: &str) -> String {
        let before = attr.span().start().saturating_sub(1);
        let quote = self.layout.slice(Span::new(before, attr.span().start()));
        escape_value(text, if quote == "'" { '\'' } else { '"' })
    }

    /// Adds an attribute that the element does not have yet.
    pub fn add_attribute(&mut self, place: ElementSpans, name: &str, value: &str) {
        let tag_end = place.tag.end();
        let text = format!(" {name}=\"{}\"", escape_value(value, '"'));
        self.record_new_value(place.tag, name, value);
        self.replace(Span::new(tag_end, tag_end), text);
    }

    fn record_new_value(&mut self, span: Span, name: &str, value: &str) {
        let earlier = self
            .new_values
            .insert((span, name.to_owned()), value.to_owned());
        if earlier.is_some_and(|earlier| earlier != value) {
            self.conflict = Some(span);
        }
    }

    /// Sets an attribute's value, adding the attribute if it is missing.
    pub fn set_or_add<T>(
        &mut self,
        place: ElementSpans,
        attr: Option<&Attr<'_, T>>,
        name: &str,
        value: &str,
    ) {
        match attr {
            Some(attr) => self.set(attr, value),
            None => self.add_attribute(place, name, value),
        }
    }

    /// Replaces the bytes of `span` with `text`.
    pub fn replace(&mut self, span: Span, text: String) {
        self.changes.push(Edit { span, text });
    }

    /// Renames an attribute.
    pub fn rename_attribute<T>(&mut self, attr: &Attr<'_, T>, name: &str) {
        self.replace(attr.name_span(), name.to_owned());
    }

    /// Removes an attribute and the whitespace before it.
    pub fn remove_attribute<T>(&mut self, attr: &Attr<'_, T>) {
        let name = attr.name_span().start();
        let before = self.layout.slice(Span::new(0, name));
        let start = to_offset(before.trim_end_matches([' ', '\t', '\r', '\n']).len());
        self.replace(Span::new(start, attr.span().end() + 1), String::new());
    }

    /// Renames an element in both its start tag and its end tag.
    pub fn rename_element(&mut self, place: ElementSpans, name: &str) {
        self.replace(place.tag, name.to_owned());
        let whole = self.layout.slice(place.whole);
        if let Some(end) = whole.rfind("</").filter(|_| !whole.ends_with("/>")) {
            let start = place.whole.start() + to_offset(end) + 2;
            let old = self.layout.slice(place.tag).len();
            self.replace(Span::new(start, start + to_offset(old)), name.to_owned());
        }
    }

    /// Replaces an element with the XML in `element`, keeping the indentation.
    pub fn replace_element(&mut self, place: ElementSpans, element: &str) {
        let text = match self.layout.indent(place.whole.start()) {
            Some(indent) => self.layout.reindent(element, indent),
            None => join_lines(element),
        };
        self.replace(place.whole, text);
    }

    /// Appends an element as the last child of `parent`.
    pub fn append(&mut self, parent: ElementSpans, element: String) {
        queue_insertion(&mut self.children, parent, element);
    }

    /// Inserts an element before `sibling`.
    pub fn insert_before(&mut self, sibling: ElementSpans, element: String) {
        queue_insertion(&mut self.siblings, sibling, element);
    }

    /// Moves an element before a sibling. Its text stays as it is.
    #[cfg(feature = "simulation")]
    pub(crate) fn move_before(&mut self, place: ElementSpans, sibling: ElementSpans) {
        let start = sibling.whole.start();
        let mut text = self.layout.slice(place.whole).to_owned();
        if let Some(indent) = self.layout.indent(start) {
            text.extend([self.layout.newline(), indent]);
        }
        self.replace(Span::new(start, start), text);
        self.remove(place);
    }

    /// Removes an element, and also its line if nothing else is on it.
    pub fn remove(&mut self, place: ElementSpans) {
        let span = place.whole;
        let start = match self.layout.indent(span.start()) {
            Some(indent) if self.is_line_end(span.end()) => {
                let line = span.start() as usize - indent.len();
                let before = self.layout.slice(Span::new(0, to_offset(line)));
                let before = before.strip_suffix('\n').unwrap_or(before);
                to_offset(before.strip_suffix('\r').unwrap_or(before).len())
            }
            _ => span.start(),
        };
        self.replace(Span::new(start, span.end()), String::new());
    }

    fn is_line_end(&self, at: u32) -> bool {
        let rest = self.layout.rest(at);
        rest.starts_with('\n') || rest.starts_with("\r\n")
    }

    /// Returns the edited text.
    ///
    /// # Errors
    ///
    /// Fails if two different edits change the same bytes, as when two resources get different values for a parameter of their template.
    pub fn apply(self) -> Result<String, OverlappingEdits> {
        if let Some(span) = self.conflict {
            return Err(OverlappingEdits { span });
        }
        let text = self.layout.rest(0);
        let edits = self.finish();
        for (one, next) in edits.iter().zip(edits.iter().skip(1)) {
            if next.span.start() < one.span.end() {
                return Err(OverlappingEdits { span: next.span });
            }
        }
        Ok(apply_edits(text, &edits))
    }

    /// Returns all edits, each once, sorted by position. They can overlap: [`apply`](Self::apply) checks that.
    pub fn finish(mut self) -> Vec<Edit> {
        for (parent, elements) in std::mem::take(&mut self.children) {
            let edit = self.append_edit(parent, &distinct(elements));
            self.changes.push(edit);
        }
        for (sibling, elements) in std::mem::take(&mut self.siblings) {
            let edit = self.insert_edit(sibling, &distinct(elements));
            self.changes.push(edit);
        }
        self.changes
            .stable_sort_by_key(|edit| (edit.span.start(), edit.span.end()));
        distinct(self.changes)
    }

    fn append_edit(&self, parent: ElementSpans, elements: &[String]) -> Edit {
        let whole = self.layout.slice(parent.whole);
        let at = |within: usize| to_offset(parent.whole.start() as usize + within);
        let parent_indent = self.layout.indent(parent.whole.start());
        if let Some(open) = whole.strip_suffix("/>") {
            let open = open.trim_end();
            let end = format!("</{}>", self.layout.slice(parent.tag));
            let content = match parent_indent {
                Some(parent_indent) => format!(
                    "{}{}{parent_indent}",
                    self.format_indented(elements, parent_indent),
                    self.layout.newline()
                ),
                None => format_inline(elements),
            };
            return Edit {
                span: Span::new(at(open.len()), parent.whole.end()),
                text: format!(">{content}{end}"),
            };
        }

        let end = whole.rfind("</").unwrap_or(whole.len());
        let content = whole[..end].trim_end_matches([' ', '\t', '\r', '\n']);
        let gap = &whole[content.len()..end];
        let (position, text) = match (gap.rfind('\n'), parent_indent) {
            (Some(line), _) => (
                content.len(),
                self.format_indented(elements, &gap[line + 1..]),
            ),
            (None, Some(parent_indent)) if is_only_start_tag(content) => {
                let lines = self.format_indented(elements, parent_indent);
                (
                    end,
                    format!("{lines}{}{parent_indent}", self.layout.newline()),
                )
            }
            (None, _) => (end, format_inline(elements)),
        };
        Edit {
            span: Span::new(at(position), at(position)),
            text,
        }
    }

    fn insert_edit(&self, sibling: ElementSpans, elements: &[String]) -> Edit {
        let start = sibling.whole.start();
        let text = match self.layout.indent(start) {
            Some(indent) => {
                let line = |element: &String| {
                    let lines = self.layout.reindent(element, indent);
                    format!("{lines}{}{indent}", self.layout.newline())
                };
                elements.iter().map(line).collect()
            }
            None => format_inline(elements),
        };
        Edit {
            span: Span::new(start, start),
            text,
        }
    }

    /// Formats elements one level deeper than `indent`, each on a new line.
    fn format_indented(&self, elements: &[String], indent: &str) -> String {
        let indent = self.layout.deeper_indent(indent);
        let line = |element: &String| {
            let lines = self.layout.reindent(element, &indent);
            format!("{}{indent}{lines}", self.layout.newline())
        };
        elements.iter().map(line).collect()
    }
}

fn queue_insertion(
    at: &mut Vec<(ElementSpans, Vec<String>)>,
    place: ElementSpans,
    element: String,
) {
    match at.iter_mut().find(|(known, _)| known.whole == place.whole) {
        Some((_, elements)) => elements.push(element),
        None => at.push((place, vec![element])),
    }
}

fn format_inline(elements: &[String]) -> String {
    elements.iter().map(|element| join_lines(element)).collect()
}

/// Returns whether `content` is only a start tag, such as `<a b="1">`.
fn is_only_start_tag(content: &str) -> bool {
    let mut quote = None;
    let end = content.char_indices().find(|&(_, c)| match quote {
        None if c == '>' => true,
        None => {
            quote = Some(c).filter(|c| matches!(c, '"' | '\''));
            false
        }
        Some(open) => {
            if c == open {
                quote = None;
            }
            false
        }
    });
    end.is_some_and(|(at, _)| at + 1 == content.len())
}

pub(crate) fn escape_value(value: &str, quote: char) -> String {
    let mut text = String::with_capacity(value.len());
    for c in value.chars() {
        match c {
            '&' => text.push_str("&amp;"),
            '<' => text.push_str("&lt;"),
            '"' if quote == '"' => text.push_str("&quot;"),
            '\'' if quote == '\'' => text.push_str("&apos;"),
            // An XML parser would normalize these to spaces if they were not escaped.
            '\t' => text.push_str("&#9;"),
            '\n' => text.push_str("&#10;"),
            '\r' => text.push_str("&#13;"),
            c => text.push(c),
        }
    }
    text
}

fn to_offset(at: usize) -> u32 {
    u32::try_from(at).unwrap_or(u32::MAX - 1)
}
