//! The present conditions of a cluster: temporary states that limit what it can do, such as an offline node.
//!
//! `status` and `drill` both report this list, so that they name the same cause in the same words.

mod blame;
mod replication;
mod wording;

pub(crate) use blame::Blame;
use cib_model::cib::{Attr, Location};
use cib_model::cluster::{
    ActiveInstance, ClusterNode, ClusterResource, FailureBan, NoQuorumPolicy, NodeCondition,
    NodeKind, RecordedFailure,
};
use cib_model::diff::ActionKind;
use cib_model::drill::PlanAction;
use cib_model::facts::left_by;
use cib_model::internal::{ConditionKind, Judgement, Management, SortedGroups, management};
use cib_model::value::DateTime;
use cib_model::{Cluster, Span};
pub(crate) use replication::{describe_replicas, out_of_sync, outdating_constraint, replica_state};
pub(crate) use wording::{describe, names, names_are, service_names, unhealthy};

/// A temporary state. It displays as a clause, such as "`web1` is offline".
#[derive(Debug, Clone)]
pub(crate) enum Condition<'v> {
    /// The whole cluster is in maintenance mode, by the value at this span.
    MaintenanceMode(Span),
    /// The cluster has no quorum.
    NoQuorum,
    /// These nodes cannot take over a service.
    Nodes(NodeState<'v>, Vec<&'v str>),
    /// These resources are unmanaged, or in maintenance mode.
    Unmanaged(Vec<&'v str>),
    /// Failures keep this primitive off these nodes.
    Failure(&'v str, Vec<&'v str>),
    /// A manual ban or move has left this constraint.
    Ban(&'v Location<'v>),
    /// Pacemaker is about to run this action for these resources on these nodes, and waits for no fencing.
    Recovery(ActionKind, Vec<&'v str>, Vec<&'v str>),
}

/// The reason why a node cannot take over a service. It displays as a phrase that can follow "is".
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum NodeState<'v> {
    AwaitingFencing,
    /// The node must be fenced, but that has to wait for quorum or for the end of the maintenance.
    Unclean,
    Offline,
    /// The node seems offline to a partition without quorum.
    Unreachable,
    ShuttingDown,
    Joining,
    Standby,
    ForcedStandby,
    Maintenance,
    /// The health attributes with these names report a problem.
    Unhealthy(Vec<&'v str>),
}

/// What the status section and the scheduler show about the present.
pub(crate) struct Present<'p, 'v, 'c> {
    pub(crate) cluster: &'v Cluster<'c>,
    pub(crate) now: DateTime,
    /// The result of [`node_conditions`].
    pub(crate) nodes: &'p [(&'v ClusterNode<'c>, NodeCondition<'c>)],
    pub(crate) failures: &'p [RecordedFailure<'c>],
    /// The nodes that Pacemaker fences next.
    pub(crate) fenced: &'p [&'v str],
    /// The actions that Pacemaker runs next. Empty if they are not known.
    pub(crate) actions: &'p [&'p PlanAction<'v>],
    pub(crate) judgement: Option<&'p Judgement<'p, 'v, 'c>>,
}

impl<'v, 'c> Present<'_, 'v, 'c> {
    /// Returns the conditions, the most important first.
    pub(crate) fn conditions(&self) -> Vec<Condition<'v>> {
        let mut conditions = Vec::new();
        let maintenance = self.cluster.switched_on("maintenance-mode");
        conditions.extend(maintenance.map(|it| Condition::MaintenanceMode(it.value.span())));
        let lacks_nodes = self
            .nodes
            .iter()
            .any(|(_, condition)| is_absent(*condition));
        if lacks_nodes && lacks_quorum(self.cluster, self.now) {
            conditions.push(Condition::NoQuorum);
        }
        conditions.extend(self.unavailable_nodes());
        if maintenance.is_none() {
            conditions.extend(self.unmanaged());
        }
        conditions.extend(self.banning_failures());
        conditions.extend(leftover_bans(self.cluster, self.now).map(Condition::Ban));
        conditions.extend(self.recovery());
        conditions
    }

    fn unavailable_nodes(&self) -> Vec<Condition<'v>> {
        let mut states: Vec<(NodeState<'v>, Vec<&'v str>)> = Vec::new();
        for &(node, condition) in self.nodes {
            // The resource that provides such a node has a state of its own.
            let is_disconnected =
                node.kind != NodeKind::Member && matches!(condition, NodeCondition::Offline);
            if is_disconnected || is_bundle_node(self.cluster, node) {
                continue;
            }

            if let Some(state) = self.node_state(node, condition) {
                match states.iter_mut().find(|(known, _)| *known == state) {
                    Some((_, nodes)) => nodes.push(&node.name),
                    None => states.push((state, vec![&node.name])),
                }
            }
        }
        let states = states.into_iter();
        states
            .map(|(state, nodes)| Condition::Nodes(state, nodes))
            .collect()
    }

    fn node_state(
        &self,
        node: &ClusterNode<'_>,
        condition: NodeCondition<'_>,
    ) -> Option<NodeState<'v>> {
        Some(match condition {
            _ if self.fenced.iter().any(|name| node.is_named(name)) => NodeState::AwaitingFencing,
            NodeCondition::Standby(_) => NodeState::Standby,
            NodeCondition::Maintenance(_) => NodeState::Maintenance,
            NodeCondition::Joining => NodeState::Joining,
            NodeCondition::ShuttingDown => NodeState::ShuttingDown,
            NodeCondition::Unclean(_) => NodeState::Unclean,
            NodeCondition::Offline if lacks_quorum(self.cluster, self.now) => {
                NodeState::Unreachable
            }
            NodeCondition::Offline => NodeState::Offline,
            _ if self.judgement?.is_in_standby(&node.name) => NodeState::ForcedStandby,
            _ if self.judgement?.is_unhealthy(&node.name) => {
                NodeState::Unhealthy(self.judgement?.health_problems(&node.name))
            }
            _ => return None,
        })
    }

    /// Returns the primitive with this id, unless it is a fence device.
    fn service(&self, id: &str) -> Option<&'v ClusterResource<'c>> {
        let resource = self.cluster.resource(id)?;
        (self.cluster.resolved(resource)?.class() != "stonith").then_some(resource)
    }

    fn unmanaged(&self) -> Option<Condition<'v>> {
        let primitives = self.cluster.primitives().iter();
        let ids: Vec<_> = primitives
            .filter_map(|primitive| self.service(primitive.id()))
            .filter(|it| matches!(management(self.cluster, it), Management::Unmanaged(..)))
            .map(ClusterResource::id)
            .collect();
        (!ids.is_empty()).then(|| Condition::Unmanaged(service_names(self.cluster, &ids)))
    }

    fn banning_failures(&self) -> impl Iterator<Item = Condition<'v>> {
        let mut places = Vec::new();
        for failure in self.failures {
            if failure.ban != FailureBan::Nowhere
                && !failure.is_expired
                && !self.is_expected_probe(failure)
            {
                places.push((failure.resource, failure.node));
            }
        }
        for count in self.cluster.fail_counts() {
            let threshold = self.cluster.reached_threshold(&count, Some(self.now));
            places.extend(threshold.map(|_| (count.resource, count.node.name)));
        }

        let mut nodes_by_id = SortedGroups::default();
        for (id, node) in places {
            // A node forgets its failures when it leaves.
            let has_left = self
                .nodes
                .iter()
                .any(|(it, condition)| it.is_named(node) && is_absent(*condition));
            let id = id.split_once(':').map_or(id, |(id, _)| id);
            let is_device = self.cluster.fence_device(id).is_some();
            if !has_left && !is_device {
                nodes_by_id.push(id, node);
            }
        }
        let failures = nodes_by_id.into_iter();
        failures.map(|(id, nodes)| Condition::Failure(id, nodes))
    }

    /// Returns whether a probe has only found the software missing on a node that may not run it anyway.
    fn is_expected_probe(&self, failure: &RecordedFailure<'_>) -> bool {
        let cluster = self.cluster;
        let primitive = cluster.resource(failure.resource);
        let primitive = primitive.and_then(|it| cluster.resolved(it));
        failure.is_masked_probe
            && primitive
                .zip(cluster.node(failure.node))
                .is_none_or(|(primitive, node)| {
                    let placement = cluster.recorded_placement(primitive, node, self.now);
                    placement.is_allowed() == Some(false)
                })
    }

    /// Returns the most disruptive of the actions that bring services to their nodes.
    fn recovery(&self) -> Option<Condition<'v>> {
        use ActionKind::{Migrate, Move, Promote, Restart, Start};
        if !self.fenced.is_empty() {
            return None;
        }

        [Move, Restart, Migrate, Start, Promote]
            .into_iter()
            .find_map(|kind| {
                let actions = self.actions.iter();
                let (ids, nodes): (Vec<_>, Vec<_>) = actions
                    .filter(|it| it.kind == kind && self.service(it.resource).is_some())
                    .filter_map(|it| Some((it.resource, it.to?)))
                    .unzip();
                (!ids.is_empty())
                    .then(|| Condition::Recovery(kind, service_names(self.cluster, &ids), nodes))
            })
    }
}

impl Condition<'_> {
    /// Returns the kind under which a simulation can leave the condition out. Without one, it is never blamed.
    pub(crate) fn kind(&self) -> Option<ConditionKind> {
        Some(match self {
            Self::Recovery(..) | Self::Nodes(NodeState::Unhealthy(_), _) => return None,
            Self::MaintenanceMode(_)
            | Self::Unmanaged(_)
            | Self::Nodes(NodeState::Maintenance, _) => ConditionKind::Maintenance,
            Self::Nodes(
                NodeState::Standby
                | NodeState::ForcedStandby
                | NodeState::ShuttingDown
                | NodeState::Joining,
                _,
            ) => ConditionKind::Standby,
            Self::NoQuorum | Self::Nodes(..) => ConditionKind::Absence,
            Self::Failure(..) => ConditionKind::Failure,
            Self::Ban(_) => ConditionKind::Ban,
        })
    }

    /// Returns the span of the setting or constraint, if a single one causes the condition.
    pub(crate) fn span(&self) -> Option<Span> {
        match self {
            Self::MaintenanceMode(span) => Some(*span),
            Self::Ban(location) => location.id.as_ref().map(Attr::span),
            _ => None,
        }
    }

    /// Returns the resources that the condition is about. Empty if it is about nodes, or the whole cluster.
    fn resources(&self) -> Vec<&str> {
        match self {
            Self::Unmanaged(ids) | Self::Recovery(_, ids, _) => ids.clone(),
            Self::Failure(id, _) => vec![id],
            Self::Ban(location) => Vec::from_iter(location.rsc.as_ref().map(Attr::as_str)),
            Self::MaintenanceMode(_) | Self::NoQuorum | Self::Nodes(..) => Vec::new(),
        }
    }
}

/// Like [`Cluster::node_conditions`], but a node that runs only corosync is offline. Pacemaker shows it as pending,
/// although it does not join.
pub(crate) fn node_conditions<'v, 'c>(
    cluster: &'v Cluster<'c>,
    active: &[ActiveInstance<'c>],
) -> Vec<(&'v ClusterNode<'c>, NodeCondition<'c>)> {
    let mut nodes = cluster.node_conditions(active);
    let statuses = cluster.node_statuses().into_iter();
    for status in statuses.filter(|it| it.state.is_controller_online() == Some(false)) {
        let node = nodes.iter_mut().find(|(it, _)| it.is_named(status.name));
        if let Some((_, condition @ NodeCondition::Joining)) = node {
            *condition = NodeCondition::Offline;
        }
    }
    nodes
}

/// Returns whether a node is offline or unclean.
pub(crate) fn is_absent(condition: NodeCondition<'_>) -> bool {
    matches!(
        condition,
        NodeCondition::Offline | NodeCondition::Unclean(_)
    )
}

/// Returns whether the container of a bundle provides a node.
pub(crate) fn is_bundle_node(cluster: &Cluster<'_>, node: &ClusterNode<'_>) -> bool {
    let bundles = cluster.bundles();
    let mut replicas = bundles
        .filter_map(|(bundle, _)| cluster.replicas_of(bundle))
        .flatten();
    node.kind == NodeKind::Guest && replicas.any(|it| it.node.as_deref() == Some(&*node.name))
}

/// Returns whether the cluster has no quorum, and does not ignore that.
pub(crate) fn lacks_quorum(cluster: &Cluster<'_>, now: DateTime) -> bool {
    let quorum = cluster.cib.have_quorum.as_ref();
    let policy = cluster.no_quorum_policy_at(Some(now));
    quorum.is_some_and(|it| it.get() == Ok(false))
        && !matches!(policy, Some((NoQuorumPolicy::Ignore, _)))
}

/// Returns whether `crm_resource`, crm or pcs has created a constraint to move or ban a resource.
pub(crate) fn is_manual(location: &Location<'_>) -> bool {
    left_by(location.id()).is_some()
}

/// Returns the constraints that manual bans and moves have left, unless they have expired.
pub(crate) fn leftover_bans<'v, 'c>(
    cluster: &'v Cluster<'c>,
    now: DateTime,
) -> impl Iterator<Item = &'v Location<'v>> + use<'v, 'c> {
    cluster.cib.locations().filter(move |location| {
        let rules = location.rules.iter();
        let mut ends = rules.map(|rule| cluster.span_of_rule(rule).until);
        let has_expired = !location.rules.is_empty() && ends.all(|end| end < now);
        is_manual(location) && !has_expired
    })
}
