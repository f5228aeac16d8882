//! A finding on its way from a rule to the report.
//!
//! A rule reports a `Finding`, which can contain secrets. A [`Diagnostic`] wraps it while the linter works on its cluster. It then
//! becomes a `ReportedFinding`, with lines and without secrets.

use std::borrow::Cow;

use cib_model::input::FileId;
use cib_model::internal::{has_arbitrary_id, sites};
use cib_model::secrets::Secrets;
use cib_model::text::Edit;
use cib_model::{Cluster, Parsed, SourceFile};
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity, Subject};
use foldhash::HashMap;

use crate::report::core_role::CoreRole;
use crate::report::ids::FindingId;
use crate::report::mistake::Mistake;
use crate::report::objects::Objects;
use crate::report::state::State;
use crate::report::suggestion::Proposal;
use crate::report::{Location, ReportedFinding, ReportedFix};

/// The [`Finding`] of a rule, with what the linter adds while it has the cluster. It can contain secrets, and its spans can
/// refer to a translation. [`into_reported`](Self::into_reported) ends this stage.
pub(crate) struct Diagnostic {
    pub(crate) rule: &'static Rule,
    pub(crate) finding: Finding,
    // The other fields are described at `ReportedFinding`.
    pub(crate) id: FindingId,
    pub(crate) state: State,
    pub(crate) cause: Option<FindingId>,
    pub(crate) core: CoreRole,
    pub(crate) mistake: Mistake,
    pub(crate) owner: Option<Box<str>>,
    pub(crate) proposal: Option<Box<Proposal>>,
}

impl Diagnostic {
    pub(crate) fn new(rule: &'static Rule, mut finding: Finding) -> Self {
        Self {
            rule,
            id: FindingId::new(),
            state: State::Open,
            cause: None,
            core: CoreRole::NONE,
            mistake: Mistake::new(std::mem::take(&mut finding.faults)),
            owner: None,
            proposal: None,
            finding,
        }
    }

    pub(crate) fn severity(&self) -> Severity {
        self.finding.severity.unwrap_or(self.rule.severity)
    }

    /// Returns the edits that would correct the problem, even if they are a guess.
    pub(crate) fn correction(&self) -> &[Edit] {
        match &self.finding.fix {
            Some(fix) => &fix.edits,
            None => &self.finding.correction,
        }
    }

    /// Identifies the problem in a corrected copy, where its message can differ and its span has moved.
    pub(crate) fn rule_and_subject(&self) -> (&str, &str, &str) {
        let subject = &self.finding.subject;
        (self.rule.id, subject.kind, &subject.id)
    }

    /// Resolves the positions, and redacts the secrets. `source` is the file of the finding, and `source_of` looks up the files
    /// of its related locations.
    pub(crate) fn into_reported<'s>(
        mut self,
        secrets: &Secrets<'_>,
        source: &'s SourceFile,
        source_of: impl Fn(FileId) -> Option<&'s SourceFile>,
    ) -> ReportedFinding {
        let severity = self.severity();
        let objects = Objects::take_from(&mut self.finding, source, secrets);
        self.redact(secrets);

        let finding = self.finding;
        let mut related = Vec::with_capacity(finding.related.len());
        for label in finding.related {
            if let Some(file) = source_of(label.file) {
                let mut location = Location::new(label.span, label.text, file);
                location.elsewhere =
                    (label.file != finding.primary.file).then(|| file.name().to_owned());
                related.push(location);
            }
        }

        let mut reported = ReportedFinding {
            rule: self.rule,
            severity,
            message: finding.message,
            primary: Location::new(finding.primary.span, finding.primary.text, source),
            related,
            help: None,
            subject: truncate_id(finding.subject),
            fix: finding
                .fix
                .map(|fix| ReportedFix::new(fix, source, secrets)),
            id: self.id,
            state: self.state,
            original_severity: severity,
            has_configured_severity: false,
            effective_severity: severity,
            cause: self.cause,
            core: self.core,
            mistake: self.mistake,
            objects,
            owner: self.owner,
            plural: finding.plural,
            proposal: self.proposal,
            steps: None,
            suggestion: None,
            is_fix_unverified: false,
            has_expired_allow: false,
            shared: None,
        };
        reported.set_help(finding.help);
        reported
    }

    /// Redacts secrets from all texts that a report can show. The edits of the fix and the proposal keep them.
    fn redact(&mut self, secrets: &Secrets<'_>) {
        self.mistake.redact(secrets);
        if secrets.is_empty() {
            return;
        }

        let finding = &mut self.finding;
        let mut texts = vec![&mut finding.message, &mut finding.primary.text];
        texts.extend(finding.related.iter_mut().map(|label| &mut label.text));
        texts.extend(&mut self.core.help);
        texts.extend(finding.fix.as_mut().map(|fix| &mut fix.title));
        texts.extend(finding.plural.as_mut().map(Cow::to_mut));
        for text in texts {
            secrets.hide_in_message(text);
        }
        if let Some(help) = &mut finding.help {
            help.edit_parts(|part| secrets.hide_in_message(part));
        }
        secrets.hide_in_value(&mut finding.subject.id);
        if let Some(concerned) = &mut self.core.concerned {
            concerned.redact(secrets);
        }
    }
}

/// Truncates the id of a subject, which can have any length in a document.
fn truncate_id(mut subject: Subject) -> Subject {
    const LONGEST: usize = 200;
    if let Some((end, _)) = subject.id.char_indices().nth(LONGEST) {
        subject.id.truncate(end);
        subject.id.push('…');
    }
    subject
}

/// Records the resource of each finding about an operation.
pub(super) fn add_owners<'d>(
    cluster: &Cluster<'_>,
    found: impl Iterator<Item = &'d mut Diagnostic>,
) {
    let mut owners = HashMap::default();
    for primitive in cluster.primitives() {
        for operation in cluster.operations(primitive) {
            // Accepting the operation of a template for one resource would accept it for the others too.
            owners
                .entry(operation.id())
                .and_modify(|owner| *owner = None)
                .or_insert(Some(primitive.id()));
        }
    }

    for Diagnostic { finding, owner, .. } in found {
        if finding.subject.kind == "op"
            && let Some(resource) = owners.get(finding.subject.id.as_str())
        {
            *owner = resource.map(Box::from);
        }
    }
}

/// Records the value that each finding in the CIB points at, before its span is mapped to the syntax of the user's file.
pub(super) fn add_values<'d>(parsed: &Parsed<'_>, found: impl Iterator<Item = &'d mut Diagnostic>) {
    let in_cib: Vec<_> = found
        .filter(|found| found.finding.primary.file == FileId::Cib)
        .collect();
    if in_cib.is_empty() {
        return;
    }

    let sites = sites(
        parsed,
        in_cib
            .iter()
            .map(|found| found.finding.primary.span)
            .collect(),
    );
    for Diagnostic {
        finding, mistake, ..
    } in in_cib
    {
        if let Some(site) = sites.get(&finding.primary.span) {
            mistake.add_value(site);
            mistake.element = has_arbitrary_id(finding.subject.kind).then(|| site.element.clone());
        }
    }
}
