//! How each node of a cluster is fenced: by which devices, from which nodes, and what can prevent it.
//!
//! [`FencingReport`] is plain data. Each format has its own file, which only shows these data.
//!
//! ```
//! use cib_lint::fencing::{self, FencingReport};
//! use cib_model::{Cluster, SourceFile, parse};
//! use cib_model::input::Companions;
//!
//! let source = SourceFile::new("cib.xml", r#"<nodes><node id="1" uname="node1"/></nodes>"#);
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! let report = FencingReport::new(&cluster, &Companions::default()).ok_or("no nodes")?;
//! assert!(fencing::mermaid(&report).starts_with("flowchart LR\n"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod build;
mod dot;
mod files;
mod graph;
mod json;
mod labels;
mod mermaid;
mod svg;
mod table;

pub use dot::dot;
pub use files::of_files;
#[cfg(feature = "cli")]
pub(crate) use files::of_files_to_be_shown;
pub use json::{json, json_with_record};
pub(crate) use labels::summary;
pub use mermaid::mermaid;
use serde::Serialize;
#[cfg(feature = "html")]
pub(crate) use svg::STYLE;
pub use svg::svg;
pub use table::table;

/// How each node of a cluster is fenced.
///
/// Names are as in the document. The formats escape them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FencingReport {
    /// The name of the cluster, if the document has it.
    pub cluster: Option<String>,
    /// The Pacemaker release that the report is for.
    pub pacemaker: String,
    /// Whether fencing is enabled. None if the document does not tell.
    pub enabled: Option<bool>,
    /// The nodes, in the order of the document.
    pub nodes: Vec<FencedNode>,
    /// The fence devices that fence no node, in the order of the document.
    pub idle: Vec<IdleDevice>,
    /// What happens when the cluster splits into two partitions of the same size. None if it cannot, or if fencing is disabled.
    pub split: Option<Split>,
}

/// How one node is fenced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FencedNode {
    /// Its name.
    pub name: String,
    /// What it is.
    pub kind: Kind,
    /// Whether the cluster can fence it.
    pub coverage: Coverage,
    /// The ways to fence it, in the order in which the fencer tries them.
    pub ways: Vec<Way>,
    /// What can prevent its fencing, the worst first.
    pub weaknesses: Vec<Weakness>,
}

/// What a node is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// A cluster node: it runs corosync and has a vote.
    Member,
    /// A remote node: it runs `pacemaker-remoted` on its own machine.
    Remote,
    /// A guest node: it runs in a resource of the cluster.
    Guest,
    /// Listed as a remote node, but no resource connects to it.
    Leftover,
}

/// Whether the cluster can fence a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Coverage {
    /// Fencing is disabled.
    Disabled,
    /// No device can fence it.
    Uncovered,
    /// Only the node itself can run its fence devices.
    OnlyByItself,
    /// Another node can fence it.
    Covered,
    /// A guest node, fenced by stopping its resource.
    WithItsHost,
    /// Its own watchdog resets it, and the other nodes wait for that.
    ByWatchdog,
    /// The document does not tell.
    Undecided,
}

impl Coverage {
    /// Whether the node cannot be fenced.
    pub fn is_gap(self) -> bool {
        matches!(self, Self::Disabled | Self::Uncovered | Self::OnlyByItself)
    }
}

/// One way to fence a node: a level of its topology, or without a topology all devices that can fence it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Way {
    /// The index of the level: all its devices must succeed. None without a topology: one device is enough.
    pub level: Option<u8>,
    /// Whether it works. None if the document does not tell.
    pub works: Option<bool>,
    /// The devices.
    pub devices: Vec<Device>,
}

/// A fence device, from the point of view of its target.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Device {
    /// Its id.
    pub name: String,
    /// Its agent. None if the device does not exist.
    pub agent: Option<String>,
    /// Why it cannot fence the node.
    pub fault: Option<Fault>,
    /// Whether it can fence the node. None if the document does not tell.
    pub usable: Option<bool>,
    /// The name that the agent has for the node, if it is a different one.
    pub plug: Option<String>,
    /// The other cluster nodes that can run it.
    pub runs_on: Vec<String>,
    /// The other cluster nodes that may be able to run it: the document does not tell.
    pub may_run_on: Vec<String>,
    /// The number of other cluster nodes.
    pub others: usize,
    /// Whether the node itself can run it. None if the document does not tell.
    pub runs_on_target: Option<bool>,
    /// Whether this is the watchdog of the node itself, not a device.
    pub is_watchdog: bool,
    /// The delay before it fences the node. None if it depends on a rule.
    pub delay: Option<Delay>,
    /// The action that Pacemaker requests: `reboot` or `off`.
    pub action: Option<String>,
    /// The timeout, in milliseconds.
    pub timeout_ms: Option<u64>,
    /// What it uses to fence.
    pub endpoint: Option<Endpoint>,
}

/// A fence device that fences no node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct IdleDevice {
    /// Its id.
    pub name: String,
    /// Its agent.
    pub agent: String,
    /// Its targets, as in the document. None if the document does not tell.
    pub targets: Option<Vec<String>>,
}

/// Why a device cannot fence a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// The device does not exist.
    Missing,
    /// The configuration keeps it stopped.
    Stopped,
    /// The node is not one of its targets.
    NotItsTarget,
    /// Only the node itself can run it.
    OnlyOnItsTarget,
    /// No cluster node can run it.
    NobodyMayRun,
}

/// A delay, in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Delay {
    /// The shortest delay.
    pub min_ms: u64,
    /// The longest delay. The actual one is random.
    pub max_ms: u64,
}

/// What a device uses to fence.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Endpoint {
    /// `hypervisor`, `board`, `disk`, ...
    pub kind: &'static str,
    /// The host, address or path. Of a URI, only the host. None if the document does not tell or hides it.
    pub host: Option<String>,
}

/// Something that can prevent the fencing of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Weakness {
    /// Its kind, for programs. A `condition` is what has to be true outside the configuration, and a `finding` is a
    /// warning or error of the lint about one of the node's devices.
    pub kind: &'static str,
    /// The description: lower case, no full stop.
    pub text: String,
    /// The endpoint, if it is about one.
    pub endpoint: Option<Endpoint>,
}

/// What happens when the cluster splits into two partitions of the same size.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Split {
    /// The partitions.
    pub halves: [Half; 2],
    /// Which partition keeps quorum. None without a `corosync.conf` that tells.
    pub tie: Option<Tie>,
    /// Which partition survives.
    pub outcome: Outcome,
}

/// Which partition keeps quorum in a split into two of the same size.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Tie {
    /// Both, in a cluster of two nodes (`two_node`).
    Both,
    /// The one that `auto_tie_breaker` selects.
    TieBreaker,
    /// The one that the quorum device votes for.
    QuorumDevice,
    /// Neither.
    Neither,
}

/// One partition of a split cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Half {
    /// Its cluster nodes.
    pub nodes: Vec<String>,
    /// Whether it keeps quorum. None if the document does not tell.
    pub quorum: Option<bool>,
    /// Whether it is allowed to fence the other partition.
    pub may_fence: Option<bool>,
    /// Whether it has devices that can do so.
    pub can_fence: Option<bool>,
    /// The delay before it does. None if it is unknown.
    pub delay: Option<Delay>,
}

/// How a split ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// The first partition fences first.
    FirstWins,
    /// The second partition fences first.
    SecondWins,
    /// Both can fence, and the faster one wins. If both are equally fast, none survives.
    Either,
    /// Both can fence, and the partition with the less important resources waits.
    ByPriority,
    /// Only the partition that keeps quorum fences.
    ByQuorum,
    /// Only the first partition can fence.
    OnlyFirst,
    /// Only the second partition can fence.
    OnlySecond,
    /// Neither can fence.
    Nobody,
    /// The document does not tell.
    Undecided,
}

/// The number of nodes, by coverage.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct Tally {
    /// All nodes.
    pub nodes: usize,
    /// The nodes that can be fenced.
    pub fenced: usize,
    /// The nodes that cannot be fenced.
    pub not_fenced: usize,
    /// The nodes of which the document does not tell.
    pub undecided: usize,
}

impl FencingReport {
    /// Returns the result in one line: "3 of 4 nodes can be fenced, 1 CANNOT BE FENCED (node4)".
    pub fn summary(&self) -> String {
        summary(self)
    }

    /// The number of nodes, by coverage.
    pub fn tally(&self) -> Tally {
        let count = |is: fn(Coverage) -> bool| {
            let nodes = self.nodes.iter();
            nodes.filter(|node| is(node.coverage)).count()
        };
        let not_fenced = count(Coverage::is_gap);
        let undecided = count(|coverage| coverage == Coverage::Undecided);
        Tally {
            nodes: self.nodes.len(),
            fenced: self.nodes.len() - not_fenced - undecided,
            not_fenced,
            undecided,
        }
    }

    /// The nodes that cannot be fenced.
    pub fn gaps(&self) -> impl Iterator<Item = &FencedNode> {
        self.nodes.iter().filter(|node| node.coverage.is_gap())
    }
}
