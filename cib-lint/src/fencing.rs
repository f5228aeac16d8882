//! How each node of a cluster is fenced: by which devices, from which nodes, and what can prevent it.
//!
//! [`FencingCheck`] is the answer of `cib-lint fencing`. Its [`FencingReport`] is plain data, which each output format renders.
//!
//! ```
//! use cib_lint::fencing::{self, FencingCheck};
//! use cib_lint::{Config, Fenceability, Outcome, SourceFile};
//!
//! let text = r#"
//! node 1: web1
//! node 2: web2
//! primitive fence stonith:external/libvirt params hostlist="web1,web2" hypervisor_uri="lxc:///"
//! property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync
//! "#;
//! let check = FencingCheck::new(&[SourceFile::new("cib.crm", text)], &Config::standard())?;
//! assert_eq!(check.outcome, Outcome::Failed);
//! assert_eq!(check.nodes[0].verdict, Fenceability::Broken);
//! assert_eq!(check.nodes[0].rules, ["hypervisor-uri-local"]);
//! assert!(fencing::mermaid(&check.report).starts_with("flowchart LR\n"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod build;
mod check;
mod dot;
mod graph;
#[cfg(feature = "html")]
mod html;
mod json;
mod labels;
mod mermaid;
mod svg;
mod table;
mod timeouts;

use std::borrow::Cow;

use serde::Serialize;

pub(crate) use build::ListDetail;
pub use check::{FencingCheck, FencingError};
pub use dot::dot;
#[cfg(feature = "html")]
pub(crate) use html::verdict_and_picture;
pub(crate) use labels::summary;
pub use mermaid::mermaid;
pub use svg::svg;
pub use timeouts::{Failover, Requirement, Timeout, Timeouts};

/// A report on how each node of a cluster is fenced.
///
/// Names are unescaped, as in the document. The output formats escape them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FencingReport {
    /// The name of the cluster, if the document has it.
    pub cluster: Option<String>,
    /// The Pacemaker release that the report is for.
    pub pacemaker: String,
    /// Whether fencing is enabled. `None` if unknown.
    pub enabled: Option<bool>,
    /// The nodes, in document order.
    pub nodes: Vec<FencedNode>,
    /// The fence devices that fence no node, in document order.
    pub idle: Vec<IdleDevice>,
    /// The analysis of a split into two partitions of equal size. `None` if no such split is possible, or if fencing is
    /// disabled.
    pub split: Option<Split>,
}

/// The fencing setup of one node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FencedNode {
    /// The name of the node.
    pub name: String,
    /// The kind of node.
    pub kind: Kind,
    /// Whether the cluster can fence the node.
    pub coverage: Coverage,
    /// The ways to fence the node, in the order in which the fencer tries them.
    pub ways: Vec<Way>,
    /// Problems that can prevent the fencing of the node, worst first.
    pub weaknesses: Vec<Weakness>,
}

/// The kind of a node.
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
    /// No device can fence the node, or a finding or a probe shows that its fencing is broken.
    Uncovered,
    /// Only the node itself can run its fence devices.
    OnlyByItself,
    /// Another node can fence the node.
    Covered,
    /// A guest node, fenced by stopping its resource.
    WithItsHost,
    /// The node's own watchdog resets it, and the other nodes wait for that.
    ByWatchdog,
    /// The document is not sufficient to decide.
    Undecided,
}

impl Coverage {
    /// Returns whether the node cannot be fenced.
    pub fn is_gap(self) -> bool {
        matches!(self, Self::Disabled | Self::Uncovered | Self::OnlyByItself)
    }
}

/// One way to fence a node: a level of its topology, or without a topology all devices that can fence it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Way {
    /// The index of the level, whose devices must all succeed. `None` without a topology, where one device is enough.
    pub level: Option<u8>,
    /// Whether the devices of this way can run, and have the node as their target. `None` if unknown. The node can be
    /// broken for another reason: only [`FencedNode::coverage`] tells whether it can be fenced.
    pub works: Option<bool>,
    /// The fence devices of this way.
    pub devices: Vec<Device>,
}

/// A fence device, from the point of view of its target.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Device {
    /// The resource id of the device.
    pub name: String,
    /// The fence agent. `None` if the device does not exist.
    pub agent: Option<String>,
    /// The reason why the device cannot fence the node, if any.
    pub fault: Option<Fault>,
    /// Whether another node can run the device, and it has the node as its target. `None` if unknown. As with
    /// [`Way::works`], that does not mean that the node can be fenced.
    pub usable: Option<bool>,
    /// The name under which the agent knows the node, if it differs from the node name.
    pub plug: Option<String>,
    /// The other cluster nodes that can run the device.
    pub runs_on: Vec<String>,
    /// The other cluster nodes for which it is unknown whether they can run the device.
    pub may_run_on: Vec<String>,
    /// The number of other cluster nodes.
    pub others: usize,
    /// Whether the target node itself can run the device. `None` if unknown.
    pub runs_on_target: Option<bool>,
    /// Whether this is the watchdog of the node itself, not a device.
    pub is_watchdog: bool,
    /// The delay before the device fences the node. `None` if it depends on a rule.
    pub delay: Option<Delay>,
    /// The action that Pacemaker requests: `reboot` or `off`.
    pub action: Option<String>,
    /// The timeout, in milliseconds.
    pub timeout_ms: Option<u64>,
    /// The hypervisor, board or disk through which the device fences.
    pub endpoint: Option<Endpoint>,
}

/// A fence device that fences no node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct IdleDevice {
    /// The resource id of the device.
    pub name: String,
    /// The fence agent.
    pub agent: String,
    /// The targets of the device, as written in the document. `None` if unknown.
    pub targets: Option<Vec<String>>,
}

/// The reason why a device cannot fence a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// The device does not exist.
    Missing,
    /// The configuration keeps the device stopped.
    Stopped,
    /// The node is not a target of the device.
    NotItsTarget,
    /// Only the target node itself can run the device.
    OnlyOnItsTarget,
    /// No cluster node can run the device.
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

/// The hypervisor, board, disk or other system through which a device fences.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Endpoint {
    /// The kind of endpoint, such as `hypervisor`, `board` or `disk`.
    pub kind: &'static str,
    /// The host, address or path; for a URI, only its host. `None` if it is unknown or hidden.
    pub host: Option<String>,
}

/// A problem that can prevent the fencing of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Weakness {
    /// The machine-readable kind. A `condition` is a requirement outside the configuration, and a `finding` is a lint
    /// warning or error about one of the node's devices.
    pub kind: &'static str,
    /// The description: lower case, no full stop.
    pub text: String,
    /// The affected endpoint, if any.
    pub endpoint: Option<Endpoint>,
}

impl Weakness {
    /// Returns whether this names the findings, or the probe, that have decided the coverage.
    #[doc(hidden)]
    pub fn explains_verdict(&self) -> bool {
        self.kind == labels::VERDICT
    }

    /// Returns whether the node depends on an endpoint that other nodes need too.
    #[doc(hidden)]
    pub fn is_shared_endpoint(&self) -> bool {
        self.kind == labels::SHARED_ENDPOINT
    }

    /// Returns whether only the node's own hypervisor can fence it.
    #[doc(hidden)]
    pub fn needs_own_hypervisor(&self) -> bool {
        self.kind == labels::ONLY_OWN_HYPERVISOR
    }

    /// Returns the text, completed if it is only a condition.
    fn sentence(&self) -> String {
        if self.kind == labels::CONDITION {
            format!("can be fenced only {}", self.text)
        } else {
            self.text.clone()
        }
    }
}

/// The analysis of a cluster split into two partitions of equal size.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Split {
    /// The two partitions.
    pub halves: [Half; 2],
    /// The partition that keeps quorum. `None` unless a `corosync.conf` determines it.
    pub tie: Option<Tie>,
    /// The partition that survives.
    pub outcome: Outcome,
}

/// The partition that keeps quorum in a split into two of equal size.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Tie {
    /// Both partitions keep quorum, in a two-node cluster (`two_node`).
    Both,
    /// The partition that `auto_tie_breaker` selects keeps quorum.
    TieBreaker,
    /// The partition that the quorum device votes for keeps quorum.
    QuorumDevice,
    /// Neither partition keeps quorum.
    Neither,
}

/// One partition of a split cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Half {
    /// The cluster nodes in the partition.
    pub nodes: Vec<String>,
    /// Whether the partition keeps quorum. `None` if unknown.
    pub quorum: Option<bool>,
    /// Whether the partition is allowed to fence the other one.
    pub may_fence: Option<bool>,
    /// Whether the partition has devices that can fence the other one.
    pub can_fence: Option<bool>,
    /// The delay before the partition fences the other one. `None` if unknown.
    pub delay: Option<Delay>,
}

/// The result of a cluster split.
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
    /// The document is not sufficient to decide.
    Undecided,
}

/// The number of nodes, by coverage.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct Tally {
    /// All nodes, except [leftover](Kind::Leftover) entries.
    pub nodes: usize,
    /// The nodes that can be fenced.
    pub fenced: usize,
    /// The nodes that cannot be fenced.
    pub not_fenced: usize,
    /// The nodes whose coverage is unknown.
    pub undecided: usize,
}

impl FencingReport {
    /// Returns the report as JSON states it: nothing works or is usable for a node that cannot be fenced.
    pub(crate) fn for_json(&self) -> Cow<'_, Self> {
        let mut report = Cow::Borrowed(self);
        for (index, node) in self.nodes.iter().enumerate() {
            if !node.coverage.is_gap() {
                continue;
            }
            for way in &mut report.to_mut().nodes[index].ways {
                way.works = Some(false);
                for device in &mut way.devices {
                    device.usable = Some(false);
                }
            }
        }
        report
    }

    /// Returns the result in one line: "3 of 4 nodes can be fenced, 1 CANNOT BE FENCED (node4)".
    pub fn summary(&self) -> String {
        summary(self)
    }

    /// Counts the nodes by coverage.
    pub fn tally(&self) -> Tally {
        let used = self.nodes.iter().filter(|node| node.kind != Kind::Leftover);
        let count =
            |is: fn(Coverage) -> bool| used.clone().filter(|node| is(node.coverage)).count();
        let nodes = count(|_| true);
        let not_fenced = count(Coverage::is_gap);
        let undecided = count(|coverage| coverage == Coverage::Undecided);
        Tally {
            nodes,
            fenced: nodes - not_fenced - undecided,
            not_fenced,
            undecided,
        }
    }

    /// Returns the nodes that cannot be fenced.
    pub fn gaps(&self) -> impl Iterator<Item = &FencedNode> {
        self.nodes.iter().filter(|node| node.coverage.is_gap())
    }
}
