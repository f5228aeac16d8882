//! Indexes a placement by primitive.

use foldhash::{HashMap, HashSet};

use super::{DrillReport, NotFenced, PlacedInstance, PlayedEvent, Role, Service};

/// A node, and the role of the instance on it.
pub(super) type Location<'r> = (&'r str, Role);

/// The nodes and roles of each running primitive. In a bundle, the node is the host of the container.
#[derive(Debug, Default)]
pub(super) struct Locations<'r> {
    by_resource: HashMap<&'r str, Vec<Location<'r>>>,
}

/// The primitives of one service that have the same locations both before and after an event.
#[derive(Debug)]
pub(super) struct ServicePart<'l, 'r> {
    pub(super) service: &'r Service,
    /// The name of the service, or the names of these primitives if the service is split.
    pub(super) names: Vec<&'r str>,
    pub(super) resources: Vec<&'r str>,
    pub(super) before: &'l [Location<'r>],
    pub(super) after: &'l [Location<'r>],
}

impl<'r> Locations<'r> {
    pub(super) fn new(placement: impl IntoIterator<Item = &'r PlacedInstance>) -> Self {
        let placement = placement.into_iter();
        let mut by_resource: HashMap<&str, Vec<Location<'_>>> = HashMap::default();
        by_resource.reserve(placement.size_hint().1.unwrap_or_default());
        for instance in placement {
            if let Some(node) = instance.machine() {
                let places = by_resource.entry(instance.member()).or_default();
                places.push((node, instance.role));
            }
        }
        #[expect(clippy::iter_over_hash_type, reason = "each is sorted on its own")]
        for places in by_resource.values_mut() {
            places.sort_unstable();
        }
        Self { by_resource }
    }

    /// Returns the locations of a primitive, sorted by node name.
    pub(super) fn get(&self, resource: &str) -> &[Location<'r>] {
        self.by_resource.get(resource).map_or(&[], Vec::as_slice)
    }

    /// Returns whether a primitive runs on a node.
    pub(super) fn runs_on(&self, resource: &str, node: &str) -> bool {
        self.get(resource).iter().any(|(at, _)| *at == node)
    }
}

impl ServicePart<'_, '_> {
    /// Returns whether the event promotes the instance on a node.
    pub(super) fn is_newly_promoted(&self, node: &str) -> bool {
        let is_promoted = |it: &Location<'_>| it.0 == node && it.1 == Role::Promoted;
        self.after.iter().any(is_promoted) && !self.before.iter().any(is_promoted)
    }
}

/// Splits a service into parts that an event affects in the same way. Usually there is only one.
pub(super) fn split_service<'l, 'r>(
    service: &'r Service,
    before: &'l Locations<'r>,
    after: &'l Locations<'r>,
) -> Vec<ServicePart<'l, 'r>> {
    let mut parts: Vec<ServicePart<'l, 'r>> = Vec::new();
    for resource in &service.resources {
        let before = before.get(resource);
        let after = after.get(resource);
        let mut same = parts
            .iter_mut()
            .filter(|it| it.before == before && it.after == after);
        match same.next() {
            Some(part) => part.resources.push(resource),
            None => parts.push(ServicePart {
                service,
                names: Vec::new(),
                resources: vec![resource],
                before,
                after,
            }),
        }
    }

    let is_whole = parts.len() == 1;
    for part in &mut parts {
        part.names = if is_whole {
            vec![&service.name]
        } else {
            part.resources.clone()
        };
    }
    parts
}

fn lookup_names<'r>(all: &'r [(String, Vec<String>)], promoted: &str) -> &'r [String] {
    let found = all.iter().find(|(resource, _)| resource == promoted);
    found.map_or(&[], |(_, names)| names)
}

impl PlacedInstance {
    /// Returns the name under which a service lists the instance: that of the primitive, or of a bundle without one.
    pub(super) fn member(&self) -> &str {
        self.bundle.as_deref().unwrap_or(&self.resource)
    }

    /// Returns the node of the instance or, in a bundle, the host of its container.
    pub(super) fn machine(&self) -> Option<&str> {
        self.host.as_deref().or(self.node.as_deref())
    }
}

impl DrillReport {
    /// Returns the cluster nodes, followed by the remote and guest nodes.
    pub(super) fn all_nodes(&self) -> impl Iterator<Item = &String> {
        self.nodes.iter().chain(&self.remote_nodes)
    }

    /// Returns whether two placements are equal, ignoring fence devices.
    pub(super) fn is_same_placement(
        &self,
        one: &[PlacedInstance],
        other: &[PlacedInstance],
    ) -> bool {
        let devices: HashSet<_> = self
            .services
            .iter()
            .filter(|it| it.is_fence_device)
            .flat_map(|it| &it.resources)
            .collect();
        let counts = |it: &&PlacedInstance| !devices.contains(&it.resource);
        one.iter().filter(counts).eq(other.iter().filter(counts))
    }

    /// Replaces primitives by the name of their service wherever the list has all its members.
    pub(super) fn collapse_to_services(&self, resources: &[&str]) -> Vec<&str> {
        let resources: HashSet<_> = resources.iter().collect();
        let named = self.services.iter().flat_map(|service| {
            let own: Vec<_> = service
                .resources
                .iter()
                .map(String::as_str)
                .filter(|it| resources.contains(it))
                .collect();
            if own.len() == service.resources.len() && !own.is_empty() {
                vec![&*service.name]
            } else {
                own
            }
        });
        named.collect()
    }

    /// Returns the service of the failing primitive. `None` for other events.
    pub(super) fn failing_service(&self, event: &PlayedEvent) -> Option<&Service> {
        let subject = event.subject.as_deref();
        self.service(subject.filter(|_| event.event.is_resource_failure())?)
    }
}

impl PlayedEvent {
    /// Returns whether an instance is on a node that has failed, and that is not fenced for lack of quorum.
    pub(super) fn strands(&self, instance: &PlacedInstance) -> bool {
        let mut reasons = self
            .guests
            .iter()
            .map(|guest| guest.not_fenced)
            .chain([self.not_fenced]);
        instance.is_blocked
            && reasons.any(|reason| reason == Some(NotFenced::NoQuorum))
            && !self.before.contains(instance)
    }

    /// Returns whether a primitive was promoted on a node before the event.
    pub(super) fn was_promoted(&self, resource: &str, node: &str) -> bool {
        let mut before = self.before.iter();
        before.any(|instance| {
            instance.resource == resource
                && instance.machine() == Some(node)
                && instance.role == Role::Promoted
        })
    }

    /// Returns the primitives that could not run if `promoted` were promoted elsewhere.
    pub(super) fn stranded_by(&self, promoted: &str) -> &[String] {
        lookup_names(&self.stranded, promoted)
    }

    /// Returns the stopped primitives that could run if `promoted` were promoted elsewhere.
    pub(super) fn rescued_by(&self, promoted: &str) -> &[String] {
        lookup_names(&self.rescued, promoted)
    }

    /// Returns the nodes on which a primitive restarts in place.
    pub(super) fn restarted_nodes(&self, resource: &str) -> Vec<&str> {
        let restarts = self.restarts.iter().filter(|it| it.resource == resource);
        restarts.map(|it| &*it.node).collect()
    }

    /// Returns the node where the event happens. In a bundle, this is the host of the container.
    pub(super) fn affected_node(&self) -> &str {
        let mut before = self.before.iter();
        let failing = self
            .node
            .as_ref()
            .and_then(|_| before.find(|it| it.node == self.node));
        failing
            .and_then(PlacedInstance::machine)
            .or(self.node.as_deref())
            .or(self.subject.as_deref())
            .unwrap_or_default()
    }
}
