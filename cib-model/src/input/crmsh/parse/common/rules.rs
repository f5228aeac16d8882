//! Rules: `rule -inf: #uname eq node1 or not_defined pingd`.

use super::scores;
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::values::{self, implied};
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

/// What may follow `date in` besides `start` and `end`, and `date spec`.
const PARTS: [&str; 12] = [
    "seconds",
    "minutes",
    "hours",
    "days",
    "monthdays",
    "weekdays",
    "yeardays",
    "yearsdays",
    "months",
    "weeks",
    "years",
    "weekyears",
];

/// A rule behind the word `rule`, which is at `place`. `owner` is the id of what it is in.
pub(in crate::input) fn rule(
    cursor: &mut Cursor<'_>,
    place: Span,
    owner: &str,
) -> Result<Element, SyntaxError> {
    let mut id = format!("{owner}-rule");
    let mut rule = Element::new("rule", place);
    while let Some(word) = cursor.next_if(is_attribute) {
        let Some((name, value)) = word.split_once('=') else {
            continue;
        };
        match name.text().trim_start_matches('$') {
            "id-ref" => {
                rule.set("id-ref", name.place(), value);
                return Ok(rule);
            }
            "id" => {
                value.text().clone_into(&mut id);
                rule.set("id", name.place(), value);
            }
            _ => rule.set("role", name.place(), value),
        }
    }
    let mut rule = rule.with_id_like(id.as_str());
    match cursor.next_if(scores::is_score) {
        Some(score) => scores::set(&mut rule, score),
        // crm does not print it.
        None => rule.set("score", place, Phrase::nowhere("INFINITY")),
    }
    let owner = format!("{id}-expression");
    rule.push(expression(cursor, &owner)?);
    let mut junction: Option<&Phrase> = None;
    while let Some(word) = cursor.next_if(is_junction) {
        if junction.is_some_and(|known| !known.text().eq_ignore_ascii_case(word.text())) {
            return Err(SyntaxError {
                message: "`and` and `or` in one rule".to_owned(),
                help: "write a rule for each alternative".to_owned(),
                span: word.place(),
            });
        }
        junction = Some(word);
        rule.push(expression(cursor, &owner)?);
    }
    if let Some(word) = junction.filter(|word| word.text().eq_ignore_ascii_case("or")) {
        rule.set("boolean-op", word.place(), implied("or", word.place()));
    }
    Ok(rule)
}

fn is_attribute(word: &str) -> bool {
    const ATTRIBUTES: [&str; 4] = ["$id=", "$id-ref=", "$role=", "role="];
    ATTRIBUTES.iter().any(|start| word.starts_with(start))
}

fn is_junction(word: &str) -> bool {
    word.eq_ignore_ascii_case("and") || word.eq_ignore_ascii_case("or")
}

fn expression(cursor: &mut Cursor<'_>, id: &str) -> Result<Element, SyntaxError> {
    let first = cursor.expect("an expression, such as `#uname eq node1`")?;
    let place = first.place();
    let lower = first.text().to_ascii_lowercase();
    if lower == "date" {
        return date(cursor, place, id);
    }
    let expression = Element::new("expression", place).with_id_like(id);
    if matches!(&*lower, "defined" | "not_defined") {
        let attribute = cursor.expect("a node attribute")?;
        return Ok(expression
            .with("operation", implied(&lower, place))
            .with("attribute", attribute.clone()));
    }
    let what = "a comparison (`eq`, `ne`, `lt`, `lte`, `gt` or `gte`)";
    let Some(comparison) = cursor.next_if(is_comparison) else {
        return Err(cursor.wrong(what));
    };
    let mut expression = expression.with("attribute", first.clone());
    let operation = match comparison.split_once(':') {
        Some((kind, operation)) => {
            expression.set("type", kind.place(), kind);
            operation
        }
        None => comparison.clone(),
    };
    let lower = operation.text().to_ascii_lowercase();
    expression.set(
        "operation",
        operation.place(),
        implied(&lower, operation.place()),
    );
    let value = cursor.expect("a value")?;
    compare_with(&mut expression, value);
    // crm does not print that texts are compared, which nobody says of what is no number.
    let is_number = value.text().parse::<f64>().is_ok();
    if !is_number && expression.value("type").is_none() && !matches!(&*lower, "eq" | "ne") {
        expression.set("type", value.place(), Phrase::nowhere("string"));
    }
    Ok(expression)
}

fn is_comparison(word: &str) -> bool {
    const COMPARISONS: [&str; 6] = ["lt", "gt", "lte", "gte", "eq", "ne"];
    let operation = word.rsplit(':').next().unwrap_or_default();
    COMPARISONS
        .iter()
        .any(|it| operation.eq_ignore_ascii_case(it))
}

/// `node1`, or `param{name}` and `meta{name}` for what a parameter or meta-attribute says.
fn compare_with(expression: &mut Element, value: &Phrase) {
    let text = value.text();
    let source = ["param", "meta"].into_iter().find(|source| {
        let name = text.strip_prefix(source);
        name.is_some_and(|name| name.starts_with('{') && name.ends_with('}'))
    });
    match source {
        Some(source) => {
            let name = value.part(source.len() + 1..text.len() - 1);
            expression.set("value", name.place(), name);
            let source = value.part(0..source.len());
            expression.set("value-source", source.place(), source);
        }
        None => expression.set("value", value.place(), values::attribute(value)),
    }
}

/// What follows the word `date`.
fn date(cursor: &mut Cursor<'_>, place: Span, id: &str) -> Result<Element, SyntaxError> {
    let what = "`lt`, `gt`, `in` or `spec`";
    let word = cursor.expect(what)?;
    let date = Element::new("date_expression", place).with_id_like(id);
    let operation = |operation| implied(operation, word.place());
    match &*word.text().to_ascii_lowercase() {
        "lt" => {
            let date = date.with("operation", operation("lt"));
            Ok(date.with("end", values::attribute(cursor.expect("a date")?)))
        }
        "gt" => {
            let date = date.with("operation", operation("gt"));
            Ok(date.with("start", values::attribute(cursor.expect("a date")?)))
        }
        "in" | "in_range" => {
            let mut date = date.with("operation", operation("in_range"));
            let duration = Element::new("duration", word.place());
            let mut duration = duration.with_id_like(format!("{id}-duration"));
            let mut has_duration = false;
            while let Some((name, value)) = part(cursor, &["start", "end"]) {
                let is_end = matches!(name.text(), "start" | "end");
                let element = if is_end { &mut date } else { &mut duration };
                element.set(name.text(), name.place(), value);
                has_duration |= !is_end;
            }
            if has_duration {
                date.push(duration);
            }
            Ok(date)
        }
        "spec" | "date_spec" => {
            let mut date = date.with("operation", operation("date_spec"));
            let spec = Element::new("date_spec", word.place());
            let mut spec = spec.with_id_like(format!("{id}-date_spec"));
            while let Some((name, value)) = part(cursor, &["moon"]) {
                spec.set(name.text(), name.place(), value);
            }
            date.push(spec);
            Ok(date)
        }
        _ => Err(SyntaxError {
            message: format!(
                "{} is not a comparison of dates",
                crate::text::quote_value(word.text())
            ),
            help: format!("write {what}"),
            span: word.place(),
        }),
    }
}

/// The next `name=value` that is a part of a date.
fn part(cursor: &mut Cursor<'_>, others: &[&str]) -> Option<(Phrase, Phrase)> {
    let word = cursor.next_if(|word| {
        let name = word.split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| PARTS.contains(&name) || others.contains(&name))
    })?;
    let (name, value) = word.split_once('=')?;
    let value = values::attribute(&value);
    Some((name, value))
}
