//! Parses `property no-quorum-policy=stop`, `rsc_defaults` and `op_defaults`.

use super::common::{nvsets, scores};
use super::definitions::Definition;
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::{Element, values};
use crate::text::{Span, SyntaxError, quote_value};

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
        set.set("id", span, values::implied(usual_id, span));
    }
    Ok((set, is_named))
}

/// How crmsh gets a statement, which decides what it accepts (`property_parser` in its `parse.py`).
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::readers) enum Delivery {
    /// As the arguments of `crm configure`. Each name needs a value that is not empty.
    Command,
    /// In a file that a user wrote. `load` would store a word without a value, which is never what was meant.
    File,
    /// In the output of `crm configure show`, which prints an nvpair without a value as its name.
    Dump,
}

/// Rejects a set with a word that is no `name=value`, as in `property set stonith-enabled=true`.
pub(in crate::readers) fn check_pairs(
    definition: &Definition,
    delivery: Delivery,
) -> Result<(), SyntaxError> {
    // crm prints the id of every set, so a statement without one was added by hand.
    let allows_names = delivery == Delivery::Dump && definition.is_complete;
    for pair in definition
        .element
        .elements()
        .filter(|it| it.tag() == "nvpair")
    {
        let Some(name) = pair
            .value("name")
            .filter(|_| pair.value("id-ref").is_none())
        else {
            continue;
        };

        let quoted = quote_value(name.text());
        let message = match pair.value("value") {
            Some(_) if name.text().is_empty() => "`=` has no name before it".to_owned(),
            Some(value) if value.text().is_empty() && delivery == Delivery::Command => {
                format!("{quoted} has an empty value")
            }
            None if !allows_names && !values::is_open(name.text()) => {
                format!("{quoted} has no value")
            }
            _ => continue,
        };
        let help =
            "write each setting as `name=value`, without spaces, and each command on its own line";
        return Err(SyntaxError::new(name.span(), message, help));
    }
    Ok(())
}
