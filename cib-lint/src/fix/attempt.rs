//! A fix that was tried, and the reasons for rejecting it.

use std::fmt;

use cib_rules::Rule;
use serde::{Serialize, Serializer};

use crate::report::ReportedFinding;
use crate::report::effect::Effect;

/// A fix that was tried.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Attempt {
    /// The rule that offered the fix.
    #[serde(serialize_with = "rule_id")]
    pub rule: &'static Rule,
    /// A short description of the fix.
    pub title: String,
    /// The line of its finding, in the text as it was when the fix was tried.
    pub line: u32,
    /// What a rejected fix would do, such as "restarts `db`".
    pub effect: Option<String>,
    /// The crm or pcs command for a fix that was rejected as [`FixRejection::NotLiteral`], if there is one.
    pub command: Option<String>,
    /// The line of its first edit, if that is known, and else of its finding.
    #[serde(skip)]
    pub(crate) edited_line: u32,
    #[serde(skip)]
    pub(super) finding: FindingKey,
    /// The services that a rejected fix would stop.
    #[serde(skip)]
    pub(super) outage: Option<Box<Effect>>,
}

fn rule_id<S: Serializer>(rule: &Rule, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(rule.id)
}

/// Identifies a finding while other parts of its text are edited. Each lint of the text gives it a new id.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct FindingKey {
    rule: &'static str,
    subject: String,
    message: String,
}

impl FindingKey {
    pub(super) fn of(finding: &ReportedFinding) -> Self {
        Self {
            rule: finding.rule.id,
            subject: finding.subject.id.clone(),
            message: finding.message.clone(),
        }
    }
}

/// A reason not to apply a fix, with what the fix would do.
#[derive(Clone)]
pub(super) struct Rejection {
    pub(super) reason: FixRejection,
    /// A phrase that can follow "this".
    pub(super) effect: Option<String>,
    /// The services that the fix would stop.
    pub(super) outage: Option<Box<Effect>>,
}

impl From<FixRejection> for Rejection {
    fn from(reason: FixRejection) -> Self {
        reason.with_effect(None)
    }
}

/// The reason why a fix was not applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FixRejection {
    /// The edits of the fix overlap, or lie outside the text.
    Misplaced,
    /// The text would no longer be well-formed.
    Malformed,
    /// The fix would change the kind of document, or `epoch`, `num_updates` or `admin_epoch`, which belong to the
    /// cluster.
    OtherDocument,
    /// The rule with this id would report more findings, at least as severe as the fixed one.
    MoreFindings(&'static str),
    /// The finding would remain.
    NoEffect,
    /// Each fix leads to another one, without end.
    Endless,
    /// The fix would act on a service or a node, and only safe fixes were requested. See [`Attempt::effect`].
    Disruptive,
    /// The fix would fence a node, take a service or its failover away, or weaken fencing. See [`Attempt::effect`].
    Harmful,
    /// The fix of an info would act on a service, and its rule is not [selected](crate::Config::selected) by name.
    NotSelected,
    /// The text is crm or pcs, and the fix does more than replace a literal name or value. See [`Attempt::command`].
    NotLiteral,
    /// The cluster is too large to try the fix.
    NotVerified,
    /// The fix can act on a service, and the simulation does not cover the cluster. See [`Attempt::effect`].
    EffectUnknown,
    /// The file cannot be rewritten in its encoding: see [`SourceFile::encode`](cib_model::SourceFile::encode).
    Encoding,
}

impl FixRejection {
    pub(super) fn with_effect(self, effect: Option<String>) -> Rejection {
        Rejection {
            reason: self,
            effect,
            outage: None,
        }
    }
}

impl fmt::Display for FixRejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Misplaced => "its edits overlap or are outside the file",
            Self::Malformed => "the XML would no longer be well-formed",
            Self::OtherDocument => {
                "it would change the version or the root element of the document"
            }
            Self::MoreFindings(rule) => {
                return write!(
                    f,
                    "it would cause `{rule}`, which this run cannot fix; correct both by hand"
                );
            }
            Self::NotVerified => {
                "it was not verified, because the cluster is too large to simulate"
            }
            Self::EffectUnknown => "it was not verified, and can act on a service",
            Self::NoEffect => "the problem would remain",
            Self::Endless => "each fix leads to another one",
            Self::Harmful => "it would harm the running cluster",
            Self::Disruptive => "it would disturb the running cluster",
            Self::NotSelected => "it would disturb the running cluster for an info",
            Self::NotLiteral => "edit this file by hand",
            Self::Encoding => {
                "the file cannot be rewritten in its encoding; save it as UTF-8 with Unix line endings"
            }
        })
    }
}
