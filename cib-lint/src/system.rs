//! Access to the operating system, shared by both commands: other programs, signals, and atomic writes.
//!
//! It also has what both commands print: the diff, the manual page, the log of `--debug`, and the message of a panic. This
//! module exists for cib-gen.

pub(crate) mod agent_name;
#[cfg(feature = "cli")]
pub mod atomic_write;
#[cfg(feature = "cli")]
pub mod backups;
#[cfg(feature = "live")]
pub mod cibadmin;
#[cfg(feature = "cli")]
pub(crate) mod cibsecret;
#[cfg(feature = "cli")]
pub(crate) mod corosync;
#[cfg(feature = "cli")]
pub mod crash;
#[cfg(feature = "cli")]
pub(crate) mod crm_resource;
#[cfg(feature = "cli")]
pub mod debug_log;
#[cfg(feature = "cli")]
pub mod diff;
#[cfg(feature = "cli")]
pub(crate) mod fencer;
#[cfg(feature = "cli")]
pub(crate) mod git;
#[cfg(feature = "live")]
pub mod identity;
#[cfg(feature = "live")]
pub mod live_cib;
#[cfg(feature = "cli")]
pub mod manual;
#[cfg(feature = "cli")]
pub mod output_stream;
#[cfg(feature = "cli")]
pub mod pipeline;
#[cfg(feature = "cli")]
pub mod privacy;
#[cfg(feature = "live")]
pub mod process;
#[cfg(feature = "cli")]
pub mod signals;
#[cfg(feature = "cli")]
pub mod terminal;

/// The version of both commands, followed by the commit if the build knows it.
pub const VERSION: &str = env!("CIB_VERSION");

/// The exit status of both commands for wrong usage, an input or output error, or a panic.
pub const EXIT_ERROR: u8 = 2;
