//! What is around other resources: `group g a b`, `clone c g`, `ms m db`. The members have commands of their own.

use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::common::body::{self, Grammar};
use crate::input::draft::{Element, Phrase};
use crate::text::{Span, SyntaxError};

const GRAMMAR: Grammar = Grammar {
    keywords: &["params", "meta"],
    first: "instance_attributes",
};

/// The element without its members, and their names.
pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    place: Span,
) -> Result<(Element, Vec<Phrase>), SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new(tag, place).with("id", id.clone());
    let mut members = vec![cursor.expect("a resource")?.clone()];
    if tag == "group" {
        let is_member = |word: &str| !word.contains('=');
        while !cursor.is_keyword(GRAMMAR.keywords)
            && let Some(member) = cursor.next_if(is_member)
        {
            members.push(member.clone());
        }
    }
    body::read(cursor, &mut element, id.text(), GRAMMAR)?;
    Ok((element, members))
}
