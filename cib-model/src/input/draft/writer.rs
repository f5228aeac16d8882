//! Elements to XML, with the way back from every place in it.

use std::collections::{HashMap, HashSet};

use super::element::{Attribute, Child, Element};
use super::spanned_text::Phrase;
use crate::text::Span;
use crate::value::{is_ncname_character, is_ncname_start};

/// The text of a translation, and where it comes from.
#[derive(Debug, Default)]
pub(crate) struct Written {
    pub(crate) text: String,
    pub(crate) places: Places,
}

/// Where the pieces of the translation are in the original.
#[derive(Debug, Default)]
pub(crate) struct Places(Vec<Piece>);

/// Some bytes of the translation, up to the next piece.
#[derive(Debug, Clone, Copy)]
struct Piece {
    here: u32,
    origin: Origin,
}

#[derive(Debug, Clone, Copy)]
enum Origin {
    /// Only XML has it: brackets, quotes, blanks.
    Markup,
    /// The original does not have what is said here.
    Nowhere,
    /// The same bytes, from there on.
    Same(Span),
    /// All bytes stand for all bytes.
    Instead(Span),
}

/// Writes an element with all that is in it.
pub(crate) fn write(root: &Element) -> Written {
    let mut writer = Writer::default();
    writer.take_ids(root);
    writer.element(root, 0);
    writer.out
}

#[derive(Default)]
struct Writer {
    out: Written,
    ids: HashSet<String>,
    /// The next number for each id that was taken.
    numbers: HashMap<String, usize>,
}

impl Writer {
    /// Ids that the original gives are never given to another element.
    fn take_ids(&mut self, element: &Element) {
        let id = element.value("id").map(|id| id.text().to_owned());
        self.ids.extend(id);
        for child in &element.children {
            match child {
                Child::Element(child) => self.take_ids(child),
                Child::Xml(xml) => self.ids.extend(ids_in(xml.text())),
            }
        }
    }

    fn element(&mut self, element: &Element, depth: usize) {
        self.line(depth);
        self.markup("<");
        self.piece(element.tag, Origin::of(element.place, false));
        if let Some(wanted) = &element.wanted_id
            && element.value("id").is_none()
        {
            let id = Phrase::instead(self.free_id(wanted), element.place);
            self.attribute("id", element.place, &id);
        }
        for Attribute {
            name,
            name_place,
            value,
        } in &element.attributes
        {
            self.attribute(name, *name_place, value);
        }
        if element.children.is_empty() {
            return self.markup("/>");
        }
        self.markup(">");
        for child in &element.children {
            match child {
                Child::Element(child) => self.element(child, depth + 1),
                Child::Xml(xml) => {
                    self.line(depth + 1);
                    self.phrase(xml, |_| None);
                }
            }
        }
        self.line(depth);
        self.markup(&format!("</{}>", element.tag));
    }

    fn line(&mut self, depth: usize) {
        if !self.out.text.is_empty() {
            self.markup(&format!("\n{}", "  ".repeat(depth)));
        }
    }

    fn attribute(&mut self, name: &str, place: Span, value: &Phrase) {
        self.markup(" ");
        self.piece(name, Origin::of(place, false));
        self.markup("=\"");
        self.phrase(value, escape);
        self.markup("\"");
    }

    fn phrase(&mut self, phrase: &Phrase, escape: fn(char) -> Option<&'static str>) {
        for part in phrase.parts() {
            let mut done = 0;
            let escaped = part.text.char_indices();
            for (at, c, with) in escaped.filter_map(|(at, c)| Some((at, c, escape(c)?))) {
                let behind = at + c.len_utf8();
                let within = |from, to| {
                    if part.is_same {
                        part.place.part(&(from..to))
                    } else {
                        part.place
                    }
                };
                self.piece(
                    &part.text[done..at],
                    Origin::of(within(done, at), part.is_same),
                );
                self.piece(with, Origin::of(within(at, behind), false));
                done = behind;
            }
            let rest = if part.is_same {
                part.place.part(&(done..part.text.len()))
            } else {
                part.place
            };
            self.piece(&part.text[done..], Origin::of(rest, part.is_same));
        }
    }

    fn markup(&mut self, text: &str) {
        self.piece(text, Origin::Markup);
    }

    fn piece(&mut self, text: &str, origin: Origin) {
        if text.is_empty() {
            return;
        }
        let here = u32::try_from(self.out.text.len()).unwrap_or(u32::MAX);
        self.out.places.0.push(Piece { here, origin });
        self.out.text.push_str(text);
    }

    /// The wanted id, made of characters that an id may have, or that with the first number that is free.
    fn free_id(&mut self, wanted: &str) -> String {
        let sound = |c: char| if is_ncname_character(c) { c } else { '.' };
        let mut id: String = wanted.chars().map(sound).collect();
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

/// The ids in a piece of XML, without a parser: one too many does no harm.
fn ids_in(xml: &str) -> impl Iterator<Item = String> {
    let pieces = xml.split(" id=").skip(1);
    pieces.filter_map(|piece| {
        let quote = piece.chars().next()?;
        let value = piece.get(1..)?.split(quote).next()?;
        Some(value.to_owned())
    })
}

/// What stands for a character that cannot stand in a value as it is.
fn escape(c: char) -> Option<&'static str> {
    Some(match c {
        '&' => "&amp;",
        '<' => "&lt;",
        '>' => "&gt;",
        '"' => "&quot;",
        '\t' => "&#9;",
        '\n' => "&#10;",
        '\r' => "&#13;",
        // XML has no way to write these.
        '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => "\u{fffd}",
        _ => return None,
    })
}

impl Origin {
    fn of(place: Span, is_same: bool) -> Self {
        match (place.is_none(), is_same) {
            (true, _) => Self::Nowhere,
            (false, true) => Self::Same(place),
            (false, false) => Self::Instead(place),
        }
    }
}

impl Places {
    /// Where a place of the translation is in the original; nothing where the original does not have it.
    pub(crate) fn original(&self, place: Span) -> Option<Span> {
        let first = self.at(place.start());
        let last = self.at(place.end().saturating_sub(1)).max(first);
        let mut said = (first..=last).filter_map(|at| self.original_of(at, place));
        // An empty value is nowhere but behind its name.
        let start = said.next().or_else(|| {
            let before = (0..first).rev();
            let mut before =
                before.filter_map(|at| self.original_of(at, Span::new(0, u32::MAX - 1)));
            before.find(|it| it.is_none() || !it.is_empty())
        });
        let start = start.filter(|start| !start.is_none())?;
        let end = said.rfind(|it| !it.is_none()).unwrap_or(start);
        // What is in one element here may be in several places there.
        let is_in_order = start.end() <= end.end();
        Some(if is_in_order {
            Span::new(start.start(), end.end())
        } else {
            start
        })
    }

    /// The piece that has this byte.
    fn at(&self, byte: u32) -> usize {
        let behind = self.0.partition_point(|piece| piece.here <= byte);
        behind.saturating_sub(1)
    }

    /// Where that of a piece is which is in `place`; [`Span::NONE`] for what is nowhere, and nothing for markup.
    fn original_of(&self, piece: usize, place: Span) -> Option<Span> {
        let Piece { here, origin } = *self.0.get(piece)?;
        match origin {
            Origin::Markup => None,
            Origin::Nowhere => Some(Span::NONE),
            Origin::Instead(there) => Some(there),
            Origin::Same(there) => {
                let within = |at: u32| at.saturating_sub(here) as usize;
                Some(there.part(&(within(place.start())..within(place.end()))))
            }
        }
    }
}
