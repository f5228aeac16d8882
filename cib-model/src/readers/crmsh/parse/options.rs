//! Parses `property no-quorum-policy=stop`, `rsc_defaults` and `op_defaults`.

use super::common::{nvsets, scores};
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::Element;
use crate::text::{Span, SyntaxError};

/// Returns the nvset and whether it has an explicit id. A set with an id is complete; one without only adds to the
/// cluster's values.
pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    span: Span,
    usual_id: &str,
) -> Result<(Element, bool), SyntaxError> {
    let id = cursor.next_if(|word| scores::is_score(word) && !word.contains('='));
    let id = id.map(scores::without_colon);
    let wanted = id.as_ref().map_or(usual_id, |id| id.text());
    let mut set = nvsets::parse_nvset_with_id(cursor, tag, span, wanted, &[])?;
    if let Some(id) = id {
        set.set("id", id.span(), id);
    }
    let is_named = set.value("id").is_some();
    if !is_named {
        set.set(
            "id",
            span,
            crate::readers::draft::values::implied(usual_id, span),
        );
    }
    Ok((set, is_named))
}
