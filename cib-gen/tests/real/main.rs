//! Tests cib-gen's output with the real tools and on live clusters.

#![allow(
    deprecated,
    reason = "the older calls must keep working, and skip work that is not needed here"
)]

mod agents;
#[path = "../common/mod.rs"]
mod common;
mod containers;
mod fencings;
mod live;
mod status;
mod thousand;
mod tools;
