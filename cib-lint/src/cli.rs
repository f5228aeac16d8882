//! The `cib-lint` command: arguments, files, colours and exit codes. The checks themselves do not depend on this module.
//!
//! ```no_run
//! fn main() -> std::process::ExitCode {
//!     cib_lint::cli::run(std::env::args_os())
//! }
//! ```

mod agents;
mod args;
mod baseline;
mod commands;
mod input;
mod output;
mod parallel;
mod select;
mod settings;

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::SystemTime;

use args::{Args, Command, LintArgs};
use cib_model::value::DateTime;
use clap::error::ErrorKind;
use clap::{CommandFactory as _, Parser as _};

use crate::report::hints;

/// Nothing at or above `--fail-on`.
const CLEAN: u8 = 0;
/// Findings.
const FINDINGS: u8 = 1;
/// Wrong usage, or something that could not be read or written.
const TROUBLE: u8 = 2;

/// Does what the arguments say, and tells how it went: 0 clean, 1 findings, 2 trouble.
///
/// The first argument is the name of the program.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let code = match Args::try_parse_from(arguments) {
        Ok(args) => command(args),
        Err(error) => usage(&error),
    };
    code.into()
}

fn command(args: Args) -> u8 {
    match args.command {
        Some(Command::Fencing(show)) => commands::fencing::show(&show, args.color),
        Some(Command::Needs(show)) => commands::needs::show(&show, args.color),
        Some(Command::Drill(show)) => commands::drill::show(&show, args.color),
        Some(Command::Explain { rule }) => commands::catalogue::explain(&rule, args.color),
        Some(Command::Rules { format }) => commands::catalogue::rules(format, args.color),
        Some(Command::Init(init)) => commands::init::init(&init),
        Some(Command::Completions { shell }) => commands::packaged::completions(shell),
        Some(Command::Man) => commands::packaged::manual(),
        None => lint(&args.lint, args.color),
    }
}

/// Help and the version are asked for; everything else is wrong usage.
fn usage(error: &clap::Error) -> u8 {
    // Nobody is left to tell if this fails.
    let _ = error.print();
    if error.use_stderr() { TROUBLE } else { CLEAN }
}

fn lint(args: &LintArgs, color: args::Color) -> u8 {
    if args.paths.is_empty() && !args.live {
        return usage(&nothing_to_lint());
    }
    if let Err(error) = is_possible(args) {
        return usage(&error);
    }
    commands::check::check(args, color).unwrap_or_else(|error| {
        output::complain(&error);
        TROUBLE
    })
}

/// What the clock of this machine says.
fn clock() -> DateTime {
    let epoch = SystemTime::UNIX_EPOCH;
    let seconds = match SystemTime::now().duration_since(epoch) {
        Ok(since) => i64::try_from(since.as_secs()),
        Err(before) => i64::try_from(before.duration().as_secs()).map(|seconds| -seconds),
    };
    DateTime::from_epoch_seconds(seconds.unwrap_or_default())
}

fn nothing_to_lint() -> clap::Error {
    let message = "nothing to check: name a file, `-` for standard input, or --live";
    Args::command().error(ErrorKind::MissingRequiredArgument, message)
}

fn is_possible(args: &LintArgs) -> Result<(), clap::Error> {
    let (kind, message) = if args.fixes.fix && args.live {
        let message = format!(
            "--{} cannot change a running cluster; --live --{} shows what it would fix",
            hints::FIX,
            hints::DIFF
        );
        (ErrorKind::ArgumentConflict, message)
    } else if let Some(message) = settings::scope::conflicting_profiles(&args.profile) {
        (ErrorKind::ArgumentConflict, message)
    } else {
        return Ok(());
    };
    Err(Args::command().error(kind, message))
}
