//! The facts of a status section, sorted by service.

use std::cell::LazyCell;

use cib_model::cib::{Attr, LrmOperation, Setting};
use cib_model::cluster::{
    ActiveInstance, ClusterNode, ClusterResource, FailureBan, FencingHistory, NodeCondition,
    NodeKind, RecordedFailure, Replica, ResolvedPrimitive, UncleanReason,
};
use cib_model::internal::{cannot_join, exceeded_timeout, is_drbd_constraint};
use cib_model::value::{DateTime, Score};
use cib_model::{Cluster, Span};
use foldhash::HashMap;

use crate::conditions::{self, is_absent, node_conditions};

const WITHHELD: &str = "**** (not shown: it could repeat a password that the CIB hides)";

/// The state of a cluster when its CIB was saved.
pub(super) struct Snapshot<'v> {
    pub(super) cluster: &'v Cluster<'v>,
    pub(super) now: DateTime,
    /// Whether the CIB is known to show the state at the time `now`.
    pub(super) is_current: bool,
    pub(super) fencing_history: Option<&'v FencingHistory>,
    pub(super) active: Vec<ActiveInstance<'v>>,
    pub(super) nodes: Vec<(&'v ClusterNode<'v>, NodeCondition<'v>)>,
    pub(super) failures: Vec<RecordedFailure<'v>>,
    pub(super) services: Vec<Service<'v>>,
    /// The cluster nodes that are unclean, or are offline although their history shows running resources.
    pub(super) stranded: Vec<&'v str>,
    /// The index of each service, by its id and by those of its implicit resources.
    indexes: HashMap<&'v str, usize>,
    /// The nodes that the cluster cannot reach, each with the responsible node: itself, or the host of a guest.
    lost: HashMap<String, String>,
}

/// A primitive, or a bundle without one.
pub(super) struct Service<'v> {
    pub(super) resource: &'v ClusterResource<'v>,
    pub(super) primitive: Option<&'v ResolvedPrimitive<'v>>,
    /// The replicas of the bundle that the service is, or is in.
    pub(super) replicas: &'v [Replica],
    pub(super) instances: Vec<ActiveInstance<'v>>,
    /// The instances of its implicit resources: the connection to a guest node, or the containers of a bundle.
    pub(super) parts: Vec<ActiveInstance<'v>>,
    /// The failures of the service and of its implicit resources.
    pub(super) failures: Vec<RecordedFailure<'v>>,
    /// The nodes on which the fail count has reached the `migration-threshold`.
    pub(super) at_threshold: Vec<&'v str>,
    /// The fail count on each node.
    pub(super) fail_counts: Vec<(&'v str, Score)>,
    /// The offline cluster nodes on which it was not stopped.
    pub(super) left_on: Vec<&'v str>,
    /// The nodes that have a record of it.
    pub(super) probed_on: Vec<&'v str>,
}

impl<'v> Service<'v> {
    pub(super) fn id(&self) -> &'v str {
        self.resource.id()
    }

    pub(super) fn is_fence_device(&self) -> bool {
        self.primitive.is_some_and(|it| it.class() == "stonith")
    }

    /// Returns whether a history id names the service itself. For a bundle, these are its containers.
    pub(super) fn is_named(&self, id: &str) -> bool {
        match self.primitive {
            Some(_) => id == self.id(),
            None => self.replicas.iter().any(|it| it.container == id),
        }
    }

    /// Returns the active containers of the bundle that the service is in.
    pub(super) fn containers(&self) -> impl Iterator<Item = &ActiveInstance<'v>> {
        self.parts.iter().filter(|part| {
            let mut replicas = self.replicas.iter();
            replicas.any(|replica| replica.container == part.resource)
        })
    }

    /// Returns the newest failure that counts.
    pub(super) fn last_failure(&self) -> Option<&RecordedFailure<'v>> {
        let failures = self
            .failures
            .iter()
            .filter(|it| !it.is_expired && !it.is_masked_probe);
        failures.max_by_key(|it| it.failure.operation.time())
    }

    /// Returns whether failures keep the service off a node.
    pub(super) fn has_failed_on(&self, node: &ClusterNode<'_>) -> bool {
        !self.bans_on(&node.name).is_empty()
            || self.at_threshold.iter().any(|name| node.is_named(name))
    }

    /// Returns the failures that ban the service from a node, oldest first.
    pub(super) fn bans_on(&self, node: &str) -> Vec<&RecordedFailure<'v>> {
        let failures = self.failures.iter();
        failures
            .filter(|it| it.ban != FailureBan::Nowhere && it.node.eq_ignore_ascii_case(node))
            .collect()
    }
}

impl<'v> Snapshot<'v> {
    /// Reads the status section. A scheduler input records its own time, which replaces `now`.
    pub(super) fn new(cluster: &'v Cluster<'v>, now: DateTime) -> Self {
        let now = execution_date(cluster).map_or(now, DateTime::from_epoch_seconds);
        let active = cluster.active_instances(now);
        let mut snapshot = Self {
            cluster,
            now,
            is_current: execution_date(cluster).is_some(),
            fencing_history: None,
            stranded: Vec::new(),
            nodes: node_conditions(cluster, &active),
            active,
            failures: [cluster.recorded_failures(now), cluster.unmanaged_failures()].concat(),
            services: services(cluster),
            indexes: HashMap::default(),
            lost: HashMap::default(),
        };
        snapshot.withhold_exit_reasons();
        snapshot.index_services();
        snapshot.sort_by_service();
        snapshot.find_lost_nodes();
        snapshot.find_stranded_nodes();
        snapshot
    }

    /// Hides the agent's messages for resources whose password is not in the CIB, as in an archive of `crm_report`. An agent
    /// may repeat the password, and it cannot be masked if it is not known.
    fn withhold_exit_reasons(&mut self) {
        let cluster = self.cluster;
        for failure in &mut self.failures {
            let primitive = cluster
                .resource(failure.resource)
                .and_then(|it| cluster.resolved(it));
            let parameters = primitive.map_or_default(ResolvedPrimitive::parameters);
            if failure.exit_reason.is_some() && parameters.iter().any(Setting::is_hidden) {
                failure.exit_reason = Some(WITHHELD.to_owned());
            }
        }
    }

    fn index_services(&mut self) {
        for (index, service) in self.services.iter().enumerate() {
            self.indexes.entry(service.id()).or_insert(index);
            for replica in service.replicas {
                let ids = [
                    Some(&replica.container),
                    replica.address.as_ref(),
                    replica.node.as_ref(),
                ];
                self.indexes
                    .extend(ids.into_iter().flatten().map(|id| (&**id, index)));
            }
        }
        for (resource, node) in self.cluster.guests() {
            if let Some(index) = self.service_of(resource.id()) {
                self.indexes.entry(node.value.as_str()).or_insert(index);
            }
        }
    }

    fn sort_by_service(&mut self) {
        for instance in &self.active {
            if let Some(index) = self.service_of(instance.resource) {
                let service = &mut self.services[index];
                if service.is_named(instance.resource) {
                    service.instances.push(*instance);
                } else {
                    service.parts.push(*instance);
                }
            }
        }

        for failure in &self.failures {
            if let Some(index) = self.service_of(failure.resource) {
                self.services[index].failures.push(failure.clone());
            }
        }

        for history in self.cluster.histories() {
            if let Some(index) = self.service_of(history.id) {
                self.services[index].probed_on.push(history.node.name);
            }
        }

        for count in self.cluster.fail_counts() {
            let threshold = self.cluster.reached_threshold(&count, Some(self.now));
            if let Some(index) = self.service_of(count.resource) {
                let service = &mut self.services[index];
                let node = count.node.name;
                service.at_threshold.extend(threshold.map(|_| node));
                service.fail_counts.push((node, count.total));
            }
        }
    }

    fn find_lost_nodes(&mut self) {
        for (node, condition) in &self.nodes {
            let is_lost = match condition {
                NodeCondition::Unclean(reason) => *reason != UncleanReason::Requested,
                condition => matches!(condition, NodeCondition::Offline),
            };
            if is_lost {
                let name = node.name.to_string();
                self.lost.insert(name.to_ascii_lowercase(), name);
            }
        }

        for service in &self.services {
            let own = self.cluster.own_meta_of(service.resource, "remote-node");
            let own = own.map(|it| (service.id(), it.value.as_str()));
            let replicas = service
                .replicas
                .iter()
                .filter_map(|it| Some((it.container.as_str(), it.node.as_deref()?)));

            for (container, guest) in replicas.chain(own) {
                let all = service.instances.iter().chain(&service.parts);
                let mut carriers =
                    all.filter(|it| it.resource == container || it.resource == guest);
                let responsible = carriers.find_map(|carrier| {
                    let failed = carrier.failure.map(|_| guest);
                    self.lost_node_of(carrier).or(failed).map(str::to_owned)
                });
                // Pacemaker also fences a guest that is connected, but whose container is not known to run.
                let is_active = |id| {
                    let mut all = service.instances.iter().chain(&service.parts);
                    all.any(|it| it.resource == id)
                };
                let is_unplaced = is_active(guest) && !is_active(container);
                let responsible = responsible.or(is_unplaced.then(|| guest.to_owned()));
                if let Some(node) = responsible {
                    self.lost.insert(guest.to_ascii_lowercase(), node);
                }
            }
        }
    }

    fn find_stranded_nodes(&mut self) {
        let histories = LazyCell::new(|| self.cluster.histories());
        for &(node, condition) in self
            .nodes
            .iter()
            .filter(|(it, _)| it.kind == NodeKind::Member)
        {
            let mut is_stranded = matches!(condition, NodeCondition::Unclean(_));
            if matches!(condition, NodeCondition::Offline) {
                let own = histories.iter().filter(|it| node.is_named(it.node.name));
                for history in own.filter(|it| it.is_active()) {
                    is_stranded = true;
                    if let Some(index) = self.service_of(history.id) {
                        self.services[index].left_on.push(&node.name);
                    }
                }
            }
            self.stranded.extend(is_stranded.then_some(&*node.name));
        }
    }

    /// Returns the time at which the CIB was saved, in seconds since the epoch. If that is not known, returns the time of
    /// the last action that it records.
    pub(super) fn saved_at(&self) -> i64 {
        let actions = self.active.iter().filter_map(|it| it.last_action);
        let failures = self.failures.iter().map(|it| it.failure.operation);
        let last = actions.chain(failures).filter_map(LrmOperation::time).max();
        last.filter(|_| !self.is_current)
            .unwrap_or(self.now.epoch_seconds())
    }

    /// Returns whether an instance is on a guest node that is down. `crm_mon` does not count it as active, although the
    /// guest is not fenced yet.
    pub(super) fn is_on_lost_guest(&self, instance: &ActiveInstance<'_>) -> bool {
        let node = self.cluster.node(instance.node);
        node.is_some_and(|it| it.kind == NodeKind::Guest) && self.lost_node_of(instance).is_some()
    }

    /// Returns whether the container of a bundle provides a node.
    pub(super) fn is_bundle_node(&self, node: &ClusterNode<'_>) -> bool {
        conditions::is_bundle_node(self.cluster, node)
    }

    /// Returns the index of the service that an id from the status section, or a remote or guest node, belongs to.
    pub(super) fn service_of(&self, id: &str) -> Option<usize> {
        let without_number = || self.indexes.get(id.split_once(':')?.0);
        self.indexes.get(id).or_else(without_number).copied()
    }

    /// Returns the indexes of the services in a resource, in order.
    pub(super) fn services_in(&self, resource: &ClusterResource<'v>) -> Vec<usize> {
        let primitives = self.cluster.primitives_within(resource);
        if primitives.is_empty() {
            return Vec::from_iter(self.service_of(resource.id()));
        }
        let indexes = primitives.iter().filter_map(|it| self.service_of(it.id()));
        indexes.collect()
    }

    /// Returns a resource, followed by the group, clone or bundle around it.
    pub(super) fn ancestry(
        &self,
        resource: &'v ClusterResource<'v>,
    ) -> impl Iterator<Item = &'v ClusterResource<'v>> + use<'v> {
        let cluster = self.cluster;
        std::iter::successors(Some(resource), move |it| cluster.container_of(it))
    }

    /// Returns the resource that sets a meta-attribute of a service: the service itself, or one around it.
    pub(super) fn holder_of(
        &self,
        service: &Service<'v>,
        setting: Setting<'v>,
    ) -> Option<&'v ClusterResource<'v>> {
        let ancestry = self.ancestry(service.resource);
        let holders = ancestry.take_while(|ancestor| {
            let own = self.cluster.own_meta_of(ancestor, setting.name);
            own.is_some_and(|own| std::ptr::eq(own.pair, setting.pair))
        });
        holders.last()
    }

    pub(super) fn condition(&self, node: &str) -> Option<NodeCondition<'v>> {
        let found = self.nodes.iter().find(|(it, _)| it.is_named(node));
        found.map(|(_, condition)| *condition)
    }

    /// Returns the node whose loss makes an instance unreachable.
    pub(super) fn lost_node_of(&self, instance: &ActiveInstance<'_>) -> Option<&str> {
        let node = self.lost.get(&instance.node.to_ascii_lowercase());
        node.map(String::as_str)
    }

    /// Returns the instances of a service that work.
    pub(super) fn working<'s>(
        &'s self,
        service: &'s Service<'v>,
    ) -> impl Iterator<Item = &'s ActiveInstance<'v>> {
        // After a failed live migration, the state on the other node is unknown too.
        let mut failures = service.instances.iter().filter_map(|it| it.failure);
        let is_split = failures.any(|it| it.task.starts_with("migrate_"));
        service.instances.iter().filter(move |instance| {
            !is_split
                && instance.failure.is_none()
                && instance.pending != Some("start")
                && self.lost_node_of(instance).is_none()
        })
    }

    pub(super) fn runs(&self, service: &Service<'v>) -> bool {
        self.working(service).next().is_some()
    }

    pub(super) fn is_promoted(&self, service: &Service<'v>) -> bool {
        self.working(service).any(ActiveInstance::is_promoted)
    }

    /// Returns the constraint with which DRBD keeps outdated replicas of a service from being promoted.
    pub(super) fn drbd_constraint(&self, service: &Service<'v>) -> Option<&'v str> {
        let clone = self.cluster.outermost(service.resource).id();
        self.cluster
            .cib
            .locations()
            .filter(|location| location.rsc.as_ref().map(Attr::as_str) == Some(clone))
            .filter_map(|location| Some(location.id.as_ref()?.as_str()))
            .find(|id| is_drbd_constraint(id))
    }

    /// Returns whether the cluster has no quorum, and does not ignore that.
    pub(super) fn lacks_quorum(&self) -> bool {
        conditions::lacks_quorum(self.cluster, self.now)
    }

    /// Returns the missing cluster nodes of a partition without quorum. They may run the services in another partition.
    pub(super) fn unreachable_nodes(&self) -> Vec<&'v str> {
        if !self.lacks_quorum() {
            return Vec::new();
        }
        let mut missing = self.members_that(is_absent);
        missing.retain(|name| !cannot_join(self.cluster, name));
        missing
    }

    /// Returns the cluster nodes for which the report speaks, if other nodes are [unreachable](Self::unreachable_nodes).
    pub(super) fn visible_nodes(&self) -> Option<Vec<&'v str>> {
        let visible = self.members_that(|condition| !is_absent(condition));
        (!visible.is_empty() && !self.unreachable_nodes().is_empty()).then_some(visible)
    }

    fn members_that(&self, matches: fn(NodeCondition<'_>) -> bool) -> Vec<&'v str> {
        self.nodes
            .iter()
            .filter(|(node, condition)| node.kind == NodeKind::Member && matches(*condition))
            .map(|(node, _)| &*node.name)
            .collect()
    }

    /// Returns the seconds in which an agent may have logged about a failure.
    pub(super) fn period_of(&self, failure: &RecordedFailure<'v>) -> Option<(i64, i64)> {
        let operation = failure.failure.operation;
        let recorded = operation
            .exec_time
            .as_ref()
            .and_then(|it| it.as_str().parse::<u64>().ok());
        let limit = exceeded_timeout(self.cluster, failure).map(|(limit, _)| limit.milliseconds());
        let length = i64::from(u32::try_from(limit.or(recorded).unwrap_or_default() / 1000).ok()?);
        // The recorded time is the start of an action, but can be the end of a monitor.
        let before = if failure.failure.task == "monitor" {
            length + 10
        } else {
            0
        };
        let time = i64::from(u32::try_from(operation.time()?).ok()?);
        Some((time - before, time + length + 2))
    }

    pub(super) fn line(&self, span: Span) -> Option<u32> {
        let source = self.cluster.parsed().source;
        (!span.is_none()).then(|| source.position(span.start()).line)
    }
}

/// Returns the time at which the scheduler read a CIB, in seconds since the epoch. Only its inputs have one.
pub(super) fn execution_date(cluster: &Cluster<'_>) -> Option<i64> {
    let date = cluster.cib.execution_date.as_ref()?.as_str().parse::<u32>();
    date.ok().filter(|it| *it > 0).map(i64::from)
}

fn services<'v>(cluster: &'v Cluster<'v>) -> Vec<Service<'v>> {
    let resources = cluster.resources().iter().filter(|resource| {
        cluster.resolved(resource).is_some()
            || (resource.kind() == "bundle" && cluster.first_primitive(resource).is_none())
    });
    let services = resources.map(|resource| Service {
        resource,
        primitive: cluster.resolved(resource),
        replicas: cluster
            .replicas_of(&cluster.outermost(resource))
            .unwrap_or_default(),
        instances: Vec::new(),
        parts: Vec::new(),
        failures: Vec::new(),
        at_threshold: Vec::new(),
        fail_counts: Vec::new(),
        left_on: Vec::new(),
        probed_on: Vec::new(),
    });
    services.collect()
}
