//! Compares the facts about agents with the installed agents.

mod catalogue;
mod fence_agents;
mod parameters;
mod platforms;
mod tried;
