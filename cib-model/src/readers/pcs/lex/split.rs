//! Splits lines of pcs output into words and annotations.

use super::lines::is_blank;
use crate::readers::draft::SpannedText;

/// Returns the text without surrounding whitespace.
pub(in crate::readers::pcs) fn trimmed(text: &SpannedText) -> SpannedText {
    let all = text.text();
    let start = all.len() - all.trim_start_matches(is_blank).len();
    let end = all.trim_end_matches(is_blank).len().max(start);
    text.slice(start..end)
}

/// Returns the text after the first `start` bytes, trimmed.
pub(in crate::readers::pcs) fn trimmed_from(text: &SpannedText, start: usize) -> SpannedText {
    trimmed(&text.slice(start..text.text().len()))
}

/// Splits a line into words, and removes the single quotes that pcs puts around names.
pub(in crate::readers::pcs) fn words(text: &SpannedText) -> Vec<SpannedText> {
    let all = text.text();
    let mut words = Vec::new();
    let mut at = 0;
    while let Some(found) = all[at..].find(|c| !is_blank(c)) {
        let start = at + found;
        let rest = &all[start..];
        let quoted = rest.strip_prefix('\'').and_then(|inner| inner.find('\''));
        if let Some(length) = quoted {
            words.push(text.slice(start + 1..start + 1 + length));
            at = start + length + 2;
        } else {
            at = start + rest.find(is_blank).unwrap_or(rest.len());
            words.push(text.slice(start..at));
        }
    }
    words
}

/// Returns the rest of a line after its first `count` words.
pub(in crate::readers::pcs) fn after_words(line: &SpannedText, count: usize) -> SpannedText {
    let mut rest = trimmed(line);
    for _ in 0..count {
        let end = rest.text().find(is_blank);
        rest = trimmed_from(&rest, end.unwrap_or(rest.text().len()));
    }
    rest
}

/// The parenthesized annotations at the end of a line, such as `(score:100) (id: l1)`.
#[derive(Debug, Default)]
pub(in crate::readers::pcs) struct Annotations(Vec<(String, SpannedText)>);

impl Annotations {
    /// Splits a line into its text and its trailing annotations.
    pub(in crate::readers::pcs) fn split_off(line: &SpannedText) -> (SpannedText, Self) {
        let mut text = line.clone();
        let mut annotations = Vec::new();
        while let Some((rest, note)) = split_last_annotation(&text) {
            annotations.push(note);
            text = rest;
        }
        annotations.reverse();
        (text, Self(annotations))
    }

    /// Splits only the last annotation off a line.
    pub(in crate::readers::pcs) fn split_last_off(line: &SpannedText) -> (SpannedText, Self) {
        match split_last_annotation(line) {
            Some((rest, note)) => (rest, Self(vec![note])),
            None => (line.clone(), Self::default()),
        }
    }

    /// Returns the value of the annotation with this name.
    pub(in crate::readers::pcs) fn get(&self, name: &str) -> Option<&SpannedText> {
        let known = self.0.iter().find(|(known, _)| known == name);
        known.map(|(_, value)| value)
    }

    pub(in crate::readers::pcs) fn all(&self) -> impl Iterator<Item = (&str, &SpannedText)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value))
    }
}

fn split_last_annotation(line: &SpannedText) -> Option<(SpannedText, (String, SpannedText))> {
    let text = line.text();
    let inner = text.strip_suffix(')')?;
    let start = inner.rfind('(')?;
    let is_apart = text[..start].chars().next_back().is_none_or(is_blank);
    is_apart.then(|| {
        let note = line.slice(start + 1..inner.len());
        (trimmed(&line.slice(0..start)), parse_annotation(&note))
    })
}

/// Splits `id: l1` or `resource-discovery=never` into name and value. A single word is both.
fn parse_annotation(note: &SpannedText) -> (String, SpannedText) {
    let text = note.text();
    match text.find([':', '=']) {
        Some(at) => (text[..at].to_owned(), trimmed_from(note, at + 1)),
        None => (text.to_owned(), note.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_annotations_off_a_line() {
        let line = SpannedText::verbatim("node1 (score:100) (non-symmetrical) (id: l1)", 0);
        let (rest, annotations) = Annotations::split_off(&line);
        assert_eq!(rest.text(), "node1");
        assert_eq!(annotations.get("score").unwrap().text(), "100");
        assert_eq!(
            annotations.get("id").unwrap().span(),
            crate::text::Span::new(41, 43)
        );
        assert!(annotations.get("non-symmetrical").is_some());
        let (rest, _) = Annotations::split_off(&SpannedText::verbatim("f(x)", 0));
        assert_eq!(rest.text(), "f(x)");
    }

    #[test]
    fn strips_quotes_from_words() {
        let words = words(&SpannedText::verbatim("resource 'a b' prefers  node", 0));
        let texts: Vec<_> = words.iter().map(SpannedText::text).collect();
        assert_eq!(texts, ["resource", "a b", "prefers", "node"]);
    }
}
