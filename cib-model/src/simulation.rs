//! The feature `simulation`: predicts what Pacemaker does, and writes changes. The crate root re-exports these modules.

pub mod change;
pub mod diff;
pub mod drill;
pub mod plan;
pub(crate) mod priorities;
pub(crate) mod without_conditions;
