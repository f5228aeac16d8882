//! Where the primitives of a placement run.

use foldhash::HashMap;

use crate::drill::{PlacedInstance, PlayedEvent, Role, Service};

/// A node, and the role of an instance there.
pub(in crate::drill) type Place<'r> = (&'r str, Role);

/// Where everything runs, by primitive.
#[derive(Debug, Default)]
pub(in crate::drill) struct Places<'r> {
    by_resource: HashMap<&'r str, Vec<Place<'r>>>,
}

/// Primitives of one service that are in the same places before an event, and afterwards.
#[derive(Debug)]
pub(in crate::drill) struct Part<'r> {
    pub(in crate::drill) service: &'r Service,
    /// The name of the service, or those of its primitives if the others go another way.
    pub(in crate::drill) names: Vec<&'r str>,
    pub(in crate::drill) resources: Vec<&'r str>,
    pub(in crate::drill) before: &'r [Place<'r>],
    pub(in crate::drill) after: &'r [Place<'r>],
}

impl<'r> Places<'r> {
    pub(in crate::drill) fn new(placement: &'r [PlacedInstance]) -> Self {
        let mut by_resource: HashMap<&str, Vec<Place<'_>>> = HashMap::default();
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

    /// Where a primitive runs, by the names of the nodes.
    pub(in crate::drill) fn of(&self, resource: &str) -> &[Place<'r>] {
        self.by_resource.get(resource).map_or(&[], Vec::as_slice)
    }

    /// Whether a primitive runs on a node.
    pub(in crate::drill) fn has(&self, resource: &str, node: &str) -> bool {
        self.of(resource).iter().any(|(at, _)| *at == node)
    }
}

/// What an event does to a service: usually the same to all of it.
pub(in crate::drill) fn parts<'r>(
    service: &'r Service,
    before: &'r Places<'r>,
    after: &'r Places<'r>,
) -> Vec<Part<'r>> {
    let mut parts: Vec<Part<'r>> = Vec::new();
    for resource in &service.resources {
        let (before, after) = (before.of(resource), after.of(resource));
        let same = parts.iter_mut();
        let mut same = same.filter(|it| it.before == before && it.after == after);
        match same.next() {
            Some(part) => part.resources.push(resource),
            None => parts.push(Part {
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

fn names_of<'r>(all: &'r [(String, Vec<String>)], promoted: &str) -> &'r [String] {
    let found = all.iter().find(|(resource, _)| resource == promoted);
    found.map_or(&[], |(_, names)| names)
}

impl PlayedEvent {
    /// Whether a primitive was promoted on a node before the event.
    pub(in crate::drill) fn was_promoted(&self, resource: &str, node: &str) -> bool {
        let mut before = self.before.iter();
        before.any(|it| {
            it.resource == resource && it.node.as_deref() == Some(node) && it.role == Role::Promoted
        })
    }

    /// The primitives that run nowhere if a promoted one is promoted elsewhere.
    pub(in crate::drill) fn stranded_by(&self, promoted: &str) -> &[String] {
        names_of(&self.stranded, promoted)
    }

    /// The primitives that run nowhere, but somewhere if a promoted one is promoted elsewhere.
    pub(in crate::drill) fn rescued_by(&self, promoted: &str) -> &[String] {
        names_of(&self.rescued, promoted)
    }

    /// Where a primitive runs as before, and was stopped in between.
    pub(in crate::drill) fn restarted_nodes(&self, resource: &str) -> Vec<&str> {
        let restarts = self.restarts.iter();
        let restarts = restarts.filter(|it| it.resource == resource);
        restarts.map(|it| &*it.node).collect()
    }

    /// The event is about this node.
    pub(in crate::drill) fn at(&self) -> &str {
        self.node
            .as_deref()
            .or(self.subject.as_deref())
            .unwrap_or_default()
    }
}
