//! Parses the rules and expressions in `pcs config` output.

use crate::readers::draft::{Element, SpannedText};
use crate::readers::pcs::builder::DraftBuilder;
use crate::readers::pcs::lex::outline::Entry;
use crate::readers::pcs::lex::split::{Annotations, after_words, trimmed, trimmed_from, words};
use crate::readers::pcs::pairs::{self, implied};
use crate::text::Span;
use crate::value::placeholder::{HIDDEN, NOT_SHOWN};
use crate::value::{Date, Scalar as _, WrittenDate};

const COMPARISONS: [&str; 6] = ["lt", "gt", "lte", "gte", "eq", "ne"];
const TYPES: [&str; 4] = ["string", "integer", "number", "version"];

/// Returns whether an entry is a rule. pcs can add a status to the label, as in `Rule (expired):`.
pub(in crate::readers::pcs) fn is_rule(entry: &Entry) -> bool {
    let named = entry.split_label();
    named.is_some_and(|(name, _)| name == "Rule" || name.starts_with("Rule ("))
}

/// Parses `Rule: boolean-op=or score=-INFINITY (id:r)` with its nested expressions.
pub(in crate::readers::pcs) fn read(
    entry: &Entry,
    owner: &str,
    builder: &mut DraftBuilder,
) -> Element {
    let (_, rest) = entry.split_label().unwrap_or_default();
    let (text, annotations) = Annotations::split_off(&rest);
    let mut rule = Element::new("rule", entry.keyword().span());
    let mut id = format!("{owner}-rule");
    if let Some(own) = annotations.get("id") {
        own.text().clone_into(&mut id);
        rule.set("id", own.span(), own.clone());
    }
    pairs::set_attributes_from_line(&mut rule, &text, builder);

    for part in &entry.children {
        let element = if is_rule(part) {
            Some(read(part, &id, builder))
        } else {
            parse_expression(part, &id, builder)
        };
        match element {
            Some(element) => rule.push(element),
            None => builder.report_unreadable_entry(part, "`Expression:` and a comparison"),
        }
    }
    rule.with_default_id(id)
}

fn parse_expression(entry: &Entry, rule: &str, builder: &mut DraftBuilder) -> Option<Element> {
    let (name, rest) = entry.split_label()?;
    if !name.starts_with("Expression") {
        return None;
    }
    let (text, annotations) = Annotations::split_off(&rest);
    let mut expression = parse_expression_text(&text, entry, builder)?;
    if let Some(id) = annotations.get("id") {
        expression.set("id", id.span(), id.clone());
    }
    Some(expression.with_default_id(format!("{rule}-expr")))
}

fn parse_expression_text(
    text: &SpannedText,
    entry: &Entry,
    builder: &mut DraftBuilder,
) -> Option<Element> {
    let span = entry.keyword().span();
    let words = words(text);
    let [first, rest @ ..] = words.as_slice() else {
        return parse_date_child(entry, "Date Spec", "date_spec", builder).map(|spec| {
            let operation = implied("date_spec", span);
            let mut date = Element::new("date_expression", span).with("operation", operation);
            date.push(spec);
            date
        });
    };
    if first.text().contains('=') {
        return Some(parse_raw_expression(text, entry, builder));
    }

    match (first.text(), rest) {
        ("date", [operation, _, ..]) => parse_date_expression(text, operation, entry, builder),
        (_, [operation, ..]) if COMPARISONS.contains(&operation.text()) => {
            let mut element = parse_condition(&words, span)?;
            // The value can contain spaces, so take the rest of the line.
            let has_type = element.value("type").is_some();
            let mut value = after_words(text, 2 + usize::from(has_type));
            // pcs 0.9.115 prints the type after the value.
            if let Some(at) = value.text().rfind(" type=") {
                let kind = trimmed_from(&value, at + " type=".len());
                element.set("type", kind.span(), kind);
                value = value.slice(0..at);
            }
            let is_number = value.text().parse::<f64>().is_ok();
            let is_equality = matches!(operation.text(), "eq" | "ne");
            // pcs does not show `value-source`, so a non-numeric value may be the name of a parameter.
            let value = if is_number || is_equality {
                pairs::attribute_value(&value)
            } else {
                SpannedText::synthetic(value.text())
            };
            element.set("value", value.span(), value);
            Some(element)
        }
        _ => parse_condition(&words, span),
    }
}

/// Parses a node attribute, resource or operation expression. Date expressions are not handled here.
pub(in crate::readers::pcs) fn parse_condition(
    words: &[SpannedText],
    span: Span,
) -> Option<Element> {
    let [first, rest @ ..] = words else {
        return None;
    };

    match (first.text(), rest) {
        ("resource", [agent]) => Some(new_rsc_expression(span, agent)),
        ("op", [name, interval @ ..]) => {
            let mut element = Element::new("op_expression", span).with("name", name.clone());
            let interval = interval.first().and_then(|pair| pair.split_once('='));
            if let Some((_, interval)) = interval {
                element.set("interval", interval.span(), interval);
            }
            Some(element)
        }
        ("defined" | "not_defined", [attribute]) => Some(
            Element::new("expression", span)
                .with("attribute", attribute.clone())
                .with("operation", first.clone()),
        ),
        (_, [operation, rest @ ..]) if COMPARISONS.contains(&operation.text()) => {
            let mut element = Element::new("expression", span)
                .with("attribute", first.clone())
                .with("operation", operation.clone());
            let value = match rest {
                [kind, value, ..] if TYPES.contains(&kind.text()) => {
                    element.set("type", kind.span(), kind.clone());
                    value
                }
                [value, ..] => value,
                [] => return None,
            };
            element.set("value", value.span(), pairs::attribute_value(value));
            Some(element)
        }
        _ => None,
    }
}

/// Parses `date gt 2030-01-01`, `date in_range 2024-01-01 to 2025-01-01` or `date in_range 2024-01-01 to duration`. A
/// date can contain spaces.
fn parse_date_expression(
    text: &SpannedText,
    operation: &SpannedText,
    entry: &Entry,
    builder: &mut DraftBuilder,
) -> Option<Element> {
    let span = entry.keyword().span();
    let mut date = Element::new("date_expression", span).with("operation", operation.clone());
    let dates = after_words(text, 2);
    let mut set =
        |name: &str, value: SpannedText| date.set(name, value.span(), with_spaced_offset(value));
    match operation.text() {
        "gt" => set("start", dates),
        "lt" => set("end", dates),
        "in_range" => {
            let padded = format!(" {}", dates.text());
            let to = padded.find(" to ")?;
            let start = trimmed(&dates.slice(0..to.saturating_sub(1)));
            if !start.is_empty() {
                set("start", start);
            }
            let end = trimmed_from(&dates, to + " to".len());
            if end.text() == "duration" {
                date.push(parse_date_child(entry, "Duration", "duration", builder)?);
            } else {
                set("end", end);
            }
        }
        _ => return None,
    }
    Some(date)
}

/// Restores the space before a UTC offset, which pcs 0.11.7 and later remove and Pacemaker before 3.0.2 needs.
fn with_spaced_offset(date: SpannedText) -> SpannedText {
    let text = date.text();
    let is_glued = Date::read(text).is_ok_and(WrittenDate::has_glued_offset);
    match text.rfind(['+', '-']).filter(|_| is_glued) {
        Some(sign) => implied(&format!("{} {}", &text[..sign], &text[sign..]), date.span()),
        None => date,
    }
}

/// Parses an expression that pcs 0.9.115 prints as raw attributes. A nested rule is printed elsewhere, so it is unknown
/// here.
fn parse_raw_expression(text: &SpannedText, entry: &Entry, builder: &mut DraftBuilder) -> Element {
    let span = entry.keyword().span();
    let mut date = Element::new("date_expression", span);
    pairs::set_attributes_from_line(&mut date, text, builder);
    if date.value("operation").is_some() {
        return date;
    }
    unknown_expression()
}

fn unknown_expression() -> Element {
    Element::new("expression", Span::NONE)
        .with_default_id(NOT_SHOWN)
        .with("attribute", SpannedText::synthetic(HIDDEN))
        .with("operation", SpannedText::synthetic("defined"))
}

/// Returns a placeholder rule whose result is unknown.
pub(in crate::readers::pcs) fn unknown_rule() -> Element {
    let mut rule = Element::new("rule", Span::NONE)
        .with_default_id(NOT_SHOWN)
        .with("score", SpannedText::synthetic("INFINITY"));
    rule.push(unknown_expression());
    rule
}

/// Parses `Date Spec: hours=9-17 (id:d)` or `Duration: months=2 (id:d)` below an expression.
fn parse_date_child(
    entry: &Entry,
    name: &str,
    tag: &'static str,
    builder: &mut DraftBuilder,
) -> Option<Element> {
    let part = entry.child(name)?;
    let (_, rest) = part.split_label()?;
    let (text, annotations) = Annotations::split_off(&rest);
    let mut element = Element::new(tag, part.keyword().span()).with_default_id(tag);
    if let Some(id) = annotations.get("id") {
        element.set("id", id.span(), id.clone());
    }
    pairs::set_attributes_from_line(&mut element, &text, builder);
    Some(element)
}

/// Creates an `<rsc_expression>` from an agent name such as `ocf:heartbeat:IPaddr2`, in which each part may be empty.
fn new_rsc_expression(span: Span, agent: &SpannedText) -> Element {
    let mut element = Element::new("rsc_expression", span);
    let mut set = |name: &str, value: SpannedText| {
        if !value.is_empty() {
            element.set(name, value.span(), value);
        }
    };
    match agent.split_once(':') {
        Some((class, rest)) => {
            set("class", class);
            match rest.split_once(':') {
                Some((provider, kind)) => {
                    set("provider", provider);
                    set("type", kind);
                }
                None => set("type", rest),
            }
        }
        None => set("type", agent.clone()),
    }
    element
}
