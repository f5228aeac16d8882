//! One event of a history.

use cib_model::text::quote_value;
use cib_model::value::DateTime;
use serde::Serialize;

/// Something that happened between two scheduler inputs.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Event {
    /// The time, such as `2026-07-01T02:41:07Z`: that of the operation, or else that of the input.
    pub time: Option<String>,
    /// The kind of the event.
    pub kind: EventKind,
    /// The resource that it concerns.
    pub resource: Option<String>,
    /// The node that it concerns. For a move, this is the new node.
    pub node: Option<String>,
    /// The description.
    pub message: String,
    /// The first file that shows the event.
    pub file: String,
    /// The evidence for the event.
    pub certainty: Certainty,
    #[serde(skip)]
    pub(super) seconds: Option<i64>,
    /// The message without its resource, such as ``started on `a` ``.
    #[serde(skip)]
    pub(super) predicate: String,
    #[serde(skip)]
    pub(super) failure: Option<FailureDetails>,
    /// Whether a fencing was only confirmed by an administrator.
    #[serde(skip)]
    pub(super) is_manual: bool,
    #[serde(skip)]
    pub(super) source: Source,
    /// The end of a gap, if it is known.
    #[serde(skip)]
    pub(super) until: Option<i64>,
    /// The node whose scheduler asked for a fencing, and so has the reason in its files.
    #[serde(skip)]
    pub(super) requested_on: Option<String>,
}

/// What shows an [`Event`], and its time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// A scheduler input.
    Input,
    /// The inputs before and after a gap differ. Its time is not known, so it is sorted like the gap.
    Gap,
    /// A log, or the history of the fencer.
    Record,
}

/// The kind of an [`Event`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventKind {
    /// An operation failed.
    Failure,
    /// A resource started.
    Start,
    /// A resource stopped.
    Stop,
    /// A resource stopped and started on the same node.
    Restart,
    /// A resource stopped on one node, and started on another.
    Move,
    /// An instance was promoted.
    Promote,
    /// An instance was demoted.
    Demote,
    /// The failures of a resource were cleaned up, or have expired.
    Cleanup,
    /// A node left unexpectedly.
    Lost,
    /// A node was fenced.
    Fenced,
    /// A node joined or left in an orderly way.
    Node,
    /// The cluster lost or gained quorum.
    Quorum,
    /// A ticket was granted or revoked.
    Ticket,
    /// The configuration changed.
    Configuration,
    /// A node attribute or promotion score changed.
    Attribute,
    /// The time of a date rule began or ended.
    Expiry,
    /// Scheduler inputs are missing.
    Gap,
    /// Two nodes were the designated controller at once.
    Split,
}

impl EventKind {
    /// Returns whether Pacemaker does this to a resource.
    pub(super) fn is_action(self) -> bool {
        matches!(
            self,
            Self::Start | Self::Stop | Self::Restart | Self::Move | Self::Promote | Self::Demote
        )
    }

    /// Returns whether a resource runs, or is promoted, after this action.
    pub(super) fn brings_up(self) -> bool {
        matches!(
            self,
            Self::Start | Self::Restart | Self::Move | Self::Promote
        )
    }

    pub(in crate::status) fn label(self) -> &'static str {
        match self {
            Self::Failure => "FAILURE",
            Self::Start => "start",
            Self::Stop => "stop",
            Self::Restart => "restart",
            Self::Move => "move",
            Self::Promote => "promote",
            Self::Demote => "demote",
            Self::Cleanup => "cleanup",
            Self::Lost => "LOST",
            Self::Fenced => "FENCED",
            Self::Node => "node",
            Self::Quorum => "QUORUM",
            Self::Ticket => "ticket",
            Self::Configuration => "config",
            Self::Attribute => "attribute",
            Self::Expiry => "expiry",
            Self::Gap => "GAP",
            Self::Split => "SPLIT",
        }
    }
}

/// The evidence for an [`Event`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Certainty {
    /// A CIB or a log records it.
    Confirmed,
    /// It follows from what is recorded.
    Inferred,
    /// The scheduler decided it, but no file shows the result.
    Planned,
}

impl Event {
    pub(super) fn new(kind: EventKind, time: Option<i64>, message: String) -> Self {
        let mut event = Self {
            time: None,
            seconds: None,
            kind,
            resource: None,
            node: None,
            message,
            file: String::new(),
            certainty: Certainty::Confirmed,
            predicate: String::new(),
            failure: None,
            is_manual: false,
            source: Source::Input,
            until: None,
            requested_on: None,
        };
        event.set_time(time);
        event
    }

    pub(super) fn of_node(kind: EventKind, node: &str, time: Option<i64>, predicate: &str) -> Self {
        Self {
            node: Some(node.to_owned()),
            ..Self::new(kind, time, format!("{} {predicate}", quote_value(node)))
        }
    }

    pub(super) fn of_resource(
        kind: EventKind,
        (resource, node): &(String, String),
        time: Option<i64>,
        predicate: String,
    ) -> Self {
        let event = Self::new(kind, time, format!("{} {predicate}", quote_value(resource)));
        Self {
            resource: Some(resource.clone()),
            node: Some(node.clone()),
            predicate,
            ..event
        }
    }

    pub(super) fn with_certainty(self, certainty: Certainty) -> Self {
        Self { certainty, ..self }
    }

    pub(super) fn set_time(&mut self, time: Option<i64>) {
        // A damaged file can have any number.
        self.seconds = time.filter(|time| u32::try_from(*time).is_ok());
        self.time = self
            .seconds
            .map(|it| DateTime::from_epoch_seconds(it).to_string());
    }

    /// Returns whether a node was fenced, and not only meant to be.
    pub(super) fn is_done_fencing(&self) -> bool {
        self.kind == EventKind::Fenced && self.certainty != Certainty::Planned
    }

    /// Returns the resource, or else the node.
    pub(super) fn subject(&self) -> Option<&String> {
        self.resource.as_ref().or(self.node.as_ref())
    }
}

/// The details of a failed operation.
#[derive(Debug, Clone, Copy)]
pub(super) struct FailureDetails {
    pub(super) is_monitor: bool,
    pub(super) has_timed_out: bool,
    /// The seconds in which its agent may have logged.
    pub(super) period: Option<(i64, i64)>,
}
