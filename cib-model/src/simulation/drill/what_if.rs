//! Simulates an event again under different assumptions.

pub(super) mod alternatives;
mod avoidable_moves;
pub(crate) mod ended_conditions;
mod promotion_scores;
