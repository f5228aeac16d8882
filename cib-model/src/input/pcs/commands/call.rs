//! A call of pcs: its words, and its options, which may stand anywhere.

use crate::input::draft::Phrase;

#[derive(Debug, Default)]
pub(super) struct Call {
    /// All that is no option.
    pub(super) words: Vec<Phrase>,
    options: Vec<(String, Option<Phrase>)>,
}

impl Call {
    pub(super) fn new(words: &[Phrase]) -> Self {
        const WITH_VALUE: [&str; 6] = [
            "-f",
            "--after",
            "--before",
            "--corosync_conf",
            "--group",
            "--name",
        ];
        let mut call = Self::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            let text = word.text();
            // `-5` is a score. A variable before the subcommand holds options: `pcs "$@" resource ...`.
            let is_option = text.starts_with("--")
                || text == "-f"
                || call.words.is_empty() && text.starts_with('$');
            if !is_option {
                call.words.push(word.clone());
            } else if let Some((name, value)) = word.split_once('=') {
                call.options.push((name.text().to_owned(), Some(value)));
            } else {
                let value = WITH_VALUE.contains(&text).then(|| words.next().cloned());
                call.options.push((text.to_owned(), value.flatten()));
            }
        }
        call
    }

    pub(super) fn has(&self, option: &str) -> bool {
        self.options.iter().any(|(known, _)| known == option)
    }

    pub(super) fn value(&self, option: &str) -> Option<&Phrase> {
        let known = self.options.iter().find(|(known, _)| known == option);
        known.and_then(|(_, value)| value.as_ref())
    }
}

/// What is before the first of some keywords, and what is behind each of them.
pub(super) fn parts<'w>(
    words: &'w [Phrase],
    keywords: &[&str],
) -> (&'w [Phrase], Vec<(&'w Phrase, &'w [Phrase])>) {
    let is_keyword = |word: &Phrase| keywords.contains(&word.text());
    let length = |words: &[Phrase]| words.iter().position(is_keyword).unwrap_or(words.len());
    let (first, mut rest) = words.split_at(length(words));
    let mut parts = Vec::new();
    while let [keyword, behind @ ..] = rest {
        let (own, others) = behind.split_at(length(behind));
        parts.push((keyword, own));
        rest = others;
    }
    (first, parts)
}
