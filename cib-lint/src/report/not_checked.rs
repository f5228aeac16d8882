//! The record of what was not checked: input that could not be read, and questions that the input does not answer.

pub(crate) mod lines;
pub(crate) mod plays;
pub(crate) mod syntax;
pub(crate) mod unjudged;

use std::fmt;

use cib_model::secrets::Secrets;
use cib_model::text::Position;
use cib_rules::Severity;
use serde::{Serialize, Serializer};

use super::ids::ClusterId;
use crate::text::sanitize::plain;

/// A part of the input that was not checked.
///
/// Unlike a finding, it stays in the record when it is accepted.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NotChecked {
    /// The reason why the part was not checked.
    pub cause: Cause,
    /// The name of the file.
    pub file: String,
    /// The location in the file. None if the entry is about the whole file.
    pub position: Option<Position>,
    /// The description, without secrets.
    pub message: String,
    /// Advice on how to get the part checked, unless the message includes it.
    pub help: Option<String>,
    /// For a regression, the nodes that have become worse or unknown.
    pub nodes: Vec<String>,
    /// For a regression, the rule that would report it, if it were not accepted or ignored.
    pub rule: Option<&'static str>,
    /// Entries with the same cause and topic differ only in names, so a terminal shows one of them.
    pub(crate) topic: Topic,
    /// The cluster that the entry is about, if any.
    pub(crate) cluster: Option<ClusterId>,
    /// The reason why rules gave up, which the result of their core check repeats.
    pub(crate) skip_reason: Option<String>,
}

/// The reason why a part of the input was not checked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Cause {
    /// A file or an archive could not be opened, unpacked or decoded.
    Input,
    /// A text could not be parsed.
    Syntax,
    /// A file was left out on purpose, such as a copy of the CIB.
    Skipped,
    /// The status section reports failures, and the rules about it did not run.
    Status,
    /// The configuration does not list its nodes, or does not tell whether they can be fenced.
    Nodes,
    /// There is no metadata for an agent.
    Agent,
    /// A command is wrong or not followed, and could change the configuration.
    Command,
    /// A file was read in part, which the user has accepted, or which is usual for what a search finds.
    Partial,
    /// A file may be only a part of a configuration, so the checks that need all of it did not run.
    Excerpt,
    /// One of the team's own checks needs a value that is unknown.
    Check,
    /// The input cannot show something, so the checks have assumed what is usual.
    Assumed,
    /// A rule gave up, for example because the cluster is too large to simulate.
    Rule,
    /// A node, a service or a core check has become worse or unknown since the baseline, and no open finding reports that. Text
    /// calls this a caution. Formats with levels show it as a warning.
    Regression,
}

/// What an entry is about, where its cause leaves that open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Topic {
    General,
    Fencing,
    Quorum,
    Constraints,
    Options,
    Operations,
    UnfollowedTasks,
    IdleTasks,
    /// The tasks that undo a value on a condition about the host or a registered result.
    RunTimeTasks,
    /// The variables of conditions that no file sets.
    Switches,
    Variables,
    Upgrade,
    /// A release or schema that is newer than this program.
    NewerRelease,
    /// A search or a simulation that has reached its limit.
    Limit,
    /// Failed resources or lost nodes in the status section.
    Failures,
    /// The fencing history.
    #[cfg(feature = "cli")]
    History,
    /// The parts of the CIB that ACLs may hide.
    Filtered,
    /// A file whose fixes could not be written.
    Unwritten,
    Template,
    QuotedFile,
    ShippedAgent,
    /// All that a script leaves to others.
    Remainder,
    /// A command that was not followed, with the consent of the user.
    Accepted,
    /// The objects that an allow accepts without naming them.
    WiderAllow,
    /// An allow in its last days.
    Expiry,
    /// The checks that the new settings of a change no longer make or enforce.
    WeakerSettings,
    /// An effect that a review never predicts, such as that of a changed `corosync.conf`. It does not affect the outcome.
    Unpredicted,
    /// The effect of any change, because the baseline is a saved report. A terminal does not repeat this in every run.
    SavedBaseline,
    /// The values that a comparison takes to be unchanged, because a side hides or omits them.
    Uncompared,
    /// Something that keeps the run from passing, although nothing was found.
    Omitted(Omission),
}

/// What a run has left out, although the user would expect it to be checked. Every format shows each of these.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(
    not(feature = "cli"),
    allow(dead_code, reason = "only the command skips files")
)]
pub(crate) enum Omission {
    /// The effect of a change, because the files do not show enough.
    Prediction,
    /// The effect of a change, because the cluster is too large.
    LargePrediction,
    /// Some of the effects of a change, such as the outcome of a certain failure.
    PartOfPrediction,
    /// A copy of a checked file, which the change adds or edits.
    ChangedCopy,
    /// A `*.crm` or `*.cib` file without any text, as a failed export leaves it.
    EmptyFile,
    /// Such a file with a text that is no configuration.
    UnknownFile,
    /// The custom checks or `strict` of a settings file that a nearer one hides.
    HiddenSettings {
        /// Whether the clusters of the nearer file are checked with `--strict`.
        is_strict: bool,
    },
}

impl Omission {
    /// Returns whether `--strict` fails for it.
    pub(crate) fn fails_strict(self) -> bool {
        matches!(
            self,
            Self::LargePrediction | Self::EmptyFile | Self::HiddenSettings { is_strict: true }
        )
    }
}

impl Cause {
    /// Returns whether input could not be read. A check with such an entry must not count as passed.
    pub fn is_unread(self) -> bool {
        matches!(self, Self::Input | Self::Syntax | Self::Command)
    }

    /// Returns the name that reports use.
    pub fn name(self) -> &'static str {
        match self {
            Self::Input => "input",
            Self::Syntax => "syntax",
            Self::Skipped => "skipped",
            Self::Status => "status",
            Self::Nodes => "nodes",
            Self::Agent => "agent",
            Self::Command => "command",
            Self::Partial => "partial",
            Self::Excerpt => "excerpt",
            Self::Check => "check",
            Self::Assumed => "assumed",
            Self::Rule => "rule",
            Self::Regression => "regression",
        }
    }

    /// Returns the level of an entry, for the formats that give one to each item.
    pub(crate) fn severity(self) -> Severity {
        match self {
            Self::Regression => Severity::Warning,
            _ if self.is_unread() => Severity::Error,
            _ => Severity::Info,
        }
    }

    /// Returns the pseudo rule id of an entry, for the formats that need a rule for each item.
    pub(crate) fn rule_id(self) -> &'static str {
        match self {
            Self::Regression => self.name(),
            _ => "not-checked",
        }
    }

    /// Returns whether the entry arises when files are opened, before any rule runs. Its message names the file.
    pub(crate) fn is_about_input(self) -> bool {
        matches!(self, Self::Input | Self::Skipped)
    }
}

impl NotChecked {
    /// Creates an entry about a whole file.
    pub(crate) fn new(cause: Cause, file: impl Into<String>, message: impl fmt::Display) -> Self {
        Self {
            cause,
            file: file.into(),
            position: None,
            message: message.to_string(),
            help: None,
            nodes: Vec::new(),
            rule: None,
            topic: Topic::General,
            cluster: None,
            skip_reason: None,
        }
    }

    pub(crate) fn about(self, topic: Topic) -> Self {
        Self { topic, ..self }
    }

    /// Masks secrets that were entered as names by mistake.
    pub(crate) fn redacted(mut self, secrets: &Secrets<'_>) -> Self {
        secrets.hide_in_message(&mut self.message);
        for text in self.help.iter_mut().chain(&mut self.skip_reason) {
            secrets.hide_in_message(text);
        }
        self
    }

    pub(crate) fn omission(&self) -> Option<Omission> {
        match self.topic {
            Topic::Omitted(omission) => Some(omission),
            _ => None,
        }
    }

    /// Returns whether the entry names effects of a change that are not predicted.
    pub(crate) fn is_about_prediction(&self) -> bool {
        use Omission::{LargePrediction, PartOfPrediction, Prediction};
        matches!(
            self.topic,
            Topic::Unpredicted
                | Topic::SavedBaseline
                | Topic::Omitted(Prediction | LargePrediction | PartOfPrediction)
        )
    }

    /// Returns whether the entry stands for a check that has no answer.
    pub(crate) fn is_undecided(&self) -> bool {
        self.cause == Cause::Check || matches!(self.topic, Topic::NewerRelease | Topic::Limit)
    }

    /// Returns whether the cluster may differ from what the rules saw, and the user has not accepted that.
    pub(crate) fn leaves_cluster_open(&self) -> bool {
        match self.cause {
            Cause::Partial => self.topic != Topic::Accepted,
            cause => cause.is_unread() || self.topic == Topic::UnfollowedTasks,
        }
    }

    /// Returns the words that introduce the message, such as "not checked". `None` if it needs none.
    pub(crate) fn label(&self) -> Option<&'static str> {
        match self.cause {
            _ if self.omission().is_some() => Some("not checked"),
            _ if self.topic == Topic::Expiry => Some("note"),
            Cause::Input | Cause::Skipped | Cause::Regression => None,
            Cause::Syntax => Some("could not be read"),
            Cause::Assumed => Some("assumed"),
            Cause::Command | Cause::Partial => Some("read in part"),
            Cause::Status
            | Cause::Nodes
            | Cause::Agent
            | Cause::Excerpt
            | Cause::Check
            | Cause::Rule => Some("not checked"),
        }
    }

    pub(crate) fn message_and_help(&self) -> String {
        let message = plain(&self.message);
        match &self.help {
            Some(help) => format!("{message}; {}", plain(help)),
            None => message.into_owned(),
        }
    }

    /// Returns the label, the message and the help as one line, for formats that show the location separately.
    pub(crate) fn text(&self) -> String {
        match self.label() {
            Some(label) => format!("{label}: {}", self.message_and_help()),
            None => self.message_and_help(),
        }
    }
}

impl fmt::Display for NotChecked {
    /// Writes one line: `cib.xml:3:1: could not be read: ...`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.cause.is_about_input() {
            f.write_str(&plain(&self.file))?;
            if let Some(Position { line, column }) = self.position {
                write!(f, ":{line}:{column}")?;
            }
            f.write_str(": ")?;
        }
        if self.cause == Cause::Regression {
            f.write_str("caution: ")?;
        }
        f.write_str(&self.text())
    }
}

impl Serialize for NotChecked {
    /// Writes an item of `not_checked`, as the JSON schemas in `docs/reference/schemas/` describe it.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Item<'a> {
            kind: &'static str,
            cause: &'static str,
            file: &'a str,
            line: Option<u32>,
            column: Option<u32>,
            message: &'a str,
            help: Option<&'a str>,
            #[serde(skip_serializing_if = "<[String]>::is_empty")]
            nodes: &'a [String],
            #[serde(skip_serializing_if = "Option::is_none")]
            rule: Option<&'static str>,
        }
        let is_unread = self.cause.is_unread();
        let item = Item {
            kind: if is_unread { "unread" } else { "unjudged" },
            cause: self.cause.name(),
            file: &self.file,
            line: self.position.map(|it| it.line),
            column: self.position.map(|it| it.column),
            message: &self.message,
            help: self.help.as_deref(),
            nodes: &self.nodes,
            rule: self.rule,
        };
        item.serialize(serializer)
    }
}
