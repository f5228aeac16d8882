//! From what is wrong to a copy in which it is undone.

use std::collections::BTreeSet;
use std::mem::discriminant;

use crate::text::{SourceFile, Span, SyntaxError};
use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::copy::{self, Copy};
use crate::xml::recovery::findings::Findings;
use crate::xml::recovery::{document, unescape};
use crate::xml::root::is_page;
use crate::xml::{Document, Malformed};

/// A text that is not well-formed, on its way to one that is.
pub(super) struct Repair<'s> {
    source: &'s SourceFile,
    /// Each is a copy of the one before.
    pub(super) copies: Vec<Copy>,
    pub(super) flaws: Vec<SyntaxError>,
    /// Whether the last copy is well-formed, and says what the text was meant to say.
    pub(super) is_sure: bool,
}

impl<'s> Repair<'s> {
    /// `error` is why a parser refuses the text, if it does.
    pub(super) fn of(source: &'s SourceFile, error: Option<&Malformed>) -> Self {
        let mut repair = Self {
            source,
            copies: Vec::new(),
            flaws: Vec::new(),
            is_sure: true,
        };
        if let Some(error) = error.filter(|it| it.is_type_declaration())
            && !is_page(source.content())
        {
            repair.refuse(error);
            return repair;
        }
        for undo in [unescape::colours, unescape::escapes, unescape::prefixes] {
            let found = undo(repair.text().text());
            repair.take(found);
        }
        let found = document::read(repair.text().text());
        repair.take(found);
        if repair.is_sure
            && let Err(error) = Document::check(repair.text())
        {
            repair.refuse(&error);
        }
        repair.flaws.sort_by_key(|flaw| flaw.span);
        repair
    }

    /// The text as far as it is repaired.
    fn text(&self) -> &SourceFile {
        self.copies.last().map_or(self.source, Copy::source)
    }

    /// Keeps what a parser says of the last copy.
    fn refuse(&mut self, error: &Malformed) {
        let span = copy::original(&self.copies, error.span);
        self.is_sure = false;
        self.flaws.push(SyntaxError {
            message: error.explained_at(span, self.source).message,
            help: error.help().to_owned(),
            span,
        });
    }

    /// Keeps what was found in the last copy. What is wrong in several places is said once.
    fn take(&mut self, mut found: Findings) {
        let mut flaws: Vec<(Cause, Span, BTreeSet<u32>)> = Vec::new();
        for (cause, place) in found.causes {
            self.is_sure &= cause.is_harmless();
            let span = copy::original(&self.copies, Span::from_range(&place));
            let line = self.source.position(span.start()).line;
            let same =
                |(other, ..): &&mut (Cause, _, _)| discriminant(other) == discriminant(&cause);
            match flaws.iter_mut().find(same) {
                Some((_, first, lines)) => {
                    *first = span.min(*first);
                    lines.insert(line);
                }
                None => flaws.push((cause, span, BTreeSet::from([line]))),
            }
        }
        let flaws = flaws.into_iter().map(|(cause, span, lines)| SyntaxError {
            message: cause.message() + &others(&lines),
            help: cause.help().to_owned(),
            span,
        });
        self.flaws.extend(flaws);
        if !found.edits.is_empty() {
            found.edits.sort_by_key(|edit| edit.span);
            self.copies.push(Copy::new(self.text(), &found.edits));
        }
    }
}

/// The lines behind the first, for the end of a message.
fn others(lines: &BTreeSet<u32>) -> String {
    const SHOWN: usize = 4;
    let others: Vec<String> = lines.iter().skip(1).map(u32::to_string).collect();
    match &others[..] {
        [] => String::new(),
        [one] => format!(" (also in line {one})"),
        [first @ .., last] if others.len() <= SHOWN => {
            format!(" (also in lines {} and {last})", first.join(", "))
        }
        _ => {
            let (shown, more) = others.split_at(SHOWN - 1);
            format!(
                " (also in lines {} and {} more)",
                shown.join(", "),
                more.len()
            )
        }
    }
}
