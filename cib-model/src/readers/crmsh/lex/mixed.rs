//! Separates crm commands from the prose and other output around them.

use super::lines::Line;
use super::skipped::note_skipped;
use crate::readers::calls::crm_keywords::{DEFINING, LineKind, is_indirect_change};
use crate::readers::calls::is_sentence;
use crate::readers::crmsh::{Trust, detect, has_crm_syntax};
use crate::readers::draft::{Repairs, SpannedText};
use crate::text::suggest;

/// Empties the lines that are not crm commands, although they may start with a keyword such as `node` or `group`.
pub(super) fn remove_other_text(lines: &mut [Line], trust: Trust, repairs: &mut Repairs) {
    for paragraph in
        lines.split_mut(|line| line.text.is_empty() && !line.is_joined && !line.is_prompted)
    {
        let mut texts = paragraph.iter().map(|line| line.text.text());
        let first = texts.find(|it| !it.is_empty()).unwrap_or_default();
        let is_crm = paragraph.iter().any(is_definition)
            || (trust == Trust::Mixed
                && (detect::starts_with_keyword(first) || is_misspelled(first)));

        let mut is_continued = false;
        for line in paragraph {
            let text = line.text.text();
            if !text.is_empty() && (!is_crm || (!is_continued && is_other_text(line))) {
                note_skipped(&line.text, trust, repairs);
                (line.text, line.is_joined) = (SpannedText::default(), false);
            }
            is_continued = line.is_joined;
        }
    }
}

fn is_definition(line: &Line) -> bool {
    let text = line.text.text();
    (line.is_prompted && !text.is_empty())
        || (line.is_joined && LineKind::classify(text) == LineKind::Defining)
        || detect::is_definition(text)
        || is_indirect_change(text)
}

/// Returns whether a line is a sentence, a status such as `Node oak: online`, or the start of a section in braces.
fn is_other_text(line: &Line) -> bool {
    let text = line.text.text();
    !is_definition(line)
        && !has_crm_syntax(text)
        && (text.starts_with(char::is_uppercase)
            || text.ends_with('{')
            || is_sentence(text.trim_end_matches(':')))
}

fn is_misspelled(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    has_crm_syntax(line) && suggest(word, DEFINING.into_iter()).is_some()
}
