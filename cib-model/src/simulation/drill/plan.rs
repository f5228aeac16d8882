//! Predicts what the cluster does next, from the state in its status section.

use std::fmt;

use super::assumptions::Assumptions;
use super::model::Model;
use super::outcome::{Event, NotKnown, Placement};
use super::simulator::Drill;
use super::simulator::placement::placement;
use crate::text::hash::HashMap;
use crate::text::sort::values_in_key_order;

use super::state::{ClusterState, FencingCause, history};
use super::steps::{ActionKind, Steps};

use crate::cluster::UncleanReason;

/// The actions of a cluster until it settles, if all of them succeed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Plan<'v> {
    /// The nodes that are fenced, sorted by name.
    pub fenced: Vec<FencedNode<'v>>,
    /// The actions of agents, sorted by resource. A resource on a fenced node has no stop.
    pub actions: Vec<PlanAction<'v>>,
    /// The placement once the cluster has settled.
    pub after: Placement<'v>,
}

/// A node that the cluster fences.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct FencedNode<'v> {
    /// The node name.
    pub node: &'v str,
    /// Whether it is a guest node, which is fenced by stopping its virtual machine or container.
    pub is_guest: bool,
    /// The reason for the fencing.
    pub reason: FencingReason<'v>,
}

/// The reason why a node is fenced. It displays as a clause that can follow `because`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum FencingReason<'v> {
    /// The node's membership is not as expected.
    Unclean(UncleanReason),
    /// A stop has failed, or an operation with `on-fail="fence"`.
    OperationFailed {
        /// The id of the primitive.
        resource: &'v str,
        /// The action name, such as `stop`.
        operation: &'v str,
    },
    /// The connection to a remote or guest node has failed, or cannot be recovered.
    ConnectionLost,
    /// The virtual machine or container of a guest node has failed.
    GuestFailed {
        /// The id of that resource.
        resource: &'v str,
    },
    /// The host of a guest node is lost.
    HostFenced {
        /// The name of the host.
        host: &'v str,
    },
    /// The node has lost quorum, and `no-quorum-policy` requires fencing.
    NoQuorum,
    /// A resource with `loss-policy="fence"` runs without its ticket.
    TicketLost {
        /// The id of the primitive.
        resource: &'v str,
    },
}

/// An action on one resource, combined over all transitions.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PlanAction<'v> {
    /// The id of the primitive.
    pub resource: &'v str,
    /// The instance number, for unique clones only.
    pub instance: Option<u32>,
    /// The action.
    pub kind: ActionKind,
    /// The node on which the resource runs before. `None` for a start.
    pub from: Option<&'v str>,
    /// The node on which the resource runs afterwards. `None` for a stop.
    pub to: Option<&'v str>,
}

impl<'v> Drill<'v, '_> {
    /// Returns what the cluster does from the state in its status section or, without one, at a cold start.
    ///
    /// Failures expire only in a drill that has the time; see [`Drill::at`].
    pub fn plan(&self) -> Result<Plan<'v>, NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        let state = history::read(
            model,
            self.cluster,
            history::quorum_policy(model, self.cluster),
        )?;
        let state = state.unwrap_or_else(|| ClusterState::cold_start(model));
        let plan = self.plan_from(model, &state)?;
        // Resources cannot start before they are probed on a joining node, and may then be found running there.
        if model.fencing_enabled && plan.actions.iter().any(|it| it.to.is_some()) {
            history::check_no_node_joins(self.cluster)?;
        }
        Ok(plan)
    }

    /// Returns what the cluster does after an event, with the assumed promotion scores.
    pub fn plan_after(&self, event: &Event<'v>) -> Result<Plan<'v>, NotKnown<'v>> {
        let model = self.model.as_ref().map_err(Clone::clone)?;
        self.plan_from(
            model,
            &self.apply_event(model, event, Assumptions::default())?,
        )
    }

    fn plan_from(&self, model: &Model<'v>, state: &ClusterState) -> Result<Plan<'v>, NotKnown<'v>> {
        let mut steps = Steps::default();
        let mut fenced = HashMap::default();
        let settled = self.settle_observed(model, state, &mut |from, transition| {
            steps.add_transition(model, from, transition);
            for (at, cause) in &transition.fenced {
                let node = &model.nodes[*at];
                fenced.entry(node.name).or_insert_with(|| FencedNode {
                    node: node.name,
                    is_guest: node.container.is_some(),
                    reason: FencingReason::new(model, *cause),
                });
            }
        })?;
        let actions = steps.into_actions().into_iter().map(|action| PlanAction {
            resource: action.resource,
            instance: action.instance,
            kind: action.kind,
            from: action.from,
            to: action.to,
        });
        Ok(Plan {
            fenced: values_in_key_order(fenced).collect(),
            actions: actions.collect(),
            after: placement(model, &settled.state),
        })
    }
}

impl<'v> FencingReason<'v> {
    pub(super) fn new(model: &Model<'v>, cause: FencingCause) -> Self {
        match cause {
            FencingCause::Unclean(reason) => Self::Unclean(reason),
            FencingCause::OperationFailed {
                resource,
                operation,
            } => {
                let id = model.history_ids[resource];
                let resource = id.split_once(':').map_or(id, |(id, _)| id);
                Self::OperationFailed {
                    resource,
                    operation,
                }
            }
            FencingCause::ConnectionLost => Self::ConnectionLost,
            FencingCause::GuestFailed(unit) => Self::GuestFailed {
                resource: model.units[unit].id,
            },
            FencingCause::HostFenced(node) => Self::HostFenced {
                host: model.nodes[node].name,
            },
            FencingCause::NoQuorum => Self::NoQuorum,
            FencingCause::TicketLost(unit) => Self::TicketLost {
                resource: model.units[unit].id,
            },
        }
    }
}

impl fmt::Display for FencingReason<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unclean(reason) => out.write_str(match reason {
                UncleanReason::Unseen => "the cluster has not seen it since it started",
                UncleanReason::Refused => "the cluster has refused to let it join",
                UncleanReason::Gone => "it has left the cluster unexpectedly",
                UncleanReason::ControllerGone => "its controller is offline",
                UncleanReason::NotJoined => "it has not joined the controller group",
                UncleanReason::Requested => "its fencing was requested",
                UncleanReason::LeftRunning => "it is offline, but resources were active there",
            }),
            Self::OperationFailed {
                resource,
                operation,
            } => write!(out, "the {operation} of `{resource}` failed there"),
            Self::ConnectionLost => out.write_str("the connection to it is lost"),
            Self::GuestFailed { resource } => {
                write!(out, "`{resource}`, in which it runs, has failed")
            }
            Self::HostFenced { host } => write!(out, "its host `{host}` is lost"),
            Self::NoQuorum => out.write_str("it has lost quorum"),
            Self::TicketLost { resource } => {
                write!(out, "`{resource}` runs there without its ticket")
            }
        }
    }
}
