//! Simulates an event again under different assumptions.

pub(super) mod alternatives;
mod avoidable_moves;
pub(super) mod promotion_scores;
