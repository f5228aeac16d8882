//! Tests of merging into existing configurations.

mod adopt;
mod afterwards;
#[path = "../bases/mod.rs"]
mod bases;
mod copies;
mod corpus;
mod formats;
mod merge;
mod migrating;
mod moves;
mod new_agent;
mod new_guests;
mod odd_bases;
mod others;
mod partition;
mod platform;
mod prune;
mod recover;
mod removed_guests;
mod replaced;
mod restrictive;
mod review;
mod secrets;
mod sequences;
mod state;
mod switched;
mod take_over;
mod taken_machines;
mod verdict;
mod virsh;
