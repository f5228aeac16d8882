//! Simulates an event again under different assumptions.

pub(super) mod alternatives;
mod avoidable_moves;
mod promotion_scores;
