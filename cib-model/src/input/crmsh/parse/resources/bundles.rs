//! `bundle b docker image=x network port-mapping port=80 primitive web`.

use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::common::{body, nvsets};
use crate::input::draft::{Element, Phrase, values};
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

/// The element without its resource, and the name of that.
pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    place: Span,
) -> Result<(Element, Vec<Phrase>), SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut bundle = Element::new("bundle", place).with("id", id.clone());
    let mut members = Vec::new();
    while let Some(word) = cursor.peek() {
        let place = word.place();
        if let Some(description) = body::description(cursor) {
            bundle.set("description", place, description);
            continue;
        }
        let keyword = word.text().to_ascii_lowercase();
        let Some(keyword) = KEYWORDS.into_iter().find(|known| *known == keyword) else {
            return Err(cursor.wrong("a part of a bundle, such as `network`"));
        };
        cursor.next();
        match keyword {
            "primitive" => members.push(cursor.expect("a resource")?.clone()),
            "meta" => {
                let set = nvsets::set(cursor, "meta_attributes", place, id.text(), &KEYWORDS)?;
                bundle.push(set);
            }
            _ => {
                let mut part = Element::new(keyword, place);
                attributes(cursor, &mut part)?;
                let mapping = match keyword {
                    "network" => "port-mapping",
                    "storage" => "storage-mapping",
                    _ => "",
                };
                while let Some(word) = cursor.keyword(mapping) {
                    let mapping = Element::new(mapping, word.place());
                    let mut mapping = mapping.with_id_like(format!("{}-0", id.text()));
                    attributes(cursor, &mut mapping)?;
                    part.push(mapping);
                }
                bundle.push(part);
            }
        }
    }
    Ok((bundle, members))
}

fn attributes(cursor: &mut Cursor<'_>, element: &mut Element) -> Result<(), SyntaxError> {
    while !cursor.is_keyword(&KEYWORDS)
        && let Some(word) = cursor.peek()
    {
        match word.split_once('=') {
            Some((name, value)) if is_ncname(name.text()) => {
                element.set(name.text(), name.place(), values::attribute(&value));
            }
            _ => return Err(cursor.wrong("`name=value`")),
        }
        cursor.next();
    }
    Ok(())
}
