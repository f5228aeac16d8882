//! Hashes of the texts that findings point at. A baseline compares them to see whether a wrong value has changed.

use cib_model::secrets::{Secrets, masked_text};
use cib_model::text::Language;
use cib_model::{SourceFile, Span};

use crate::text::stable_hash;

/// The maximum number of bytes of a span that are hashed.
const MAX_VALUE_BYTES: usize = 1000;

/// The fingerprints of the values in one file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ValueFingerprints {
    /// The tool whose syntax the file uses. `None` for XML and for daemon configuration files.
    pub(crate) language: Option<Language>,
    /// The hash of the text at each span, sorted by span.
    hashes: Vec<(Span, u64)>,
}

impl ValueFingerprints {
    /// Hashes the text at these spans, and forgets all others. Secrets are masked first: a hash would reveal a short password.
    pub(crate) fn compute(&mut self, spans: Vec<Span>, source: &SourceFile, secrets: &Secrets<'_>) {
        self.hashes.clear();
        if spans.is_empty() {
            return;
        }

        let text = masked_text(source);
        for span in spans {
            let value = text.get(span.range()).unwrap_or_default();
            let mut value: String = value
                .char_indices()
                .take_while(|(at, _)| *at < MAX_VALUE_BYTES)
                .map(|(_, character)| character)
                .collect();
            secrets.hide_in_value(&mut value);
            // Ignore whitespace, and the length of masked secrets.
            let words = value.split(|c: char| c.is_whitespace() || c == '*');
            self.hashes
                .push((span, stable_hash::hash(words.filter(|it| !it.is_empty()))));
        }
        self.hashes.sort_unstable();
    }

    /// Returns the fingerprint of a value, such as `crm:85944171f73967e8`. Only fingerprints with the same prefix can be
    /// compared.
    pub(crate) fn at(&self, span: Span) -> Option<String> {
        let index = self.hashes.binary_search_by_key(&span, |(span, _)| *span);
        let (_, hash) = self.hashes[index.ok()?];
        let syntax = match self.language {
            Some(Language::Crm) => "crm",
            Some(Language::Pcs) => "pcs",
            _ => "native",
        };
        Some(format!("{syntax}:{hash:016x}"))
    }
}
