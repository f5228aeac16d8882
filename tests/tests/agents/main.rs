//! Compares the facts about agents with the installed agents.

#![allow(
    deprecated,
    reason = "the older calls must keep working, and skip work that is not needed here"
)]

mod boards;
mod catalogue;
mod experiments;
mod fence_agents;
mod parameters;
mod platforms;
mod reload;
mod reservations;
mod validation;
