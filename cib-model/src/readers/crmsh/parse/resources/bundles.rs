//! Parses bundles, such as `bundle b docker image=x network port-mapping port=80 primitive web`.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::{body, nvsets};
use crate::readers::draft::{Element, SpannedText, values};
use crate::text::{Span, SyntaxError};
use crate::value::is_ncname;

const KEYWORDS: [&str; 9] = [
    "docker",
    "podman",
    "rkt",
    "network",
    "port-mapping",
    "storage",
    "storage-mapping",
    "meta",
    "primitive",
];

/// Returns the bundle element without its primitive, and the id of that primitive.
pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    span: Span,
) -> Result<(Element, Vec<SpannedText>), SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut bundle = Element::new("bundle", span).with("id", id.clone());
    let mut members = Vec::new();
    while let Some(word) = cursor.peek() {
        let span = word.span();
        if let Some(description) = body::parse_description(cursor) {
            bundle.set("description", span, description);
            continue;
        }

        let keyword = word.text().to_ascii_lowercase();
        let Some(keyword) = KEYWORDS.into_iter().find(|known| *known == keyword) else {
            return Err(cursor.expected_error("a part of a bundle, such as `network`"));
        };

        cursor.next();
        match keyword {
            "primitive" => members.push(cursor.expect("a resource")?.clone()),
            "meta" => {
                let set =
                    nvsets::parse_nvset(cursor, "meta_attributes", span, id.text(), &KEYWORDS)?;
                bundle.push(set);
            }
            _ => {
                let mut part = Element::new(keyword, span);
                parse_attributes(cursor, &mut part)?;
                let mapping = match keyword {
                    "network" => "port-mapping",
                    "storage" => "storage-mapping",
                    _ => "",
                };

                while let Some(word) = cursor.eat_keyword(mapping) {
                    let mapping = Element::new(mapping, word.span());
                    let mut mapping = mapping.with_default_id(format!("{}-0", id.text()));
                    parse_attributes(cursor, &mut mapping)?;
                    part.push(mapping);
                }
                bundle.push(part);
            }
        }
    }
    Ok((bundle, members))
}

fn parse_attributes(cursor: &mut Cursor<'_>, element: &mut Element) -> Result<(), SyntaxError> {
    while !cursor.is_keyword(&KEYWORDS)
        && let Some(word) = cursor.peek()
    {
        match word.split_once('=') {
            Some((name, value)) if is_ncname(name.text()) => {
                element.set(name.text(), name.span(), values::attribute_value(&value));
            }
            _ => return Err(cursor.expected_error("`name=value`")),
        }
        cursor.next();
    }
    Ok(())
}
