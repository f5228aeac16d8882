//! One file for each subcommand.

pub(super) mod catalogue;
pub(super) mod check;
pub(super) mod checksum;
pub(super) mod diff;
pub(super) mod drill;
pub(super) mod export;
pub(super) mod fencing;
mod file_tally;
mod fix;
pub(super) mod init;
pub(super) mod needs;
pub(super) mod packaged;
mod report;
pub(super) mod show;
pub(super) mod status;
