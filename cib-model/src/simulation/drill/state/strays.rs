//! Active resources beyond the configured instances: orphans, and copies on further nodes.

use super::{ClusterState, Condition, Running};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::Model;

/// An active resource that is not the one instance of its unit. The next transition stops it, if it can.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) struct Stray {
    pub(in crate::simulation::drill) kind: StrayKind,
    pub(in crate::simulation::drill) running: Running,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::simulation::drill) enum StrayKind {
    /// A resource or instance that the configuration lacks, as an index into [`Model::history_ids`].
    Orphan(usize),
    /// A unit that is also active on another node.
    Duplicate(UnitId),
    /// The target of a unit's live migration, which the source has completed.
    MigrationTarget(UnitId),
    /// The source of a unit's completed migration, which still needs a stop.
    MigrationSource(UnitId),
}

impl Stray {
    /// Returns the resource id, and the instance number if it is visible to users.
    pub(in crate::simulation::drill) fn name<'v>(
        &self,
        model: &Model<'v>,
    ) -> (&'v str, Option<u32>) {
        match self.kind {
            StrayKind::Orphan(at) => {
                let (id, number) = split_instance(model.history_ids[at]);
                let is_anonymous = model
                    .instances_of(id)
                    .iter()
                    .any(|it| model.clone_of(*it).is_some() && !model.units[*it].is_unique);
                (id, number.filter(|_| !is_anonymous))
            }
            StrayKind::Duplicate(unit)
            | StrayKind::MigrationTarget(unit)
            | StrayKind::MigrationSource(unit) => {
                let unit = &model.units[unit];
                (unit.id, unit.is_unique.then_some(unit.number))
            }
        }
    }
}

/// Splits an id such as `db:1` into the resource id and the instance number.
pub(super) fn split_instance(id: &str) -> (&str, Option<u32>) {
    let numbered = id
        .rsplit_once(':')
        .and_then(|(id, number)| Some((id, Some(number.parse().ok()?))));
    numbered.unwrap_or((id, None))
}

impl ClusterState {
    /// Returns whether a primitive is active on several nodes, other than during a live migration.
    pub(in crate::simulation::drill) fn is_duplicated(&self, unit: UnitId) -> bool {
        self.strays
            .iter()
            .any(|it| it.kind == StrayKind::Duplicate(unit))
    }

    /// Returns the node to which a primitive is migrating.
    pub(in crate::simulation::drill) fn migration_target(&self, unit: UnitId) -> Option<NodeId> {
        let target = self
            .strays
            .iter()
            .find(|it| it.kind == StrayKind::MigrationTarget(unit));
        target.map(|it| it.running.node)
    }

    /// Returns whether stickiness applies to a primitive: it is managed, and not active on several nodes.
    pub(in crate::simulation::drill) fn is_sticky(&self, model: &Model<'_>, unit: UnitId) -> bool {
        self.is_managed(model, unit)
            && !self.is_duplicated(unit)
            && self.migration_target(unit).is_none()
    }

    /// Returns whether the cluster stops a stray.
    pub(in crate::simulation::drill) fn can_stop(&self, model: &Model<'_>, stray: &Stray) -> bool {
        stray.running.condition != Condition::Blocked
            && !model.nodes[stray.running.node].in_maintenance
            && match stray.kind {
                StrayKind::Orphan(_) => true,
                StrayKind::Duplicate(unit)
                | StrayKind::MigrationTarget(unit)
                | StrayKind::MigrationSource(unit) => self.is_managed(model, unit),
            }
    }
}
