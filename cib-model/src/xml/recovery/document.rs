//! Locates the configuration in a text, and scans it tag by tag for known mistakes.

use std::ops::Range;

use crate::text::spaces::is_special_space;
use crate::xml::XML_WHITESPACE;
use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::findings::Findings;
use crate::xml::recovery::reader::Reader;
use crate::xml::recovery::{quoted, tag};
use crate::xml::root::start_of_root;

/// Scans a document for mistakes with a known cause. Other errors are left to the XML parser.
pub(super) fn read(text: &str) -> Findings {
    let mut found = Findings::default();
    find_merge_conflicts(text, &mut found);
    if !found.causes.is_empty() {
        return found;
    }
    let Some(root) = start_of_root(text) else {
        return found;
    };

    let start = start_of_document(text, root);
    let before = text[..start].trim_start_matches('\u{feff}');
    if !before.trim().is_empty() {
        found.report_and_replace(Cause::TextBefore, 0..start, "");
        narrow_to_first_line(&mut found, text);
    } else if !before.is_empty() && text[start..].starts_with(DECLARATION) {
        found.replace(&(0..start), "");
        found.report(Cause::LateDeclaration, start..start + DECLARATION.len());
    }
    let mut reader = Reader {
        text,
        at: start,
        start,
        open: Vec::new(),
        found,
    };
    if reader.read_root_element() == Some(()) {
        reader.read_after_root();
    }
    reader.found
}

const DECLARATION: &str = "<?xml ";

/// Returns the start of the XML declaration and comments that precede the root element at `root`.
fn start_of_document(text: &str, root: usize) -> usize {
    let mut start = root;
    loop {
        let before = text[..start].trim_end_matches(XML_WHITESPACE);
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

/// Reports git's merge conflict markers.
fn find_merge_conflicts(text: &str, found: &mut Findings) {
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        if line.starts_with("<<<<<<< ") {
            found.report(Cause::MergeConflict, at..at + line.trim_end().len());
        }
        at += line.len();
    }
}

/// Narrows the last finding to its first line, which is enough to point at text around the document.
fn narrow_to_first_line(found: &mut Findings, text: &str) {
    if let Some((_, range)) = found.causes.last_mut() {
        *range = first_line(text, range.clone());
    }
}

fn first_line(text: &str, range: Range<usize>) -> Range<usize> {
    let words = &text[range.clone()];
    let rest = words.trim_start_matches(|c: char| c.is_whitespace() || c == '\u{feff}');
    let start = range.end - rest.len();
    let line = rest.lines().next().unwrap_or_default().trim_end();
    start..start + line.len()
}

impl Reader<'_> {
    /// Scans to the end of the root element. Returns `None` if the end cannot be found.
    fn read_root_element(&mut self) -> Option<()> {
        loop {
            let Some(next) = self.text[self.at..].find('<') else {
                return self.report_truncated();
            };

            let content = self.at..self.at + next;
            quoted::escape(self.text, content, &mut self.found);
            self.at += next;
            if self.rest().starts_with("<!--") {
                self.read_comment()?;
            } else if self.rest().starts_with("<?") {
                self.read_processing_instruction()?;
            } else if self.rest().starts_with("<![CDATA[") {
                self.skip_past("]]>")?;
            } else if self.rest().starts_with("</") {
                self.read_end_tag()?;
                if self.open.is_empty() {
                    return Some(());
                }
            } else {
                let start = self.at;
                match tag::read(self)? {
                    tag::TagEnd::Open => self.open.push(leading_name(&self.text[start + 1..])),
                    tag::TagEnd::Empty if self.open.is_empty() => return Some(()),
                    tag::TagEnd::Empty => {}
                    tag::TagEnd::Truncated => return self.report_truncated(),
                }
            }
        }
    }

    fn skip_past(&mut self, end: &str) -> Option<()> {
        match self.rest().find(end) {
            Some(found) => self.at += found + end.len(),
            None => return self.report_truncated(),
        }
        Some(())
    }

    /// Scans an end tag. Returns `None` if it does not match the open element, which the XML parser then reports.
    fn read_end_tag(&mut self) -> Option<()> {
        let name = leading_name(&self.text[self.at + 2..]);
        if self.open.pop() != Some(name) {
            return None;
        }
        self.skip_past(">")
    }

    fn read_comment(&mut self) -> Option<()> {
        let start = self.at;
        let open = start..start + "<!--".len();
        let Some(length) = self.text[open.end..].find("-->") else {
            self.found.report(Cause::UnclosedComment, open);
            return None;
        };

        let words = open.end..open.end + length;
        self.at = words.end + "-->".len();
        let inside = &self.text[words.clone()];
        if let Some(inner) = inside.find("<!--") {
            let inner = words.start + inner;
            self.found
                .report(Cause::CommentInComment, inner..inner + "<!--".len());
            return None;
        }

        if let Some(first) = inside
            .find("--")
            .or_else(|| inside.ends_with('-').then(|| length - 1))
        {
            let first = words.start + first;
            let end = (first + 2).min(words.end);
            self.found.report(Cause::Hyphens, first..end);
            self.found.replace(&words, "");
        }
        Some(())
    }

    /// Scans a processing instruction. A late or malformed `<?xml ...?>` is reported and removed, since the copy does
    /// not need it.
    fn read_processing_instruction(&mut self) -> Option<()> {
        let start = self.at;
        self.skip_past("?>")?;
        let words = &self.text[start..self.at];
        if !words.starts_with(DECLARATION) {
            return Some(());
        }

        let odd = words
            .char_indices()
            .find(|(_, c)| quoted::is_typographic_quote(*c) || is_special_space(*c));
        if let Some((at, c)) = odd {
            let cause = if quoted::is_typographic_quote(c) {
                Cause::TypographicQuote(c)
            } else {
                Cause::SpecialSpace(c)
            };
            self.found
                .report(cause, start + at..start + at + c.len_utf8());
        } else if start > self.start {
            self.found
                .report(Cause::LateDeclaration, start..start + DECLARATION.len());
        } else {
            return Some(());
        }
        self.found.replace(&(start..self.at), "");
        Some(())
    }

    /// Scans the text after the root element.
    fn read_after_root(&mut self) {
        loop {
            self.at += self.rest().len() - self.rest().trim_start_matches(XML_WHITESPACE).len();
            let rest = self.rest();
            let is_more = if rest.starts_with("<!--") {
                self.read_comment()
            } else if rest.starts_with("<?") && !rest.starts_with(DECLARATION) {
                self.skip_past("?>")
            } else {
                break;
            };
            if is_more.is_none() {
                return;
            }
        }

        let after = self.at..self.text.len();
        if after.is_empty() {
            return;
        }

        self.found.replace(&after, "");
        let first = first_line(self.text, after);
        // In a web page, other tags surround the document.
        let is_in_page = self.text[..self.start].contains('<');
        if self.rest().starts_with("</") && !is_in_page {
            self.found.report(Cause::TooManyEndTags, first);
        } else if let Some(root) = start_of_root(self.rest()) {
            let start = self.at + start_of_document(self.rest(), root);
            let next = first_line(self.text, start..self.text.len());
            self.found.report(Cause::SecondDocument, next);
        } else {
            self.found.report(Cause::TextAfter, first);
        }
    }
}

/// Returns the element name at the start of `text`.
fn leading_name(text: &str) -> &str {
    let ends = |c: char| c.is_whitespace() || is_special_space(c) || matches!(c, '/' | '>' | '<');
    &text[..text.find(ends).unwrap_or(text.len())]
}
