//! Parses rules, such as `rule -inf: #uname eq node1 or not_defined pingd`.

use super::scores;
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::values::{self, implied};
use crate::readers::draft::{Element, SpannedText};
use crate::text::{Span, SyntaxError};

/// The date fields that can follow `date spec`, or `date in` (besides `start` and `end`).
const DATE_FIELDS: [&str; 12] = [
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

/// Parses the words after the keyword `rule`, which is at `span`. `owner` is the id of the parent element.
pub(in crate::readers) fn parse_rule(
    cursor: &mut Cursor<'_>,
    span: Span,
    owner: &str,
) -> Result<Element, SyntaxError> {
    let mut id = format!("{owner}-rule");
    let mut rule = Element::new("rule", span);
    while let Some(word) = cursor.next_if(is_rule_attribute) {
        let Some((name, value)) = word.split_once('=') else {
            continue;
        };

        match name.text().trim_start_matches('$') {
            "id-ref" => {
                rule.set("id-ref", name.span(), value);
                return Ok(rule);
            }
            "id" => {
                value.text().clone_into(&mut id);
                rule.set("id", name.span(), value);
            }
            _ => rule.set("role", name.span(), values::attribute_value(&value)),
        }
    }

    let mut rule = rule.with_default_id(id.as_str());
    match cursor.next_if(scores::is_score) {
        Some(score) => scores::set_score(&mut rule, score),
        // crm omits the score if it is `INFINITY`.
        None => rule.set("score", span, SpannedText::synthetic("INFINITY")),
    }
    let owner = format!("{id}-expression");
    rule.push(parse_expression(cursor, &owner)?);

    let mut operator: Option<&SpannedText> = None;
    while let Some(word) = cursor.next_if(is_boolean_operator) {
        if operator.is_some_and(|known| !known.text().eq_ignore_ascii_case(word.text())) {
            return Err(SyntaxError::new(
                word.span(),
                "`and` and `or` in one rule",
                "write a rule for each alternative",
            ));
        }
        operator = Some(word);
        rule.push(parse_expression(cursor, &owner)?);
    }

    if let Some(word) = operator.filter(|word| word.text().eq_ignore_ascii_case("or")) {
        rule.set("boolean-op", word.span(), implied("or", word.span()));
    }
    Ok(rule)
}

fn is_rule_attribute(word: &str) -> bool {
    const ATTRIBUTES: [&str; 4] = ["$id=", "$id-ref=", "$role=", "role="];
    ATTRIBUTES.iter().any(|start| word.starts_with(start))
}

fn is_boolean_operator(word: &str) -> bool {
    word.eq_ignore_ascii_case("and") || word.eq_ignore_ascii_case("or")
}

fn parse_expression(cursor: &mut Cursor<'_>, id: &str) -> Result<Element, SyntaxError> {
    let first = cursor.expect("an expression, such as `#uname eq node1`")?;
    let span = first.span();
    let lower = first.text().to_ascii_lowercase();
    if lower == "date" {
        return parse_date_expression(cursor, span, id);
    }

    let expression = Element::new("expression", span).with_default_id(id);
    if matches!(&*lower, "defined" | "not_defined") {
        let attribute = cursor.expect("a node attribute")?;
        return Ok(expression
            .with("operation", implied(&lower, span))
            .with("attribute", attribute.clone()));
    }

    let what = "a comparison (`eq`, `ne`, `lt`, `lte`, `gt` or `gte`)";
    let Some(comparison) = cursor.next_if(is_comparison) else {
        return Err(cursor.expected_error(what));
    };

    let mut expression = expression.with("attribute", first.clone());
    let operation = match comparison.split_once(':') {
        Some((kind, operation)) => {
            expression.set("type", kind.span(), kind);
            operation
        }
        None => comparison.clone(),
    };
    let lower = operation.text().to_ascii_lowercase();
    expression.set(
        "operation",
        operation.span(),
        implied(&lower, operation.span()),
    );
    let value = cursor.expect("a value")?;
    set_comparison_value(&mut expression, value);
    // crm omits `type="string"` when it prints a rule. Assume that type for an ordering comparison with a non-numeric
    // value.
    let is_number = value.text().parse::<f64>().is_ok();
    if !is_number && expression.value("type").is_none() && !matches!(&*lower, "eq" | "ne") {
        expression.set("type", value.span(), SpannedText::synthetic("string"));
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

/// Sets the value of an expression: a literal, or `param{name}` or `meta{name}` for a resource parameter or
/// meta-attribute.
fn set_comparison_value(expression: &mut Element, value: &SpannedText) {
    let text = value.text();
    let source = ["param", "meta"].into_iter().find(|source| {
        let name = text.strip_prefix(source);
        name.is_some_and(|name| name.starts_with('{') && name.ends_with('}'))
    });
    match source {
        Some(source) => {
            let name = value.slice(source.len() + 1..text.len() - 1);
            expression.set("value", name.span(), name);
            let source = value.slice(0..source.len());
            expression.set("value-source", source.span(), source);
        }
        None => expression.set("value", value.span(), values::attribute_value(value)),
    }
}

/// Parses the words after the keyword `date` into a date expression.
fn parse_date_expression(
    cursor: &mut Cursor<'_>,
    span: Span,
    id: &str,
) -> Result<Element, SyntaxError> {
    let what = "`lt`, `gt`, `in` or `spec`";
    let word = cursor.expect(what)?;
    let date = Element::new("date_expression", span).with_default_id(id);
    let operation = |operation| implied(operation, word.span());
    match &*word.text().to_ascii_lowercase() {
        "lt" => {
            let date = date.with("operation", operation("lt"));
            Ok(date.with("end", values::attribute_value(cursor.expect("a date")?)))
        }
        "gt" => {
            let date = date.with("operation", operation("gt"));
            Ok(date.with("start", values::attribute_value(cursor.expect("a date")?)))
        }
        "in" | "in_range" => {
            let mut date = date.with("operation", operation("in_range"));
            let duration = Element::new("duration", word.span());
            let mut duration = duration.with_default_id(format!("{id}-duration"));
            let mut has_duration = false;
            while let Some((name, value)) = next_date_field(cursor, &["start", "end"]) {
                let is_end = matches!(name.text(), "start" | "end");
                let element = if is_end { &mut date } else { &mut duration };
                element.set(name.text(), name.span(), value);
                has_duration |= !is_end;
            }

            if has_duration {
                date.push(duration);
            }
            Ok(date)
        }
        "spec" | "date_spec" => {
            let mut date = date.with("operation", operation("date_spec"));
            let spec = Element::new("date_spec", word.span());
            let mut spec = spec.with_default_id(format!("{id}-date_spec"));
            while let Some((name, value)) = next_date_field(cursor, &["moon"]) {
                spec.set(name.text(), name.span(), value);
            }
            date.push(spec);
            Ok(date)
        }
        _ => Err(SyntaxError::new(
            word.span(),
            format!(
                "{} is not a comparison of dates",
                crate::text::quote_value(word.text())
            ),
            format!("write {what}"),
        )),
    }
}

/// Consumes the next `name=value` if the name is a date field or is in `others`.
fn next_date_field(cursor: &mut Cursor<'_>, others: &[&str]) -> Option<(SpannedText, SpannedText)> {
    let word = cursor.next_if(|word| {
        let name = word.split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| DATE_FIELDS.contains(&name) || others.contains(&name))
    })?;
    let (name, value) = word.split_once('=')?;
    let value = values::attribute_value(&value);
    Some((name, value))
}
