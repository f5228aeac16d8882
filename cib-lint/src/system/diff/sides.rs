//! Masks the secrets on both sides of a diff. A value that is hidden on one side is hidden on the other: it stays a
//! secret when its parameter is renamed.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

use cib_model::SourceFile;
use cib_model::secrets::masked_text;
use similar::DiffOp;

use super::lines;
use crate::text::mask::MaskedText;

/// The minimum length at which a secret is recognized without its context.
const MIN_UNIQUE_LENGTH: usize = 4;

/// One side of the diff, split into lines.
struct DiffSide<'s> {
    masked: Cow<'s, str>,
    lines: Vec<&'s str>,
    shown: Vec<String>,
}

/// A secret with its context, such as `value="hunter2"`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Secret<'s> {
    context: &'s str,
    /// The start and end of the secret within `context`.
    range: (usize, usize),
    /// Whether the secret is long enough and appears nowhere unmasked on its side, so that it is also masked without
    /// its context.
    is_unique: bool,
}

/// Returns the lines of both texts, with the secrets of either side masked.
pub(super) fn masked(
    before: &SourceFile,
    after: &SourceFile,
    operations: &[DiffOp],
) -> [Vec<String>; 2] {
    let mut old = DiffSide::new(before);
    let mut new = DiffSide::new(after);
    let is_open = |side: &DiffSide<'_>| matches!(side.masked, Cow::Borrowed(_));
    if is_open(&old) && is_open(&new) {
        return [old.shown, new.shown];
    }

    let mut changed = [Vec::new(), Vec::new()];
    for operation in operations {
        let was = operation.old_range();
        let is = operation.new_range();
        if let DiffOp::Equal { .. } = operation {
            for (was, is) in was.zip(is) {
                let both = merge_masks(&old.shown[was], &new.shown[is]);
                old.shown[was].clone_from(&both);
                new.shown[is] = both;
            }
        } else {
            changed[0].extend(was);
            changed[1].extend(is);
        }
    }

    let secrets = [old.secrets(&changed[0]), new.secrets(&changed[1])];
    old.hide(&changed[0], &secrets[1]);
    new.hide(&changed[1], &secrets[0]);
    [old, new].map(|side| {
        let lines = side.lines.iter().zip(&side.shown);
        let masked = lines.map(|(line, starred)| MaskedText::new(line, starred).text().to_owned());
        masked.collect()
    })
}

/// Merges two masked versions of a line, masking everything that either one masks.
fn merge_masks(one: &str, other: &str) -> String {
    if one == other {
        return one.to_owned();
    }
    let mut both = one.to_owned();
    for range in masked_ranges(one, other) {
        both.replace_range(range.clone(), &"*".repeat(range.len()));
    }
    both
}

/// Returns the ranges that are stars in `masked`, but not in `line`.
fn masked_ranges(line: &str, masked: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = Vec::new();
    for (at, c) in line.char_indices() {
        let end = at + c.len_utf8();
        if c == '*' || masked.as_bytes().get(at) != Some(&b'*') {
            continue;
        }
        match found.last_mut() {
            Some(last) if last.end == at => last.end = end,
            _ => found.push(at..end),
        }
    }
    found
}

impl<'s> DiffSide<'s> {
    fn new(source: &'s SourceFile) -> Self {
        let masked = masked_text(source);
        let shown = lines(&masked).into_iter().map(str::to_owned);
        Self {
            shown: shown.collect(),
            lines: lines(source.text()),
            masked,
        }
    }

    /// Returns the secrets in these lines.
    fn secrets(&self, lines: &[usize]) -> BTreeSet<Secret<'s>> {
        let found = lines.iter().flat_map(|at| {
            let line = self.lines[*at];
            let stars = masked_ranges(line, &self.shown[*at]).into_iter();
            stars.map(move |range| (line, range))
        });
        let secrets = found.map(|(line, range)| {
            let blank = line[..range.start].rfind(char::is_whitespace);
            let start = blank.map_or(0, |blank| blank + 1);
            let start = (start..=range.start).find(|at| line.is_char_boundary(*at));
            let start = start.unwrap_or(range.start);
            let next = line[range.end..].chars().next();
            let end = range.end + next.map_or(0, char::len_utf8);
            Secret {
                context: &line[start..end],
                range: (range.start - start, range.end - start),
                is_unique: range.len() >= MIN_UNIQUE_LENGTH && !self.masked.contains(&line[range]),
            }
        });
        secrets.collect()
    }

    /// Masks the secrets of the other side in these lines.
    fn hide(&mut self, lines: &[usize], secrets: &BTreeSet<Secret<'_>>) {
        for at in lines {
            for secret in secrets {
                let range = secret.range.0..secret.range.1;
                let (text, range) = if secret.is_unique {
                    let text = &secret.context[range];
                    (text, 0..text.len())
                } else {
                    (secret.context, range)
                };
                for (place, _) in self.lines[*at].match_indices(text) {
                    let range = place + range.start..place + range.end;
                    let stars = "*".repeat(range.len());
                    self.shown[*at].replace_range(range, &stars);
                }
            }
        }
    }
}
