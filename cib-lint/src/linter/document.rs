//! Provides the document that the rules see: the source itself, what is derived from it, or a placeholder.

use cib_model::input::Translation;
use cib_model::text::Language;
use cib_model::xml::XmlRecovery;
use cib_model::{Parsed, SourceFile, parse};

use super::related::RelatedFiles;
use crate::report::suggestion::Document;

const PLACEHOLDER: &str = "<tags/>";

/// Returns a placeholder CIB in which no rule finds anything, for linting related files alone.
pub(super) fn placeholder_cib() -> SourceFile {
    SourceFile::new("", PLACEHOLDER)
}

pub(super) fn is_placeholder(source: &SourceFile) -> bool {
    source.name().is_empty() && source.text() == PLACEHOLDER
}

/// Parses a document of a source again, and calls `read` with it, its related files and the syntax of the source.
pub(super) fn with_document<T>(
    document: Document,
    source: &SourceFile,
    translation: Option<&Translation>,
    related: &RelatedFiles<'_>,
    read: impl FnOnce(&Parsed<'_>, &RelatedFiles<'_>, Language) -> T,
) -> Option<T> {
    Some(match document {
        Document::Xml => read(&parse(source).ok()?, related, Language::Xml),
        Document::Placeholder => read(&parse(&placeholder_cib()).ok()?, related, Language::Xml),
        Document::Recovered => read(
            &parse(XmlRecovery::of(source).rest()?).ok()?,
            related,
            Language::Xml,
        ),
        Document::Translated => {
            let translation = translation?;
            let completed = related.with_generated(translation);
            let related = completed.as_ref().unwrap_or(related);
            read(&translation.parse().ok()?, related, translation.language())
        }
        Document::Alternative(index) => {
            let alternative = translation?.alternatives().get(index)?;
            let related = RelatedFiles::of_alternatives(translation?);
            read(&alternative.parse().ok()?, &related, alternative.language())
        }
    })
}
