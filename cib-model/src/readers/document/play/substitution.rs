//! Fills the variables into a task. Literal text keeps its spans, and a value gets the span of its expression.

use std::fmt::Write as _;
use std::rc::Rc;

use minijinja::value::ValueKind;

use super::expressions::{Expressions, only_expression, words};
use super::variables::{Binding, Variables};
use crate::readers::document::template::{MAX_VARIANTS, Template};
use crate::readers::draft::SpannedText;
use crate::readers::draft::values::placeholder_length;
use crate::readers::shell::may_be_secret;
use crate::readers::yaml::{Entry, Node, Value};
use crate::text::Span;

/// Each piece of a text is rendered as its index and its value, after these characters.
const PIECE: char = '\u{1}';
const FIELD: char = '\u{2}';
const MAX_TAGS: usize = 250;

pub(super) struct Substitution<'s> {
    expressions: &'s Expressions,
    variables: &'s Variables,
    /// The [variant](Template::variants) to take of a text whose conditions or loops are unknown.
    pub(super) variant: usize,
    /// The highest number of variants of such a text.
    pub(super) variants: usize,
    /// See [`Play::definitions`](super::Play::definitions).
    pub(super) definitions: Vec<(Span, Span)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Literal,
    Expression,
    Statement,
}

impl<'s> Substitution<'s> {
    pub(super) fn new(expressions: &'s Expressions, variables: &'s Variables) -> Self {
        Self {
            expressions,
            variables,
            variant: 0,
            variants: 0,
            definitions: Vec::new(),
        }
    }

    pub(super) fn node(&mut self, node: &Node) -> Rc<Node> {
        let value = match (&node.value, node.literal()) {
            (Value::List(items), _) => {
                Value::List(items.iter().map(|item| self.node(item)).collect())
            }
            (Value::Map(entries), _) => {
                Value::Map(entries.iter().map(|entry| self.entry(entry)).collect())
            }
            (_, Some(text)) => match self.list(text) {
                Some(items) => Value::List(items),
                None => return Node::from_text(self.text(text)),
            },
            _ => Value::Null,
        };
        Rc::new(Node {
            span: node.span,
            value,
        })
    }

    pub(super) fn entry(&mut self, entry: &Entry) -> Entry {
        Entry {
            value: self.node(&entry.value),
            ..entry.clone()
        }
    }

    /// Evaluates a text that stands for a list of words, such as `"{{ options }}"`.
    fn list(&self, text: &SpannedText) -> Option<Vec<Rc<Node>>> {
        let list = self
            .expressions
            .evaluate(only_expression(text.text())?, self.variables)
            .filter(|value| value.kind() == ValueKind::Seq)?;
        let word = |item: minijinja::Value| {
            Some(Node::from_text(SpannedText::replaced(
                item.as_str()
                    .filter(|word| self.expressions.can_show(word))?,
                text.span(),
            )))
        };
        list.try_iter().ok()?.map(word).collect()
    }

    pub(super) fn text(&mut self, text: &SpannedText) -> SpannedText {
        if let Some(rendered) = self.render(text) {
            return rendered;
        }
        let template = Template::parse(text);
        if template.as_ref().and_then(Template::limit_error).is_some() {
            self.expressions
                .note_limit(MAX_VARIANTS, "branches in a template");
        }
        let variants: Vec<_> = template.iter().flat_map(Template::variants).collect();
        self.variants = self.variants.max(variants.len());
        let chosen = variants
            .get(self.variant)
            .or(variants.last())
            .unwrap_or(text);
        self.render(chosen).unwrap_or_else(|| chosen.clone())
    }

    /// Returns `None` if a condition or loop is unknown. An unknown expression stays as it is.
    fn render(&mut self, text: &SpannedText) -> Option<SpannedText> {
        let mut pieces = split(text)?;
        // Tags and literals alternate.
        if pieces.len() / 2 > MAX_TAGS {
            self.expressions.note_limit(MAX_TAGS, "tags in a template");
            return None;
        }
        if pieces.len() == 1 {
            return Some(text.clone());
        }

        let output = loop {
            let template = numbered_template(&pieces);
            let failed = match self.expressions.render(&template, self.variables) {
                Ok([output, other]) if output == other => break output,
                Ok([output, other]) => differing_piece(&output, &other)?,
                Err(error) => error.line()?.checked_sub(1)?,
            };
            match pieces.get_mut(failed)? {
                (kind @ Kind::Expression, _) if self.expressions.step() => *kind = Kind::Literal,
                _ => return None,
            }
        };

        let mut rendered = SpannedText::default();
        for fields in output.split(PIECE).skip(1) {
            let mut fields = fields.split(FIELD);
            let (kind, piece) = pieces.get(fields.next()?.parse::<usize>().ok()?)?;
            let value = fields.next()?;
            if *kind == Kind::Expression
                && self.expressions.can_show(value)
                && !follows_secret_name(rendered.text())
            {
                self.record_definitions(piece);
                rendered.push(&SpannedText::replaced(value, piece.span()));
            } else {
                rendered.push(piece);
            }
        }
        Some(rendered)
    }

    fn record_definitions(&mut self, expression: &SpannedText) {
        for name in words(expression.text()) {
            if let Some((_, Binding::Defined(Entry { key, value, .. }))) = self.variables.get(name)
            {
                // A report shows this span, so it has only a boolean, or a value that is part of the command.
                let is_plain = value.literal().is_some()
                    && !value.is_unknown()
                    && (words(expression.text()).count() == 1
                        || matches!(value.as_str(), "True" | "False"));
                self.definitions.push((
                    expression.span(),
                    if is_plain {
                        key.span.union(value.span)
                    } else {
                        key.span
                    },
                ));
            }
        }
    }
}

/// Returns the index of the first piece that has different values in two outputs. `None` if a statement differs.
fn differing_piece(output: &str, other: &str) -> Option<usize> {
    let mut pairs = output.split(PIECE).zip(other.split(PIECE));
    let (one, other) = pairs.find(|(one, other)| one != other)?;
    let index = |piece: &str| piece.split(FIELD).next()?.parse::<usize>().ok();
    index(one).filter(|own| index(other) == Some(*own))
}

/// Returns whether a text ends in `password=`, `-p ` or `https://user:`.
fn follows_secret_name(before: &str) -> bool {
    let last = before.split_whitespace().next_back().unwrap_or_default();
    if last.contains("://") {
        last.ends_with(':')
    } else {
        may_be_secret(&format!("{last} "))
    }
}

/// Splits a text into tags and the literal text around them, without the whitespace that the tags remove.
fn split(text: &SpannedText) -> Option<Vec<(Kind, SpannedText)>> {
    let all = text.text();
    let mut pieces = Vec::new();
    let mut done = 0;
    for (start, _) in all.match_indices('{') {
        let (kind, closing) = match all.get(start..start + 2) {
            _ if start < done => continue,
            Some("{{") => (Kind::Expression, "}}"),
            Some("{%") => (Kind::Statement, "%}"),
            Some("{#") => (Kind::Statement, "#}"),
            _ => continue,
        };
        let (code, after) = all[start + 2..].split_once(closing)?;
        let before = if code.starts_with('-') {
            all[done..start].trim_end()
        } else {
            &all[done..start]
        };
        pieces.push((Kind::Literal, text.slice(done..done + before.len())));
        let tag = text.slice(start..all.len() - after.len());
        if kind == Kind::Expression && placeholder_length(tag.text()).is_none() {
            // The readers would take the words of such a long expression for arguments.
            pieces.push((
                Kind::Literal,
                SpannedText::replaced("{{ unknown }}", tag.span()),
            ));
        } else {
            pieces.push((kind, tag));
        }
        let rest = match kind {
            _ if code.ends_with('-') => after.trim_start(),
            Kind::Statement => after.strip_prefix('\n').unwrap_or(after),
            _ => after,
        };
        done = all.len() - rest.len();
    }

    pieces.push((Kind::Literal, text.slice(done..all.len())));
    Some(pieces)
}

/// Writes each piece on its own line, so that the line of an error tells the piece.
fn numbered_template(pieces: &[(Kind, SpannedText)]) -> String {
    let mut template = String::new();
    for (index, (kind, piece)) in pieces.iter().enumerate() {
        let code = piece.text().replace('\n', " ");
        let _ = match kind {
            Kind::Literal => writeln!(template, "{PIECE}{index}{FIELD}{FIELD}"),
            Kind::Expression => writeln!(template, "{PIECE}{index}{FIELD}{code}{FIELD}"),
            Kind::Statement => writeln!(template, "{code}"),
        };
    }
    template
}
