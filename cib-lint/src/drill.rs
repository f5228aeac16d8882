//! Failure simulation (the drill): shows what the cluster does when a node or a service fails.
//!
//! [`DrillReport`] is plain data. Each output format has its own file, which only renders that data.
//!
//! ```
//! use cib_lint::drill::{self, DrillGate, DrillReport};
//! use cib_lint::{Config, Outcome, Project, SourceFile};
//!
//! let source = SourceFile::new(
//!     "cib.xml",
//!     r#"<configuration><nodes><node id="1" uname="node1"/></nodes><resources/><constraints/></configuration>"#,
//! );
//! let report = Project::load(&[source], &Config::standard(), DrillReport::of_project)?.ok_or("no nodes")?;
//! assert_ne!(report.outcome(DrillGate::default()), Outcome::Failed);
//! let mut out = Vec::new();
//! drill::json(&report, &[], &mut out)?;
//! assert!(out.starts_with(b"{\n  \"schema\": 1,"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod build;
mod effect;
pub(crate) mod failures;
pub(crate) mod gate;
#[cfg(feature = "html")]
mod html;
mod json;
#[cfg(feature = "settings")]
pub(crate) mod known_case;
mod locations;
mod outcome;
mod pending;
mod query;
#[cfg(feature = "cli")]
pub(crate) mod result_line;
mod sections;
mod table;
#[cfg(test)]
mod tests;

#[cfg(feature = "cli")]
pub(crate) use build::Placements;
pub use build::scores::{NodeScores, Scores};
use cib_model::Span;
use cib_model::drill::HarmKind;
pub use effect::Severity;
pub use gate::DrillGate;
#[cfg(feature = "html")]
pub(crate) use html::{outage_causes, verdict_and_table};
pub use json::json;
#[cfg(feature = "cli")]
pub(crate) use json::json_with_outcome;
pub use query::unknown::UnknownEvent;
use serde::Serialize;
pub use table::scores::scores_table;
pub use table::{event_table, table};

use crate::linter::core_checks::verdict::NodeVerdict;

/// The simulated reaction of a cluster to each failure.
///
/// Names are unescaped, as in the document. The output formats escape them.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent")]
pub struct DrillReport {
    /// What the simulation has assumed because the input does not show it.
    assumed: Assumed,
    /// Whether the input has a status section.
    has_status: bool,
    /// Whether the cluster may differ from the simulated one, because part of the input was not read as it is.
    is_read_in_part: bool,
    /// The phrase for the CIB, if `--live` has not read the running cluster.
    other_cib: Option<String>,
    is_fencing_disabled: bool,
    conditions: Conditions,
    pending: pending::Pending,
    /// The release that is assumed.
    pacemaker: String,
    /// The name of the cluster, if the document has it.
    pub cluster: Option<String>,
    /// The cluster nodes, in document order.
    pub nodes: Vec<String>,
    /// The remote and guest nodes, without those of bundles.
    pub remote_nodes: Vec<String>,
    /// The services of the cluster, in document order.
    pub services: Vec<Service>,
    /// The primitives that `target-role` keeps stopped.
    pub disabled: Vec<String>,
    /// Whether the cluster starts nothing, because fencing is enabled and there is no fence device.
    pub lacks_fencing: bool,
    /// The cluster option that keeps the cluster from starting anything, such as `maintenance-mode`.
    pub idle_by: Option<String>,
    /// The placement before any event.
    pub running: Vec<PlacedInstance>,
    /// The placement according to the status section, if the cluster is about to change it without any further event.
    /// Otherwise empty.
    pub found: Vec<PlacedInstance>,
    /// The reason why the current placement is unknown, so that only the cold start can be simulated. A clause to
    /// follow "because".
    pub doubt: Option<String>,
    /// The reason why the placement that follows [`found`](Self::found) is unknown. `running` is then empty.
    pub unsettled: Option<String>,
    /// The services that location constraints confine to one node, each with that node.
    pub confined: Vec<(String, String)>,
    /// The simulated events and their outcomes.
    pub events: Vec<PlayedEvent>,
    /// The scores of the first few services that cannot run anywhere after a cold start.
    pub unstarted: Vec<Scores>,
    /// The deciding scores after the first event, if an event was requested. A resource that is placed with another is
    /// followed by that other resource.
    pub scores: Vec<Scores>,
}

/// A top-level resource as users see it: a primitive or a group, cloned or not.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Service {
    /// The id of the group, else of the primitive.
    pub name: String,
    /// The ids of its primitives or, for a bundle without one, of its containers.
    pub resources: Vec<String>,
    /// The ids of the enclosing resources, such as its clone.
    pub containers: Vec<String>,
    /// Whether it runs on several nodes at once.
    pub is_clone: bool,
    /// Whether it is a fence device.
    pub is_fence_device: bool,
}

/// A simulated event and its outcome.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
#[expect(
    clippy::struct_excessive_bools,
    reason = "programs read `is_unnoticed` and `is_left_alone`"
)]
pub struct PlayedEvent {
    /// The kind of event.
    pub event: EventKind,
    /// The affected node, hypervisor or primitive. `None` for the cold start.
    pub subject: Option<String>,
    /// The affected instance of a unique clone, or replica of a bundle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance: Option<u32>,
    /// The node on which the primitive fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Whether the outcome is known.
    pub known: bool,
    /// The reason why the outcome is unknown: a clause to follow "because".
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The placement after the event.
    pub placement: Vec<PlacedInstance>,
    /// The possible outcomes, if the result depends on promotion scores. The outcome for the assumed scores comes
    /// first.
    #[serde(skip)]
    pub possible: Vec<Self>,
    /// For a possible outcome: the promotion scores that lead to it, as a phrase to follow "with". `None` if they are
    /// the assumed scores, or only choose between instances.
    #[serde(skip)]
    pub condition: Option<String>,
    /// For a possible outcome: whether the agent is known to set these scores by default.
    #[serde(skip)]
    pub is_default: bool,
    /// The placement before the event.
    #[serde(skip)]
    pub before: Vec<PlacedInstance>,
    /// Primitives that are restarted and end up on the same node.
    #[serde(skip)]
    pub restarted: Vec<String>,
    /// The restarted instances, each with its node and the reason.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub restarts: Vec<RestartedInstance>,
    /// The primitives that run on a node without a resource that they need there.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub apart: Vec<Separation>,
    /// Whether the outcome is unknown because Pacemaker would move or restart resources forever.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub never_settles: bool,
    /// Primitives that move although they could stay: any positive `resource-stickiness` would keep them.
    #[serde(skip)]
    pub unforced: Vec<String>,
    /// Primitives that move by live migration.
    #[serde(skip)]
    migrated: Vec<String>,
    /// Promoted primitives, each with the other nodes on which it could equally be promoted.
    #[serde(skip)]
    pub alternatives: Vec<(String, Vec<String>)>,
    /// Primitives that could be promoted elsewhere, each with the resources that could then not run.
    #[serde(skip)]
    pub stranded: Vec<(String, Vec<String>)>,
    /// Primitives that could be promoted elsewhere, each with the stopped resources that could then run.
    #[serde(skip)]
    pub rescued: Vec<(String, Vec<String>)>,
    /// The devices that fence the failed node.
    #[serde(skip)]
    pub fenced_by: Vec<String>,
    /// The node that the cluster must fence, unless a hypervisor fails.
    #[serde(skip)]
    to_fence: Option<String>,
    /// The verdict on each node that the cluster must fence. The placement assumes that this succeeds.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fencing: Vec<NodeVerdict>,
    /// The cluster's reaction to the resource failure.
    #[serde(skip)]
    pub reaction: Reaction,
    /// Whether the cluster does not notice the failure. [`reaction`](Self::reaction) gives the reason.
    #[serde(skip)]
    pub is_unnoticed: bool,
    /// Whether `on-fail` leaves the failed resource as it is. [`reaction`](Self::reaction) reports this too.
    #[serde(skip)]
    pub is_left_alone: bool,
    /// Whether the instance that fails is blocked already, as by a lost ticket with `loss-policy=freeze`.
    #[serde(skip)]
    is_blocked: bool,
    /// Whether the outcome follows the first failure: Pacemaker does not retry the start on that node.
    #[serde(skip)]
    pub is_at_once: bool,
    /// The reason why the failed node is not fenced.
    #[serde(skip)]
    pub not_fenced: Option<NotFenced>,
    /// The remote node that must be fenced, because the failing primitive is its connection.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_remote: Option<String>,
    /// The nodes that fail with the hypervisor.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub guests: Vec<Guest>,
    /// The harm that the event does, with its causes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub harms: Vec<EventHarm>,
}

/// What the drill assumes without `corosync.conf`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum AssumedQuorum {
    /// No failure costs the quorum.
    Holds,
    /// Each node has one vote.
    EqualVotes,
    /// Each node has one vote, and the others continue if a hypervisor fails with half of the nodes.
    EqualVotesAndTie,
}

/// The assumptions that a status section or `corosync.conf` can replace.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Assumed {
    /// The assumption about the votes.
    quorum: Option<AssumedQuorum>,
    promotion_scores: bool,
    node_attributes: bool,
    /// The assumption about the sets that pcs does not print.
    sets: Option<&'static str>,
}

/// The temporary states from which the events start.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Conditions {
    clauses: Vec<String>,
    /// Whether a failure that bans a resource is among them.
    has_failures: bool,
    /// The nodes that cannot take over, each with a phrase such as "offline".
    node_states: Vec<(String, String)>,
}

/// One bad consequence of an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EventHarm {
    /// The kind of harm.
    #[serde(serialize_with = "json::harm_kind")]
    pub kind: HarmKind,
    /// The id of the primitive, or the name of the fenced node.
    pub subject: String,
    /// The responsible constraint, setting or present conditions, if the drill has found them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<String>,
    /// The line of the cause, in a report from [`DrillReport::of_project`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    #[serde(skip)]
    span: Option<Span>,
    /// The cause as a clause that starts with "because".
    #[serde(skip)]
    because: Option<String>,
    /// For an outage that ends with some present conditions: a clause that starts with "because", and names them.
    #[serde(skip)]
    conditions: Option<String>,
    /// Whether the subject is down because of the outage of another resource.
    #[serde(skip)]
    is_passed_on: bool,
    /// The meta-attribute whose default causes the harm. The overview has such harms in one note.
    #[serde(skip)]
    unset: Option<&'static str>,
}

/// A node that fails with its hypervisor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Guest {
    /// The name of the node.
    pub node: String,
    /// The reason why the node is not fenced.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_fenced: Option<NotFenced>,
}

/// The cluster's reaction to a resource failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Reaction {
    /// The cluster restarts the resource, on the same node or another.
    Recovery,
    /// The failure goes unnoticed: the resource has no monitor.
    Nothing,
    /// The failure goes unnoticed: the resource has no monitor for its role on that node.
    NothingInRole,
    /// The cluster leaves the resource as it is (`on-fail`).
    LeftAlone,
    /// The cluster puts the node in standby (`on-fail`).
    Standby,
    /// The failure goes unnoticed: the resource is in maintenance, so its monitors do not run.
    NothingInMaintenance,
    /// The cluster notices the failure, but does not restart the resource, because it is blocked or has `is-managed=false`.
    Unmanaged,
}

/// The reason why a failed node is not fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NotFenced {
    /// Fencing is disabled: the cluster does not wait for it.
    Disabled,
    /// The fencing of the node is broken. Unless a device reports a false success, the cluster waits until an administrator
    /// confirms that the node is off.
    Impossible,
    /// The cluster manages no resource, as in maintenance mode, and delays fencing until it does.
    Unmanaged,
    /// The remaining nodes have no quorum: they fence no node, and recover no resource.
    NoQuorum,
}

/// The kind of a simulated event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventKind {
    /// A cold start: all nodes come up, and no resource runs yet.
    Start,
    /// No new event: the cluster only completes its pending actions.
    Now,
    /// A node fails.
    NodeFails,
    /// A failed node rejoins the cluster.
    NodeReturns,
    /// A node is put in standby.
    NodeStandby,
    /// A resource fails, and cannot start on that node again.
    ResourceFails,
    /// A hypervisor fails, and all its guests with it.
    HypervisorFails,
    /// A resource fails again and again, and each restart on its node succeeds.
    ResourceKeepsFailing,
    /// A resource fails to start once, and the cause then goes away.
    StartFailsOnce,
}

impl EventKind {
    /// Returns whether this is a [variant](cib_model::drill::Outcome::variants) of a resource failure.
    fn is_variant(self) -> bool {
        matches!(self, Self::ResourceKeepsFailing | Self::StartFailsOnce)
    }

    fn is_resource_failure(self) -> bool {
        self == Self::ResourceFails || self.is_variant()
    }
}

/// An instance of a primitive, and where it runs.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[non_exhaustive]
pub struct PlacedInstance {
    /// The id of the primitive.
    pub resource: String,
    /// The instance number for a unique clone, or the replica number in a bundle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance: Option<u32>,
    /// The node that runs the instance. `None` if it is stopped.
    pub node: Option<String>,
    /// The role of the instance.
    pub role: Role,
    /// The node that runs the container, if `node` is provided by a bundle.
    #[serde(skip)]
    pub host: Option<String>,
    /// Whether Pacemaker leaves the instance as it is, for example after a failed stop without fencing.
    #[serde(skip)]
    pub is_blocked: bool,
    /// The bundle, if this is a container of a bundle without a primitive.
    #[serde(skip)]
    pub bundle: Option<String>,
}

/// An instance that is restarted and ends up on the same node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[non_exhaustive]
pub struct RestartedInstance {
    /// The id of the primitive.
    pub resource: String,
    /// The node that runs the instance or, in a bundle, its container.
    pub node: String,
    /// Another node on which it ran in between.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub via: Option<String>,
    /// The cause of the restart: a clause to follow "because". `None` without an outside cause, as after its own
    /// failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// A primitive that runs on a node without a resource that it needs there.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[non_exhaustive]
pub struct Separation {
    /// The id of the primitive.
    pub resource: String,
    /// The node that runs it.
    pub node: String,
    /// The id of the needed primitive.
    pub needs: String,
    /// Whether the promoted instance is needed.
    pub promoted: bool,
    /// Whether the two were together, or the primitive did not run, before the event.
    #[serde(skip)]
    pub is_new: bool,
}

/// The role of an instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// The instance is stopped.
    Stopped,
    /// The instance runs, and is not promotable.
    Started,
    /// The instance runs in the unpromoted role.
    Unpromoted,
    /// The instance runs in the promoted role.
    Promoted,
}

impl DrillReport {
    /// Returns the cold start event, in which all nodes start after a full stop of the cluster.
    pub fn start(&self) -> Option<&PlayedEvent> {
        let mut events = self.events.iter();
        events.find(|event| event.event == EventKind::Start)
    }

    /// Returns whether nothing runs because there is no fence device. No resource can fail then.
    fn runs_nothing(&self) -> bool {
        self.lacks_fencing && self.running.iter().all(|it| it.node.is_none())
    }

    /// Returns the primitives that are not disabled but cannot run anywhere, after the cold start or the requested
    /// events. Fence devices are left out: the cluster can use them wherever they run.
    pub fn gaps(&self) -> impl Iterator<Item = &str> {
        let start = self.start().map(std::slice::from_ref);
        let events = start.unwrap_or(&self.events).iter();
        let stopped = events.flat_map(move |event| {
            let stopped = event.assumed_outcome().placement.iter();
            let is_sure = |it| event.possible.iter().all(|end| end.placement.contains(it));
            let runs =
                move |it: &PlacedInstance| it.node.as_ref().is_some_and(|node| !event.loses(node));
            let has_replica = move |stopped: &PlacedInstance| {
                let mut all = event.assumed_outcome().placement.iter();
                all.any(|it| runs(it) && it.member() == stopped.member())
            };
            stopped.filter(move |instance| {
                !runs(instance)
                    && self.should_run(instance)
                    && is_sure(*instance)
                    && !has_replica(instance)
                    && !self.waits_to_reconnect(event, instance.member())
            })
        });
        stopped.map(PlacedInstance::member)
    }

    /// Returns whether a resource that an event stops is the failing connection to a remote node, and will be back. The
    /// simulation reports an outage for any other stopped connection, as after `on-fail=stop`.
    fn waits_to_reconnect(&self, event: &PlayedEvent, resource: &str) -> bool {
        let mut harms = event.assumed_outcome().harms.iter();
        event.subject.as_deref() == Some(resource)
            && self.remote_nodes.iter().any(|node| node == resource)
            && !harms.any(|harm| harm.subject == resource && harm.kind.is_outage())
    }

    /// Returns whether an instance is stopped, and neither disabled nor a fence device.
    fn is_gap(&self, instance: &PlacedInstance) -> bool {
        instance.node.is_none() && self.should_run(instance)
    }

    fn should_run(&self, instance: &PlacedInstance) -> bool {
        let name = instance.member();
        // The resources that Pacemaker creates for bundles and guest nodes belong to no service.
        let mut services = self.services.iter().filter(|it| !it.is_fence_device);
        !self.disabled.iter().any(|it| it == name)
            && services.any(|it| it.resources.iter().any(|it| it == name))
    }
}

impl Service {
    /// Returns `name` if it is one of the primitives, else the name of the whole service.
    fn resolve_name(&self, name: &str) -> &str {
        let mut resources = self.resources.iter();
        let named = resources.find(|it| *it == name);
        named.map_or(&self.name, String::as_str)
    }
}
