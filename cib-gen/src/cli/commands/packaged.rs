//! Generates shell completions and the manual page.

use cib_lint::system::manual;
use clap::CommandFactory as _;
use clap_complete::Shell;

use crate::cli::arguments::Arguments;
use crate::cli::message::Failure;

/// Returns the completion script for a shell.
pub(in crate::cli) fn completions(shell: Shell) -> String {
    manual::completions(shell, Arguments::command())
}

/// Renders the manual page.
pub(in crate::cli) fn manual() -> Result<Vec<u8>, Failure> {
    let see_also = "cib-lint(1), cibadmin(8), virsh(1)";
    manual::page(&Arguments::command(), see_also).map_err(Failure::Write)
}
