//! Tests the layouts of `containers/layouts.md` on real clusters of LXC containers.
//!
//! The specifications come from that page, and its sample output is compared with the tests' (`UPDATE=1` rewrites it).
//! Tested with Pacemaker 2.1.5, cluster-glue 1.0.12 and libvirt 9.0 on Debian 12.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod advice;
mod drill;
mod four_guests;
mod history;
mod moves;
mod page;
mod plans;
mod recipes;
mod refusals;
mod repair;
mod states;
mod two_guests;
pub(crate) mod user;
mod verdicts;
mod votes;
