//! Runs the recovery passes and applies their corrections to copies of the text.

use std::collections::BTreeSet;
use std::mem::discriminant;

use crate::text::sort::StableSort as _;
use crate::text::{SourceFile, Span, SyntaxError};
use crate::xml::recovery::cause::Cause;
use crate::xml::recovery::copy::{self, EditedCopy};
use crate::xml::recovery::findings::Findings;
use crate::xml::recovery::{document, unescape};
use crate::xml::root::is_page;
use crate::xml::{Document, RawXmlError};

/// The state of repairing a malformed text.
pub(super) struct Repair<'s> {
    source: &'s SourceFile,
    /// Successive corrected copies, each made from its predecessor.
    pub(super) copies: Vec<EditedCopy>,
    pub(super) flaws: Vec<SyntaxError>,
    /// Whether the last copy is well-formed and certain to have the intended meaning.
    pub(super) is_reliable: bool,
}

impl<'s> Repair<'s> {
    /// Runs all repair passes. `error` is the parser's error for `source`, if there was one.
    pub(super) fn run(source: &'s SourceFile, error: Option<&RawXmlError>) -> Self {
        let mut repair = Self {
            source,
            copies: Vec::new(),
            flaws: Vec::new(),
            is_reliable: true,
        };
        if let Some(error) = error.filter(|it| it.is_type_declaration())
            && !is_page(source.content())
        {
            repair.record_parser_error(error);
            return repair;
        }

        for undo in [
            unescape::strip_color_codes,
            unescape::unescape_html,
            unescape::strip_line_prefixes,
        ] {
            let found = undo(repair.text().text());
            repair.apply_findings(found);
        }

        let found = document::read(repair.text().text());
        repair.apply_findings(found);
        if repair.is_reliable
            && let Err(error) = Document::check(repair.text())
        {
            repair.record_parser_error(&error);
        }
        repair.flaws.stable_sort_by_key(|flaw| flaw.span);
        repair
    }

    /// Returns the latest corrected copy, or the original if there is none.
    fn text(&self) -> &SourceFile {
        self.copies
            .last()
            .map_or(self.source, EditedCopy::edited_file)
    }

    /// Records a parser error in the latest copy, and marks the repair as failed.
    fn record_parser_error(&mut self, error: &RawXmlError) {
        let span = copy::original_span(&self.copies, error.span);
        self.is_reliable = false;
        self.flaws.push(SyntaxError::new(
            span,
            error.explained_at(span, self.source).message,
            error.help(),
        ));
    }

    /// Records the findings of a pass and applies its edits. Mistakes with the same cause are reported once.
    fn apply_findings(&mut self, mut found: Findings) {
        let mut flaws: Vec<(Cause, Span, BTreeSet<u32>)> = Vec::new();
        for (cause, range) in found.causes {
            self.is_reliable &= cause.is_unambiguous();
            let span = copy::original_span(&self.copies, Span::from_range(&range));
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

        let flaws = flaws.into_iter().map(|(cause, span, lines)| {
            SyntaxError::new(
                span,
                cause.message() + &other_lines_suffix(&lines),
                cause.help(),
            )
        });
        self.flaws.extend(flaws);
        if !found.edits.is_empty() {
            found.edits.stable_sort_by_key(|edit| edit.span);
            self.copies.push(EditedCopy::new(self.text(), &found.edits));
        }
    }
}

/// Formats all lines but the first as a message suffix, such as " (also in line 7)".
fn other_lines_suffix(lines: &BTreeSet<u32>) -> String {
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
