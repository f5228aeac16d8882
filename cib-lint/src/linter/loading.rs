//! Turns a source into a parsed CIB for the rules: well-formed XML as it is, malformed XML as far as it can be
//! recovered, and any other text through its translation.

use super::diagnostic::Diagnostic;
use super::read_errors::{foreign_document, map_to_original, syntax_finding};
use super::related::{RelatedFiles, map_to_text};
use super::survey::{CibInfo, Wanted};
use super::{Config, Diagnostics, Linter, alternatives, continuation, role, threads};
use crate::linter::selector::is_own_id;
use crate::report::not_checked::{Cause, unjudged};
use crate::report::suggestion::Document;
use cib_model::cib::WellFormed;
use cib_model::input::{FileId, Translation};
use cib_model::internal::{generated_files, has_prompt, translate};
use cib_model::schema::ValidationReport;
use cib_model::secrets::Secrets;
use cib_model::text::Language;
use cib_model::xml::{Root, XmlRecovery};
use cib_model::{Parsed, SourceFile, Span, parse};
use cib_rules::reading;
use foldhash::HashSet;
use std::sync::OnceLock;

const PLACEHOLDER: &str = "<tags/>";

impl Linter {
    /// Returns the findings for a source and its related files, in several lists.
    pub(super) fn lint_source(
        &self,
        source: &SourceFile,
        related: &RelatedFiles<'_>,
        survey: &mut CibInfo,
    ) -> Vec<Diagnostics> {
        if is_placeholder(source) {
            survey.document = Document::Placeholder;
        } else if let Some(translation) = translate(source, related.play) {
            survey.document = Document::Translated;
            return vec![self.lint_translated(source, &translation, related, survey)];
        }
        // Nearly every configuration has findings, so compute the secrets and the line index in the background.
        let prepare_findings = || {
            Secrets::of([source]).is_empty();
            source.position(0);
        };
        let threads = self.threads(source);
        let read = || WellFormed::read(source);
        let (tag, recovery) = match threads::with_background(threads, read, prepare_findings) {
            Ok(text) => match self.lint_well_formed(&text, related, threads, survey) {
                Ok(found) => return found,
                Err(tag) => (Some(tag), XmlRecovery::of(source)),
            },
            Err(recovery) => (None, recovery),
        };
        vec![match foreign_document(source, tag, &recovery) {
            Some(finding) => {
                survey.add_unread(finding.primary.span, &finding.message);
                let mut findings = self.lint_companions(related);
                self.push_if_enabled(&mut findings, reading::FOREIGN_DOCUMENT, finding);
                findings
            }
            None => self.lint_recovered(source, &recovery, related, survey),
        }]
    }

    /// Lints well-formed XML. Returns the span of the root tag as the error if it is not a CIB.
    fn lint_well_formed(
        &self,
        text: &WellFormed<'_>,
        related: &RelatedFiles<'_>,
        threads: usize,
        survey: &mut CibInfo,
    ) -> Result<Vec<Diagnostics>, Span> {
        // Schema validation needs only the text, and only the rules need its result, so it can run in parallel with
        // parsing.
        let validation = OnceLock::new();
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validate =
            || validation.get_or_init(|| ValidationReport::of(text.clone(), schema, pacemaker));
        if threads == 1 {
            // Validate first, so that the model can reuse the memory that validation frees.
            validate();
        }
        let own = || {
            let parsed = text.clone().parse();
            if parsed.root == Root::Unknown {
                return Err(parsed.root_tag);
            }
            Ok(self.run_rules(&parsed, validate, related, Language::Xml, survey, &|_| true))
        };
        threads::with_background(threads, own, || {
            validate();
        })
    }

    /// Reports the syntax errors of malformed XML, and lints the configuration that could be recovered.
    fn lint_recovered(
        &self,
        source: &SourceFile,
        recovery: &XmlRecovery,
        related: &RelatedFiles<'_>,
        survey: &mut CibInfo,
    ) -> Diagnostics {
        survey.document = Document::Recovered;
        // A terminal session is no file for Pacemaker, unless its name says so.
        let is_session = recovery.rest().is_some() && !source.name().contains(".xml");
        let (prompts, flaws): (Vec<_>, Vec<_>) = recovery
            .flaws()
            .iter()
            .partition(|flaw| is_session && has_prompt(source.slice(flaw.span)));
        if !prompts.is_empty() {
            survey.unjudged.push(unjudged::session(source.name()));
        }
        survey.add_syntax_errors(Cause::Syntax, flaws.iter().copied());
        let mut findings = Vec::new();
        for flaw in flaws {
            self.push_if_enabled(&mut findings, reading::XML_SYNTAX, syntax_finding(flaw));
        }
        let Some(rest) = recovery.rest().and_then(|rest| parse(rest).ok()) else {
            findings.extend(self.lint_companions(related));
            return findings;
        };
        findings.extend(
            self.lint_derived(&rest, related, Language::Xml, survey, |place| {
                Some(recovery.original(place))
            }),
        );
        findings
    }

    /// Reports the syntax errors of crm or pcs text, and lints its translation to XML.
    fn lint_translated(
        &self,
        source: &SourceFile,
        translation: &Translation,
        related: &RelatedFiles<'_>,
        survey: &mut CibInfo,
    ) -> Diagnostics {
        survey.language = Some(translation.language());
        let parsed = translation.parse();
        let is_script = parsed.as_ref().is_ok_and(|it| it.is_script);
        let cause = if is_script {
            Cause::Command
        } else {
            Cause::Syntax
        };
        survey.add_syntax_errors(cause, translation.unread());
        survey.add_syntax_errors(Cause::Command, translation.ignored());
        let mut findings = Vec::new();
        for flaw in translation.unread() {
            self.push_if_enabled(
                &mut findings,
                reading::LINE_UNREADABLE,
                syntax_finding(flaw),
            );
        }
        for flaw in translation.ignored() {
            let finding = syntax_finding(flaw);
            self.push_if_enabled(&mut findings, reading::COMMAND_NOT_CHECKED, finding);
        }
        if let Some(damage) = translation.damage() {
            self.push_if_enabled(&mut findings, reading::TEXT_DAMAGED, syntax_finding(damage));
        }
        let Ok(parsed) = parsed else {
            survey.add_unread(Span::new(0, 0), "the text cannot be converted to a CIB");
            findings.extend(self.lint_companions(related));
            return findings;
        };
        findings.extend(self.check_commands(source, translation, related.play, &parsed, survey));
        let original = |place| translation.original(place);
        let language = translation.language();
        let completed = related.with_generated(translation);
        let related = completed.as_ref().unwrap_or(related);
        // The next run of Ansible would undo the change of a command.
        survey.omits_commands = self.config.commands.is_none()
            && (translation.role().is_some() || related.play.is_some());
        let mut found = self.lint_derived(&parsed, related, language, survey, original);
        if let Some(variables) = translation.role() {
            for finding in role::ignored_keys(variables) {
                self.push_if_enabled(&mut findings, reading::ROLE_VARIABLE_IGNORED, finding);
            }
        }
        if related.play.is_none()
            && let Some((restored, translation)) =
                continuation::restore_backslashes(source, translation)
            && let Ok(parsed) = translation.parse()
        {
            // A missing backslash is one mistake: drop the findings that disappear when it is added.
            let original = |place| translation.original(place);
            let unused = &mut CibInfo::new(Wanted {
                causes: false,
                ..survey.wanted
            });
            let remaining = self.lint_derived(&parsed, related, language, unused, original);
            let remaining: HashSet<_> = remaining
                .iter()
                .map(|it| finding_key(it, &restored))
                .collect();
            found.retain(|it| remaining.contains(&finding_key(it, source)));
        }
        self.add_alternative_findings(translation, &mut found, survey);
        if let Some(generated) = generated_files(translation) {
            found.retain_mut(|found| {
                map_to_text(&mut found.finding, generated) || is_own_id(found.rule().id)
            });
        }
        found.retain(|it| !alternatives::is_between_branches(it, translation));
        found.retain(|it| !alternatives::equates_descriptions(it, source));
        findings.extend(found);
        findings
    }

    /// Lints a CIB that was derived from another text, and maps the spans of the findings back to that text.
    pub(super) fn lint_derived(
        &self,
        parsed: &Parsed<'_>,
        related: &RelatedFiles<'_>,
        language: Language,
        survey: &mut CibInfo,
        original: impl Fn(Span) -> Option<Span>,
    ) -> Diagnostics {
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validation = ValidationReport::new(parsed, schema, pacemaker);
        let found = self.run_rules(parsed, || &validation, related, language, survey, &|span| {
            original(span).is_some()
        });
        let mapped = found
            .into_iter()
            .flatten()
            .filter_map(|Diagnostic { finding, record }| {
                // A team's check also applies to what the text only implies.
                let start = is_own_id(record.rule.id).then(|| Span::new(0, 0));
                let finding = map_to_original(finding, |span| original(span).or(start))?;
                Some(Diagnostic { finding, record })
            });
        mapped.collect()
    }

    /// Lints only the related files, for a CIB that cannot be read.
    fn lint_companions(&self, related: &RelatedFiles<'_>) -> Diagnostics {
        if related.companions.is_empty() && related.hosts.is_empty() {
            return Vec::new();
        }
        let found = self.lint_source(&placeholder_cib(), related, &mut CibInfo::default());
        found.into_iter().flatten().collect()
    }
}

/// Identifies a finding by its rule and position, which stay the same if text is added to the ends of lines in `cib`.
fn finding_key(found: &Diagnostic, cib: &SourceFile) -> (&'static str, u32, u32) {
    let (rule, finding) = (found.rule(), &found.finding);
    let start = finding.primary.span.start();
    match finding.primary.file {
        FileId::Cib => {
            let position = cib.position(start);
            (rule.id, position.line, position.column)
        }
        FileId::Companion(_) => (rule.id, 0, start),
    }
}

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
            let related = alternatives::related_files(translation?);
            read(&alternative.parse().ok()?, &related, alternative.language())
        }
    })
}
