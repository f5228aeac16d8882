//! Indexes a placement by primitive.

use foldhash::HashMap;

use crate::drill::{PlacedInstance, PlayedEvent, Role, Service};

/// A node, and the role of the instance on it.
pub(in crate::drill) type Location<'r> = (&'r str, Role);

/// The nodes and roles of each running primitive.
#[derive(Debug, Default)]
pub(in crate::drill) struct Locations<'r> {
    by_resource: HashMap<&'r str, Vec<Location<'r>>>,
}

/// The primitives of one service that have the same locations both before and after an event.
#[derive(Debug)]
pub(in crate::drill) struct ServicePart<'r> {
    pub(in crate::drill) service: &'r Service,
    /// The name of the service, or the names of these primitives if the service is split.
    pub(in crate::drill) names: Vec<&'r str>,
    pub(in crate::drill) resources: Vec<&'r str>,
    pub(in crate::drill) before: &'r [Location<'r>],
    pub(in crate::drill) after: &'r [Location<'r>],
}

impl<'r> Locations<'r> {
    pub(in crate::drill) fn new(placement: &'r [PlacedInstance]) -> Self {
        let mut by_resource: HashMap<&str, Vec<Location<'_>>> = HashMap::default();
        for instance in placement {
            if let Some(node) = &instance.node {
                let places = by_resource.entry(&instance.resource).or_default();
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
    pub(in crate::drill) fn get(&self, resource: &str) -> &[Location<'r>] {
        self.by_resource.get(resource).map_or(&[], Vec::as_slice)
    }

    /// Returns whether a primitive runs on a node.
    pub(in crate::drill) fn runs_on(&self, resource: &str, node: &str) -> bool {
        self.get(resource).iter().any(|(at, _)| *at == node)
    }
}

/// Splits a service into parts that an event affects in the same way. Usually there is only one.
pub(in crate::drill) fn split_service<'r>(
    service: &'r Service,
    before: &'r Locations<'r>,
    after: &'r Locations<'r>,
) -> Vec<ServicePart<'r>> {
    let mut parts: Vec<ServicePart<'r>> = Vec::new();
    for resource in &service.resources {
        let (before, after) = (before.get(resource), after.get(resource));
        let same = parts.iter_mut();
        let mut same = same.filter(|it| it.before == before && it.after == after);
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

impl PlayedEvent {
    /// Returns whether a primitive was promoted on a node before the event.
    pub(in crate::drill) fn was_promoted(&self, resource: &str, node: &str) -> bool {
        let mut before = self.before.iter();
        before.any(|it| {
            it.resource == resource && it.node.as_deref() == Some(node) && it.role == Role::Promoted
        })
    }

    /// Returns the primitives that could not run if `promoted` were promoted elsewhere.
    pub(in crate::drill) fn stranded_by(&self, promoted: &str) -> &[String] {
        lookup_names(&self.stranded, promoted)
    }

    /// Returns the stopped primitives that could run if `promoted` were promoted elsewhere.
    pub(in crate::drill) fn rescued_by(&self, promoted: &str) -> &[String] {
        lookup_names(&self.rescued, promoted)
    }

    /// Returns the nodes on which a primitive restarts in place.
    pub(in crate::drill) fn restarted_nodes(&self, resource: &str) -> Vec<&str> {
        let restarts = self.restarts.iter();
        let restarts = restarts.filter(|it| it.resource == resource);
        restarts.map(|it| &*it.node).collect()
    }

    /// Returns the node where the event happens.
    pub(in crate::drill) fn affected_node(&self) -> &str {
        self.node
            .as_deref()
            .or(self.subject.as_deref())
            .unwrap_or_default()
    }
}
