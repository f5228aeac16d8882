//! The `cib-lint` binary.

use std::process::ExitCode;

fn main() -> ExitCode {
    cib_lint::system::crash::prepare("cib-lint");
    cib_lint::system::signals::prepare();
    cib_lint::cli::run(std::env::args_os())
}
