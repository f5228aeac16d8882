//! What can happen to a cluster, and what follows.

use std::fmt;

use super::events::Assumed;
use crate::text::Span;

/// Something that happens to a cluster.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Event<'v> {
    /// All nodes come up, and nothing runs yet.
    Start,
    /// Nothing happens: the cluster does what it has to do after what the status section tells.
    Now,
    /// A node fails, and is fenced.
    NodeFails(&'v str),
    /// A node that failed comes back.
    NodeReturns(&'v str),
    /// An administrator puts a node in standby.
    NodeStandby(&'v str),
    /// A resource fails on a node, and cannot be started there again.
    ResourceFails {
        /// The primitive.
        resource: &'v str,
        /// Which instance of a unique clone.
        instance: Option<u32>,
        /// Where it fails.
        node: &'v str,
    },
}

/// What follows an event.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Outcome<'v> {
    /// What ran before. Empty for `Start`.
    pub before: Placement<'v>,
    /// Primitives that run where they ran before, and were stopped in between.
    pub restarted: Vec<&'v str>,
    /// The same, with the node of each and the reason.
    pub restarts: Vec<Restart<'v>>,
    /// Primitives that move although they could stay: the least `resource-stickiness` would keep them.
    pub unforced: Vec<&'v str>,
    /// What is promoted on one node and could as well be on another: nothing in the configuration decides.
    pub alternatives: Vec<Alternative<'v>>,
    /// What runs afterwards with the assumed promotion scores, or why that is not known. [`known`](Self::known) assumes none.
    pub after: Result<Placement<'v>, NotKnown<'v>>,
    /// Why `after` is only one of several results: other promotion scores lead to another. Never for `Start`, which all other
    /// events assume.
    pub doubt: Option<NotKnown<'v>>,
    /// The other results that were found, where there is a doubt.
    pub otherwise: Vec<Possibility<'v>>,
    /// Who fences the node that failed, or on which a resource failed that asks for it (`on-fail="fence"`): the first devices
    /// that would be used. Empty if nobody can, or no node is fenced.
    pub fenced_by: Vec<&'v str>,
    /// Whether the resource that failed is left as it is, failed or not: its `on-fail` says so.
    pub is_left_alone: bool,
    /// Whether the node on which the resource failed goes into standby: its `on-fail` says so.
    pub is_standby_forced: bool,
    /// The node that has to be fenced: the one that failed, or on which a resource failed that asks for it
    /// (`on-fail="fence"`).
    pub to_fence: Option<&'v str>,
    /// Whether all this follows the first failure of a resource: Pacemaker does not try to start it there again.
    pub is_at_once: bool,
}

impl<'v> Outcome<'v> {
    /// What runs afterwards, or why that is not known. It is not known where other promotion scores change it.
    pub fn known(&self) -> Result<&Placement<'v>, &NotKnown<'v>> {
        self.doubt.as_ref().map_or(self.after.as_ref(), Err)
    }
}

/// What follows an event if agents give other promotion scores than the assumed ones.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Possibility<'v> {
    /// Which scores lead to it: words behind `with`. None where it only matters which instance the agents prefer.
    pub scores: Option<String>,
    /// Whether the agent is known to give these scores by default.
    pub is_default: bool,
    pub(super) assumed: Assumed,
    /// What ran before. For a node that returns: while it was down.
    pub before: Placement<'v>,
    /// What runs afterwards.
    pub after: Placement<'v>,
    /// See [`Outcome::restarts`].
    pub restarts: Vec<Restart<'v>>,
    /// See [`Outcome::unforced`].
    pub unforced: Vec<&'v str>,
}

/// An instance that runs where it ran before, and was stopped in between.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Restart<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// Where it runs.
    pub node: &'v str,
    /// What makes it restart: words behind `because`. None if nothing else does, as after its own failure.
    pub reason: Option<String>,
    /// Another node on which it ran in between. None for instances of clones.
    pub via: Option<&'v str>,
    /// The constraint that is to blame.
    pub span: Option<Span>,
}

/// A promoted instance that could be elsewhere.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Alternative<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// Where it is promoted in the placement.
    pub node: &'v str,
    /// The nodes that are as good.
    pub others: Vec<&'v str>,
    /// The primitives that run after the event, but nowhere if it is promoted on one of the others.
    pub stranded: Vec<&'v str>,
    /// The primitives that run nowhere after the event, but somewhere if it is promoted on one of the others.
    pub rescued: Vec<&'v str>,
}

/// Where everything runs.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Placement<'v> {
    /// An entry for each instance that runs, and one for each primitive of which none runs; by name of the primitive, then by
    /// instance, then by node.
    pub instances: Vec<Instance<'v>>,
}

/// A primitive, or one instance of it, and where it runs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Instance<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// Which instance of a unique clone.
    pub instance: Option<u32>,
    /// The node; none if it runs nowhere.
    pub node: Option<&'v str>,
    /// In which role.
    pub role: InstanceRole,
}

/// In which role an instance runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum InstanceRole {
    /// It runs nowhere.
    Stopped,
    /// It runs, and cannot be promoted.
    Started,
    /// It runs, and is not promoted.
    Unpromoted,
    /// It is promoted.
    Promoted,
}

/// Why nobody but the cluster can tell what follows.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NotKnown<'v> {
    /// The reason in words that end a sentence: `because …`.
    pub reason: String,
    /// The element that is to blame, if there is one.
    pub span: Option<Span>,
    /// The resource that it is about, if it is about one.
    pub resource: Option<&'v str>,
}

/// How much a resource is drawn to a node, and by what.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeScore<'v> {
    /// The node.
    pub node: &'v str,
    /// The sum; `-1000000` and `1000000` are the infinities.
    pub score: i32,
    /// What it is made of, largest effect first.
    pub parts: Vec<ScorePart<'v>>,
}

/// Something that draws a resource to a node, or keeps it away.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScorePart<'v> {
    /// What it is in words: ``the constraint `shop-on-web2` ``, `it runs there already`.
    pub words: String,
    /// Its share.
    pub score: i32,
    /// Where the configuration says so.
    pub span: Option<Span>,
    /// The resource through which it comes, for a colocation.
    pub through: Option<&'v str>,
    /// The resource that it has to follow, if only the scores of that tell why it runs where it does.
    pub follows: Option<&'v str>,
}

impl Default for NotKnown<'_> {
    fn default() -> Self {
        Self {
            reason: "nothing is worked out yet".into(),
            span: None,
            resource: None,
        }
    }
}

impl fmt::Display for NotKnown<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.reason)
    }
}
