//! End-to-end tests of the cib-lint command.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod arguments;
mod baseline;
mod ci;
mod conditions;
mod core_checks;
mod diff;
mod drill;
mod explain;
mod export;
mod fencing;
mod fix;
mod folders;
mod growth;
mod input;
mod like_library;
mod needs;
mod not_checked;
mod output;
mod probe;
mod settings;
mod shared_disks;
mod shared_machines;
mod show;
mod status;
mod support;

const CLEAN: &str = "<resources/>\n";
const BROKEN: &str = "<resources>\n  <primitive>\n</resources>\n";
