//! Rules in one line: `#uname eq node1 or (not_defined pingd and date gt 2030-01-01)`.

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::config::rules;
use crate::input::pcs::lex::split::words;
use crate::text::Span;
use crate::value::is_ncname;

/// How deep brackets may be. Nobody writes more than two.
const DEEPEST: usize = 20;

/// The rule that some words make. One that cannot be read is a rule of which nothing is known.
pub(super) fn rule(place: Span, said: &[Phrase]) -> Element {
    // Newer releases want all in one argument.
    let mut tokens = Vec::new();
    for word in said.iter().flat_map(words) {
        cut(&word, &mut tokens);
    }
    let mut reader = Reader { tokens, at: 0 };
    let condition = reader.any(place, 0);
    let is_whole = reader.at == reader.tokens.len();
    match condition.filter(|_| is_whole) {
        Some(rule) if rule.tag() == "rule" => rule,
        Some(condition) => of(place, None, vec![condition]),
        None => rules::unknown(),
    }
}

/// Takes brackets off a word.
fn cut(word: &Phrase, tokens: &mut Vec<Phrase>) {
    let text = word.text();
    let start = text.len() - text.trim_start_matches('(').len();
    let end = text.trim_end_matches(')').len().max(start);
    tokens.extend((0..start).map(|at| word.part(at..at + 1)));
    if start < end {
        tokens.push(word.part(start..end));
    }
    tokens.extend((end..text.len()).map(|at| word.part(at..at + 1)));
}

struct Reader {
    tokens: Vec<Phrase>,
    at: usize,
}

impl Reader {
    fn next_is(&self, word: &str) -> bool {
        self.tokens
            .get(self.at)
            .is_some_and(|token| token.text() == word)
    }

    /// What `or` joins, which binds less than `and`.
    fn any(&mut self, place: Span, depth: usize) -> Option<Element> {
        self.joined(place, "or", |reader| {
            reader.joined(place, "and", |reader| reader.one(place, depth))
        })
    }

    /// One condition, or a rule with several of them.
    fn joined(
        &mut self,
        place: Span,
        word: &str,
        mut next: impl FnMut(&mut Self) -> Option<Element>,
    ) -> Option<Element> {
        let mut conditions = vec![next(self)?];
        while self.next_is(word) {
            self.at += 1;
            conditions.push(next(self)?);
        }
        match <[Element; 1]>::try_from(conditions) {
            Ok([only]) => Some(only),
            Err(conditions) => Some(of(place, Some(word), conditions)),
        }
    }

    fn one(&mut self, place: Span, depth: usize) -> Option<Element> {
        if self.next_is("(") {
            self.at += 1;
            let inner = (depth < DEEPEST).then(|| self.any(place, depth + 1))??;
            let is_closed = self.next_is(")");
            self.at += 1;
            return is_closed.then_some(inner);
        }
        let rest = self.tokens.get(self.at..)?;
        let is_end = |token: &Phrase| matches!(token.text(), "and" | "or" | ")");
        let length = rest.iter().position(is_end).unwrap_or(rest.len());
        self.at += length;
        let words = &rest[..length];
        dated(words, place)
            .or_else(|| rules::condition(words, place))
            .map(|condition| condition.with_id_like("expression"))
    }
}

fn of(place: Span, word: Option<&str>, conditions: Vec<Element>) -> Element {
    let mut rule = Element::new("rule", place).with_id_like("rule");
    if let Some(word) = word {
        rule.set("boolean-op", place, Phrase::instead(word, place));
    }
    for condition in conditions {
        rule.push(condition);
    }
    rule
}

/// `date gt T`, `date in_range T to T`, `date in_range T to duration months=1`, `date-spec hours=9-17`
fn dated(words: &[Phrase], place: Span) -> Option<Element> {
    let date = Element::new("date_expression", place).with_id_like("date");
    let [first, rest @ ..] = words else {
        return None;
    };
    if first.text() == "date-spec" {
        let operation = Phrase::instead("date_spec", first.place());
        let mut date = date.with("operation", operation);
        date.push(in_pairs("date_spec", first.place(), rest)?);
        return Some(date);
    }
    let [operation, rest @ ..] = rest else {
        return None;
    };
    let mut date = date.with("operation", operation.clone());
    let mut set = |name: &str, value: &Phrase| date.set(name, value.place(), value.clone());
    match (first.text(), operation.text(), rest) {
        ("date", "gt", [start]) => set("start", start),
        ("date", "lt", [end]) => set("end", end),
        ("date", "in_range", [start, to, end, parts @ ..]) if to.text() == "to" => {
            set("start", start);
            if end.text() == "duration" {
                date.push(in_pairs("duration", end.place(), parts)?);
            } else {
                set("end", end);
            }
        }
        ("date", "in_range", [to, end]) if to.text() == "to" => set("end", end),
        _ => return None,
    }
    Some(date)
}

fn in_pairs(tag: &'static str, place: Span, words: &[Phrase]) -> Option<Element> {
    let mut element = Element::new(tag, place).with_id_like(tag);
    for word in words {
        let (name, value) = word.split_once('=')?;
        if !is_ncname(name.text()) {
            return None;
        }
        element.set(name.text(), name.place(), value);
    }
    Some(element)
}
