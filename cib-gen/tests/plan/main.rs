//! Tests of the plan for a specification.

mod agents;
#[path = "../bases/mod.rs"]
mod bases;
mod builder;
mod checklist;
mod delays;
mod fencing;
mod layouts;
mod property;
mod quorum;
mod sbd;
mod second_level;
mod topology;
