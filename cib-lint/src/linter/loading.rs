//! Chooses the CIB that the rules see for a file: well-formed XML as it is, and malformed XML as far as it can be
//! recovered. Any other text goes to `translated`.

use cib_model::internal::has_prompt;
use cib_model::secrets::Secrets;
use cib_model::xml::{Root, XmlRecovery};
use cib_model::{SourceFile, Span, parse};
use cib_rules::reading;

use super::analysis::{Analysis, LoadedFile};
use super::cluster_findings::ClusterFindings;
use super::diagnostic::Diagnostic;
use super::document::placeholder_cib;
use super::options::{Detail, LintOptions};
use super::project::cibs;
use super::read_errors::{foreign_document, map_to_original, syntax_finding};
use super::related::RelatedFiles;
use super::selector::is_own_id;
use super::survey::CibSurvey;
use super::{Diagnostics, Linter, threads};
use crate::report::not_checked::{Cause, unjudged};
use crate::report::suggestion::Document;

impl Linter {
    /// Reads the CIB among some sources, with the others as its related files. `None` unless there is exactly one.
    pub(crate) fn load(&self, sources: &[SourceFile]) -> Option<LoadedFile> {
        match Vec::from_iter(cibs(sources))[..] {
            [cib] => Some(self.load_file(cib, sources)),
            _ => None,
        }
    }

    /// Reads a CIB that is about to be linted.
    pub(crate) fn load_file(&self, cib: &SourceFile, sources: &[SourceFile]) -> LoadedFile {
        // Nearly every configuration has findings, so compute the secrets and the line index in the background.
        let prepare_findings = || {
            // Other text gets its secrets from its translation.
            if cib.content().starts_with('<') {
                Secrets::of([cib]).is_empty();
            }
            cib.position(0);
        };
        let load = || LoadedFile::new(cib, sources, &self.config);
        threads::with_background(self.threads(cib), load, prepare_findings)
    }

    /// Returns the findings for a CIB and its related files. All other results go to `survey`.
    pub(super) fn lint_file(
        &self,
        file: &LoadedFile,
        options: LintOptions,
        survey: &mut CibSurvey,
    ) -> ClusterFindings {
        if let Some(translation) = file.translation() {
            return self
                .lint_translated(file, translation, options, survey)
                .into();
        }
        let Some(analysis) = file.analysis(self) else {
            let recovery = file.recovery.clone().unwrap_or_default();
            return self
                .lint_malformed(file, &recovery, None, options, survey)
                .into();
        };

        let parsed = analysis.cluster.parsed();
        if parsed.root == Root::Unknown {
            // Another element may still wrap a CIB.
            let recovery = XmlRecovery::of(&file.source);
            return self
                .lint_malformed(file, &recovery, Some(parsed.root_tag), options, survey)
                .into();
        }
        self.lint_cib(analysis, Document::Xml, options, survey, &|_| true)
    }

    /// Lints related files without a CIB. An empty one stands in.
    pub(super) fn lint_without_cib(
        &self,
        related: &RelatedFiles<'_>,
        options: LintOptions,
        survey: &mut CibSurvey,
    ) -> ClusterFindings {
        let placeholder = placeholder_cib();
        let Ok(parsed) = parse(&placeholder) else {
            return ClusterFindings::default();
        };
        self.with_analysis(&parsed, related, |analysis| {
            self.lint_cib(analysis, Document::Placeholder, options, survey, &|_| true)
        })
    }

    /// Reports the syntax errors of malformed XML, and lints the configuration that could be recovered.
    fn lint_malformed(
        &self,
        file: &LoadedFile,
        recovery: &XmlRecovery,
        root_tag: Option<Span>,
        options: LintOptions,
        survey: &mut CibSurvey,
    ) -> Diagnostics {
        let (source, related) = (&file.source, file.related());
        // The file may be no CIB at all, such as the output of `crm_mon`.
        if let Some(finding) = foreign_document(source, root_tag, recovery) {
            survey.add_unread(Cause::Input, finding.primary.span, &finding.message);
            let mut findings = self.lint_related_files(related, options.detail);
            self.push_if_enabled(&mut findings, reading::FOREIGN_DOCUMENT, finding);
            return findings;
        }

        // `[root@node1 ~]# cibadmin -Q` above the XML is no mistake, unless the name says that the file is for Pacemaker.
        let file_name = source.name().rsplit('/').next().unwrap_or_default();
        let is_session = recovery.rest().is_some() && !file_name.contains(".xml");
        let (prompts, errors): (Vec<_>, Vec<_>) = recovery
            .flaws()
            .iter()
            .partition(|error| is_session && has_prompt(source.slice(error.span)));
        if !prompts.is_empty() {
            survey.unjudged.push(unjudged::session(source.name()));
        }

        // An error message of cibadmin, for example, is not even malformed XML.
        let is_xml = source.content().starts_with('<') || recovery.rest().is_some();
        let cause = if is_xml { Cause::Syntax } else { Cause::Input };
        survey.add_syntax_errors(cause, errors.iter().copied());
        let mut findings = Vec::new();
        for error in errors {
            self.push_if_enabled(&mut findings, reading::XML_SYNTAX, syntax_finding(error));
        }

        findings.extend(match recovery.rest().and_then(|rest| parse(rest).ok()) {
            Some(parsed) => self.with_analysis(&parsed, related, |recovered| {
                self.lint_derived(recovered, Document::Recovered, options, survey, |span| {
                    Some(recovery.original(span))
                })
            }),
            None => self.lint_related_files(related, options.detail),
        });
        findings
    }

    /// Lints a CIB that was derived from another text, and maps the spans of the findings back to that text.
    pub(super) fn lint_derived(
        &self,
        derived: Analysis<'_>,
        document: Document,
        options: LintOptions,
        survey: &mut CibSurvey,
        original_span: impl Fn(Span) -> Option<Span>,
    ) -> Diagnostics {
        let is_written = |span| original_span(span).is_some();
        let found = self.lint_cib(derived, document, options, survey, &is_written);
        survey.machines.map_spans(&original_span);

        let mut findings = Vec::new();
        for found in found.into_iter() {
            // A finding about what the text only implies is dropped, unless it comes from a team's own check.
            let fallback = is_own_id(found.rule.id).then(|| Span::new(0, 0));
            if let Some(finding) =
                map_to_original(found.finding, |span| original_span(span).or(fallback))
            {
                findings.push(Diagnostic { finding, ..found });
            }
        }
        findings
    }

    /// Lints only the related files, for a CIB that cannot be read.
    pub(super) fn lint_related_files(
        &self,
        related: &RelatedFiles<'_>,
        detail: Detail,
    ) -> Diagnostics {
        if related.companions.is_empty() && related.hosts.is_empty() {
            return Vec::new();
        }

        let options = LintOptions::FINDINGS.with_detail(detail);
        let found = self.lint_without_cib(related, options, &mut CibSurvey::default());
        found.into_iter().collect()
    }
}
