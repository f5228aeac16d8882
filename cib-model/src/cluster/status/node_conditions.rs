//! Determines whether each node can run resources, and if not, why.

use super::{ActiveInstance, Membership, NodeStatus, UncleanReason};
use crate::cib::Setting;
use crate::cluster::{Cluster, ClusterNode, NodeKind};
use crate::text::hash::{HashMap, HashSet};
use crate::value::{Boolean, Scalar as _};

/// The condition of a node, as far as it decides whether resources can start there.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum NodeCondition<'c> {
    /// The node can run resources.
    Online,
    /// This node attribute puts the node in standby.
    Standby(Setting<'c>),
    /// This node attribute puts the node in maintenance mode.
    Maintenance(Setting<'c>),
    /// The node is stopping its resources in order to leave.
    ShuttingDown,
    /// The node is joining the cluster.
    Joining,
    /// The node is down, or its remote connection is stopped.
    Offline,
    /// The node must be fenced.
    Unclean(UncleanReason),
}

/// # Status: nodes
impl<'c> Cluster<'c> {
    /// Returns the condition of each cluster node, remote node and guest node. `active` is the result of
    /// [`active_instances`](Self::active_instances), which shows the remote connections that work.
    pub fn node_conditions(
        &self,
        active: &[ActiveInstance<'c>],
    ) -> Vec<(&ClusterNode<'c>, NodeCondition<'c>)> {
        let statuses: HashMap<_, _> = self
            .node_statuses()
            .into_iter()
            .map(|it| (it.name.to_ascii_lowercase(), it))
            .collect();
        let working: HashSet<_> = active
            .iter()
            .filter(|it| it.failure.is_none())
            .map(|it| it.resource)
            .collect();
        let in_use: HashSet<_> = active.iter().map(|it| it.node).collect();
        let is_fenced = self.fencing_enabled() == Some(true);
        let left_running: HashSet<_> = self
            .memberships()
            .into_iter()
            .filter(|(_, it)| *it == Membership::Unclean(UncleanReason::LeftRunning))
            .map(|(status, _)| status.name)
            .collect();
        let nodes = self
            .nodes()
            .unwrap_or_default()
            .iter()
            .filter(|it| it.kind != NodeKind::Leftover);
        let conditions = nodes.map(|node| {
            let status = statuses.get(&node.name.to_ascii_lowercase());
            let name = &*node.name;
            let membership = match (node.kind, status) {
                (NodeKind::Member, Some(status)) => match self.membership(status) {
                    _ if left_running.contains(status.name) && in_use.contains(status.name) => {
                        Membership::Unclean(UncleanReason::LeftRunning)
                    }
                    membership => membership,
                },
                (NodeKind::Member, None) => Membership::Unclean(UncleanReason::Unseen),
                _ if working.contains(name) => Membership::Online,
                _ if is_fenced && in_use.contains(name) => Membership::Unclean(UncleanReason::Gone),
                _ => Membership::Offline,
            };
            let condition = match membership {
                Membership::Unclean(UncleanReason::Unseen)
                    if !is_fenced || !self.fences_unseen() =>
                {
                    NodeCondition::Offline
                }
                Membership::Unclean(reason) => NodeCondition::Unclean(reason),
                Membership::Offline => NodeCondition::Offline,
                Membership::Joining => NodeCondition::Joining,
                Membership::Online | Membership::Unknown => self.online_condition(node, status),
            };
            (node, condition)
        });
        conditions.collect()
    }

    fn online_condition(
        &self,
        node: &ClusterNode<'c>,
        status: Option<&NodeStatus<'c>>,
    ) -> NodeCondition<'c> {
        let switch = |name| {
            let transient = status.and_then(|it| self.transient_attribute(it, name));
            let settings = [transient, self.node_attribute(node, name)];
            let mut settings = settings.into_iter().flatten();
            settings.find(|it| Boolean::read(it.value.as_str()) == Ok(true) && !it.conditional)
        };
        if let Some(setting) = switch("maintenance") {
            NodeCondition::Maintenance(setting)
        } else if let Some(setting) = switch("standby") {
            NodeCondition::Standby(setting)
        } else if status.is_some_and(|it| self.shutdown_request(it).is_some()) {
            NodeCondition::ShuttingDown
        } else {
            NodeCondition::Online
        }
    }

    /// Returns the value that a node attribute had when the document was saved: the transient one, or else the permanent
    /// one.
    pub fn recorded_attribute(&self, node: &ClusterNode<'_>, name: &str) -> Option<Setting<'c>> {
        let transient = self.is_transient_somewhere(name).then(|| {
            let mut statuses = self.node_statuses().into_iter();
            self.transient_attribute(&statuses.find(|it| node.is_named(it.name))?, name)
        });
        transient
            .flatten()
            .or_else(|| self.node_attribute(node, name))
    }
}

/// Returns the condition that its permanent attributes give a node, as after a cold start.
pub fn configured_condition<'c>(
    cluster: &Cluster<'c>,
    node: &ClusterNode<'c>,
) -> NodeCondition<'c> {
    cluster.online_condition(node, None)
}
