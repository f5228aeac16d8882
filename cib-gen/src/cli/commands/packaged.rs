//! What packages have beside the program: completions for shells, and the manual page.

use cib_lint::system::manual;
use clap::CommandFactory as _;
use clap_complete::Shell;

use crate::cli::arguments::Arguments;
use crate::cli::message::Failure;

/// What a shell needs to complete the arguments.
pub(in crate::cli) fn completions(shell: Shell) -> String {
    manual::completions(shell, Arguments::command())
}

/// The manual page.
pub(in crate::cli) fn manual() -> Result<Vec<u8>, Failure> {
    let see_also = "cib-lint(1), cibadmin(8), virsh(1)";
    manual::page(&Arguments::command(), see_also).map_err(Failure::Write)
}
