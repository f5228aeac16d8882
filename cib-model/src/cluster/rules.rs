//! Evaluates the rules of constraints and attribute sets.

mod compare;
pub(super) mod constant;
pub(super) mod dates;
mod describe;
pub(crate) mod evaluate;
pub(super) mod nodes;
