//! What resources and nodes have in common: a description, and sets behind keywords.

use super::nvsets;
use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::crmsh::parse::resources::operations;
use crate::input::draft::Element;
use crate::text::SyntaxError;

/// What may follow the name of an object.
#[derive(Debug, Clone, Copy)]
pub(in crate::input) struct Grammar {
    /// The keywords of its sets.
    pub(in crate::input) keywords: &'static [&'static str],
    /// The set that `name=value` belongs to where no keyword is before it.
    pub(in crate::input) first: &'static str,
}

/// Reads up to the end of the command, or to a word that does not belong here.
pub(in crate::input) fn read(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    id: &str,
    grammar: Grammar,
) -> Result<(), SyntaxError> {
    let mut operations = None;
    let mut is_first = true;
    while let Some(word) = cursor.peek() {
        let place = word.place();
        if let Some(description) = description(cursor) {
            element.set("description", place, description);
            continue;
        }
        if cursor.is_keyword(&["op", "operations"]) && grammar.keywords.contains(&"op") {
            operations::read(cursor, &mut operations, id, grammar.keywords)?;
        } else if cursor.is_keyword(grammar.keywords) {
            cursor.next();
            let tag = nvsets::tag_of(word.text()).unwrap_or(grammar.first);
            element.push(nvsets::set(cursor, tag, place, id, grammar.keywords)?);
        } else if is_first && word.text().contains('=') {
            element.push(nvsets::set(
                cursor,
                grammar.first,
                place,
                id,
                grammar.keywords,
            )?);
        } else {
            return Err(cursor
                .finish()
                .err()
                .unwrap_or_else(|| cursor.wrong("a keyword")));
        }
        is_first = false;
    }
    if let Some(operations) = operations {
        element.push(operations);
    }
    Ok(())
}

/// `description=...`
pub(in crate::input) fn description(
    cursor: &mut Cursor<'_>,
) -> Option<crate::input::draft::Phrase> {
    let word = cursor.next_if(|word| word.starts_with("description="))?;
    word.split_once('=').map(|(_, value)| value)
}
