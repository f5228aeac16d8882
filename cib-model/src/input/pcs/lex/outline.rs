//! Lines with what is indented below them.

use super::lines::Line;
use super::split::{behind, trimmed};
use crate::input::draft::Phrase;

/// A line with the lines below it.
#[derive(Debug)]
pub(in crate::input::pcs) struct Entry {
    pub(in crate::input::pcs) text: Phrase,
    pub(in crate::input::pcs) below: Vec<Self>,
}

impl Entry {
    /// What is before the first colon, and what is behind it: `Meta Attributes: ip-meta`.
    pub(in crate::input::pcs) fn named(&self) -> Option<(&str, Phrase)> {
        let text = self.text.text();
        let colon = text.match_indices(':').find(|(at, _)| {
            let next = text[at + 1..].chars().next();
            next.is_none_or(|c| c == ' ')
        });
        let (at, _) = colon?;
        Some((&text[..at], behind(&self.text, at + 1)))
    }

    /// The word before the first colon, where findings about the whole entry point.
    pub(in crate::input::pcs) fn keyword(&self) -> Phrase {
        let length = self.named().map(|(name, _)| name.len());
        self.text.part(0..length.unwrap_or(self.text.text().len()))
    }

    /// What is below an entry of that name.
    pub(in crate::input::pcs) fn part(&self, name: &str) -> Option<&Self> {
        let mut below = self.below.iter();
        below.find(|entry| entry.named().is_some_and(|(known, _)| known == name))
    }

    /// The entry itself and all below it.
    pub(in crate::input::pcs) fn walk(&self) -> Vec<&Self> {
        let mut all = vec![self];
        let mut at = 0;
        while let Some(entry) = all.get(at) {
            all.extend(entry.below.iter());
            at += 1;
        }
        all
    }
}

/// Nothing that pcs prints is deeper than this.
const DEEPEST: usize = 40;

/// Arranges lines by their indentation.
pub(in crate::input::pcs) fn of(lines: Vec<Line>) -> Vec<Entry> {
    // The entries that are still open, from the outermost on.
    let mut open: Vec<(usize, Entry)> = Vec::new();
    let mut done = Vec::new();
    for line in lines {
        let deepest = open.get(DEEPEST).map_or(line.indent, |(indent, _)| *indent);
        close(&mut open, &mut done, line.indent.min(deepest));
        let text = trimmed(&line.text);
        let below = Vec::new();
        open.push((line.indent, Entry { text, below }));
    }
    close(&mut open, &mut done, 0);
    done
}

/// Ends the entries that are indented by `indent` or more.
fn close(open: &mut Vec<(usize, Entry)>, done: &mut Vec<Entry>, indent: usize) {
    while open.last().is_some_and(|(known, _)| *known >= indent) {
        let Some((_, entry)) = open.pop() else { return };
        match open.last_mut() {
            Some((_, parent)) => parent.below.push(entry),
            None => done.push(entry),
        }
    }
}
