//! Tests of merging into existing configurations.

mod adopt;
#[path = "../bases/mod.rs"]
mod bases;
mod corpus;
mod formats;
mod merge;
mod odd_bases;
mod others;
mod prune;
mod recover;
mod restrictive;
mod secrets;
mod switched;
mod verdict;
