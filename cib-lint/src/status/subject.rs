//! Selects the resource or node that a report is limited to.

use cib_model::Cluster;
use cib_model::cluster::{ClusterNode, ClusterResource, NodeCondition};
use cib_model::text::{quote_value, suggest};

use super::causes::Subject;
use super::diagnosis::Diagnosis;
use super::snapshot::{Service, Snapshot};
use super::{Cause, StatusError, StatusOptions};

/// The subject of a report.
#[derive(Clone, Copy)]
pub(super) enum Focus<'v> {
    Cluster,
    Resource(&'v ClusterResource<'v>),
    Node(&'v ClusterNode<'v>),
}

impl<'v> Focus<'v> {
    /// Resolves the name in the options. A remote node has the name of its resource, which takes precedence.
    pub(super) fn find(
        cluster: &'v Cluster<'v>,
        options: &StatusOptions,
    ) -> Result<Self, StatusError> {
        let Some(name) = options.resource.as_deref() else {
            return Ok(Self::Cluster);
        };
        if !options.accepts_node || cluster.resource(name).is_some() {
            return find_resource(cluster, name).map(Self::Resource);
        }
        cluster.node(name).map(Self::Node).ok_or_else(|| {
            let nodes = cluster.nodes().unwrap_or_default();
            let nodes = nodes.iter().map(|node| &*node.name);
            unknown(cluster, name, "a resource, a node or a file", nodes)
        })
    }

    /// Returns the indexes of the services in the resource, or of those that are active or have failed on the node.
    pub(super) fn services(self, snapshot: &Snapshot<'v>) -> Vec<usize> {
        match self {
            Self::Cluster => Vec::new(),
            Self::Resource(resource) => snapshot.services_in(resource),
            Self::Node(node) => (0..snapshot.services.len())
                .filter(|index| involves(&snapshot.services[*index], node))
                .collect(),
        }
    }
}

pub(crate) fn find_resource<'v>(
    cluster: &'v Cluster<'v>,
    id: &str,
) -> Result<&'v ClusterResource<'v>, StatusError> {
    let error = || unknown(cluster, id, "a resource or a file", std::iter::empty());
    cluster.resource(id).ok_or_else(error)
}

fn unknown<'v>(
    cluster: &'v Cluster<'v>,
    name: &str,
    expected: &str,
    nodes: impl Iterator<Item = &'v str>,
) -> StatusError {
    let mut message = format!("{} is not {expected}", quote_value(name));
    let resources = cluster.resources().iter().map(ClusterResource::id);
    if let Some(similar) = suggest(name, resources.chain(nodes)) {
        message = format!("{message}; did you mean {}?", quote_value(similar));
    }
    cluster.secrets().hide_in_message(&mut message);
    StatusError::UnknownResource(message)
}

fn involves(service: &Service<'_>, node: &ClusterNode<'_>) -> bool {
    let instances = service.instances.iter().chain(&service.parts);
    let mut names = instances
        .map(|instance| instance.node)
        .chain(service.failures.iter().map(|failure| failure.node))
        .chain(service.at_threshold.iter().copied())
        .chain(service.left_on.iter().copied());
    names.any(|name| node.is_named(name))
}

/// Returns whether a diagnosis belongs in the report on a node.
pub(super) fn concerns_node(
    snapshot: &Snapshot<'_>,
    diagnosis: &Diagnosis<'_>,
    node: &ClusterNode<'_>,
) -> bool {
    match &diagnosis.subject {
        Subject::Cluster => true,
        Subject::Node(name) => node.is_named(name),
        Subject::Orphan(id) => {
            let mut active = snapshot.active.iter();
            active.any(|instance| instance.resource == id && node.is_named(instance.node))
        }
        Subject::Service(index) => {
            // A service that may run only on an unavailable node has left no trace there.
            let may_be_cause = matches!(
                (diagnosis.explanation.cause, snapshot.condition(&node.name)),
                (Cause::Standby, Some(NodeCondition::Standby(_)))
                    | (Cause::Offline, Some(NodeCondition::Offline))
                    | (Cause::Health, _)
            );
            may_be_cause
                || snapshot.service_of(&node.name) == Some(*index)
                || involves(&snapshot.services[*index], node)
        }
    }
}
