//! Interprets the status section: the state of the nodes when the document was saved.

mod activity;
pub(crate) mod durations;
mod failures;
pub(crate) mod fencing_history;
pub(crate) mod history;
mod migration;
pub(crate) mod node_conditions;
mod on_fail;
pub(crate) mod pending_fencing;
pub(crate) mod promotion_scores;
pub(crate) mod recorded_failures;
mod replay;
mod results;
pub(crate) mod tickets;

use std::cell::LazyCell;

pub use activity::ActiveInstance;
pub use durations::SlowOperation;
pub use failures::FailCount;
pub use fencing_history::{FencingAttempt, FencingHistory};
pub use history::History;
pub(crate) use migration::Migration;
pub use node_conditions::NodeCondition;
pub use on_fail::OnFail;
pub use recorded_failures::{FailureBan, RecordedFailure};
pub(crate) use replay::Replay;
pub use results::Failure;
pub use tickets::MissingTicket;

use super::settings::LayeredSets;
use super::{Cluster, ClusterNode, NodeKind};
use crate::cib::{Attr, AttributeSet, NodeState, Setting};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Boolean, Scalar as _};

/// The entry for one node in the status section.
#[derive(Debug, Clone, Copy)]
pub struct NodeStatus<'c> {
    /// The `<node_state>` element.
    pub state: &'c NodeState<'c>,
    /// The node's name, or else its id. Empty if the element has neither.
    pub name: &'c str,
    /// Whether the node is in the configuration, or `None` if the nodes are unknown.
    pub is_configured: Option<bool>,
    /// The kind of node, if it is in the configuration.
    pub kind: Option<NodeKind>,
}

/// The membership state of a node, as the scheduler sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Membership {
    /// The node is a full, active member.
    Online,
    /// The node is joining the cluster, but is not ready yet.
    Joining,
    /// The node is down, and is not expected to be up.
    Offline,
    /// The node's state is unexpected. It must be fenced before the cluster does anything that could conflict with it.
    Unclean(UncleanReason),
    /// The document does not have enough information.
    Unknown,
}

/// The reason why a node is unclean.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UncleanReason {
    /// The cluster has never seen the node.
    Unseen,
    /// The cluster rejected the node's request to join.
    Refused,
    /// The node left the cluster unexpectedly.
    Gone,
    /// The node is a corosync member, but its controller is offline.
    ControllerGone,
    /// The node has not joined the controller group, and is not joining it.
    NotJoined,
    /// Fencing was requested through the `terminate` attribute.
    Requested,
    /// The node is offline as expected, but its history shows resources that were never stopped.
    LeftRunning,
}

impl<'c> NodeStatus<'c> {
    /// Returns the node's transient attribute sets, which last until it leaves the cluster.
    pub fn transient_sets(&self) -> impl Iterator<Item = &'c AttributeSet<'c>> + use<'c> {
        let transient = self.state.transient_attributes.iter();
        transient.flat_map(|transient| &transient.instance_attributes)
    }

    /// Returns whether this is a cluster node rather than a remote or guest node.
    pub fn is_member(&self) -> bool {
        let says_remote = self.state.remote_node.as_ref();
        let is_remote = says_remote.is_some_and(|attr| attr.get() == Ok(true));
        !is_remote && self.kind == Some(NodeKind::Member)
    }
}

/// # Status: membership
impl<'c> Cluster<'c> {
    /// Returns the node entries of the status section, in document order.
    pub fn node_statuses(&self) -> Vec<NodeStatus<'c>> {
        let names = LazyCell::new(|| -> HashMap<&str, &str> {
            let nodes = self.cib.nodes();
            let named = nodes.filter_map(|node| {
                Some((node.id.as_ref()?.as_str(), node.uname.as_ref()?.as_str()))
            });
            named.collect()
        });
        let states = self
            .cib
            .status
            .iter()
            .flat_map(|status| &status.node_states);
        let statuses = states.map(|state| {
            let id = state.id();
            let uname = state.uname.as_ref().map(Attr::as_str);
            let by_id = || names.get(id).and_then(|name| self.node(name));
            let node = uname.and_then(|name| self.node(name)).or_else(by_id);
            let node = node.or_else(|| self.node(id));
            NodeStatus {
                state,
                name: uname.unwrap_or_else(|| names.get(id).copied().unwrap_or(id)),
                is_configured: self.nodes().map(|_| node.is_some()),
                kind: node.map(|node| node.kind),
            }
        });
        statuses.collect()
    }

    /// Returns the cluster nodes that are missing from the status section, unless that section has no nodes at all.
    pub fn unseen_members(&self) -> Vec<&ClusterNode<'c>> {
        let statuses = self.node_statuses();
        if statuses.is_empty() {
            return Vec::new();
        }
        let seen: HashSet<_> = statuses
            .iter()
            .filter(|status| status.state.id.is_some())
            .map(|status| status.name.to_ascii_lowercase())
            .collect();
        let members = self.members().unwrap_or_default().into_iter();
        members
            .filter(|member| !seen.contains(&member.name.to_ascii_lowercase()))
            .collect()
    }

    /// Returns the value of a transient node attribute.
    pub fn transient_attribute(&self, of: &NodeStatus<'c>, name: &str) -> Option<Setting<'c>> {
        LayeredSets::new(of.transient_sets(), None, &self.references).get(name, &self.references)
    }

    /// Returns the node's `shutdown` attribute if it requests a shutdown: any value but empty or 0.
    pub fn shutdown_request(&self, of: &NodeStatus<'c>) -> Option<Setting<'c>> {
        let setting = self.transient_attribute(of, "shutdown")?;
        let text = setting.value.as_str();
        (!matches!(text, "" | "0") && !setting.conditional).then_some(setting)
    }

    /// Returns the node's `terminate` attribute if it requests fencing: a timestamp or a true value.
    pub fn fencing_request(&self, of: &NodeStatus<'c>) -> Option<Setting<'c>> {
        let permanent = || self.node_attribute(self.node(of.name)?, "terminate");
        let setting = self
            .transient_attribute(of, "terminate")
            .or_else(permanent)?;
        let text = setting.value.as_str();
        let is_time = text.starts_with(|c: char| ('1'..='9').contains(&c));
        let asked = is_time || Boolean::read(text) == Ok(true);
        (asked && !setting.conditional).then_some(setting)
    }

    /// Returns each node entry of the status section with its [`membership`](Self::membership). An offline node that
    /// may still run resources is reported as unclean.
    pub fn memberships(&self) -> Vec<(NodeStatus<'c>, Membership)> {
        let statuses = self.node_statuses().into_iter();
        let mut memberships: Vec<_> = statuses.map(|it| (it, self.membership(&it))).collect();
        let busy = LazyCell::new(|| -> HashSet<_> {
            let histories = self.histories().into_iter();
            let active = histories.filter(|it| it.is_active() && it.is_managed());
            active.map(|it| std::ptr::from_ref(it.node.state)).collect()
        });
        for (status, membership) in &mut memberships {
            if *membership == Membership::Offline
                && self.fencing_enabled() == Some(true)
                && busy.contains(&std::ptr::from_ref(status.state))
                && !self.is_in_maintenance(status)
            {
                *membership = Membership::Unclean(UncleanReason::LeftRunning);
            }
        }
        memberships
    }

    fn is_in_maintenance(&self, status: &NodeStatus<'c>) -> bool {
        let node = self.node(status.name);
        let permanent = node.and_then(|node| self.node_attribute(node, "maintenance"));
        let setting = permanent.or_else(|| self.transient_attribute(status, "maintenance"));
        setting.is_some_and(|setting| Boolean::read(setting.value.as_str()) == Ok(true))
    }

    /// Returns whether the status section records that a remote node has been fenced.
    pub(crate) fn was_fenced(&self, name: &str) -> bool {
        self.node_statuses().iter().any(|status| {
            let fenced = status.state.node_fenced.as_ref();
            status.name == name && fenced.is_some_and(|it| !matches!(it.as_str(), "" | "0"))
        })
    }

    /// Returns a cluster node's membership state as the scheduler determines it (`determine_online_status` in
    /// `lib/pengine/unpack.c`; tested with `crm_simulate`).
    pub fn membership(&self, of: &NodeStatus<'c>) -> Membership {
        match self.fencing_enabled() {
            Some(is_fenced) if of.is_member() => self.membership_with(of, is_fenced),
            _ => Membership::Unknown,
        }
    }

    /// Returns the cluster nodes that are lost, and that Pacemaker fences if fencing is enabled.
    pub fn lost_members(&self) -> Vec<&'c str> {
        let mut statuses = self.node_statuses();
        statuses.retain(|status| {
            status.is_member()
                && matches!(self.membership_with(status, true), Membership::Unclean(_))
        });
        statuses.iter().map(|status| status.name).collect()
    }

    /// `is_fenced` tells whether fencing is enabled.
    fn membership_with(&self, of: &NodeStatus<'c>, is_fenced: bool) -> Membership {
        let state = of.state;
        let in_cluster = state.is_in_cluster();
        let is_there = in_cluster == Some(true);
        let has_controller = state.is_controller_online() == Some(true);
        let word = |attr: &'c Option<Attr<'c>>| attr.as_ref().map_or("", Attr::as_str);
        let join = word(&state.join);
        let expected = word(&state.expected);
        let online = |is_online| {
            if is_online {
                Membership::Online
            } else {
                Membership::Offline
            }
        };
        if self.shutdown_request(of).is_some() {
            return online(has_controller);
        }
        if !is_fenced {
            return match (is_there && has_controller, join) {
                (true, "member") => Membership::Online,
                (true, _) => Membership::Joining,
                (false, _) => Membership::Offline,
            };
        }

        let asked = self.fencing_request(of).is_some();
        if in_cluster.is_none() && state.in_ccm.is_none() {
            return Membership::Unclean(UncleanReason::Unseen);
        }
        if join == "banned" {
            return Membership::Unclean(UncleanReason::Refused);
        }
        if !asked && matches!(expected, "" | "down") {
            return if is_there || has_controller {
                Membership::Joining
            } else {
                Membership::Offline
            };
        }
        if asked && join == "down" && !is_there && !has_controller {
            return Membership::Offline;
        }

        match join {
            _ if !is_there => Membership::Unclean(UncleanReason::Gone),
            _ if !has_controller => Membership::Unclean(UncleanReason::ControllerGone),
            _ if asked => Membership::Unclean(UncleanReason::Requested),
            "member" => Membership::Online,
            "pending" => Membership::Joining,
            _ => Membership::Unclean(UncleanReason::NotJoined),
        }
    }
}
