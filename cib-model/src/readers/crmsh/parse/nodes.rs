//! Parses nodes, such as `node 1: node1 attributes standby=on`.

use super::common::body::{self, BodyGrammar};
use super::common::{nvsets, scores};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::{Element, values};
use crate::text::{Span, SyntaxError};

const GRAMMAR: BodyGrammar = BodyGrammar {
    keywords: &["attributes", "utilization"],
    default_tag: "instance_attributes",
};

/// The node types that are valid in `name:type`.
const TYPES: [&str; 4] = ["normal", "member", "ping", "remote"];

pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    span: Span,
) -> Result<Element, SyntaxError> {
    let mut node = Element::new("node", span);
    let mut id = None;
    if let Some((_, own)) = cursor.peek().and_then(nvsets::parse_id_attribute) {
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
        let kind = name.slice(uname.len() + 1..text.len());
        name = name.slice(0..uname.len());
        node.set("type", kind.span(), kind);
    }
    let id = id.unwrap_or_else(|| name.clone());
    node.set("id", id.span(), id);
    let uname = name.text().to_owned();
    node.set("uname", name.span(), values::attribute_value(&name));
    body::parse(cursor, &mut node, &uname, GRAMMAR)?;
    Ok(node)
}
