//! Maps an edit of the generated XML back to the name or value in the original text.

use super::Translation;
use crate::readers::document::Format;
use crate::readers::pcs;
use crate::text::{Edit, SourceFile};

/// Returns whether a text is one crm or pcs configuration or script, and no guide, playbook or template with branches.
pub fn is_editable(source: &SourceFile, translation: &Translation) -> bool {
    matches!(Format::of(source), Some(Format::Plain | Format::Script))
        && !pcs::is_json(source.content())
        && translation.role.is_none()
        && translation.alternatives.is_empty()
}

/// Returns the edit of `source` that corresponds to one of its translation, if that replaces a literal name or value.
///
/// The caller has to translate the result again: in a loop, one word can stand for several values.
pub fn literal_edit(source: &SourceFile, translation: &Translation, edit: &Edit) -> Option<Edit> {
    let span = translation.original(edit.span)?;
    let old = translation.source.slice(edit.span);
    if old.is_empty() || source.slice(span) != old {
        return None;
    }

    // The definition of a variable may also serve other programs.
    let statement = translation
        .statements
        .iter()
        .find(|statement| statement.contains(span))?;

    // These characters would need escapes, which differ between XML, crm and the shell.
    if edit.text.is_empty()
        || edit
            .text
            .contains(['"', '\'', '\\', '`', '$', '!', '&', '<', '>', '\n'])
    {
        return None;
    }

    let is_plain = |c: char| c.is_ascii_alphanumeric() || "%+,-./:@_".contains(c);
    let before = source.text()[..span.range().start].chars().next_back();
    let wrapper = source.text()[..statement.range().start].trim_end_matches([' ', '\t']);
    let is_wrapped =
        wrapper.ends_with("\\\n") || !matches!(wrapper.rsplit('\n').next()?.trim(), "" | "sudo");
    let text = match before {
        _ if edit.text.chars().all(is_plain) => edit.text.clone(),
        // `ssh` and the like remove one level of quotes.
        _ if is_wrapped => return None,
        Some('"' | '\'') => edit.text.clone(),
        // `pcmk_host_map=a:1,b:2` becomes `pcmk_host_map="a:1;b:2"`.
        Some('=') => format!("\"{}\"", edit.text),
        _ => return None,
    };
    Some(Edit { span, text })
}
