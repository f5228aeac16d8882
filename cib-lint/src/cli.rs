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
mod first_word;
mod input;
mod output;
mod parallel;
mod select;
mod settings;
mod sides;
mod stream;

use std::ffi::OsString;
use std::process::ExitCode;

use args::{Args, Command, LintArgs};
use clap::error::ErrorKind;
use clap::{Args as _, CommandFactory as _, FromArgMatches as _};
// For cib-gen.
pub use input::live_corosync::{LiveCorosync, local_corosync_conf};

use crate::compare::CompareError;
use crate::linter::project::LoadError;
use crate::report::hints;
use crate::status::Verdict;
use crate::system::{EXIT_ERROR, debug_log};

/// Exit status: no finding at or above `--fail-on`.
const EXIT_CLEAN: u8 = 0;
/// Exit status: at least one finding at or above `--fail-on`.
const EXIT_FINDINGS: u8 = 1;

const PROBE_NEEDS_NODE: &str = "--probe asks the fence devices of a running cluster: run it on a node, with --live and no file";

/// The exit status of a command, or the error that ends it with [`EXIT_ERROR`].
type CommandResult<T = u8> = Result<T, Box<dyn std::error::Error>>;

/// Runs the command line and returns the exit status: 0 if clean, 1 for findings, 2 for errors.
///
/// The first argument is the name of the program.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let mut arguments: Vec<_> = arguments.into_iter().collect();
    let unknown = first_word::unknown(&arguments);
    if unknown.as_deref() == Some(first_word::CHECK) {
        first_word::strip_check(&mut arguments);
    } else if let Some(word) = unknown {
        let advice = first_word::suggestion(&word);
        let message = format!("`{word}` is not a command or a file");
        if let Some(advice) = advice {
            output::print_message(&format_args!("{message}; {advice}"));
            return EXIT_ERROR.into();
        }

        // It can be a missing file, so the other files are still checked.
        output::print_message(&format_args!(
            "{message}; `cib-lint --help` lists the commands"
        ));
    }
    let has = |word: &str| arguments.iter().any(|argument| argument == word);
    let mut pairs = arguments.windows(2);
    let is_plugin = has("--format=nagios") || pairs.any(|pair| pair == ["--format", "nagios"]);
    let code = match parse(&arguments) {
        Ok(args) => dispatch(args),
        Err(error) => {
            let code = print_usage_error(&error);
            if code == EXIT_ERROR && has("--probe") && !has("--live") {
                output::print_message(&PROBE_NEEDS_NODE);
            }
            // To Nagios, the usual exit status means an outage.
            if code == EXIT_ERROR && is_plugin {
                Verdict::Unknown as u8
            } else {
                code
            }
        }
    };
    code.into()
}

/// Parses the command line. Defining the subcommands takes a tenth of a small lint, so the lint's own options are tried first.
fn parse(arguments: &[OsString]) -> Result<Args, clap::Error> {
    let mut words = arguments.iter().filter_map(|word| word.to_str());
    if !words.any(first_word::is_command)
        && let Ok(matches) =
            LintArgs::augment_args(clap::Command::new("cib-lint")).try_get_matches_from(arguments)
    {
        return Ok(Args {
            command: None,
            color: args::Color::Auto,
            debug: false,
            lint: LintArgs::from_arg_matches(&matches)?,
        });
    }
    crate::system::manual::short_help::parse(arguments, &args::COMMON)
}

fn dispatch(args: Args) -> u8 {
    if args.debug {
        debug_log::start("cib-lint");
    }

    let color = args.color;
    let result = match args.command {
        Some(Command::Fencing(options)) => commands::fencing::run(&options, color),
        Some(Command::Diff(options)) => commands::diff::run(&options, color),
        Some(Command::Status(options)) => commands::status::run(options, color),
        Some(Command::Show(options)) => commands::show::run(options, color),
        Some(Command::Needs(options)) => commands::needs::run(&options, color),
        Some(Command::Drill(options)) => commands::drill::run(&options, color),
        Some(Command::Export(options)) => commands::export::run(&options),
        Some(Command::Explain(options)) => commands::catalogue::explain(&options, color),
        Some(Command::Rules(options)) => commands::catalogue::rules(&options, color),
        Some(Command::Init(init)) => commands::init::init(&init),
        Some(Command::Completions { shell }) => commands::packaged::completions(shell),
        Some(Command::Checksum(options)) => commands::checksum::run(&options),
        Some(Command::Man) => commands::packaged::manual(),
        None => lint(&args.lint, color),
    };
    result.unwrap_or_else(|error| {
        // These errors are lists, with one problem on each line.
        if error.is::<LoadError>() || error.is::<CompareError>() {
            output::print_messages(&error.to_string().lines().collect::<Vec<_>>());
        } else {
            output::print_message(&error);
        }
        EXIT_ERROR
    })
}

/// Prints a clap error and returns the exit status. `--help` and `--version` also arrive here, and succeed.
fn print_usage_error(error: &clap::Error) -> u8 {
    // If printing fails, there is no way to report it.
    let _ = error.print();
    if error.use_stderr() {
        EXIT_ERROR
    } else {
        EXIT_CLEAN
    }
}

fn lint(args: &LintArgs, color: args::Color) -> CommandResult {
    match validate_args(args) {
        Ok(()) => commands::check::check(args, color),
        Err(error) => Ok(print_usage_error(&error)),
    }
}

fn validate_args(args: &LintArgs) -> Result<(), clap::Error> {
    let (kind, message) = if args.paths.is_empty() && !args.live {
        let message = "nothing to check: name a file, `-` for standard input, or --live";
        (ErrorKind::MissingRequiredArgument, message.to_owned())
    } else if let Some(command) = first_word::misplaced(&args.paths) {
        (
            ErrorKind::InvalidSubcommand,
            format!(
                "`{command}` is a command, and must come first: cib-lint {command} [OPTIONS] PATH"
            ),
        )
    } else if args.fixes.fix && !args.fixes.diff && args.live {
        let message = format!(
            "--{} cannot change a running cluster; --live --{} shows what it would fix",
            hints::FIX,
            hints::DIFF
        );
        (ErrorKind::ArgumentConflict, message)
    } else if let Some(message) = crate::settings::values::conflicting_profiles(&args.profile) {
        (ErrorKind::ArgumentConflict, message)
    } else {
        return Ok(());
    };
    Err(Args::command().error(kind, message))
}
