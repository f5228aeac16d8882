//! Builds a tree of lines from their indentation.

use super::lines::Line;
use super::split::{trimmed, trimmed_from};
use crate::readers::draft::SpannedText;

/// A line of pcs output with the lines that are indented below it.
#[derive(Debug)]
pub(in crate::readers::pcs) struct Entry {
    pub(in crate::readers::pcs) text: SpannedText,
    pub(in crate::readers::pcs) children: Vec<Self>,
}

impl Entry {
    /// Splits the line at its first colon into a label and the rest, as in `Meta Attributes: ip-meta`.
    pub(in crate::readers::pcs) fn split_label(&self) -> Option<(&str, SpannedText)> {
        let text = self.text.text();
        let colon = text.match_indices(':').find(|(at, _)| {
            let next = text[at + 1..].chars().next();
            next.is_none_or(|c| c == ' ')
        });
        let (at, _) = colon?;
        Some((&text[..at], trimmed_from(&self.text, at + 1)))
    }

    /// Returns the label before the first colon, whose span is used for findings about the whole entry.
    pub(in crate::readers::pcs) fn keyword(&self) -> SpannedText {
        let length = self.split_label().map(|(name, _)| name.len());
        self.text.slice(0..length.unwrap_or(self.text.text().len()))
    }

    /// Returns the first child entry with this label.
    pub(in crate::readers::pcs) fn child(&self, name: &str) -> Option<&Self> {
        let mut children = self.children.iter();
        children.find(|entry| entry.split_label().is_some_and(|(known, _)| known == name))
    }

    /// Returns this entry and all its descendants, in breadth-first order.
    pub(in crate::readers::pcs) fn walk(&self) -> Vec<&Self> {
        let mut all = vec![self];
        let mut at = 0;
        while let Some(entry) = all.get(at) {
            all.extend(entry.children.iter());
            at += 1;
        }
        all
    }
}

/// The maximum nesting depth. Real pcs output is never this deep.
const MAX_DEPTH: usize = 40;

/// Builds a tree of entries from the indentation of lines.
pub(in crate::readers::pcs) fn build_tree(lines: Vec<Line>) -> Vec<Entry> {
    // The stack of open entries with their indentation, outermost first.
    let mut open: Vec<(usize, Entry)> = Vec::new();
    let mut done = Vec::new();
    for line in lines {
        let deepest = open
            .get(MAX_DEPTH)
            .map_or(line.indent, |(indent, _)| *indent);
        close_entries(&mut open, &mut done, line.indent.min(deepest));
        let text = trimmed(&line.text);
        let children = Vec::new();
        open.push((line.indent, Entry { text, children }));
    }
    close_entries(&mut open, &mut done, 0);
    done
}

/// Closes the open entries that are indented by `indent` or more, and attaches them to their parents.
fn close_entries(open: &mut Vec<(usize, Entry)>, done: &mut Vec<Entry>, indent: usize) {
    while open.last().is_some_and(|(known, _)| *known >= indent) {
        let Some((_, entry)) = open.pop() else { return };
        match open.last_mut() {
            Some((_, parent)) => parent.children.push(entry),
            None => done.push(entry),
        }
    }
}
