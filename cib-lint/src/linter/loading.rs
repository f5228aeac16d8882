//! Turns a source into a parsed CIB for the rules: well-formed XML as it is, and malformed XML as far as it can be
//! recovered. Any other text goes to `translated`.

use std::sync::OnceLock;

use cib_model::cib::WellFormed;
use cib_model::internal::has_prompt;
use cib_model::schema::ValidationReport;
use cib_model::secrets::Secrets;
use cib_model::xml::{Root, XmlRecovery};
use cib_model::{Parsed, SourceFile, Span, parse};
use cib_rules::reading;

use super::diagnostic::Diagnostic;
use super::document::{is_placeholder, placeholder_cib};
use super::found::Found;
use super::pass_options::PassOptions;
use super::read_errors::{foreign_document, map_to_original, syntax_finding};
use super::related::RelatedFiles;
use super::selector::is_own_id;
use super::survey::CibInfo;
use super::{Config, Diagnostics, Linter, threads};
use crate::report::not_checked::{Cause, unjudged};
use crate::report::suggestion::Document;

/// The span of a root tag that is neither `cib` nor a part of a CIB.
struct UnknownRoot(Span);

impl Linter {
    /// Returns the findings for a source and its related files. All other results go to `info`.
    pub(super) fn lint_source(
        &self,
        source: &SourceFile,
        related: &RelatedFiles<'_>,
        mut options: PassOptions,
        info: &mut CibInfo,
    ) -> Found {
        // An empty CIB stands in if the user names only related files, such as `corosync.conf`.
        if is_placeholder(source) {
            options.document = Document::Placeholder;
        } else if let Some(translation) = related.translate(source, &self.config) {
            return self
                .lint_translated(source, &translation, related, options, info)
                .into();
        }

        let threads = self.threads(source);
        let xml = match read_xml(source, threads) {
            Ok(xml) => xml,
            Err(recovery) => {
                return self
                    .lint_malformed(source, &recovery, None, related, options, info)
                    .into();
            }
        };

        match self.lint_well_formed(&xml, related, threads, options, info) {
            Ok(findings) => findings,
            // Another element may still wrap a CIB.
            Err(UnknownRoot(tag)) => {
                let recovery = XmlRecovery::of(source);
                self.lint_malformed(source, &recovery, Some(tag), related, options, info)
                    .into()
            }
        }
    }

    fn lint_well_formed(
        &self,
        xml: &WellFormed<'_>,
        related: &RelatedFiles<'_>,
        threads: usize,
        options: PassOptions,
        info: &mut CibInfo,
    ) -> Result<Found, UnknownRoot> {
        // Schema validation needs only the text, and only the rules need its result, so it can run in parallel with
        // parsing.
        let Config {
            schema, pacemaker, ..
        } = self.config;
        let validation = OnceLock::new();
        let validate =
            || validation.get_or_init(|| ValidationReport::of(xml.clone(), schema, pacemaker));
        if threads == 1 {
            // Validate first, so that the model can reuse the memory that validation frees.
            validate();
        }

        let parse_and_lint = || {
            let parsed = xml.clone().parse();
            if parsed.root == Root::Unknown {
                return Err(UnknownRoot(parsed.root_tag));
            }
            Ok(self.lint_cib(&parsed, validate, related, options, info, &|_| true))
        };
        threads::with_background(threads, parse_and_lint, || {
            validate();
        })
    }

    /// Reports the syntax errors of malformed XML, and lints the configuration that could be recovered.
    fn lint_malformed(
        &self,
        source: &SourceFile,
        recovery: &XmlRecovery,
        root_tag: Option<Span>,
        related: &RelatedFiles<'_>,
        mut options: PassOptions,
        info: &mut CibInfo,
    ) -> Diagnostics {
        // The file may be no CIB at all, such as the output of `crm_mon`.
        if let Some(finding) = foreign_document(source, root_tag, recovery) {
            info.add_unread(Cause::Input, finding.primary.span, &finding.message);
            let mut findings = self.lint_related_files(related);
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
            info.unjudged.push(unjudged::session(source.name()));
        }

        // An error message of cibadmin, for example, is not even malformed XML.
        let is_xml = source.content().starts_with('<') || recovery.rest().is_some();
        let cause = if is_xml { Cause::Syntax } else { Cause::Input };
        info.add_syntax_errors(cause, errors.iter().copied());
        let mut findings = Vec::new();
        for error in errors {
            self.push_if_enabled(&mut findings, reading::XML_SYNTAX, syntax_finding(error));
        }

        options.document = Document::Recovered;
        findings.extend(match recovery.rest().and_then(|rest| parse(rest).ok()) {
            Some(parsed) => self.lint_derived(&parsed, related, options, info, |span| {
                Some(recovery.original(span))
            }),
            None => self.lint_related_files(related),
        });
        findings
    }

    /// Lints a CIB that was derived from another text, and maps the spans of the findings back to that text.
    pub(super) fn lint_derived(
        &self,
        parsed: &Parsed<'_>,
        related: &RelatedFiles<'_>,
        options: PassOptions,
        info: &mut CibInfo,
        original_span: impl Fn(Span) -> Option<Span>,
    ) -> Diagnostics {
        let validation = self.config.validate(parsed);
        let is_written = |span| original_span(span).is_some();
        let found = self.lint_cib(parsed, || &validation, related, options, info, &is_written);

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
    pub(super) fn lint_related_files(&self, related: &RelatedFiles<'_>) -> Diagnostics {
        if related.companions.is_empty() && related.hosts.is_empty() {
            return Vec::new();
        }

        let found = self.lint_source(
            &placeholder_cib(),
            related,
            PassOptions::ONLY_FINDINGS,
            &mut CibInfo::default(),
        );
        found.into_iter().collect()
    }
}

fn read_xml(source: &SourceFile, threads: usize) -> Result<WellFormed<'_>, XmlRecovery> {
    // Nearly every configuration has findings, so compute the secrets and the line index in the background.
    let prepare_findings = || {
        Secrets::of([source]).is_empty();
        source.position(0);
    };
    threads::with_background(threads, || WellFormed::read(source), prepare_findings)
}
