//! Parses the body of a resource or node command: the description, nvsets and operations.

use super::nvsets;
use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::crmsh::parse::resources::operations;
use crate::readers::draft::Element;
use crate::text::SyntaxError;

/// The syntax that may follow the id of a resource or node.
#[derive(Debug, Clone, Copy)]
pub(in crate::readers) struct BodyGrammar {
    /// The keywords that start an nvset or an operation.
    pub(in crate::readers) keywords: &'static [&'static str],
    /// The tag of the nvset for `name=value` pairs that have no keyword before them.
    pub(in crate::readers) default_tag: &'static str,
}

/// Parses the rest of the command into `element`. Fails at the first unexpected word.
pub(in crate::readers) fn parse(
    cursor: &mut Cursor<'_>,
    element: &mut Element,
    id: &str,
    grammar: BodyGrammar,
) -> Result<(), SyntaxError> {
    let mut operations = None;
    let mut is_first = true;
    while let Some(word) = cursor.peek() {
        let span = word.span();
        if let Some(description) = parse_description(cursor) {
            element.set("description", span, description);
            continue;
        }

        if cursor.is_keyword(&["op", "operations"]) && grammar.keywords.contains(&"op") {
            operations::parse(cursor, &mut operations, id, grammar.keywords)?;
        } else if cursor.is_keyword(grammar.keywords) {
            cursor.next();
            let tag = nvsets::tag_for_keyword(word.text()).unwrap_or(grammar.default_tag);
            element.push(nvsets::parse_nvset(
                cursor,
                tag,
                span,
                id,
                grammar.keywords,
            )?);
        } else if is_first && word.text().contains('=') {
            element.push(nvsets::parse_nvset(
                cursor,
                grammar.default_tag,
                span,
                id,
                grammar.keywords,
            )?);
        } else {
            return Err(cursor
                .finish()
                .err()
                .unwrap_or_else(|| cursor.expected_error("a keyword")));
        }
        is_first = false;
    }

    if let Some(operations) = operations {
        element.push(operations);
    }
    Ok(())
}

/// Consumes `description=...` if it follows, and returns the value.
pub(in crate::readers) fn parse_description(
    cursor: &mut Cursor<'_>,
) -> Option<crate::readers::draft::SpannedText> {
    let word = cursor.next_if(|word| word.starts_with("description="))?;
    word.split_once('=').map(|(_, value)| value)
}
