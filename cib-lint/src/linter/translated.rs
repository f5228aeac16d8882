//! Lints crm and pcs text, scripts, guides and playbooks through their translation to XML.

use cib_model::input::{FileId, Translation};
use cib_model::internal::{Play, altering_damage, generated_files};
use cib_model::text::Language;
use cib_model::{SourceFile, Span};
use cib_rules::{Severity, reading};
use foldhash::HashSet;

use super::alternatives::{equates_descriptions, is_between_branches};
use super::analysis::LoadedFile;
use super::continuation::restore_backslashes;
use super::diagnostic::Diagnostic;
use super::options::{Detail, LintOptions};
use super::read_errors::syntax_finding;
use super::related::{RelatedFiles, map_to_text};
use super::selector::is_own_id;
use super::survey::CibSurvey;
use super::{Diagnostics, Linter, role};
use crate::report::not_checked::Cause;
use crate::report::suggestion::Document;

impl Linter {
    /// Returns the findings about the text itself, followed by those about the configuration that it describes.
    pub(super) fn lint_translated(
        &self,
        file: &LoadedFile,
        translation: &Translation,
        mut options: LintOptions,
        survey: &mut CibSurvey,
    ) -> Diagnostics {
        let source = &file.source;
        let analysis = file.analysis(self);
        let unread_cause = match analysis {
            Some(analysis) if analysis.cluster.parsed().is_script => Cause::Command,
            _ => Cause::Syntax,
        };
        survey.language = Some(translation.language());
        survey.add_syntax_errors(unread_cause, translation.unread());
        survey.add_syntax_errors(Cause::Command, translation.ignored());
        survey.add_syntax_errors(Cause::Partial, altering_damage(translation));

        let mut findings = self.syntax_findings(translation);
        let Some(analysis) = analysis else {
            survey.add_unread(
                Cause::Syntax,
                Span::new(0, 0),
                "the text cannot be converted to a CIB",
            );
            findings.extend(self.lint_related_files(file.given_files(), options.detail));
            return findings;
        };

        let (parsed, related) = (analysis.cluster.parsed(), analysis.related);
        findings.extend(self.check_commands(source, translation, parsed, survey));
        for finding in translation.role().into_iter().flat_map(role::ignored_keys) {
            self.push_if_enabled(&mut findings, reading::ROLE_VARIABLE_IGNORED, finding);
        }

        // The next run of Ansible would undo the change of a command.
        let is_ansible = translation.role().is_some() || Play::of_ansible(source).is_some();
        if is_ansible && self.config.commands.is_none() {
            options.detail = options.detail.min(Detail::Advice);
        }

        let mut of_rules =
            self.lint_derived(analysis, Document::Translated, options, survey, |span| {
                translation.original(span)
            });
        if let Some(core) = &mut survey.core
            && translation.language() == Language::Crm
            && !parsed.is_script
        {
            core.advise_for_crm_file(
                !self.config.has_whole_crm_files && !self.config.lacks_options,
            );
        }
        self.drop_effects_of_missing_backslashes(
            &mut of_rules,
            source,
            translation,
            related,
            options,
        );
        self.add_alternative_findings(source, translation, &mut of_rules, options, survey);
        keep_what_the_text_shows(&mut of_rules, source, translation);

        related.locate_nodes(of_rules.iter_mut().map(|found| &mut found.finding));

        findings.extend(of_rules);
        findings
    }

    /// Reports the lines that are unreadable, not followed, or damaged by copying.
    fn syntax_findings(&self, translation: &Translation) -> Diagnostics {
        let mut findings = Vec::new();
        for error in translation.unread() {
            self.push_if_enabled(
                &mut findings,
                reading::LINE_UNREADABLE,
                syntax_finding(error),
            );
        }

        for error in translation.ignored() {
            self.push_if_enabled(
                &mut findings,
                reading::COMMAND_NOT_CHECKED,
                syntax_finding(error),
            );
        }

        if let Some(damage) = translation.damage() {
            let mut finding = syntax_finding(damage);
            if altering_damage(translation).is_none() {
                finding = finding.severity(Severity::Info);
            }
            self.push_if_enabled(&mut findings, reading::TEXT_DAMAGED, finding);
        }
        findings
    }

    /// Drops the findings that disappear when a missing backslash is added, such as a parameter that is on the next line.
    fn drop_effects_of_missing_backslashes(
        &self,
        findings: &mut Diagnostics,
        source: &SourceFile,
        translation: &Translation,
        related: &RelatedFiles<'_>,
        mut options: LintOptions,
    ) {
        if Play::of_ansible(source).is_some() {
            return;
        }
        let Some((restored, _)) = restore_backslashes(source, translation) else {
            return;
        };
        let Some(translation) = related.translate(&restored, &self.config) else {
            return;
        };
        let Ok(parsed) = translation.parse() else {
            return;
        };

        options.links_causes = false;
        let remaining = self.with_analysis(&parsed, related, |analysis| {
            self.lint_derived(
                analysis,
                Document::Translated,
                options,
                &mut CibSurvey::default(),
                |span| translation.original(span),
            )
        });
        let remaining: HashSet<_> = remaining
            .iter()
            .map(|found| finding_key(found, &restored))
            .collect();
        findings.retain(|found| remaining.contains(&finding_key(found, source)));
    }
}

/// Moves the findings in generated files to the text, and drops those that only the translation has.
fn keep_what_the_text_shows(
    findings: &mut Diagnostics,
    source: &SourceFile,
    translation: &Translation,
) {
    if let Some(generated) = generated_files(translation) {
        findings.retain_mut(|found| {
            map_to_text(&mut found.finding, generated) || is_own_id(found.rule.id)
        });
    }
    findings.retain(|found| {
        !is_between_branches(found, translation) && !equates_descriptions(found, source)
    });
}

/// Identifies a finding by its rule and position, which stay the same if text is added to the ends of lines in `cib`.
fn finding_key(found: &Diagnostic, cib: &SourceFile) -> (&'static str, u32, u32) {
    let rule = found.rule;
    let finding = &found.finding;
    let start = finding.primary.span.start();
    match finding.primary.file {
        FileId::Cib => {
            let position = cib.position(start);
            (rule.id, position.line, position.column)
        }
        FileId::Companion(_) => (rule.id, 0, start),
    }
}
