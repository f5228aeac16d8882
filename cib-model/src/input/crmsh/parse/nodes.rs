//! `node 1: node1 attributes standby=on`.

use super::common::body::{self, Grammar};
use super::common::{nvsets, scores};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::{Element, values};
use crate::text::{Span, SyntaxError};

const GRAMMAR: Grammar = Grammar {
    keywords: &["attributes", "utilization"],
    first: "instance_attributes",
};

/// What may follow the name of a node and a colon.
const TYPES: [&str; 4] = ["normal", "member", "ping", "remote"];

pub(in crate::input) fn read(cursor: &mut Cursor<'_>, place: Span) -> Result<Element, SyntaxError> {
    let mut node = Element::new("node", place);
    let mut id = None;
    if let Some((_, own)) = cursor.peek().and_then(nvsets::own_id) {
        cursor.next();
        id = Some(own);
    } else if let Some(own) = cursor.next_if(scores::is_score) {
        id = Some(scores::without_colon(own));
    }
    let mut name = cursor.expect("the name of a node")?.clone();
    let text = name.text().to_owned();
    if let Some((uname, kind)) = text.rsplit_once(':')
        && TYPES.iter().any(|known| known.eq_ignore_ascii_case(kind))
    {
        let kind = name.part(uname.len() + 1..text.len());
        name = name.part(0..uname.len());
        node.set("type", kind.place(), kind);
    }
    let id = id.unwrap_or_else(|| name.clone());
    node.set("id", id.place(), id);
    let uname = name.text().to_owned();
    node.set("uname", name.place(), values::attribute(&name));
    body::read(cursor, &mut node, &uname, GRAMMAR)?;
    Ok(node)
}
