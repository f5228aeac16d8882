//! Parses groups and clones: `group g a b`, `clone c g`, `ms m db`. Separate commands define their members.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::common::body::{self, BodyGrammar};
use crate::readers::draft::{Element, SpannedText};
use crate::text::{Span, SyntaxError};

const GRAMMAR: BodyGrammar = BodyGrammar {
    keywords: &["params", "meta"],
    default_tag: "instance_attributes",
};

/// Returns the group or clone element without its members, and their ids.
pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    span: Span,
) -> Result<(Element, Vec<SpannedText>), SyntaxError> {
    let id = cursor.expect("a name")?;
    let mut element = Element::new(tag, span).with("id", id.clone());
    let mut members = vec![cursor.expect("a resource")?.clone()];
    if tag == "group" {
        let is_member = |word: &str| !word.contains('=');
        while !cursor.is_keyword(GRAMMAR.keywords)
            && let Some(member) = cursor.next_if(is_member)
        {
            members.push(member.clone());
        }
    }
    body::parse(cursor, &mut element, id.text(), GRAMMAR)?;
    Ok((element, members))
}
