//! Compares the facts about agents with the installed agents.

mod boards;
mod catalogue;
mod experiments;
mod fence_agents;
mod parameters;
mod platforms;
mod reload;
mod reservations;
mod validation;
