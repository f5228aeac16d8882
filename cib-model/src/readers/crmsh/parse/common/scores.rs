//! Parses crm scores: `inf:`, `-inf:`, `100:`, `mandatory:`.

use crate::readers::crmsh::lex::cursor::Cursor;
use crate::readers::draft::{Element, SpannedText, values};
use crate::text::{SyntaxError, quote_value};

/// Sets `score` from a word such as `inf:`, or `score-attribute` if the word names a node attribute.
pub(in crate::readers) fn set_score(element: &mut Element, word: &SpannedText) {
    let written = without_colon(word);
    let span = word.span();
    match parse_score(&written) {
        Some(score) => element.set("score", span, score),
        None => element.set("score-attribute", span, written),
    }
}

/// Converts a crm score to Pacemaker's spelling. Returns `None` for other words, which name a node attribute.
pub(in crate::readers) fn parse_score(written: &SpannedText) -> Option<SpannedText> {
    let text = written.text().to_ascii_lowercase();
    // Word processors turn the hyphen into a dash.
    let text = text.replace(['–', '—', '−'], "-");
    let (sign, number) = match text.strip_prefix(['+', '-']) {
        Some(number) => (&text[..1], number),
        None => ("", &*text),
    };
    let known = |score: String| Some(values::implied(&score, written.span()));
    match number {
        "inf" | "infinity" => known(format!("{}INFINITY", sign.trim_start_matches('+'))),
        "mandatory" => known("INFINITY".to_owned()),
        "advisory" => known("0".to_owned()),
        _ if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => {
            Some(written.clone())
        }
        _ if values::is_unknown(&text) => Some(SpannedText::synthetic("0")),
        _ => None,
    }
}

/// Returns the error for a missing score, with specific advice if only the colon is missing.
pub(in crate::readers) fn missing_score_error(cursor: &Cursor<'_>, expected: &str) -> SyntaxError {
    match cursor.peek() {
        Some(word) if parse_score(word).is_some() => SyntaxError::new(
            word.span(),
            format!("the colon after {} is missing", quote_value(word.text())),
            format!("write {}", quote_value(&format!("{}:", word.text()))),
        ),
        _ => cursor.expected_error(expected),
    }
}

/// Returns whether a word ends in a colon, as scores do.
pub(in crate::readers) fn is_score(word: &str) -> bool {
    word.len() > 1 && word.ends_with(':')
}

pub(in crate::readers) fn without_colon(word: &SpannedText) -> SpannedText {
    let text = word.text();
    word.slice(0..text.strip_suffix(':').unwrap_or(text).len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn converts_scores_to_pacemaker_spelling() {
        let parse = |word: &str| {
            parse_score(&SpannedText::verbatim(word, 0)).map(|score| score.text().to_owned())
        };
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
            assert_eq!(parse(word).as_deref(), Some(expected), "{word}");
        }
        assert_eq!(parse("pingd"), None);
    }
}
