//! Location, colocation, order and ticket constraints, as Pacemaker applies them.

pub(super) mod allowed_nodes;
pub(crate) mod colocations;
pub(super) mod list;
pub(super) mod locations;
pub(super) mod ordering;
pub(super) mod pattern;
pub(super) mod placement;
