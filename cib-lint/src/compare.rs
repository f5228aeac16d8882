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
//! assert_eq!(report.actions[0].action, "stop");
//! assert_eq!(report.outcome(&DiffGate::default()), Outcome::Failed);
//! # Ok::<(), cib_lint::compare::CompareError>(())
//! ```

pub(crate) mod brief;
pub(crate) mod build;
pub(crate) mod clusters;
pub(crate) mod concerns;
mod consequence;
mod damage;
mod error;
mod failures;
pub(crate) mod fencing;
mod files;
mod findings;
mod gate;
mod harms;
mod json;
mod labels;
mod machines;
pub(crate) mod markdown;
mod notes;
pub(crate) mod obstacle;
mod outcomes;
mod outdated;
pub(crate) mod partition;
mod patch_gate;
pub(crate) mod plan;
pub(crate) mod preconditions;
pub(crate) mod quorum;
mod reasons;
mod regressions;
mod rows;
mod script;
pub(crate) mod services;
#[cfg(feature = "cli")]
pub(crate) mod shared_machines;
pub(crate) mod side;
mod swap;
pub(crate) mod taken_machines;
mod terminal;

use cib_model::secrets::Secrets;
pub use error::CompareError;
pub use gate::{DiffGate, DiffResult};
pub use json::json;
#[cfg(feature = "cli")]
pub(crate) use json::json_with_gate;
pub use markdown::markdown;
pub use plan::plan;
use serde::Serialize;
pub use terminal::text;

use crate::report::not_checked::NotChecked;

/// The differences between two configurations, and their consequences.
///
/// [`json()`] writes the published format, `diff-v1.schema.json`. Serializing gives only the fields of this type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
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
    /// A warning for each side whose text is damaged, so that the changes may not be the intended ones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// Whether the actions could be predicted. If not, `actions` is empty and `reason` explains why.
    pub known: bool,
    /// The reason why the actions could not be predicted.
    pub reason: Option<String>,
    /// The state that the prediction starts from: `status` or `cold-start`.
    pub start: Option<&'static str>,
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
    /// The outages that were not asked for, what is left unmanaged, the new findings, the nodes that lose fencing, and the failures with a worse outcome.
    pub worse: Vec<Consequence>,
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
    /// Whether a script may do more than the changes and actions show.
    #[serde(skip)]
    has_assumptions: bool,
    /// The nodes whose fencing switches another machine.
    #[serde(skip)]
    pub(crate) retargets: Vec<machines::Retarget>,
    #[serde(skip)]
    pub(crate) swap: Option<swap::Swap>,
    /// Whether the new side is a script.
    #[serde(skip)]
    is_script: bool,
    /// The descriptions of the outages that the change asks for. The others are in `worse`.
    #[serde(skip)]
    requested_outages: Vec<String>,
    /// The new warnings about a temporary state, such as a standby. They fail the lint, but no comparison.
    #[serde(skip)]
    state_warnings: Vec<Consequence>,
    /// Empty in the review of [hazards](crate::hazards), where any restart thus counts as a disruption.
    #[serde(skip)]
    pub(crate) services: services::Services,
    /// Set if the configuration has changed, but its effect is not predicted.
    #[serde(skip)]
    pub(crate) obstacle: Option<obstacle::Obstacle>,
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
    /// The kind of the object, such as `primitive` or `cluster options`.
    pub object: &'static str,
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
    /// One of `definition`, `parameter`, `meta`, `utilization` and `operation`.
    pub kind: &'static str,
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

/// An action on one resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Action {
    /// The id of the primitive.
    pub resource: String,
    /// The instance number, for unique clones only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance: Option<u32>,
    /// One of `start`, `stop`, `restart`, `reload`, `move`, `migrate`, `promote` and `demote`.
    pub action: &'static str,
    /// The node on which the resource runs before. `None` for a start.
    pub from: Option<String>,
    /// The node on which the resource runs afterwards. `None` for a stop.
    pub to: Option<String>,
    /// Whether the action stops, moves or demotes something that runs.
    pub disruptive: bool,
    /// Whether a change concerns this resource itself. Otherwise the action is a side effect.
    pub direct: bool,
    /// The last link of the chain, such as `comes after fs-data in the group db`. Empty for a direct action, and if
    /// the cause is not known.
    pub reason: String,
    /// The resources through which the effect spreads, starting with the one that was changed.
    pub chain: Vec<String>,
    /// The changes that cause the action.
    pub causes: Vec<Cause>,
    /// The line of the responsible command in a script. `None` unless its steps differ from applying it at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<u32>,
    /// The position among all actions, in the order in which they complete.
    #[serde(skip)]
    pub(crate) sequence: usize,
}

/// A change, or one property of it, that causes an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Cause {
    /// An index into [`DiffReport::changes`].
    pub change: usize,
    /// An index into [`Change::properties`]. `None` if the object as a whole is the cause.
    pub property: Option<usize>,
}

/// An action on a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct NodeAction {
    /// The node.
    pub node: String,
    /// The action: `fence`, `unfence` or `stop`.
    pub action: &'static str,
    /// The changed fence device that causes an unfencing. Otherwise empty.
    pub device: String,
}

/// A change with a surprising effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Trap {
    /// The kind, such as `renamed-address`.
    pub kind: &'static str,
    /// An index into [`DiffReport::changes`].
    pub change: usize,
    /// The effect.
    pub message: String,
    /// The safe way to reach the same goal.
    pub help: String,
    /// The node that is fenced, for the kind `node-fenced`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// Something that is worse or better with the new configuration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Consequence {
    /// One of `outage`, `interruption`, `manual-stop`, `unmanaged`, `replication`, `finding`, `fencing`, `fallback`, `quorum`,
    /// `fenced-node`, `failure` and `node-at-risk`.
    pub kind: &'static str,
    /// The description.
    pub message: String,
    /// The rule of a finding.
    pub rule: Option<&'static str>,
    /// The severity of a finding.
    pub severity: Option<&'static str>,
    /// The severity that the lint shows for a finding, if that is higher.
    #[serde(skip)]
    raised_severity: Option<&'static str>,
    /// The id of the subject of a finding.
    #[serde(skip)]
    pub subject: Option<String>,
    /// The nodes whose fencing changes, that are fenced, or that a finding is about.
    pub nodes: Vec<String>,
    /// For nodes whose fencing is worse, the [rules](crate::NodeVerdict::rules) of their new verdicts.
    pub rules: Vec<&'static str>,
    #[serde(skip)]
    weight: Weight,
    #[serde(skip)]
    listing: Listing,
}

/// The way in which a review shows a consequence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Weight {
    /// A finding of the review, or a warning about a whole service, says the same.
    Reported,
    /// It is an effect without a warning, such as a failback.
    Minor,
    Warning,
}

/// The way in which the text and Markdown formats list a consequence. JSON and plans have each on its own.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Listing {
    Alone,
    /// This sentence describes the failures of several members of a group, and replaces their messages.
    ForGroup(String),
    /// The finding also stands for one of this rule.
    WithRule(&'static str),
    /// The line of another consequence covers this one.
    Covered,
}

impl Consequence {
    fn about(self, nodes: Vec<String>) -> Self {
        Self { nodes, ..self }
    }

    fn redact(&mut self, secrets: &Secrets<'_>) {
        secrets.hide_in_message(&mut self.message);
        if let Listing::ForGroup(sentence) = &mut self.listing {
            secrets.hide_in_message(sentence);
        }
        for name in self.nodes.iter_mut().chain(&mut self.subject) {
            secrets.hide_in_value(name);
        }
    }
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
        self.shows_disruption() || !self.is_predicted()
    }

    /// Returns whether the actions are known, including those after a maintenance.
    fn is_predicted(&self) -> bool {
        self.known
            && self
                .after_maintenance
                .as_ref()
                .is_none_or(|later| later.reason.is_none())
    }

    fn shows_disruption(&self) -> bool {
        let disrupts = |actions: &[Action], fencing: &[NodeAction]| {
            let mut disruptive = actions.iter().filter(|action| action.disruptive);
            !fencing.is_empty() || disruptive.any(|action| !self.is_harmless(action))
        };
        let later = self.after_maintenance.as_ref();
        disrupts(&self.actions, &self.fencing)
            || later.is_some_and(|later| disrupts(&later.actions, &later.fencing))
            || !self.traps.is_empty()
            || self.has_manual_stops()
            || self.switches_other_machine()
    }

    /// Returns whether an action only starts, restarts, moves or renames a fence device.
    fn is_harmless(&self, action: &Action) -> bool {
        let is_stop = match self.own_change(action) {
            _ if action.action != "stop" => false,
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

    /// Returns whether a node is fenced through another machine, and no allow accepts that.
    fn switches_other_machine(&self) -> bool {
        let is_accepted = |node| self.swap.as_ref().is_some_and(|swap| swap.accepts(node));
        self.retargets
            .iter()
            .any(|retarget| !is_accepted(&retarget.node))
    }

    fn has_manual_stops(&self) -> bool {
        self.worse.iter().any(|it| it.kind == "manual-stop")
    }

    /// Returns whether anything gets worse, or may do so because the actions are not [`known`](Self::known). A new
    /// finding of the severity `info` does not count. [`outcome`](Self::outcome) is the complete answer.
    pub fn is_regression(&self) -> bool {
        self.shows_regression() || !self.is_predicted()
    }

    fn shows_regression(&self) -> bool {
        self.worse.iter().any(|it| it.severity != Some("info"))
    }
}
