//! Location, colocation and order constraints, as Pacemaker applies them.

pub(super) mod allowed_nodes;
pub(crate) mod colocations;
pub(super) mod locations;
pub(super) mod ordering;
pub(super) mod pattern;
pub(super) mod placement;
