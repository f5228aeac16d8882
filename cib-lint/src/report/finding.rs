//! A finding, with all that the lint knows about it.

use std::borrow::Cow;
use std::fmt;

use cib_rules::finding::{Help, StepList};
use cib_rules::{Rule, Severity, Subject};

use super::core_role::{CoreRole, NodeHarm};
use super::effect::Effect;
use super::fix::ReportedFix;
use super::ids::{ClusterId, FindingId};
use super::location::Location;
use super::mistake::Mistake;
use super::objects::{Objects, with_open_objects};
use super::state::State;
use super::suggestion::{Proposal, Suggestion};

/// A finding with resolved positions and redacted secrets.
#[derive(Clone)]
pub struct ReportedFinding {
    /// The rule that produced the finding.
    pub rule: &'static Rule,
    /// The severity that the settings give, or else the rule. The reports show the
    /// [effective severity](Self::effective_severity), which can be higher.
    pub severity: Severity,
    /// The description of the problem.
    pub message: String,
    /// The location of the problem.
    pub primary: Location,
    /// Other locations that are involved.
    pub related: Vec<Location>,
    /// Advice on how to correct the problem.
    pub help: Option<String>,
    /// The object that the finding is about.
    pub subject: Subject,
    /// The fix that the rule offers, if any.
    pub fix: Option<ReportedFix>,

    pub(crate) id: FindingId,
    pub(crate) state: State,
    /// The severity that the rule gave, whatever the settings make of it.
    pub(crate) original_severity: Severity,
    /// Whether the settings give the severity, so that nothing raises it.
    pub(crate) has_configured_severity: bool,
    /// See [`Report::update_effective_severities`](super::Report::update_effective_severities).
    pub(crate) effective_severity: Severity,
    /// The finding whose correction also removes this one. There are no cycles.
    pub(crate) cause: Option<FindingId>,
    pub(crate) core: CoreRole,
    pub(crate) mistake: Mistake,
    pub(crate) objects: Objects,
    /// The resource whose operation is the subject. An allow may name it instead.
    pub(crate) owner: Option<Box<str>>,
    /// See [`Finding::plural`](cib_rules::finding::Finding::plural).
    pub(crate) plural: Option<Cow<'static, str>>,
    /// The change that the rule proposes, until a preview has turned it into a suggestion. It can contain secrets.
    pub(crate) proposal: Option<Box<Proposal>>,
    /// The help with its steps, if it has enough for a list.
    pub(crate) steps: Option<Box<Help>>,
    /// The parts of the help, if it has a command or an effect.
    pub(crate) suggestion: Option<Box<Suggestion>>,
    pub(crate) is_fix_unverified: bool,
    /// Whether only an allow that has expired would accept the finding. No baseline sets such a finding aside.
    pub(crate) has_expired_allow: bool,
    /// Set if several plays use the file of the finding.
    pub(crate) shared: Option<Box<SharedBy>>,
}

/// The clusters that have a finding in a file that several plays use.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SharedBy {
    pub(crate) clusters: Vec<ClusterId>,
    /// Their names, for people.
    pub(crate) titles: String,
}

impl ReportedFinding {
    /// Returns the severity that the reports show. A warning counts as an error if it leaves a node broken, and a cause has
    /// the severity of its worst open consequence. A severity from the settings is never raised.
    pub fn effective_severity(&self) -> Severity {
        self.effective_severity
    }

    /// Returns every object that the finding affects. That is usually its subject, and nothing for the cluster as a whole.
    pub fn affected(&self) -> Vec<&Subject> {
        let objects = self.affected_with_degrees().into_iter();
        objects.map(|(object, _)| object).collect()
    }

    /// Returns the values behind [`Review::effect_of`](crate::Review::effect_of). `None` if the suggestion was not tried, as
    /// is usual for XML without [`Config::commands`](crate::Config::commands).
    pub fn predicted_effect(&self) -> Option<&Effect> {
        self.suggestion.as_ref()?.effect.as_ref()
    }

    /// Returns whether the fix was not tried, for example because the budget was used up.
    pub fn is_fix_unverified(&self) -> bool {
        self.is_fix_unverified
    }

    /// Returns the last day on which the finding is accepted, if its allow has one.
    pub(crate) fn accepted_until(&self) -> Option<&str> {
        match &self.state {
            State::Accepted { expires, .. } => expires.as_deref(),
            _ => None,
        }
    }

    pub(crate) fn is_open(&self) -> bool {
        self.state == State::Open
    }

    /// Returns the effective severity without that of the consequences.
    pub(crate) fn direct_severity(&self) -> Severity {
        let breaks_node = self.core.node_harm == Some(NodeHarm::Broken);
        if self.severity == Severity::Warning && breaks_node && !self.has_configured_severity {
            return Severity::Error;
        }
        self.severity
    }

    /// Returns the help without the command and the effect of its suggestion.
    pub(crate) fn advice(&self) -> Option<&str> {
        match &self.suggestion {
            Some(suggestion) => Some(&suggestion.advice),
            None => self.help.as_deref(),
        }
    }

    /// Returns the steps of the [advice](Self::advice), if it has enough for a list.
    #[cfg(feature = "html")]
    pub(crate) fn advice_list(&self) -> Option<StepList<'_>> {
        match &self.suggestion {
            Some(suggestion) => suggestion.advice.list(),
            None => self.help_list(),
        }
    }

    /// Returns the steps of the help, if it has enough for a list.
    pub(crate) fn help_list(&self) -> Option<StepList<'_>> {
        self.steps.as_ref()?.list()
    }

    /// Returns a copy of the help that can be extended.
    pub(crate) fn help_with_steps(&self) -> Option<Help> {
        let steps = self.steps.as_deref().cloned();
        steps.or_else(|| self.help.as_deref().map(Help::from))
    }

    pub(crate) fn set_help(&mut self, help: Option<Help>) {
        let listed = help.as_ref().filter(|help| help.list().is_some());
        self.steps = listed.cloned().map(Box::new);
        self.help = help.map(Help::into_string);
    }

    /// Returns the [affected](Self::affected) objects, each with the degree of its problem.
    pub(crate) fn affected_with_degrees(&self) -> Vec<(&Subject, u64)> {
        let affected = &self.objects.affected;
        if affected.is_empty() && !self.subject.id.is_empty() {
            return vec![(&self.subject, 0)];
        }
        affected.iter().map(|it| (&it.object, it.degree)).collect()
    }

    /// Returns whether the subject is merely the first of several independent objects. Operations belong to one resource.
    pub(crate) fn has_arbitrary_subject(&self) -> bool {
        self.objects.affected.len() > 1
            && !self.objects.belong_to_subject
            && !self.subject.id.is_empty()
            && self.subject.kind != "op"
    }

    /// Adds to the message which objects are still open, as in "(new for `b` and `c`)". If its rule can, the finding then
    /// describes the first of them, and moves there.
    pub(crate) fn name_open_objects(&mut self, label: &str, ids: &[String]) {
        // The message and the location are those of the first object, which may not be open.
        if let Some(location) = ids.first().and_then(|id| self.objects.location_of(id)) {
            self.primary = location.clone();
            self.message = std::mem::take(&mut self.primary.text);
            self.related.clear();
        }
        self.message = with_open_objects(&self.message, label, ids);
    }
}

/// Compares the public fields, so that two lints of one text give equal findings.
impl PartialEq for ReportedFinding {
    fn eq(&self, other: &Self) -> bool {
        self.rule == other.rule
            && self.severity == other.severity
            && self.message == other.message
            && self.primary == other.primary
            && self.related == other.related
            && self.help == other.help
            && self.subject == other.subject
            && self.fix == other.fix
    }
}

impl Eq for ReportedFinding {}

/// Lists only fields whose secrets are redacted.
impl fmt::Debug for ReportedFinding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ReportedFinding")
            .field("rule", &self.rule.id)
            .field("state", &self.state)
            .field("severity", &self.severity)
            .field("effective_severity", &self.effective_severity)
            .field("message", &self.message)
            .field("primary", &self.primary)
            .field("related", &self.related)
            .field("help", &self.help)
            .field("subject", &self.subject)
            .field("fix", &self.fix)
            .finish_non_exhaustive()
    }
}
