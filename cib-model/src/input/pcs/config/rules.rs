//! Rules and their expressions.

use crate::input::draft::{Element, Phrase};
use crate::input::pcs::builder::Sheet;
use crate::input::pcs::lex::outline::Entry;
use crate::input::pcs::lex::split::{Notes, behind, behind_words, trimmed, words};
use crate::input::pcs::pairs::{self, implied};
use crate::text::Span;
use crate::value::placeholder::HIDDEN;

const COMPARISONS: [&str; 6] = ["lt", "gt", "lte", "gte", "eq", "ne"];
const TYPES: [&str; 4] = ["string", "integer", "number", "version"];

/// Whether an entry is a rule. Of one that is over, pcs says so.
pub(in crate::input::pcs) fn is_one(entry: &Entry) -> bool {
    let named = entry.named();
    named.is_some_and(|(name, _)| name == "Rule" || name.starts_with("Rule ("))
}

/// `Rule: boolean-op=or score=-INFINITY (id:r)`, with its expressions below it.
pub(in crate::input::pcs) fn read(entry: &Entry, owner: &str, sheet: &mut Sheet) -> Element {
    let (_, rest) = entry.named().unwrap_or_default();
    let (text, notes) = Notes::cut(&rest);
    let mut rule = Element::new("rule", entry.keyword().place());
    let mut id = format!("{owner}-rule");
    if let Some(own) = notes.get("id") {
        own.text().clone_into(&mut id);
        rule.set("id", own.place(), own.clone());
    }
    pairs::set_line(&mut rule, &text, sheet);
    for part in &entry.below {
        let element = if is_one(part) {
            Some(read(part, &id, sheet))
        } else {
            expression(part, &id, sheet)
        };
        match element {
            Some(element) => rule.push(element),
            None => sheet.cannot_read_entry(part, "`Expression:` and a comparison"),
        }
    }
    rule.with_id_like(id)
}

fn expression(entry: &Entry, rule: &str, sheet: &mut Sheet) -> Option<Element> {
    let (name, rest) = entry.named()?;
    if !name.starts_with("Expression") {
        return None;
    }
    let (text, notes) = Notes::cut(&rest);
    let mut expression = comparison(&text, entry, sheet)?;
    if let Some(id) = notes.get("id") {
        expression.set("id", id.place(), id.clone());
    }
    Some(expression.with_id_like(format!("{rule}-expr")))
}

fn comparison(text: &Phrase, entry: &Entry, sheet: &mut Sheet) -> Option<Element> {
    let place = entry.keyword().place();
    let words = words(text);
    let [first, rest @ ..] = words.as_slice() else {
        return date_part(entry, "Date Spec", "date_spec", sheet).map(|spec| {
            let operation = implied("date_spec", place);
            let mut date = Element::new("date_expression", place).with("operation", operation);
            date.push(spec);
            date
        });
    };
    if first.text().contains('=') {
        return Some(in_pairs(text, entry, sheet));
    }
    match (first.text(), rest) {
        ("date", [operation, _, ..]) => date(text, operation, entry, sheet),
        (_, [operation, ..]) if COMPARISONS.contains(&operation.text()) => {
            let mut element = condition(&words, place)?;
            // A value may have blanks.
            let has_type = element.value("type").is_some();
            let mut value = behind_words(text, 2 + usize::from(has_type));
            // pcs 0.9.115 puts the type behind the value.
            if let Some(at) = value.text().rfind(" type=") {
                let kind = behind(&value, at + " type=".len());
                element.set("type", kind.place(), kind);
                value = value.part(0..at);
            }
            let is_number = value.text().parse::<f64>().is_ok();
            let is_equality = matches!(operation.text(), "eq" | "ne");
            // pcs does not show that a value is the name of a parameter.
            let value = if is_number || is_equality {
                pairs::attribute(&value)
            } else {
                Phrase::nowhere(value.text())
            };
            element.set("value", value.place(), value);
            Some(element)
        }
        _ => condition(&words, place),
    }
}

/// A condition that has no date in it, by its words.
pub(in crate::input::pcs) fn condition(words: &[Phrase], place: Span) -> Option<Element> {
    let [first, rest @ ..] = words else {
        return None;
    };
    match (first.text(), rest) {
        ("resource", [agent]) => Some(agent_of(place, agent)),
        ("op", [name, interval @ ..]) => {
            let mut element = Element::new("op_expression", place).with("name", name.clone());
            let interval = interval.first().and_then(|pair| pair.split_once('='));
            if let Some((_, interval)) = interval {
                element.set("interval", interval.place(), interval);
            }
            Some(element)
        }
        ("defined" | "not_defined", [attribute]) => Some(
            Element::new("expression", place)
                .with("attribute", attribute.clone())
                .with("operation", first.clone()),
        ),
        (_, [operation, rest @ ..]) if COMPARISONS.contains(&operation.text()) => {
            let mut element = Element::new("expression", place)
                .with("attribute", first.clone())
                .with("operation", operation.clone());
            let value = match rest {
                [kind, value, ..] if TYPES.contains(&kind.text()) => {
                    element.set("type", kind.place(), kind.clone());
                    value
                }
                [value, ..] => value,
                [] => return None,
            };
            element.set("value", value.place(), pairs::attribute(value));
            Some(element)
        }
        _ => None,
    }
}

/// `date gt 2030-01-01`, `date in_range 2024-01-01 to 2025-01-01`, `date in_range 2024-01-01 to duration`. A date may have
/// blanks in it.
fn date(text: &Phrase, operation: &Phrase, entry: &Entry, sheet: &mut Sheet) -> Option<Element> {
    let place = entry.keyword().place();
    let mut date = Element::new("date_expression", place).with("operation", operation.clone());
    let dates = behind_words(text, 2);
    let mut set = |name: &str, value: Phrase| date.set(name, value.place(), value);
    match operation.text() {
        "gt" => set("start", dates),
        "lt" => set("end", dates),
        "in_range" => {
            let said = format!(" {}", dates.text());
            let to = said.find(" to ")?;
            let start = trimmed(&dates.part(0..to.saturating_sub(1)));
            if !start.is_empty() {
                set("start", start);
            }
            let end = behind(&dates, to + " to".len());
            if end.text() == "duration" {
                date.push(date_part(entry, "Duration", "duration", sheet)?);
            } else {
                set("end", end);
            }
        }
        _ => return None,
    }
    Some(date)
}

/// pcs 0.9.115 shows the attributes of an expression as they are, and a rule in a rule elsewhere.
fn in_pairs(text: &Phrase, entry: &Entry, sheet: &mut Sheet) -> Element {
    let place = entry.keyword().place();
    let mut date = Element::new("date_expression", place);
    pairs::set_line(&mut date, text, sheet);
    if date.value("operation").is_some() {
        return date;
    }
    unknown_expression()
}

fn unknown_expression() -> Element {
    Element::new("expression", Span::NONE)
        .with_id_like("not-shown")
        .with("attribute", Phrase::nowhere(HIDDEN))
        .with("operation", Phrase::nowhere("defined"))
}

/// A rule of which nothing is known.
pub(in crate::input::pcs) fn unknown() -> Element {
    let mut rule = Element::new("rule", Span::NONE)
        .with_id_like("not-shown")
        .with("score", Phrase::nowhere("INFINITY"));
    rule.push(unknown_expression());
    rule
}

/// `Date Spec: hours=9-17 (id:d)` and `Duration: months=2 (id:d)` below an expression.
fn date_part(entry: &Entry, name: &str, tag: &'static str, sheet: &mut Sheet) -> Option<Element> {
    let part = entry.part(name)?;
    let (_, rest) = part.named()?;
    let (text, notes) = Notes::cut(&rest);
    let mut element = Element::new(tag, part.keyword().place()).with_id_like(tag);
    if let Some(id) = notes.get("id") {
        element.set("id", id.place(), id.clone());
    }
    pairs::set_line(&mut element, &text, sheet);
    Some(element)
}

/// `ocf:heartbeat:IPaddr2`, where each part may be empty.
fn agent_of(place: Span, agent: &Phrase) -> Element {
    let mut element = Element::new("rsc_expression", place);
    let mut set = |name: &str, value: Phrase| {
        if !value.is_empty() {
            element.set(name, value.place(), value);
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
