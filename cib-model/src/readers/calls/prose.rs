//! Distinguishes sentences from commands.

/// English words that are common in sentences and log messages, and are not keywords of `crm` or `pcs`.
const WORDS: [&str; 37] = [
    "also", "an", "are", "be", "by", "can", "cannot", "command", "commands", "does", "failed",
    "fails", "from", "has", "have", "how", "is", "it", "must", "not", "of", "should", "that",
    "the", "these", "this", "use", "used", "uses", "using", "was", "we", "were", "which", "will",
    "you", "your",
];

/// Returns whether a text reads as a sentence: it has a common English word, or ends with a word and a punctuation mark.
pub(crate) fn is_sentence(text: &str) -> bool {
    let before_mark = text.trim_end().strip_suffix(['.', ',', '?', '!', ':']);
    let has_mark =
        before_mark.is_some_and(|it| it.ends_with(|c: char| c.is_alphanumeric() || c == '`'));
    let mut words = text
        .split_whitespace()
        .map(|it| it.trim_matches(['"', '\'', ',']));
    has_mark || words.any(|word| WORDS.iter().any(|it| it.eq_ignore_ascii_case(word)))
}
