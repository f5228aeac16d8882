//! Checks whether cib-lint knows which generated clusters survive the loss of a node, or a split.
//!
//! The truth comes from `crm_simulate` and from counting votes. No module here uses the crates of the product: they only
//! run the command.
//!
//! | module | job |
//! |---|---|
//! | [`cluster`], [`period`] | a cluster as plain data |
//! | [`generator`], [`mistakes`] | a random healthy cluster, and the mistakes to plant in it |
//! | [`cib_xml`], [`corosync_conf`] | its two files |
//! | [`votes`], [`scheduler`], [`fencer`], [`truth`] | what really happens |
//! | [`command`], [`evidence`], [`grading`], [`tally`] | what cib-lint says, and whether that is right |
//! | [`comparison`] | runs all that on many clusters |
//! | [`advice`], [`by_hand`] | follows the advice for each kind of mistake |
//! | [`assumptions`] | checks that a cluster passes with what the lint assumes |
//! | [`changes`] | checks that both gates of a review notice a node that gets worse |
//! | [`damage`] | checks that nothing passes which corosync or an agent refuses |
//! | [`endings`] | checks that the last lines of a log agree with the exit status |
//! | [`maintenance`] | checks that maintenance mode hides no harm from `--fix` and cib-gen |
//! | [`real_corosync`] | checks [`votes`] against corosync |

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::print_stdout,
    reason = "this program is nothing but tests, which print their figures"
)]

mod advice;
mod assumptions;
mod by_hand;
mod changes;
mod cib_xml;
mod cluster;
mod command;
mod comparison;
mod corosync_conf;
mod damage;
mod endings;
mod evidence;
mod fencer;
mod generator;
mod grading;
mod maintenance;
mod mistakes;
mod parallel;
mod period;
mod real_corosync;
mod scheduler;
mod tally;
mod truth;
mod votes;
