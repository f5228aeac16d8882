//! The report of `cib-lint diff`: what has changed between two configurations, and what that does to the running cluster.
//!
//! [`DiffReport`] is plain data with secrets redacted. Each format has its own file.
//!
//! ```
//! use cib_lint::compare::{DiffGate, DiffReport};
//! use cib_lint::{Config, Linter, Outcome};
//! use cib_model::SourceFile;
//!
//! let old = "node 1: a\nprimitive web systemd:nginx\nproperty cib-bootstrap-options: stonith-enabled=false\n";
//! let new = old.replace("nginx", "nginx meta target-role=Stopped");
//! let (old, new) = (SourceFile::new("old.crm", old), SourceFile::new("new.crm", new));
//! let report = DiffReport::new(&[old], &[new], &Linter::new(Config::standard()))?;
//! assert_eq!(report.actions[0].action.name(), "stop");
//! assert_eq!(report.outcome(&DiffGate::default()), Outcome::Failed);
//! # Ok::<(), cib_lint::compare::CompareError>(())
//! ```

pub(crate) mod brief;
pub(crate) mod build;
pub(crate) mod clusters;
pub(crate) mod concerns;
pub(crate) mod consequences;
mod damage;
mod error;
mod files;
mod gate;
mod json;
mod labels;
pub(crate) mod markdown;
mod notes;
pub(crate) mod obstacle;
mod outcomes;
mod outdated;
#[cfg(feature = "cli")]
mod patch_gate;
pub(crate) mod plan;
pub(crate) mod preconditions;
mod reasons;
mod rows;
mod script;
pub(crate) mod services;
#[cfg(feature = "cli")]
pub(crate) mod shared_machines;
pub(crate) mod side;
mod terminal;
mod unmodelled;

use cib_model::diff::{ActionKind, ObjectKind, PropertyKind, TrapKind};
use consequences::gates::{ChangeGate, Reaction};
pub use consequences::{Consequence, ConsequenceKind};
pub use error::CompareError;
pub use gate::{DiffGate, DiffResult};
pub use json::json;
#[cfg(feature = "cli")]
pub(crate) use json::json_with_gate;
pub use markdown::markdown;
pub use plan::plan;
use serde::{Serialize, Serializer};
pub use terminal::text;

pub use crate::report::action::{Action, Cause};
use crate::report::not_checked::NotChecked;

/// The differences between two configurations, and their consequences.
///
/// [`json()`] writes the published format, `diff-v1.schema.json`. Serializing gives only the fields of this type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub struct DiffReport {
    /// The name of the old configuration.
    pub old: String,
    /// The name of the new configuration.
    pub new: String,
    /// The release that is assumed for the new configuration.
    pacemaker: String,
    /// A note if the new configuration is an earlier export of the same cluster, and so may undo later changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outdated: Option<String>,
    /// What the reader must know first: that a text is damaged, that the cluster has no quorum, that it must be restarted, or
    /// that a new service does not start yet.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// Whether the actions could be predicted. If not, `actions` is empty and `reason` explains why.
    pub known: bool,
    /// The reason why the actions could not be predicted.
    pub reason: Option<String>,
    /// The state that the prediction starts from.
    pub start: Option<Start>,
    /// The objects that differ.
    pub changes: Vec<Change>,
    /// The differences in what Pacemaker and agents write themselves, and in ignored values. They are no drift.
    pub state: Vec<Change>,
    /// The actions on resources, direct ones first.
    pub actions: Vec<Action>,
    /// The actions on nodes.
    pub fencing: Vec<NodeAction>,
    /// The further actions when the maintenance ends. `None` if the new configuration manages all nodes and resources.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_maintenance: Option<DeferredActions>,
    /// The changes that do more than they seem to.
    pub traps: Vec<Trap>,
    /// All that any gate can object to. The formats list only what is [`worse`](Self::worse).
    #[serde(rename = "worse", serialize_with = "consequences::serialize_listed")]
    pub(crate) consequences: Vec<Consequence>,
    /// The solved findings, the nodes that gain fencing, and the failures with a better outcome.
    pub better: Vec<Consequence>,
    /// The nodes whose fencing the new files no longer show. They make the outcome unknown, and fail no gate.
    pub unknown_fencing: Vec<String>,
    /// The assumptions behind the prediction, and the values that could not be compared.
    pub notes: Vec<String>,
    /// The notes that a review does not show as a warning or a gap.
    #[serde(skip)]
    remarks: Vec<String>,
    /// The parts of the input that were skipped, the commands of a script that are not followed, and the effects that are not
    /// predicted.
    pub not_checked: Vec<NotChecked>,
    /// The programs of those commands.
    #[serde(skip)]
    unfollowed: Vec<script::Program>,
    /// The steps of a script, if they differ from applying it at once.
    #[serde(skip)]
    steps: Vec<script::ScriptStep>,
    /// Whether a script may do more than the changes and actions show.
    #[serde(skip)]
    has_assumptions: bool,
    /// The nodes whose fencing switches another machine.
    #[serde(skip)]
    pub(crate) retargets: Vec<consequences::machines::Retarget>,
    #[serde(skip)]
    pub(crate) swap: Option<consequences::swap::Swap>,
    /// Whether the text of a side is damaged, so that the changes may not be the intended ones.
    #[serde(skip)]
    is_damaged: bool,
    /// Whether the new side is a script.
    #[serde(skip)]
    is_script: bool,
    /// Empty in the review of [hazards](crate::hazards), where any restart thus counts as a disruption.
    #[serde(skip)]
    pub(crate) services: services::Services,
    /// Set if the configuration has changed, but its effect is not predicted.
    #[serde(skip)]
    pub(crate) obstacle: Option<obstacle::Obstacle>,
}

/// The state that a prediction starts from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Start {
    /// The status section of the old configuration.
    Status,
    /// The places at which the resources run after all nodes have started.
    ColdStart,
}

/// The actions that a change causes once Pacemaker manages all nodes and resources again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct DeferredActions {
    /// The reason why the actions could not be predicted.
    pub reason: Option<String>,
    /// The actions on resources, direct ones first.
    pub actions: Vec<Action>,
    /// The actions on nodes.
    pub fencing: Vec<NodeAction>,
}

/// An object that differs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Change {
    /// The way in which it differs.
    pub change: ChangeKind,
    /// The kind of the object.
    pub object: Object,
    /// The id, or the name of a node. Empty for options and defaults.
    pub id: String,
    /// The old id of a renamed object.
    pub old_id: Option<String>,
    /// A one-line description, which can be empty.
    pub summary: String,
    /// The line in the new configuration; in the old one for a removed object.
    pub line: Option<u32>,
    /// The properties that differ.
    pub properties: Vec<Property>,
}

/// The kind of the object in a [`Change`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Object {
    /// A part of the CIB.
    InCib(ObjectKind),
    /// A related file, such as `corosync.conf`.
    File,
    /// A whole cluster.
    Cluster,
}

impl std::fmt::Display for Object {
    /// Writes a name such as `primitive` or `cluster options`.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::InCib(kind) => kind.name(),
            Self::File => "file",
            Self::Cluster => "cluster",
        })
    }
}

impl Serialize for Object {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// The way in which an object or a property differs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ChangeKind {
    /// Only the new configuration has it.
    Added,
    /// Only the old configuration has it.
    Removed,
    /// Both have it, with different values.
    Modified,
    /// It is probably the same object under a new id.
    Renamed,
}

/// A property of an object that differs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Property {
    /// The way in which it differs.
    pub change: ChangeKind,
    /// The kind.
    #[serde(serialize_with = "json::serialize_property_kind")]
    pub kind: PropertyKind,
    /// The name.
    pub name: String,
    /// The old value. `None` if it was not set, or is secret.
    pub old: Option<String>,
    /// The new value. `None` if it is not set, or is secret.
    pub new: Option<String>,
    /// Whether the values are secret.
    pub secret: bool,
    /// The line in the new configuration; in the old one for a removed property.
    pub line: Option<u32>,
}

/// An action on a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct NodeAction {
    /// The node.
    pub node: String,
    /// The action.
    pub action: NodeActionKind,
    /// The changed fence device that causes an unfencing. Otherwise empty.
    pub device: String,
}

/// The kind of a [`NodeAction`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NodeActionKind {
    /// Pacemaker fences the node.
    Fence,
    /// Pacemaker gives it access to the shared storage again.
    Unfence,
    /// A script stops the cluster software on it.
    Stop,
}

impl NodeActionKind {
    /// Returns the verb, such as `fence`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Fence => "fence",
            Self::Unfence => "unfence",
            Self::Stop => "stop",
        }
    }
}

/// A change with a surprising effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Trap {
    /// The kind.
    #[serde(serialize_with = "json::serialize_trap_kind")]
    pub kind: TrapKind,
    /// An index into [`DiffReport::changes`].
    pub change: usize,
    /// The effect.
    pub message: String,
    /// The safe way to reach the same goal.
    pub help: String,
    /// The node that is fenced, for [`TrapKind::NodeFenced`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

impl DiffReport {
    /// Returns false if the files were not read as two configurations, so that no release is assumed for them.
    fn is_compared(&self) -> bool {
        !self.pacemaker.is_empty()
    }

    /// Returns whether there is anything to apply. The steps of a script can cause actions without a lasting change.
    fn has_effect(&self) -> bool {
        !self.changes.is_empty()
            || !self.actions.is_empty()
            || !self.fencing.is_empty()
            || !self.known
            || self.has_assumptions
    }

    /// Returns whether anything but [`state`](Self::state) differs, or a script causes an action.
    pub fn has_changes(&self) -> bool {
        let has_actions = !self.actions.is_empty() || !self.fencing.is_empty();
        !self.changes.is_empty() || (self.is_script && has_actions)
    }

    /// Returns whether applying the change stops, moves or demotes a service, now or later, or may do so because the actions are
    /// not [`known`](Self::known). A fence device counts only if it ends up stopped, unfences a node, or switches another machine.
    /// [`outcome`](Self::outcome) is the complete answer.
    pub fn is_disruptive(&self) -> bool {
        self.may_fail(ChangeGate::Disruption)
    }

    /// Returns whether the actions are known, including those after a maintenance.
    fn is_predicted(&self) -> bool {
        self.known
            && self
                .after_maintenance
                .as_ref()
                .is_none_or(|later| later.reason.is_none())
    }

    /// Returns whether a gate fails for a consequence, or because one cannot be ruled out.
    fn may_fail(&self, gate: ChangeGate) -> bool {
        self.fails(gate) || self.with_reaction(gate, Reaction::Doubt).next().is_some()
    }

    /// Returns whether an action only starts, restarts, moves or renames a fence device.
    fn is_harmless(&self, action: &Action) -> bool {
        let is_stop = match self.own_change(action) {
            _ if action.action != ActionKind::Stop => false,
            Some(ChangeKind::Renamed) => false,
            Some(ChangeKind::Removed) => true,
            _ => self.services.stopped.contains(&action.resource),
        };
        self.services.is_fence_device(&action.resource) && !is_stop
    }

    /// Returns the way in which the resource of an action has changed, if that is among its causes.
    fn own_change(&self, action: &Action) -> Option<ChangeKind> {
        let id = &action.resource;
        let mut changes = action
            .causes
            .iter()
            .map(|cause| &self.changes[cause.change]);
        let own = changes.find(|change| change.id == *id || change.old_id.as_ref() == Some(id));
        Some(own?.change)
    }

    /// Returns whether anything gets worse, or may do so because the actions are not [`known`](Self::known). A new
    /// finding of the severity `info` does not count. [`outcome`](Self::outcome) is the complete answer.
    pub fn is_regression(&self) -> bool {
        self.may_fail(ChangeGate::Regression)
    }
}
