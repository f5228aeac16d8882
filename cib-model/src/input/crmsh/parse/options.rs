//! `property no-quorum-policy=stop`, `rsc_defaults` and `op_defaults`.

use super::common::{nvsets, scores};
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::Element;
use crate::text::{Span, SyntaxError};

/// The set, and whether the text names it: then it has all that there is, and else it adds to what the cluster has.
pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    tag: &'static str,
    place: Span,
    usual_id: &str,
) -> Result<(Element, bool), SyntaxError> {
    let id = cursor.next_if(|word| scores::is_score(word) && !word.contains('='));
    let id = id.map(scores::without_colon);
    let wanted = id.as_ref().map_or(usual_id, |id| id.text());
    let mut set = nvsets::named_set(cursor, tag, place, wanted, &[])?;
    if let Some(id) = id {
        set.set("id", id.place(), id);
    }
    let is_named = set.value("id").is_some();
    if !is_named {
        set.set(
            "id",
            place,
            crate::input::draft::values::implied(usual_id, place),
        );
    }
    Ok((set, is_named))
}
