//! Tests cib-gen's output with the real tools and on live clusters.

mod agents;
#[path = "../bases/mod.rs"]
mod bases;
#[path = "../common/mod.rs"]
mod common;
mod containers;
mod fencings;
mod live;
mod status;
mod thousand;
mod tools;
