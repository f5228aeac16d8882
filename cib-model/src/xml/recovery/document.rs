//! Where a configuration is in a text, and the way through it, tag by tag.

use std::ops::Range;

use crate::xml::BLANKS;
use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;
use crate::xml::recovery::reader::Reader;
use crate::xml::recovery::words::is_odd_blank;
use crate::xml::recovery::{quoted, tag};
use crate::xml::root::start_of_root;

/// Looks for all that has a known cause. What it does not know, it leaves to the parser.
pub(super) fn read(text: &str) -> Findings {
    let mut found = Findings::default();
    conflicts(text, &mut found);
    if !found.causes.is_empty() {
        return found;
    }
    let Some(root) = start_of_root(text) else {
        return found;
    };
    let start = start_of_document(text, root);
    let before = text[..start].trim_start_matches('\u{feff}');
    if !before.trim().is_empty() {
        found.mend(Cause::TextBefore, 0..start, "");
        shorten(&mut found, text);
    } else if !before.is_empty() && text[start..].starts_with(DECLARATION) {
        found.replace(&(0..start), "");
        found.note(Cause::LateDeclaration, start..start + DECLARATION.len());
    }
    let mut reader = Reader {
        text,
        at: start,
        start,
        open: Vec::new(),
        found,
    };
    if reader.read_element() == Some(()) {
        reader.read_behind();
    }
    reader.found
}

const DECLARATION: &str = "<?xml ";

/// Where the declaration and the comments before an element begin.
fn start_of_document(text: &str, root: usize) -> usize {
    let mut start = root;
    loop {
        let before = text[..start].trim_end_matches(BLANKS);
        let open = match before {
            _ if before.ends_with("?>") => before.rfind("<?"),
            _ if before.ends_with("-->") => before.rfind("<!--"),
            _ => None,
        };
        match open {
            Some(open) => start = open,
            None => return start,
        }
    }
}

/// The marks that git leaves where two versions of a file differ.
fn conflicts(text: &str, found: &mut Findings) {
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if line.starts_with("<<<<<<< ") {
            found.note(Cause::MergeConflict, at..at + line.trim_end().len());
        }
        at += line.len();
    }
}

/// Of a text around the document, one line is enough to point at.
fn shorten(found: &mut Findings, text: &str) {
    if let Some((_, place)) = found.causes.last_mut() {
        *place = first_line(text, place.clone());
    }
}

fn first_line(text: &str, place: Range<usize>) -> Range<usize> {
    let words = &text[place.clone()];
    let rest = words.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
    let start = place.end - rest.len();
    let line = rest.lines().next().unwrap_or_default().trim_end();
    start..start + line.len()
}

impl Reader<'_> {
    /// Up to the end of the first element. None where that cannot be found.
    fn read_element(&mut self) -> Option<()> {
        loop {
            let Some(next) = self.text[self.at..].find('<') else {
                return self.cut_off();
            };
            let content = self.at..self.at + next;
            quoted::escape(self.text, content, &mut self.found);
            self.at += next;
            if self.rest().starts_with("<!--") {
                self.comment()?;
            } else if self.rest().starts_with("<?") {
                self.instruction()?;
            } else if self.rest().starts_with("<![CDATA[") {
                self.skip("]]>")?;
            } else if self.rest().starts_with("</") {
                self.end_tag()?;
                if self.open.is_empty() {
                    return Some(());
                }
            } else {
                let start = self.at;
                match tag::read(self)? {
                    tag::End::Open => self.open.push(name(&self.text[start + 1..])),
                    tag::End::Empty if self.open.is_empty() => return Some(()),
                    tag::End::Empty => {}
                    tag::End::CutOff => return self.cut_off(),
                }
            }
        }
    }

    fn skip(&mut self, end: &str) -> Option<()> {
        match self.rest().find(end) {
            Some(found) => self.at += found + end.len(),
            None => return self.cut_off(),
        }
        Some(())
    }

    /// Only the end tag of the element that is open: which of two was forgotten, the parser asks.
    fn end_tag(&mut self) -> Option<()> {
        let name = name(&self.text[self.at + 2..]);
        if self.open.pop() != Some(name) {
            return None;
        }
        self.skip(">")
    }

    fn comment(&mut self) -> Option<()> {
        let start = self.at;
        let open = start..start + "<!--".len();
        let Some(length) = self.text[open.end..].find("-->") else {
            self.found.note(Cause::OpenComment, open);
            return None;
        };
        let words = open.end..open.end + length;
        self.at = words.end + "-->".len();
        let inside = &self.text[words.clone()];
        if let Some(inner) = inside.find("<!--") {
            let inner = words.start + inner;
            self.found
                .note(Cause::CommentInComment, inner..inner + "<!--".len());
            return None;
        }
        if let Some(first) = inside
            .find("--")
            .or_else(|| inside.ends_with('-').then(|| length - 1))
        {
            let first = words.start + first;
            let end = (first + 2).min(words.end);
            self.found.note(Cause::Hyphens, first..end);
            self.found.replace(&words, "");
        }
        Some(())
    }

    /// `<?xml ...?>` belongs to the start, and says nothing that a copy needs.
    fn instruction(&mut self) -> Option<()> {
        let start = self.at;
        self.skip("?>")?;
        let words = &self.text[start..self.at];
        if !words.starts_with(DECLARATION) {
            return Some(());
        }
        let odd = words
            .char_indices()
            .find(|(_, c)| quoted::is_quote(*c) || is_odd_blank(*c));
        if let Some((at, c)) = odd {
            let cause = if quoted::is_quote(c) {
                Cause::TypographicQuote(c)
            } else {
                Cause::OddBlank(c)
            };
            self.found
                .note(cause, start + at..start + at + c.len_utf8());
        } else if start > self.start {
            self.found
                .note(Cause::LateDeclaration, start..start + DECLARATION.len());
        } else {
            return Some(());
        }
        self.found.replace(&(start..self.at), "");
        Some(())
    }

    /// What is behind the first element.
    fn read_behind(&mut self) {
        loop {
            self.at += self.rest().len() - self.rest().trim_start_matches(BLANKS).len();
            let rest = self.rest();
            let is_more = if rest.starts_with("<!--") {
                self.comment()
            } else if rest.starts_with("<?") && !rest.starts_with(DECLARATION) {
                self.skip("?>")
            } else {
                break;
            };
            if is_more.is_none() {
                return;
            }
        }
        let behind = self.at..self.text.len();
        if behind.is_empty() {
            return;
        }
        self.found.replace(&behind, "");
        let first = first_line(self.text, behind);
        // A web page has tags around the document.
        let is_in_page = self.text[..self.start].contains('<');
        if self.rest().starts_with("</") && !is_in_page {
            self.found.note(Cause::TooManyEndTags, first);
        } else if let Some(root) = start_of_root(self.rest()) {
            let start = self.at + start_of_document(self.rest(), root);
            let next = first_line(self.text, start..self.text.len());
            self.found.note(Cause::SecondDocument, next);
        } else {
            self.found.note(Cause::TextBehind, first);
        }
    }
}

/// The name at the start of a text.
fn name(text: &str) -> &str {
    let ends = |c: char| c.is_whitespace() || is_odd_blank(c) || matches!(c, '/' | '>' | '<');
    &text[..text.find(ends).unwrap_or(text.len())]
}
