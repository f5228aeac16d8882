//! Finds the characters that word processors and web pages substitute for quotes, hyphens and spaces.

use crate::readers::draft::{Alteration, SpannedText};
use crate::text::Span;
use crate::text::spaces::is_special_space;

const QUOTES: [char; 13] = [
    '“', '”', '„', '‟', '«', '»', '‘', '’', '‚', '‹', '›', '″', '′',
];
const DASHES: [char; 7] = ['‐', '‑', '‒', '–', '—', '―', '−'];

/// Returns the first such character in a command or word. Those inside straight quotes or in a comment are intended.
pub(in crate::readers) fn find(command: &SpannedText) -> Option<(Span, Alteration)> {
    let text = command.text();
    if text.is_ascii() {
        return None;
    }

    let mut quote = None;
    let mut is_escaped = false;
    for (at, c) in text.char_indices() {
        let (before, after) = (&text[..at], &text[at + c.len_utf8()..]);
        let alteration = match quote {
            None if c == '#' && before.ends_with(' ') && after.starts_with(' ') => break,
            None => classify(before, c, after),
            // `"–inf:"` is a damaged score, even in quotes.
            Some(open) if before.ends_with(open) && DASHES.contains(&c) && is_number(after) => {
                Some(Alteration::Dash)
            }
            Some(_) => None,
        };
        if let Some(alteration) = alteration {
            return Some((command.slice(at..at + c.len_utf8()).span(), alteration));
        }

        match quote {
            _ if is_escaped => is_escaped = false,
            None | Some('"') if c == '\\' => is_escaped = true,
            None if matches!(c, '"' | '\'') => quote = Some(c),
            Some(open) if c == open => quote = None,
            _ => {}
        }
    }
    None
}

fn classify(before: &str, c: char, after: &str) -> Option<Alteration> {
    // `description=Anna’s`
    let is_apostrophe =
        c == '’' && before.ends_with(char::is_alphabetic) && after.starts_with(char::is_alphabetic);
    if QUOTES.contains(&c) && !is_apostrophe {
        Some(Alteration::Quote)
    } else if DASHES.contains(&c) {
        Some(Alteration::Dash)
    } else {
        is_special_space(c).then_some(Alteration::Space)
    }
}

fn is_number(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
        || text
            .get(.."inf".len())
            .is_some_and(|start| start.eq_ignore_ascii_case("inf"))
}
