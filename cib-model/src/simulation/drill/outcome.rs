//! The public types of the drill: events and their outcomes.

mod harm;
mod remarks;

use std::fmt;

pub use harm::{Harm, HarmCause, HarmKind};
pub(super) use remarks::{parenthesized_names, remark};

use super::assumptions::Assumptions;
use crate::text::Span;
use crate::value::Duration;

/// An event to simulate, such as a node failure.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Event<'v> {
    /// A cold start: all nodes come up with all resources stopped.
    Start,
    /// No failure: the cluster only performs the actions still needed in the state that the status section records.
    Now,
    /// A cluster node or a remote node fails, is fenced, and stays down.
    NodeFails(&'v str),
    /// A node that failed comes back.
    NodeReturns(&'v str),
    /// An administrator puts a node in standby.
    NodeStandby(&'v str),
    /// A resource fails on a node, and cannot be started there again.
    ResourceFails {
        /// The id of the primitive.
        resource: &'v str,
        /// The instance number, for a globally unique clone, or the replica number in a bundle.
        instance: Option<u32>,
        /// The node on which the resource fails.
        node: &'v str,
    },
    /// A [hypervisor](crate::Cluster::hypervisors) fails, and all its guests with it.
    HypervisorFails(&'v str),
    /// A resource fails on a node again and again, and each restart there succeeds.
    ResourceKeepsFailing {
        /// The id of the primitive.
        resource: &'v str,
        /// The instance number, for a globally unique clone, or the replica number in a bundle.
        instance: Option<u32>,
        /// The node on which the resource fails.
        node: &'v str,
    },
    /// A resource fails to start on its node once, and the cause then goes away.
    StartFailsOnce {
        /// The id of the primitive.
        resource: &'v str,
        /// The instance number, for a globally unique clone, or the replica number in a bundle.
        instance: Option<u32>,
        /// The node on which the resource fails.
        node: &'v str,
    },
    /// Like [`ResourceFails`](Self::ResourceFails), but a certain monitor finds the failure. This matters if the monitors
    /// differ in `on-fail`.
    MonitorFails {
        /// The id of the primitive.
        resource: &'v str,
        /// The instance number, for a globally unique clone, or the replica number in a bundle.
        instance: Option<u32>,
        /// The node on which the resource fails.
        node: &'v str,
        /// The interval of the monitor. If the resource has no such monitor, any of them can find the failure.
        interval: Duration,
    },
    /// One operation of a resource fails, and the cause then goes away. The failure has not expired yet.
    FailsOnce {
        /// The id of the primitive.
        resource: &'v str,
        /// The instance number, for a globally unique clone, or the replica number in a bundle.
        instance: Option<u32>,
        /// The node on which the operation fails.
        node: &'v str,
        /// The operation that fails.
        operation: FailingOperation,
        /// The interval of the monitor that fails, if it is a certain one.
        interval: Option<Duration>,
    },
}

/// The operation in [`Event::FailsOnce`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FailingOperation {
    /// A monitor.
    Monitor,
    /// The promotion of the instance that is promoted now.
    Promote,
    /// Its demotion.
    Demote,
    /// The part of a live migration that runs on the source node.
    MigrateTo,
    /// The part of a live migration that runs on the target node.
    MigrateFrom,
}

impl FailingOperation {
    /// Returns the name of the action, such as `migrate_to`.
    pub fn action(self) -> &'static str {
        match self {
            Self::Monitor => "monitor",
            Self::Promote => "promote",
            Self::Demote => "demote",
            Self::MigrateTo => "migrate_to",
            Self::MigrateFrom => "migrate_from",
        }
    }
}

impl<'v> Event<'v> {
    /// Returns the primitive that fails, its instance number and its node. Returns `None` if no resource fails.
    pub fn failing_resource(&self) -> Option<(&'v str, Option<u32>, &'v str)> {
        match *self {
            Self::ResourceFails {
                resource,
                instance,
                node,
            }
            | Self::ResourceKeepsFailing {
                resource,
                instance,
                node,
            }
            | Self::StartFailsOnce {
                resource,
                instance,
                node,
            }
            | Self::MonitorFails {
                resource,
                instance,
                node,
                ..
            }
            | Self::FailsOnce {
                resource,
                instance,
                node,
                ..
            } => Some((resource, instance, node)),
            _ => None,
        }
    }

    /// Returns the same failure of a resource, but found by the monitor with this interval. Returns `None` if no monitor
    /// fails in this event.
    pub(crate) fn found_by_monitor(&self, interval: Duration) -> Option<Self> {
        let (resource, instance, node) = self.failing_resource()?;
        match *self {
            Self::ResourceFails { .. } => Some(Self::MonitorFails {
                resource,
                instance,
                node,
                interval,
            }),
            Self::FailsOnce {
                operation: operation @ FailingOperation::Monitor,
                ..
            } => Some(Self::FailsOnce {
                resource,
                instance,
                node,
                operation,
                interval: Some(interval),
            }),
            _ => None,
        }
    }
}

/// The result of simulating an event.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Outcome<'v> {
    /// The placement before the event. Empty for `Start`.
    pub before: Placement<'v>,
    /// The primitives that were stopped and ended up running on the same node again.
    pub restarted: Vec<&'v str>,
    /// The details of `restarted`: the node and reason of each restart.
    pub restarts: Vec<Restart<'v>>,
    /// The primitives that moved, but would have stayed with any positive `resource-stickiness`.
    pub unforced: Vec<&'v str>,
    /// The primitives that moved only by live migration, apart from their own failure. A [`Harm`] of the kind
    /// [`MovesAgain`](HarmKind::MovesAgain) does not interrupt them.
    pub migrated: Vec<&'v str>,
    /// The promotions that could equally go to another node, because the configuration does not decide them.
    pub alternatives: Vec<Alternative<'v>>,
    /// The placement after the event with the assumed promotion scores, or why it cannot be predicted. See
    /// [`known`](Self::known) for a result without that assumption.
    pub after: Result<Placement<'v>, NotKnown<'v>>,
    /// The reason why `after` is uncertain, if other promotion scores lead to a different result. Always `None` for
    /// `Start`, which all other events build on.
    pub doubt: Option<NotKnown<'v>>,
    /// The results found with other promotion scores. Empty unless `doubt` is set.
    pub otherwise: Vec<Possibility<'v>>,
    /// The fence devices that Pacemaker would try first for the node in `to_fence`. Empty if no device can fence it, or
    /// if no node is fenced.
    pub fenced_by: Vec<&'v str>,
    /// Whether `on-fail` makes Pacemaker leave the failed resource where it is.
    pub is_left_alone: bool,
    /// Whether `on-fail` puts the node of the failed resource in standby.
    pub is_standby_forced: bool,
    /// The node that must be fenced, because it or its remote connection failed, or because a resource with
    /// `on-fail="fence"` failed on it.
    pub to_fence: Option<&'v str>,
    /// Whether the first failure of the resource causes this outcome, without an attempt to restart it on the same
    /// node.
    pub is_at_once: bool,
    /// The harm that the event does with the assumed promotion scores. See also [`Drill::certain_harms`](super::Drill::certain_harms).
    pub harms: Vec<Harm<'v>>,
    /// The other failures of the same resource that can end differently. [`Drill::events`](super::Drill::events) does
    /// not list them.
    pub variants: Vec<Event<'v>>,
}

impl<'v> Outcome<'v> {
    /// Returns the placement after the event, or why it cannot be predicted. Unlike `after`, this fails if the result
    /// depends on promotion scores.
    pub fn known(&self) -> Result<&Placement<'v>, &NotKnown<'v>> {
        self.doubt.as_ref().map_or(self.after.as_ref(), Err)
    }
}

/// An alternative result of an event, reached if agents set promotion scores other than the assumed ones.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Possibility<'v> {
    /// A description of the scores, phrased to follow `with`, such as `high, equal scores`. `None` if only the agents'
    /// choice of instance matters.
    pub scores: Option<String>,
    /// Whether the agent is known to set these scores by default.
    pub is_default: bool,
    pub(super) assumptions: Assumptions,
    /// The placement before the event. For `NodeReturns`, the placement while the node was down.
    pub before: Placement<'v>,
    /// The placement after the event.
    pub after: Placement<'v>,
    /// See [`Outcome::restarts`].
    pub restarts: Vec<Restart<'v>>,
    /// See [`Outcome::harms`].
    pub harms: Vec<Harm<'v>>,
    /// See [`Outcome::unforced`].
    pub unforced: Vec<&'v str>,
    /// See [`Outcome::migrated`].
    pub migrated: Vec<&'v str>,
}

/// An instance that was stopped and ended up running on the same node again.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Restart<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// The node on which the instance restarts.
    pub node: &'v str,
    /// The cause of the restart, phrased to follow `because`. `None` if there is no outside cause, as when the resource
    /// itself failed.
    pub reason: Option<String>,
    /// Another node on which the resource ran temporarily. Always `None` for clone instances.
    pub via: Option<&'v str>,
    /// The span of the order constraint that causes the restart.
    pub span: Option<Span>,
}

/// A promotion that could go to another node instead.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Alternative<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// The node on which the primitive is promoted with the assumed scores.
    pub node: &'v str,
    /// The other nodes on which it could be promoted.
    pub others: Vec<&'v str>,
    /// The primitives that run after the event, but would be stopped if one of the other nodes were chosen.
    pub stranded: Vec<&'v str>,
    /// The primitives that are stopped after the event, but would run if one of the other nodes were chosen.
    pub rescued: Vec<&'v str>,
}

/// The node and role of every resource instance at one point in time.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Placement<'v> {
    /// One entry for each running instance, and one for each primitive without a running instance. Sorted by resource
    /// id, instance number and node.
    pub instances: Vec<Instance<'v>>,
}

/// A primitive or clone instance, with its node and role.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Instance<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// The instance number, for a globally unique clone, or the replica number in a bundle.
    pub instance: Option<u32>,
    /// The node on which the instance runs, or `None` if it is stopped.
    pub node: Option<&'v str>,
    /// The node that runs the container, if `node` is provided by a bundle.
    pub host: Option<&'v str>,
    /// The role of the instance.
    pub role: InstanceRole,
    /// Whether Pacemaker leaves the instance as it is, for example after a failed stop without fencing.
    pub is_blocked: bool,
    /// The bundle, if this is a container of a bundle without a primitive. The containers then are its instances.
    pub bundle: Option<&'v str>,
}

/// The role of a resource instance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum InstanceRole {
    /// Not running on any node.
    Stopped,
    /// Running, and not part of a promotable clone.
    Started,
    /// Running in a promotable clone, but not promoted.
    Unpromoted,
    /// Running in the promoted role.
    Promoted,
}

/// The reason why the drill cannot predict a result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NotKnown<'v> {
    /// The explanation, phrased to follow `because`.
    pub reason: String,
    /// The span of the responsible element, if any.
    pub span: Option<Span>,
    /// The id of the affected resource, if any.
    pub resource: Option<&'v str>,
    pub(super) is_endless: bool,
}

/// The score of a resource on one node, broken down into its parts.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeScore<'v> {
    /// The node name.
    pub node: &'v str,
    /// The total score. `-1000000` and `1000000` mean `-INFINITY` and `INFINITY`.
    pub score: i32,
    /// The contributions to the score, largest absolute value first.
    pub parts: Vec<ScorePart<'v>>,
}

/// One contribution to a node score, such as a constraint or stickiness.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ScorePart<'v> {
    /// A description, such as ``the constraint `shop-on-web2` `` or `it runs there already`.
    pub words: String,
    /// The amount that this part adds to the score.
    pub score: i32,
    /// The span of the responsible constraint or setting.
    pub span: Option<Span>,
    /// The colocated resource through which the contribution arrives, if any.
    pub through: Option<&'v str>,
    /// The resource that this one must follow, if only that resource's scores explain the placement.
    pub follows: Option<&'v str>,
    /// The option or meta-attribute that is responsible.
    pub(super) setting: Option<&'static str>,
    /// The span of the constraint at the end of the chain of colocations, unless that is a positive colocation.
    pub(super) origin: Option<Span>,
    /// The description of a negative part as a clause, if `words` only names a constraint.
    pub(super) clause: Option<String>,
}

impl ScorePart<'_> {
    /// Describes a part that keeps the resource off a node, such as ``the constraint `ban` does not allow it``.
    pub fn as_obstacle(&self) -> &str {
        self.clause.as_ref().unwrap_or(&self.words)
    }
}

impl<'v> NotKnown<'v> {
    pub(super) fn new(reason: impl Into<String>) -> Self {
        Self {
            reason: reason.into(),
            span: None,
            resource: None,
            is_endless: false,
        }
    }

    pub(super) fn at(mut self, span: impl Into<Option<Span>>) -> Self {
        self.span = span.into();
        self
    }

    pub(super) fn of(mut self, resource: impl Into<Option<&'v str>>) -> Self {
        self.resource = resource.into();
        self
    }

    /// Returns whether there is no result because Pacemaker would move or restart resources forever.
    pub fn never_settles(&self) -> bool {
        self.is_endless
    }
}

impl Default for NotKnown<'_> {
    fn default() -> Self {
        Self::new("nothing is worked out yet")
    }
}

impl fmt::Display for NotKnown<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.reason)
    }
}
