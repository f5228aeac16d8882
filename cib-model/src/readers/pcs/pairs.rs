//! Parses name-value pairs, such as `ip=192.0.2.1 options="a b"`.

use super::builder::DraftBuilder;
use super::lex::lines::is_blank;
use super::lex::split::{trimmed, trimmed_from};
use crate::readers::draft::{Element, SpannedText, values};
use crate::text::Span;
use crate::value::is_ncname;

pub(super) use crate::readers::store::nvsets::{Pair, new_nvpair};

/// Parses the pairs on a line. Also returns any remaining text that is not a pair.
pub(super) fn parse(line: &SpannedText) -> (Vec<Pair>, Option<SpannedText>) {
    let mut pairs = Vec::new();
    let mut rest = trimmed(line);
    while !rest.is_empty() {
        let Some(length) = name_length(rest.text()) else {
            return (pairs, Some(rest));
        };
        let name = rest.slice(0..length);
        let written = rest.slice(length + 1..rest.text().len());
        let end = end_of_value(written.text());
        pairs.push((name, unquoted(&written.slice(0..end))));
        rest = trimmed_from(&written, end);
    }
    (pairs, None)
}

/// Returns the length of the name if `text` starts with `name=`.
fn name_length(text: &str) -> Option<usize> {
    let end = text.find(|c: char| is_blank(c) || matches!(c, '=' | '"' | '\''))?;
    (end > 0 && text[end..].starts_with('=')).then_some(end)
}

/// Returns the end of a value, which extends to the next `name=`. pcs before 0.10.14 does not escape quotes in values.
fn end_of_value(text: &str) -> usize {
    let quote = text.chars().next().filter(|c| matches!(c, '"' | '\''));
    let mut blanks = text.match_indices(is_blank);
    let end = blanks.find(|(at, _)| {
        let is_closed = quote.is_none_or(|quote| *at > 1 && text[..*at].ends_with(quote));
        is_closed && name_length(text[*at..].trim_start_matches(is_blank)).is_some()
    });
    end.map_or(text.len(), |(at, _)| at)
}

fn unquoted(written: &SpannedText) -> SpannedText {
    let text = written.text();
    let is_in = |quote| text.len() > 1 && text.starts_with(quote) && text.ends_with(quote);
    if !is_in('"') && !is_in('\'') {
        return written.clone();
    }

    let inner = written.slice(1..text.len() - 1);
    // pcs escapes quotes only in a value that contains both kinds.
    if !inner.text().contains("\\\"") || !inner.text().contains('\'') {
        return inner;
    }

    let mut plain = SpannedText::default();
    let mut at = 0;
    for (escaped, _) in inner.text().match_indices("\\\"") {
        plain.push(&inner.slice(at..escaped));
        at = escaped + 1;
    }

    plain.push(&inner.slice(at..inner.text().len()));
    plain
}

/// Sets an attribute, or reports an error if the name is not a valid XML name.
pub(super) fn set_attribute(
    element: &mut Element,
    (name, span): (&str, Span),
    value: &SpannedText,
    builder: &mut DraftBuilder,
) {
    if !is_ncname(name) {
        return builder.report_unreadable(&SpannedText::replaced(name, span), "`NAME=VALUE`");
    }
    element.set(name, span, attribute_value(value));
}

/// Parses the pairs on a line and sets them as attributes of `element`.
pub(super) fn set_attributes_from_line(
    element: &mut Element,
    line: &SpannedText,
    builder: &mut DraftBuilder,
) {
    let (pairs, unread) = parse(line);
    for (name, value) in &pairs {
        set_attribute(element, (name.text(), name.span()), value, builder);
    }
    if let Some(unread) = unread {
        builder.report_unreadable(&unread, "`NAME=VALUE`");
    }
}

/// Returns an attribute value without its quotes. A placeholder loses its span.
pub(super) fn attribute_value(written: &SpannedText) -> SpannedText {
    values::attribute_value(&unquoted(written))
}

/// Creates a value that the source only implies at `span`.
pub(super) fn implied(value: &str, span: Span) -> SpannedText {
    SpannedText::replaced(value, span)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(text: &str) -> Vec<(String, String)> {
        let (pairs, rest) = parse(&SpannedText::verbatim(text, 0));
        assert_eq!(rest, None, "{text}");
        let pairs = pairs.iter();
        let text = |phrase: &SpannedText| phrase.text().to_owned();
        pairs
            .map(|(name, value)| (text(name), text(value)))
            .collect()
    }

    #[test]
    fn value_extends_to_next_name() {
        let cases: [(&str, &[(&str, &str)]); 6] = [
            ("ip=1 nic=eth1", &[("ip", "1"), ("nic", "eth1")]),
            (
                "options=\"a b=c\" q=\"say \"hi\"\" x=",
                &[("options", "a b=c"), ("q", "say \"hi\""), ("x", "")],
            ),
            ("q='say \"hi\"'", &[("q", "say \"hi\"")]),
            ("q=\"it's \\\"x\\\"\"", &[("q", "it's \"x\"")]),
            (
                "passwd=******** b\" ip=1",
                &[("passwd", "******** b\""), ("ip", "1")],
            ),
            (
                "options=--log-driver=journald",
                &[("options", "--log-driver=journald")],
            ),
        ];

        for (text, expected) in cases {
            let expected: Vec<_> = expected
                .iter()
                .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
                .collect();
            assert_eq!(pairs(text), expected, "{text}");
        }
    }
}
