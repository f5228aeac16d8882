//! Asks fence devices about their nodes, without switching anything. This module exists for both commands, and is not
//! part of the API.
//!
//! | module | step |
//! |---|---|
//! | `check` | resolves what the fencer would pass to the agent of a device, for one node |
//! | `command` | builds each command, and refuses any that could do more than ask |
//! | `examination` | sends the queries of one check, and reads the replies |
//! | `examine`, `libvirt` | decide which queries an agent needs |
//! | `machine` | the answer of a device, and what contradicts it |
//! | `diagnose` | translates error messages into a cause and a remedy |
//! | `claims` | the machines that are in use, which a remedy must not propose |
//! | `ssh_options` | reads the variables in the `ssh_options` of `fence_virsh` |
//! | `run` | runs the commands, with one login at a time for each endpoint |
//! | `cluster`, `configured`, `levels` | select the checks that a running cluster needs, and combine their results for each node |
//! | `verdicts` | combines these results with the verdicts from the configuration |
//! | `report` | the result, as data and as text |

mod check;
mod claims;
#[cfg(feature = "cli")]
pub(crate) mod cluster;
mod command;
#[cfg(feature = "cli")]
mod configured;
mod diagnose;
mod examination;
mod examine;
#[cfg(feature = "cli")]
mod levels;
mod libvirt;
mod machine;
mod obstacle;
#[cfg_attr(
    not(feature = "cli"),
    allow(dead_code, reason = "only the command runs a probe")
)]
pub(crate) mod report;
#[cfg(feature = "cli")]
mod run;
pub mod ssh_options;
#[cfg(feature = "cli")]
pub(crate) mod verdicts;

pub use check::Check;
pub use claims::Claims;
pub use command::{Command, Query, Reply, replaces_action};
pub use diagnose::packages_with_agent;
pub use examination::Ask;
pub use examine::examine;
pub use machine::{Machine, Power};
pub use obstacle::{Obstacle, ObstacleKind};
#[cfg(feature = "cli")]
pub use run::run;
#[cfg(feature = "cli")]
pub(crate) use run::run_within;
