//! Names and values: `ip=192.0.2.1 options="a b"`.

use super::builder::Sheet;
use super::config::nodes::Of;
use super::lex::lines::is_blank;
use super::lex::split::{behind, trimmed};
use crate::input::draft::{Element, Phrase, values};
use crate::text::Span;
use crate::value::is_ncname;

/// A name and its value.
pub(super) type Pair = (Phrase, Phrase);

/// The pairs of a line, and what is left of it that is none.
pub(super) fn read(line: &Phrase) -> (Vec<Pair>, Option<Phrase>) {
    let mut pairs = Vec::new();
    let mut rest = trimmed(line);
    while !rest.is_empty() {
        let Some(length) = name_length(rest.text()) else {
            return (pairs, Some(rest));
        };
        let name = rest.part(0..length);
        let written = rest.part(length + 1..rest.text().len());
        let end = end_of_value(written.text());
        pairs.push((name, unquoted(&written.part(0..end))));
        rest = behind(&written, end);
    }
    (pairs, None)
}

/// The length of the name that a text begins with, up to its `=`.
fn name_length(text: &str) -> Option<usize> {
    let end = text.find(|c: char| is_blank(c) || matches!(c, '=' | '"' | '\''))?;
    (end > 0 && text[end..].starts_with('=')).then_some(end)
}

/// A value goes on to the next name. Releases before 0.10.14 escape no quote in it.
fn end_of_value(text: &str) -> usize {
    let quote = text.chars().next().filter(|c| matches!(c, '"' | '\''));
    let mut blanks = text.match_indices(is_blank);
    let end = blanks.find(|(at, _)| {
        let is_closed = quote.is_none_or(|quote| *at > 1 && text[..*at].ends_with(quote));
        is_closed && name_length(text[*at..].trim_start_matches(is_blank)).is_some()
    });
    end.map_or(text.len(), |(at, _)| at)
}

fn unquoted(written: &Phrase) -> Phrase {
    let text = written.text();
    let is_in = |quote| text.len() > 1 && text.starts_with(quote) && text.ends_with(quote);
    if !is_in('"') && !is_in('\'') {
        return written.clone();
    }
    let inner = written.part(1..text.len() - 1);
    // Only what has quotes of both kinds is escaped.
    if !inner.text().contains("\\\"") || !inner.text().contains('\'') {
        return inner;
    }
    let mut plain = Phrase::default();
    let mut at = 0;
    for (escaped, _) in inner.text().match_indices("\\\"") {
        plain.push(&inner.part(at..escaped));
        at = escaped + 1;
    }
    plain.push(&inner.part(at..inner.text().len()));
    plain
}

/// A pair as an element of the set with this id.
pub(super) fn element((name, value): &Pair, set: &str) -> Element {
    let id = format!("{set}-{}", name.text());
    Element::new("nvpair", name.place())
        .with_id_like(id)
        .with("name", name.clone())
        .with("value", known(value))
}

/// What a text hides, also with an end that was not hidden, is not known.
fn known(value: &Phrase) -> Phrase {
    if value.text().starts_with("****") {
        Phrase::nowhere(crate::value::placeholder::HIDDEN)
    } else {
        values::value(value)
    }
}

/// Gives an element an attribute. Not one that XML could not have.
pub(super) fn set(
    element: &mut Element,
    (name, place): (&str, Span),
    value: &Phrase,
    sheet: &mut Sheet,
) {
    if !is_ncname(name) {
        return sheet.cannot_read(&Phrase::instead(name, place), "`NAME=VALUE`");
    }
    if matches!(name, "node-attribute" | "score-attribute") {
        sheet.nodes.asks(Of::Attributes, value);
    }
    element.set(name, place, attribute(value));
}

/// Gives an element the pairs of a line as attributes.
pub(super) fn set_line(element: &mut Element, line: &Phrase, sheet: &mut Sheet) {
    let (pairs, unread) = read(line);
    for (name, value) in &pairs {
        set(element, (name.text(), name.place()), value, sheet);
    }
    if let Some(unread) = unread {
        sheet.cannot_read(&unread, "`NAME=VALUE`");
    }
}

/// The value of an attribute, which may be in quotes or not known.
pub(super) fn attribute(written: &Phrase) -> Phrase {
    values::attribute(&unquoted(written))
}

/// A value that only the text implies.
pub(super) fn implied(value: &str, place: Span) -> Phrase {
    Phrase::instead(value, place)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(text: &str) -> Vec<(String, String)> {
        let (pairs, rest) = read(&Phrase::same(text, 0));
        assert_eq!(rest, None, "{text}");
        let pairs = pairs.iter();
        let text = |phrase: &Phrase| phrase.text().to_owned();
        pairs
            .map(|(name, value)| (text(name), text(value)))
            .collect()
    }

    #[test]
    fn a_value_ends_before_the_next_name() {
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
