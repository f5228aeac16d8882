//! Ways to take a line apart.

use super::lines::is_blank;
use crate::input::draft::Phrase;

/// Without blanks at its ends.
pub(in crate::input::pcs) fn trimmed(text: &Phrase) -> Phrase {
    let all = text.text();
    let start = all.len() - all.trim_start_matches(is_blank).len();
    let end = all.trim_end_matches(is_blank).len().max(start);
    text.part(start..end)
}

/// What is behind the first `start` bytes, without blanks.
pub(in crate::input::pcs) fn behind(text: &Phrase, start: usize) -> Phrase {
    trimmed(&text.part(start..text.text().len()))
}

/// The words of a line. Quotes are taken away: pcs puts names into them.
pub(in crate::input::pcs) fn words(text: &Phrase) -> Vec<Phrase> {
    let all = text.text();
    let mut words = Vec::new();
    let mut at = 0;
    while let Some(found) = all[at..].find(|c| !is_blank(c)) {
        let start = at + found;
        let rest = &all[start..];
        let quoted = rest.strip_prefix('\'').and_then(|inner| inner.find('\''));
        if let Some(length) = quoted {
            words.push(text.part(start + 1..start + 1 + length));
            at = start + length + 2;
        } else {
            at = start + rest.find(is_blank).unwrap_or(rest.len());
            words.push(text.part(start..at));
        }
    }
    words
}

/// What is behind the first words of a line.
pub(in crate::input::pcs) fn behind_words(line: &Phrase, count: usize) -> Phrase {
    let mut rest = trimmed(line);
    for _ in 0..count {
        let end = rest.text().find(is_blank);
        rest = behind(&rest, end.unwrap_or(rest.text().len()));
    }
    rest
}

/// Notes at the end of a line: `(score:100) (id: l1)`.
#[derive(Debug, Default)]
pub(in crate::input::pcs) struct Notes(Vec<(String, Phrase)>);

impl Notes {
    /// Takes the notes off a line.
    pub(in crate::input::pcs) fn cut(line: &Phrase) -> (Phrase, Self) {
        let mut text = line.clone();
        let mut notes = Vec::new();
        while let Some((rest, note)) = last(&text) {
            notes.push(note);
            text = rest;
        }
        notes.reverse();
        (text, Self(notes))
    }

    /// Takes only the last note off a line.
    pub(in crate::input::pcs) fn cut_last(line: &Phrase) -> (Phrase, Self) {
        match last(line) {
            Some((rest, note)) => (rest, Self(vec![note])),
            None => (line.clone(), Self::default()),
        }
    }

    /// What a note says.
    pub(in crate::input::pcs) fn get(&self, name: &str) -> Option<&Phrase> {
        let known = self.0.iter().find(|(known, _)| known == name);
        known.map(|(_, value)| value)
    }

    pub(in crate::input::pcs) fn all(&self) -> impl Iterator<Item = (&str, &Phrase)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value))
    }
}

fn last(line: &Phrase) -> Option<(Phrase, (String, Phrase))> {
    let text = line.text();
    let inner = text.strip_suffix(')')?;
    let start = inner.rfind('(')?;
    let is_apart = text[..start].chars().next_back().is_none_or(is_blank);
    is_apart.then(|| {
        let note = line.part(start + 1..inner.len());
        (trimmed(&line.part(0..start)), split(&note))
    })
}

/// `id: l1`, `resource-discovery=never`, or a word alone, which is its own value.
fn split(note: &Phrase) -> (String, Phrase) {
    let text = note.text();
    match text.find([':', '=']) {
        Some(at) => (text[..at].to_owned(), behind(note, at + 1)),
        None => (text.to_owned(), note.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_are_taken_off_a_line() {
        let line = Phrase::same("node1 (score:100) (non-symmetrical) (id: l1)", 0);
        let (rest, notes) = Notes::cut(&line);
        assert_eq!(rest.text(), "node1");
        assert_eq!(notes.get("score").unwrap().text(), "100");
        assert_eq!(
            notes.get("id").unwrap().place(),
            crate::text::Span::new(41, 43)
        );
        assert!(notes.get("non-symmetrical").is_some());
        let (rest, _) = Notes::cut(&Phrase::same("f(x)", 0));
        assert_eq!(rest.text(), "f(x)");
    }

    #[test]
    fn words_lose_their_quotes() {
        let words = words(&Phrase::same("resource 'a b' prefers  node", 0));
        let texts: Vec<_> = words.iter().map(Phrase::text).collect();
        assert_eq!(texts, ["resource", "a b", "prefers", "node"]);
    }
}
