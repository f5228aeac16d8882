//! The fire drill: what the cluster does when a node or a service fails.
//!
//! [`DrillReport`] is plain data. Each format has its own file, which only shows these data.
//!
//! ```
//! use cib_lint::drill::{self, DrillReport};
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new(
//!     "cib.xml",
//!     r#"<configuration><nodes><node id="1" uname="node1"/></nodes><resources/><constraints/></configuration>"#,
//! );
//! let parsed = parse(&source)?;
//! let report = DrillReport::new(&Cluster::new(&parsed, None)).ok_or("no nodes")?;
//! let mut out = Vec::new();
//! drill::json(&report, &mut out)?;
//! assert!(out.starts_with(b"{\n  \"schema\": 1,"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod build;
mod describe;
mod files;
#[cfg(feature = "html")]
mod html;
mod json;
mod query;
mod table;
#[cfg(test)]
mod tests;

pub use build::scores::{NodeScores, Scores};
pub use files::of_files;
#[cfg(feature = "html")]
pub use html::html;
pub use json::{json, json_with_record};
pub use query::unknown::UnknownEvent;
use serde::Serialize;
pub use table::{event_table, scores_table, table};

/// What the cluster does when something fails.
///
/// Names are as in the document. The formats escape them.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct DrillReport {
    /// The name of the cluster, if the document has it.
    pub cluster: Option<String>,
    /// The cluster nodes, in the order of the document.
    pub nodes: Vec<String>,
    /// What runs on them, in the order of the document.
    pub services: Vec<Service>,
    /// The primitives that are to stay stopped (`target-role`).
    pub disabled: Vec<String>,
    /// Whether the cluster starts nothing, because fencing is enabled and there is no fence device.
    pub lacks_fencing: bool,
    /// The cluster option that keeps the cluster from starting anything, such as `maintenance-mode`.
    pub idle_by: Option<String>,
    /// What runs before anything happens.
    pub running: Vec<PlacedInstance>,
    /// What runs by the status section, where the cluster will change that although nothing more happens. Else empty.
    pub found: Vec<PlacedInstance>,
    /// Why it is not known what runs now, so that nothing is known but the start: words behind `because`.
    pub doubt: Option<String>,
    /// Why it is not known what the cluster makes of [`found`](Self::found), so that `running` is empty.
    pub unsettled: Option<String>,
    /// What can happen, and what follows.
    pub events: Vec<PlayedEvent>,
    /// The scores of the first services that run nowhere after the start.
    pub unstarted: Vec<Scores>,
    /// The scores that decide after the first event, if one was asked for. Behind a resource that follows another is that other.
    pub scores: Vec<Scores>,
}

/// What people see as one: a primitive or a group, cloned or not.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Service {
    /// The id of the group, else of the primitive.
    pub name: String,
    /// Its primitives.
    pub resources: Vec<String>,
    /// The ids of what it is in, such as its clone.
    pub containers: Vec<String>,
    /// Whether it runs on several nodes at once.
    pub is_clone: bool,
    /// Whether it is a fence device.
    pub is_fence_device: bool,
}

/// Something that can happen, and what follows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
#[expect(
    clippy::struct_excessive_bools,
    reason = "programs read `is_unnoticed` and `is_left_alone`"
)]
pub struct PlayedEvent {
    /// What happens.
    pub event: EventKind,
    /// To which node or primitive. None for the start.
    pub subject: Option<String>,
    /// To which instance of a unique clone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance: Option<u32>,
    /// On which node a primitive fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Whether it is known what follows.
    pub known: bool,
    /// Why it is not known: words behind `because`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// What runs afterwards.
    pub placement: Vec<PlacedInstance>,
    /// The results that were found where promotion scores decide, so that it is not known: first that of the assumed scores.
    #[serde(skip)]
    pub possible: Vec<Self>,
    /// Of a possible result: the promotion scores that lead to it, in words behind `with`. None if they are the assumed ones, or
    /// only choose between instances.
    #[serde(skip)]
    pub condition: Option<String>,
    /// Of a possible result: whether the agent is known to give these scores by default.
    #[serde(skip)]
    pub is_default: bool,
    /// What ran before.
    #[serde(skip)]
    pub before: Vec<PlacedInstance>,
    /// Primitives that run where they ran, and were stopped in between.
    #[serde(skip)]
    pub restarted: Vec<String>,
    /// The same, with the node of each and the reason.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub restarts: Vec<RestartedInstance>,
    /// Primitives that move although they could stay: the least `resource-stickiness` would keep them.
    #[serde(skip)]
    pub unforced: Vec<String>,
    /// Primitives that are promoted, and the other nodes on which they could be as well.
    #[serde(skip)]
    pub alternatives: Vec<(String, Vec<String>)>,
    /// Primitives that are promoted and could be elsewhere, and what would then run nowhere.
    #[serde(skip)]
    pub stranded: Vec<(String, Vec<String>)>,
    /// The same with what would then run, and runs nowhere now.
    #[serde(skip)]
    pub rescued: Vec<(String, Vec<String>)>,
    /// The devices that fence the node that failed.
    #[serde(skip)]
    pub fenced_by: Vec<String>,
    /// What the cluster does about a resource that fails.
    #[serde(skip)]
    pub reaction: Reaction,
    /// Whether nobody notices the failure. [`reaction`](Self::reaction) says why.
    #[serde(skip)]
    pub is_unnoticed: bool,
    /// Whether the resource that failed is left as it is (`on-fail`), as [`reaction`](Self::reaction) says too.
    #[serde(skip)]
    pub is_left_alone: bool,
    /// Whether this follows its first failure: Pacemaker does not try to start it there again.
    #[serde(skip)]
    pub is_at_once: bool,
    /// Why no device fences it.
    #[serde(skip)]
    pub not_fenced: Option<NotFenced>,
}

/// What the cluster does about a resource that fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Reaction {
    /// It starts the resource again, there or elsewhere.
    Recovery,
    /// It does not notice: the resource has no monitor.
    Nothing,
    /// It does not notice: the resource has a monitor, but none for the role that it has there.
    NothingInRole,
    /// It leaves the resource as it is (`on-fail`).
    LeftAlone,
    /// It puts the node in standby (`on-fail`).
    Standby,
    /// It does not notice: the resource is in maintenance, so that its monitors do not run.
    NothingInMaintenance,
    /// It notices the failure, but does not restart the resource (`is-managed=false`).
    Unmanaged,
}

/// Why a node that failed is not fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum NotFenced {
    /// Fencing is disabled: the cluster does not wait for it.
    Disabled,
    /// Nothing can fence the node: the cluster waits until somebody confirms that it is off.
    Impossible,
}

/// What can happen to a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventKind {
    /// All nodes come up, and nothing runs yet.
    Start,
    /// Nothing more happens than what the cluster has to do now.
    Now,
    /// A node fails.
    NodeFails,
    /// A node that failed comes back.
    NodeReturns,
    /// A node is put in standby.
    NodeStandby,
    /// A resource fails, and cannot start on that node again.
    ResourceFails,
}

/// An instance of a primitive, and where it runs.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[non_exhaustive]
pub struct PlacedInstance {
    /// The id of the primitive.
    pub resource: String,
    /// Which instance of a unique clone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instance: Option<u32>,
    /// The node. None if it runs nowhere.
    pub node: Option<String>,
    /// In which role.
    pub role: Role,
}

/// An instance that runs where it ran before, and was stopped in between.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[non_exhaustive]
pub struct RestartedInstance {
    /// The id of the primitive.
    pub resource: String,
    /// Where it runs.
    pub node: String,
    /// Another node on which it ran in between.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub via: Option<String>,
    /// What makes it restart: words behind `because`. None if nothing else does, as after its own failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// The role of an instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// It runs nowhere.
    Stopped,
    /// It runs, and cannot be promoted.
    Started,
    /// It runs, and is not promoted.
    Unpromoted,
    /// It is promoted.
    Promoted,
}

impl DrillReport {
    /// What happens to all nodes together, after a full stop of the cluster.
    pub fn start(&self) -> Option<&PlayedEvent> {
        let mut events = self.events.iter();
        events.find(|event| event.event == EventKind::Start)
    }

    /// Whether the cluster starts nothing for want of a fence device: what does not run cannot fail.
    fn runs_nothing(&self) -> bool {
        self.lacks_fencing && self.running.iter().all(|it| it.node.is_none())
    }

    /// The primitives that run nowhere although nobody disabled them: after the start, or after the events that were asked for.
    /// Fence devices do not count: the cluster can use them wherever they run.
    pub fn gaps(&self) -> impl Iterator<Item = &str> {
        let start = self.start().map(std::slice::from_ref);
        let events = start.unwrap_or(&self.events).iter();
        let stopped = events.flat_map(|event| {
            let stopped = event.assumed().placement.iter();
            let is_sure = |it| event.possible.iter().all(|end| end.placement.contains(it));
            stopped.filter(move |it| it.node.is_none() && is_sure(*it))
        });
        let names = stopped.map(|it| &*it.resource);
        names.filter(|name| {
            let mut services = self.services.iter();
            let service = services.find(|it| it.resources.iter().any(|it| it == name));
            let is_device = service.is_some_and(|it| it.is_fence_device);
            !is_device && !self.disabled.iter().any(|it| it == name)
        })
    }
}

impl Service {
    /// What a name means here: one of the primitives, or all.
    fn meant(&self, name: &str) -> &str {
        let mut resources = self.resources.iter();
        let named = resources.find(|it| *it == name);
        named.map_or(&self.name, String::as_str)
    }
}
