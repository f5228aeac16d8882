//! Parses pcs rule expressions, such as `#uname eq node1 or (not_defined pingd and date gt 2030-01-01)`.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::config::rules;
use crate::readers::pcs::lex::split::words;
use crate::text::Span;
use crate::value::is_ncname;

/// The maximum nesting depth of parentheses. Real rules have at most two levels.
const MAX_DEPTH: usize = 20;

/// Parses words into a `<rule>`. On a syntax error, returns a placeholder rule whose result is unknown.
pub(super) fn parse_rule(span: Span, arguments: &[SpannedText]) -> Element {
    // Newer pcs releases take the whole rule as one argument, so split each argument again.
    let mut tokens = Vec::new();
    for word in arguments.iter().flat_map(words) {
        push_tokens(&word, &mut tokens);
    }
    let mut reader = RuleParser { tokens, at: 0 };
    let condition = reader.parse_or(span, 0);
    let is_whole = reader.at == reader.tokens.len();
    match condition.filter(|_| is_whole) {
        Some(rule) if rule.tag() == "rule" => rule,
        Some(condition) => new_rule(span, None, vec![condition]),
        None => rules::unknown_rule(),
    }
}

/// Splits leading and trailing parentheses off a word, and appends all parts to `tokens`.
fn push_tokens(word: &SpannedText, tokens: &mut Vec<SpannedText>) {
    let text = word.text();
    let start = text.len() - text.trim_start_matches('(').len();
    let end = text.trim_end_matches(')').len().max(start);
    tokens.extend((0..start).map(|at| word.slice(at..at + 1)));
    if start < end {
        tokens.push(word.slice(start..end));
    }
    tokens.extend((end..text.len()).map(|at| word.slice(at..at + 1)));
}

struct RuleParser {
    tokens: Vec<SpannedText>,
    at: usize,
}

impl RuleParser {
    fn next_is(&self, word: &str) -> bool {
        self.tokens
            .get(self.at)
            .is_some_and(|token| token.text() == word)
    }

    /// Parses conditions joined by `or`, which has lower precedence than `and`.
    fn parse_or(&mut self, span: Span, depth: usize) -> Option<Element> {
        self.parse_sequence(span, "or", |reader| {
            reader.parse_sequence(span, "and", |reader| reader.parse_operand(span, depth))
        })
    }

    /// Parses operands separated by `word`. Returns a single operand unchanged, and wraps several in a rule.
    fn parse_sequence(
        &mut self,
        span: Span,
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
            Err(conditions) => Some(new_rule(span, Some(word), conditions)),
        }
    }

    fn parse_operand(&mut self, span: Span, depth: usize) -> Option<Element> {
        if self.next_is("(") {
            self.at += 1;
            let inner = (depth < MAX_DEPTH).then(|| self.parse_or(span, depth + 1))??;
            let is_closed = self.next_is(")");
            self.at += 1;
            return is_closed.then_some(inner);
        }
        let rest = self.tokens.get(self.at..)?;
        let is_end = |token: &SpannedText| matches!(token.text(), "and" | "or" | ")");
        let length = rest.iter().position(is_end).unwrap_or(rest.len());
        self.at += length;
        let words = &rest[..length];
        parse_date_expression(words, span)
            .or_else(|| rules::parse_condition(words, span))
            .map(|condition| condition.with_default_id("expression"))
    }
}

fn new_rule(span: Span, word: Option<&str>, conditions: Vec<Element>) -> Element {
    let mut rule = Element::new("rule", span).with_default_id("rule");
    if let Some(word) = word {
        rule.set("boolean-op", span, SpannedText::replaced(word, span));
    }
    for condition in conditions {
        rule.push(condition);
    }
    rule
}

/// Parses a date expression: `date gt T`, `date in_range T to T`, `date in_range T to duration months=1` or `date-spec
/// hours=9-17`.
fn parse_date_expression(words: &[SpannedText], span: Span) -> Option<Element> {
    let date = Element::new("date_expression", span).with_default_id("date");
    let [first, rest @ ..] = words else {
        return None;
    };
    if first.text() == "date-spec" {
        let operation = SpannedText::replaced("date_spec", first.span());
        let mut date = date.with("operation", operation);
        date.push(element_from_pairs("date_spec", first.span(), rest)?);
        return Some(date);
    }
    let [operation, rest @ ..] = rest else {
        return None;
    };

    let mut date = date.with("operation", operation.clone());
    let mut set = |name: &str, value: &SpannedText| date.set(name, value.span(), value.clone());
    match (first.text(), operation.text(), rest) {
        ("date", "gt", [start]) => set("start", start),
        ("date", "lt", [end]) => set("end", end),
        ("date", "in_range", [start, to, end, parts @ ..]) if to.text() == "to" => {
            set("start", start);
            if end.text() == "duration" {
                date.push(element_from_pairs("duration", end.span(), parts)?);
            } else {
                set("end", end);
            }
        }
        ("date", "in_range", [to, end]) if to.text() == "to" => set("end", end),
        _ => return None,
    }
    Some(date)
}

fn element_from_pairs(tag: &'static str, span: Span, words: &[SpannedText]) -> Option<Element> {
    let mut element = Element::new(tag, span).with_default_id(tag);
    for word in words {
        let (name, value) = word.split_once('=')?;
        if !is_ncname(name.text()) {
            return None;
        }
        element.set(name.text(), name.span(), value);
    }
    Some(element)
}
