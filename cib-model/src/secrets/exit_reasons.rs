//! Finds the secrets that agents repeat in their error messages, which Pacemaker stores in `exit-reason`.

use std::collections::BTreeSet;
use std::ops::Range;

use memchr::memmem;

use crate::cib::query::setting::is_hidden;
use crate::text::SourceFile;

const EXIT_REASON: &str = "exit-reason=";
/// The minimum length in bytes of a secret that is also found inside a word, or cut off at the end of a message.
const MIN_PART_LENGTH: usize = 4;

/// Returns the ranges in exit reasons that repeat one of the `secrets` of the text, which must be sorted.
///
/// A secret that is also an ordinary word of the text, such as a resource id, is kept: masking it would reveal it.
pub(super) fn repeated_secrets(text: &str, secrets: &[Range<usize>]) -> Vec<Range<usize>> {
    if secrets.is_empty() {
        return Vec::new();
    }

    let reasons = attribute_values(text, EXIT_REASON);
    if reasons.is_empty() {
        return Vec::new();
    }

    let values: BTreeSet<_> = secrets
        .iter()
        .map(|it| &text[it.clone()])
        .filter(|it| !it.trim_matches(['*', ' ']).is_empty())
        .collect();

    let mut found = Vec::new();
    for secret in values {
        let repeats: Vec<_> = reasons
            .iter()
            .flat_map(|reason| {
                let within = occurrences(&text[reason.clone()], secret).into_iter();
                within.map(|it| reason.start + it.start..reason.start + it.end)
            })
            .collect();
        let is_visible = || {
            text.match_indices(secret).any(|(at, _)| {
                is_word(text, at, secret) && !contains(secrets, at) && !contains(&reasons, at)
            })
        };
        if !repeats.is_empty() && !is_visible() {
            found.extend(repeats);
        }
    }
    found
}

/// Returns the ranges of all exit reasons if the text hides a password, as `crm_report` and `cibsecret` do. An agent may
/// repeat that password, and it cannot be found if it is not known.
pub(super) fn withheld(text: &str) -> Vec<Range<usize>> {
    let reasons = attribute_values(text, EXIT_REASON);
    let hides = |value: Range<usize>| is_hidden(&text[value]);
    if reasons.is_empty() || attribute_values(text, "value=").into_iter().any(hides) {
        reasons
    } else {
        Vec::new()
    }
}

/// Returns the secrets of a CIB, for [`without_secrets`].
pub fn secret_values(source: &SourceFile) -> impl Iterator<Item = &str> {
    source.secrets().iter().map(|it| &source.text()[it.clone()])
}

/// Returns a CIB whose exit reasons do not repeat these secrets, which other versions of it have.
pub fn without_secrets(source: &SourceFile, secrets: &BTreeSet<String>) -> SourceFile {
    let mut ranges = Vec::new();
    for reason in attribute_values(source.text(), EXIT_REASON) {
        let message = &source.text()[reason.clone()];
        let found = secrets.iter().flat_map(|it| occurrences(message, it));
        ranges.extend(found.map(|found| reason.start + found.start..reason.start + found.end));
    }
    let text = with_masks(source.text(), ranges);
    source.with_text(text)
}

/// Masks these secrets of a CIB in a line of a log, and whatever else looks like a password.
pub fn mask_log_message(message: &str, secrets: &BTreeSet<String>) -> String {
    let mut ranges = super::lines::named_secrets(message);
    for written in secrets
        .iter()
        .filter(|it| !it.trim_matches(['*', ' ']).is_empty())
    {
        ranges.extend(occurrences(message, written));
        // An agent may print its command line, in which each apostrophe is quoted for the shell.
        if written.contains('\'') {
            for quoted in [r#"'"'"'"#, r"'\''", r"\'"] {
                ranges.extend(occurrences(message, &written.replace('\'', quoted)));
            }
        }
        ranges.extend(
            super::tag::decode_entities(written)
                .iter()
                .flat_map(|secret| occurrences(message, secret)),
        );
    }
    with_masks(message, ranges)
}

/// Replaces each range with a mask of fixed length.
fn with_masks(text: &str, ranges: Vec<Range<usize>>) -> String {
    let mut masked = String::new();
    let mut copied = 0;
    for range in super::merge_ranges(ranges) {
        masked.extend([&text[copied..range.start], "****"]);
        copied = range.end;
    }
    masked + &text[copied..]
}

/// Returns the ranges of an attribute's values that are not empty.
fn attribute_values(text: &str, attribute: &str) -> Vec<Range<usize>> {
    let values = memmem::find_iter(text.as_bytes(), attribute).filter_map(|at| {
        let start = at + attribute.len();
        let quote = text[start..].chars().next();
        let quote = quote.filter(|it| matches!(it, '"' | '\''))?;
        let value = text[start + 1..].split([quote, '<']).next()?;
        (!value.is_empty()).then(|| start + 1..start + 1 + value.len())
    });
    values.collect()
}

fn occurrences(message: &str, secret: &str) -> Vec<Range<usize>> {
    let whole = message
        .match_indices(secret)
        .map(|(at, _)| at)
        .filter(|at| secret.len() >= MIN_PART_LENGTH || is_word(message, *at, secret));
    // Pacemaker truncates long messages.
    let mut starts = message.char_indices().map(|(at, _)| at);
    let cut = starts
        .find(|at| message.len() - at >= MIN_PART_LENGTH && secret.starts_with(&message[*at..]));
    let whole = whole.map(|at| at..at + secret.len());
    whole.chain(cut.map(|at| at..message.len())).collect()
}

fn is_word(text: &str, at: usize, word: &str) -> bool {
    !text[..at].ends_with(char::is_alphanumeric)
        && !text[at + word.len()..].starts_with(char::is_alphanumeric)
}

fn contains(sorted: &[Range<usize>], at: usize) -> bool {
    let next = sorted.get(sorted.partition_point(|it| it.end <= at));
    next.is_some_and(|it| it.start <= at)
}
