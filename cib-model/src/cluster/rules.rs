//! Evaluates the rules of constraints and attribute sets.

pub(super) mod constant;
pub(super) mod dates;
pub(super) mod evaluate;
