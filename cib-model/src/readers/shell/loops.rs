//! Unrolls `for` loops over literal words: the scanner reads their body once for each word.

use super::variables::{Variables, is_literal};
use crate::readers::draft::SpannedText;

/// The limit for the text that the loops of a script add to it, in KiB.
pub(super) const MAX_REPEATED_KIB: usize = 256;

/// The unrolled loops that are open.
#[derive(Default)]
pub(super) struct Loops {
    open: Vec<Loop>,
    repeated_bytes: usize,
}

struct Loop {
    variable: String,
    remaining: std::vec::IntoIter<SpannedText>,
    /// The offset after the head.
    body: usize,
    /// The depth of the nesting inside the loop.
    depth: usize,
}

/// Returns the words from `for` or `select` on, if a command is the head of such a loop.
pub(super) fn head(words: &[SpannedText]) -> Option<&[SpannedText]> {
    let start = words.iter().position(|word| {
        !matches!(word.text(), "do" | "then" | "else" | "{") && !word.text().contains("()")
    })?;
    matches!(words[start].text(), "for" | "select").then(|| &words[start..])
}

/// Returns the variable and the items of a head such as `for node in a b`.
pub(super) fn literal_items(words: &[SpannedText]) -> Option<(String, Vec<SpannedText>)> {
    let [keyword, variable, is_in, items @ ..] = head(words)? else {
        return None;
    };
    let items: Vec<_> = items.iter().flat_map(expand_braces).collect();
    let is_plain = |item: &SpannedText| {
        is_literal(item.text()) && !item.text().contains(['*', '?', '[', '{', '<'])
    };
    (keyword.text() == "for"
        && is_in.text() == "in"
        && !items.is_empty()
        && items.iter().all(is_plain))
    .then(|| (variable.text().to_owned(), items))
}

/// Expands the first braces of a word such as `node{1..3}`, `node{01..12}` or `db-{a,b}`.
fn expand_braces(word: &SpannedText) -> Vec<SpannedText> {
    let parts = word.text().split_once('{').and_then(|(prefix, rest)| {
        let (inner, suffix) = rest.split_once('}')?;
        Some((prefix, alternatives(inner)?, suffix))
    });
    let Some((prefix, alternatives, suffix)) = parts else {
        return vec![word.clone()];
    };
    let item = |middle| SpannedText::replaced(format!("{prefix}{middle}{suffix}"), word.span());
    alternatives.iter().map(item).collect()
}

fn alternatives(inner: &str) -> Option<Vec<String>> {
    let Some((first, last)) = inner.split_once("..") else {
        let items = inner.split(',').map(str::to_owned);
        return inner.contains(',').then(|| items.collect());
    };
    let is_padded = |number: &str| number.len() > 1 && number.starts_with('0');
    let width = if is_padded(first) || is_padded(last) {
        first.len().max(last.len())
    } else {
        0
    };
    let numbers = first.parse::<u8>().ok()?..=last.parse().ok()?;
    (!numbers.is_empty()).then(|| numbers.map(|number| format!("{number:0width$}")).collect())
}

impl Loops {
    pub(super) fn enter(
        &mut self,
        (variable, items): (String, Vec<SpannedText>),
        body: usize,
        depth: usize,
        variables: &mut Variables,
    ) {
        let mut remaining = items.into_iter();
        variables.bind(&variable, remaining.next().as_ref());
        self.open.push(Loop {
            variable,
            remaining,
            body,
            depth,
        });
    }

    /// Passes a `done` that ends at this offset. Returns the offset of the body, if that runs again.
    pub(super) fn repeat(
        &mut self,
        at: usize,
        depth: usize,
        variables: &mut Variables,
    ) -> Option<usize> {
        let mut innermost = self.open.pop_if(|innermost| innermost.depth == depth)?;
        let item = innermost.remaining.next().filter(|_| !self.is_exhausted());
        variables.bind(&innermost.variable, item.as_ref());
        let body = item.map(|_| innermost.body)?;
        self.repeated_bytes += at.saturating_sub(body);
        self.open.push(innermost);
        Some(body)
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.repeated_bytes > MAX_REPEATED_KIB * 1024
    }
}
