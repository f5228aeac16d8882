//! Estimates the effect of a change from its kind alone, for configurations that cannot be simulated.

use super::{Change, ChangeTarget, Commands};
use crate::cluster::Cluster;
use crate::facts;
use crate::simulation::diff::{self, ObjectKind, PropertyKind, is_in_digest, is_placement_setting};
use crate::value::{Role, Scalar as _};

/// The effect that a kind of change usually has on a running cluster, the worst first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Impact {
    /// The resource with this id stops, and so does everything that depends on it.
    Stop(String),
    /// The nodes are unfenced again, which restarts all resources that need unfencing.
    Unfencing,
    /// The resource with this id restarts, and so does everything that depends on it.
    Restart(String),
    /// Resources can start, stop or move.
    Placement,
}

impl Commands<'_, '_> {
    /// Returns the usual effect of a change on services. `None` if it has none.
    pub fn impact(&self, change: &Change) -> Option<Impact> {
        let cluster = self.cluster;
        match change {
            Change::Value { among, name, value } => match among {
                ChangeTarget::Parameters(id) => of_definition(cluster, id),
                ChangeTarget::MetaAttributes(id) => of_setting(cluster, id, name, value.as_deref()),
                ChangeTarget::Utilization(_) | ChangeTarget::NodeAttributes(_) => {
                    Some(Impact::Placement)
                }
                _ => of_setting(cluster, "", name, None),
            },
            Change::Operation { id, .. } => of_operation(cluster, self.operation(id)?.0),
            Change::Replace { tag, id, .. } if tag == "op" => {
                of_operation(cluster, self.operation(id)?.0)
            }
            Change::Monitor { resource, .. } => of_operation(cluster, resource),
            Change::Attributes {
                tag: "primitive",
                id,
                ..
            } => of_definition(cluster, id),
            Change::RemoveResource { id } => Some(Impact::Stop(id.clone())),
            Change::Location { resource, .. } if self.is_fence_device(resource) => None,
            Change::FenceDevice { .. } => cluster.lacks_fencing().then_some(Impact::Placement),
            _ => Some(Impact::Placement),
        }
    }
}

impl Impact {
    /// Returns the usual effects on services of an object that differs from the one in `old`.
    pub fn of_difference(old: &Cluster<'_>, change: &diff::Change) -> Vec<Self> {
        let id = &change.id;
        let impacts = change.properties.iter().filter_map(|changed| {
            match (change.object, changed.property) {
                (ObjectKind::Primitive, _) if is_in_digest(changed) => of_definition(old, id),
                (_, PropertyKind::Operation) => of_operation(old, id),
                (ObjectKind::Node, _) | (_, PropertyKind::Utilization) => Some(Self::Placement),
                (object, _) if object.is_constraint() => {
                    let is_device = |id: &String| old.fence_device(id).is_some();
                    (change.references.is_empty() || !change.references.iter().all(is_device))
                        .then_some(Self::Placement)
                }
                _ => of_setting(old, id, &changed.name, changed.new.as_deref()),
            }
        });
        impacts.collect()
    }
}

/// Returns the effect of a new agent or parameter.
fn of_definition(cluster: &Cluster<'_>, id: &str) -> Option<Impact> {
    match cluster.fence_device(id) {
        Some(_) => of_operation(cluster, id),
        None => cluster.resource(id).map(|_| Impact::Restart(id.to_owned())),
    }
}

/// Returns the effect of a changed operation. Only the definition of an unfencing device includes its monitor.
fn of_operation(cluster: &Cluster<'_>, id: &str) -> Option<Impact> {
    let provides = cluster.meta(&cluster.fence_device(id)?.resource, "provides")?;
    (provides.value.as_str() == "unfencing").then_some(Impact::Unfencing)
}

/// Returns the effect of a meta-attribute, or of an option or default if `id` is empty.
fn of_setting(cluster: &Cluster<'_>, id: &str, name: &str, value: Option<&str>) -> Option<Impact> {
    if cluster.fence_device(id).is_some() {
        (name == "provides" && value.is_some()).then_some(Impact::Unfencing)
    } else if name == "target-role"
        && !id.is_empty()
        && value.map(Role::read) == Some(Ok(Role::Stopped))
    {
        Some(Impact::Stop(id.to_owned()))
    } else {
        (is_placement_setting(name) || facts::was_isolation(name)).then_some(Impact::Placement)
    }
}
