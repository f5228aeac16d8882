//! Provides the document that the rules see: the source itself, what is derived from it, or a placeholder.

use cib_model::input::Translation;
use cib_model::text::Language;
use cib_model::xml::XmlRecovery;
use cib_model::{SourceFile, parse};

use super::Linter;
use super::analysis::{Analysis, LoadedFile};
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

impl Linter {
    /// Calls `read` with a document that the rules saw for a file, and its syntax. `None` if the file has no such document.
    pub(super) fn with_document<T>(
        &self,
        document: Document,
        file: &LoadedFile,
        read: impl FnOnce(Analysis<'_>, Language) -> T,
    ) -> Option<T> {
        let derived = match document {
            Document::Xml | Document::Translated => {
                let language = file
                    .translation()
                    .map_or(Language::Xml, Translation::language);
                return Some(read(file.analysis(self)?, language));
            }
            Document::Alternative(index) => {
                let translation = file.translation()?;
                let alternative = translation.alternatives().get(index)?;
                let related = RelatedFiles::of_alternatives(translation);
                return Some(self.with_analysis(
                    &alternative.parse().ok()?,
                    &related,
                    |analysis| read(analysis, alternative.language()),
                ));
            }
            Document::Placeholder => placeholder_cib(),
            Document::Recovered => XmlRecovery::of(&file.source).rest()?.clone(),
        };
        let parsed = parse(&derived).ok()?;
        Some(self.with_analysis(&parsed, file.given_files(), |analysis| {
            read(analysis, Language::Xml)
        }))
    }
}
