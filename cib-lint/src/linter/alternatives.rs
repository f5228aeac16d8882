//! Lints texts that are not one configuration: guides with several examples, and scripts and templates with branches.

use cib_model::SourceFile;
use cib_model::input::{FileId, Translation};
use cib_model::internal::is_description;
use cib_rules::internal::traits;
use foldhash::HashSet;

use super::diagnostic::Diagnostic;
use super::related::RelatedFiles;
use super::run_options::RunOptions;
use super::survey::CibInfo;
use super::{Diagnostics, Linter};
use crate::report::suggestion::Document;

impl Linter {
    /// Adds the findings of the alternatives in a text, except those that repeat the location or message of another.
    pub(super) fn add_alternative_findings(
        &self,
        translation: &Translation,
        found: &mut Diagnostics,
        options: RunOptions,
    ) {
        let mut spans = HashSet::default();
        let mut messages = HashSet::default();
        let mut known = 0;
        let related = RelatedFiles::of_alternatives(translation);

        for (index, alternative) in translation.alternatives().iter().enumerate() {
            for Diagnostic { finding, record } in &found[known..] {
                spans.insert((record.rule.id, finding.primary.span));
                messages.insert((record.rule.id, finding.message.clone()));
            }

            known = found.len();
            let Ok(parsed) = alternative.parse() else {
                continue;
            };

            let options = RunOptions {
                links_causes: false,
                document: Document::Alternative(index),
                language: alternative.language(),
                ..options
            };
            let own = self.lint_derived(
                &parsed,
                &related,
                options,
                &mut CibInfo::default(),
                |span| alternative.original(span),
            );
            let new = own.into_iter().filter(|Diagnostic { finding, record }| {
                !spans.contains(&(record.rule.id, finding.primary.span))
                    && !messages.contains(&(record.rule.id, finding.message.clone()))
            });
            found.extend(new);
        }
    }
}

/// Returns whether a finding reports a conflict between commands that may never both run.
pub(super) fn is_between_branches(found: &Diagnostic, translation: &Translation) -> bool {
    let finding = &found.finding;
    let mut related = finding.related.iter().filter(|it| it.file == FileId::Cib);
    traits(found.rule()).reports_conflict
        && related.any(|it| translation.may_exclude(finding.primary.span, it.span))
}

/// Returns whether a finding takes two placeholders of one line for the same object, as in `colocation c inf: <rsc> <rsc>`.
pub(super) fn equates_descriptions(found: &Diagnostic, source: &SourceFile) -> bool {
    let primary = &found.finding.primary;
    if primary.file != FileId::Cib || !source.slice(primary.span).split(',').all(is_description) {
        return false;
    }

    let line = source.position(primary.span.start()).line;
    found.finding.related.iter().any(|other| {
        other.file == FileId::Cib
            && source.slice(other.span) == source.slice(primary.span)
            && source.position(other.span.start()).line == line
    })
}
