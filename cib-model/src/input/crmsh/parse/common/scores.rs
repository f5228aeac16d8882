//! Scores as crm writes them: `inf:`, `-inf:`, `100:`, `mandatory:`.

use crate::input::crmsh::lex::cursor::Cursor;
use crate::input::draft::{Element, Phrase, values};
use crate::text::{SyntaxError, quote_value};

/// The score before a colon, or the node attribute that has it.
pub(in crate::input) fn set(element: &mut Element, word: &Phrase) {
    let written = without_colon(word);
    let place = word.place();
    match score(&written) {
        Some(score) => element.set("score", place, score),
        None => element.set("score-attribute", place, written),
    }
}

/// The score that a word means. None for one that is the name of a node attribute.
pub(in crate::input) fn score(written: &Phrase) -> Option<Phrase> {
    let text = written.text().to_ascii_lowercase();
    // Word processors make a dash of the hyphen.
    let text = text.replace(['–', '—', '−'], "-");
    let (sign, number) = match text.strip_prefix(['+', '-']) {
        Some(number) => (&text[..1], number),
        None => ("", &*text),
    };
    let known = |score: String| Some(values::implied(&score, written.place()));
    match number {
        "inf" | "infinity" => known(format!("{}INFINITY", sign.trim_start_matches('+'))),
        "mandatory" => known("INFINITY".to_owned()),
        "advisory" => known("0".to_owned()),
        _ if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => {
            Some(written.clone())
        }
        _ if values::is_unknown(&text) => Some(Phrase::nowhere("0")),
        _ => None,
    }
}

/// What to say where a score is expected: it may only lack its colon.
pub(in crate::input) fn missing(cursor: &Cursor<'_>, expected: &str) -> SyntaxError {
    match cursor.peek() {
        Some(word) if score(word).is_some() => SyntaxError {
            message: format!("the colon after {} is missing", quote_value(word.text())),
            help: format!("write {}", quote_value(&format!("{}:", word.text()))),
            span: word.place(),
        },
        _ => cursor.wrong(expected),
    }
}

/// Whether a word is a score, which ends in a colon.
pub(in crate::input) fn is_score(word: &str) -> bool {
    word.len() > 1 && word.ends_with(':')
}

pub(in crate::input) fn without_colon(word: &Phrase) -> Phrase {
    let text = word.text();
    word.part(0..text.strip_suffix(':').unwrap_or(text).len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_score_is_what_pacemaker_calls_it() {
        let of = |word: &str| score(&Phrase::same(word, 0)).map(|score| score.text().to_owned());
        for (word, expected) in [
            ("inf", "INFINITY"),
            ("-inf", "-INFINITY"),
            ("–inf", "-INFINITY"),
            ("+infinity", "INFINITY"),
            ("mandatory", "INFINITY"),
            ("advisory", "0"),
            ("+100", "+100"),
            ("-5", "-5"),
        ] {
            assert_eq!(of(word).as_deref(), Some(expected), "{word}");
        }
        assert_eq!(of("pingd"), None);
    }
}
