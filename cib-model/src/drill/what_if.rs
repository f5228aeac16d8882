//! Plays an event again under other assumptions.

pub(super) mod alternatives;
mod avoidable_moves;
pub(super) mod promotion_scores;
