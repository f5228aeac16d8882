//! Writes elements as XML, and builds a source map from the XML back to the original text.

use super::element::{Attribute, Child, Element};
use super::spanned_text::SpannedText;
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};
use crate::value::{is_ncname_character, is_ncname_start};

/// The generated XML and its source map.
#[derive(Debug, Default)]
pub(crate) struct GeneratedXml {
    pub(crate) text: String,
    pub(crate) source_map: SourceMap,
}

/// Maps spans in the generated XML to spans in the original text.
#[derive(Debug, Default)]
pub(crate) struct SourceMap(Vec<Piece>);

/// A run of bytes in the generated XML, which ends where the next piece starts.
#[derive(Debug, Clone, Copy)]
struct Piece {
    offset: u32,
    origin: Origin,
}

#[derive(Debug, Clone, Copy)]
enum Origin {
    /// XML syntax that has no counterpart in the source: brackets, quotes and whitespace.
    Markup,
    /// Content that does not appear in the source.
    Synthetic,
    /// Text copied from this span, so that offsets map one to one.
    Verbatim(Span),
    /// Rewritten text. Every position in it maps to this whole span of the source.
    Replaced(Span),
}

/// Writes an element and its descendants as XML.
pub(crate) fn write(root: &Element) -> GeneratedXml {
    let mut writer = Writer::default();
    writer.reserve_ids(root);
    writer.write_element(root, 0);
    writer.out
}

/// Turns the default ids of an element and its descendants into the unique ids that [`write`] would generate.
pub(crate) fn assign_ids(root: &mut Element) {
    let mut writer = Writer::default();
    writer.reserve_ids(root);
    writer.assign_ids(root);
}

#[derive(Default)]
struct Writer {
    out: GeneratedXml,
    ids: HashSet<String>,
    /// The next numeric suffix to try for each id that is already taken.
    numbers: HashMap<String, usize>,
}

impl Writer {
    /// Reserves the explicit ids of an element and its descendants, so that generated ids cannot collide with them.
    fn reserve_ids(&mut self, element: &Element) {
        let id = element.value("id").map(|id| id.text().to_owned());
        self.ids.extend(id);
        for child in &element.children {
            match child {
                Child::Element(child) => self.reserve_ids(child),
                Child::Xml(xml) => self.ids.extend(ids_in(xml.text())),
            }
        }
    }

    fn assign_ids(&mut self, element: &mut Element) {
        if let Some(wanted) = element.default_id.take()
            && element.value("id").is_none()
        {
            let id = SpannedText::replaced(self.unique_id(&wanted), element.span);
            element.set("id", element.span, id);
            element.attributes.rotate_right(1);
        }
        element.elements_mut().for_each(|it| self.assign_ids(it));
    }

    fn write_element(&mut self, element: &Element, depth: usize) {
        self.start_line(depth);
        self.write_markup("<");
        self.write_piece(element.tag, Origin::new(element.span, false));
        if let Some(wanted) = &element.default_id
            && element.value("id").is_none()
        {
            let id = SpannedText::replaced(self.unique_id(wanted), element.span);
            self.write_attribute("id", element.span, &id);
        }

        for Attribute {
            name,
            name_span,
            value,
        } in &element.attributes
        {
            self.write_attribute(name, *name_span, value);
        }

        if element.children.is_empty() {
            return self.write_markup("/>");
        }

        self.write_markup(">");
        for child in &element.children {
            match child {
                Child::Element(child) => self.write_element(child, depth + 1),
                Child::Xml(xml) => {
                    self.start_line(depth + 1);
                    self.write_text(xml, |_| None);
                }
            }
        }

        self.start_line(depth);
        self.write_markup(&format!("</{}>", element.tag));
    }

    fn start_line(&mut self, depth: usize) {
        if !self.out.text.is_empty() {
            self.write_markup("\n");
            self.out.text.extend(std::iter::repeat_n("  ", depth));
        }
    }

    fn write_attribute(&mut self, name: &str, span: Span, value: &SpannedText) {
        self.write_markup(" ");
        self.write_piece(name, Origin::new(span, false));
        self.write_markup("=\"");
        self.write_text(value, escape);
        self.write_markup("\"");
    }

    fn write_text(&mut self, text: &SpannedText, escape: fn(char) -> Option<&'static str>) {
        for part in text.parts() {
            let mut done = 0;
            let escaped = part.text.char_indices();
            for (at, c, with) in escaped.filter_map(|(at, c)| Some((at, c, escape(c)?))) {
                let after = at + c.len_utf8();
                let within = |from, to| {
                    if part.is_verbatim {
                        part.span.part(&(from..to))
                    } else {
                        part.span
                    }
                };
                self.write_piece(
                    &part.text[done..at],
                    Origin::new(within(done, at), part.is_verbatim),
                );
                self.write_piece(with, Origin::new(within(at, after), false));
                done = after;
            }

            let rest = if part.is_verbatim {
                part.span.part(&(done..part.text.len()))
            } else {
                part.span
            };
            self.write_piece(&part.text[done..], Origin::new(rest, part.is_verbatim));
        }
    }

    fn write_markup(&mut self, text: &str) {
        self.write_piece(text, Origin::Markup);
    }

    fn write_piece(&mut self, text: &str, origin: Origin) {
        if text.is_empty() {
            return;
        }
        let offset = u32::try_from(self.out.text.len()).unwrap_or(u32::MAX);
        self.out.source_map.0.push(Piece { offset, origin });
        self.out.text.push_str(text);
    }

    /// Returns a unique id based on `wanted`: replaces invalid characters, and appends a number if the id is taken.
    fn unique_id(&mut self, wanted: &str) -> String {
        let sanitize = |c: char| if is_ncname_character(c) { c } else { '.' };
        let mut id: String = wanted.chars().map(sanitize).collect();
        if !id.starts_with(is_ncname_start) {
            id.insert_str(0, "num-");
        }
        if self.ids.insert(id.clone()) {
            return id;
        }
        let next = self.numbers.entry(id.clone()).or_default();
        loop {
            let free = format!("{id}-{next}");
            *next += 1;
            if self.ids.insert(free.clone()) {
                return free;
            }
        }
    }
}

/// Returns the ids in raw XML without parsing it. A false match is harmless, because it only reserves an id.
pub(crate) fn ids_in(xml: &str) -> impl Iterator<Item = String> {
    let pieces = xml.split(" id=").skip(1);
    pieces.filter_map(|piece| {
        let quote = piece.chars().next()?;
        let value = piece.get(1..)?.split(quote).next()?;
        Some(value.to_owned())
    })
}

/// Returns the escape sequence for a character that an attribute value cannot contain literally.
fn escape(c: char) -> Option<&'static str> {
    Some(match c {
        '&' => "&amp;",
        '<' => "&lt;",
        '>' => "&gt;",
        '"' => "&quot;",
        '\t' => "&#9;",
        '\n' => "&#10;",
        '\r' => "&#13;",
        // XML cannot represent these characters, even as references.
        '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => "\u{fffd}",
        _ => return None,
    })
}

impl Origin {
    fn new(span: Span, is_verbatim: bool) -> Self {
        match (span.is_none(), is_verbatim) {
            (true, _) => Self::Synthetic,
            (false, true) => Self::Verbatim(span),
            (false, false) => Self::Replaced(span),
        }
    }
}

impl SourceMap {
    /// Maps a span of the generated XML to the original text. Returns `None` if it has no location there.
    pub(crate) fn original(&self, span: Span) -> Option<Span> {
        let first = self.piece_index(span.start());
        let last = self.piece_index(span.end().saturating_sub(1)).max(first);
        let mut spans = (first..=last).filter_map(|at| self.map_piece(at, span));
        // An empty value has no bytes of its own, so use the span of its name.
        let start = spans.next().or_else(|| {
            let mut before = (0..first)
                .rev()
                .filter_map(|at| self.map_piece(at, Span::new(0, u32::MAX - 1)));
            before.find(|it| it.is_none() || !it.is_empty())
        });
        let start = start.filter(|start| !start.is_none())?;
        let end = spans.rfind(|it| !it.is_none()).unwrap_or(start);
        // The parts of one element can be in a different order in the original text.
        let is_in_order = start.end() <= end.end();
        Some(if is_in_order {
            Span::new(start.start(), end.end())
        } else {
            start
        })
    }

    /// Returns the index of the piece that contains this byte.
    fn piece_index(&self, byte: u32) -> usize {
        let after = self.0.partition_point(|piece| piece.offset <= byte);
        after.saturating_sub(1)
    }

    /// Maps the part of a piece that overlaps `span`. Returns `None` for markup, and [`Span::NONE`] for content without
    /// a source.
    fn map_piece(&self, piece: usize, span: Span) -> Option<Span> {
        let Piece { offset, origin } = *self.0.get(piece)?;
        match origin {
            Origin::Markup => None,
            Origin::Synthetic => Some(Span::NONE),
            Origin::Replaced(source) => Some(source),
            Origin::Verbatim(source) => {
                let within = |at: u32| at.saturating_sub(offset) as usize;
                Some(source.part(&(within(span.start())..within(span.end()))))
            }
        }
    }
}
