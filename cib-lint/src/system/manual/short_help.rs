//! The help for `-h`: examples first, and only the common options, so that it fits one screen. `--help` leaves out only the rare
//! ones, and `help` shows all.

use std::ffi::OsString;

use clap::error::ErrorKind;
use clap::{Arg, Command, Parser};

use super::tips;

const MAX_EXAMPLES: usize = 4;
const TEMPLATE: &str = "{about}\n\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}";

/// The options that only `help` and the man page show.
const RARE: [&str; 7] = [
    "agents",
    "color",
    "corosync-version",
    "installed-agents",
    "now",
    "schema",
    "unpack-limit",
];

/// Parses a command line. `-h` shows the options whose long names are in `common`.
pub fn parse<P: Parser>(arguments: &[OsString], common: &[&str]) -> Result<P, clap::Error> {
    if arguments.iter().any(|word| word == "-h") {
        shorten(P::command(), common).try_get_matches_from(arguments)?;
    }
    if arguments.iter().any(|word| word == "--help") {
        hide_rare_options(P::command(), &format!("{} help", P::command().get_name()))
            .try_get_matches_from(arguments)?;
    }
    P::try_parse_from(arguments).map_err(|error| {
        // `--version` is no mistake, and each explanation would define all commands again.
        if error.kind() == ErrorKind::DisplayVersion {
            return error;
        }
        misplaced_command(P::command(), arguments, &error)
            .unwrap_or_else(|| tips::improve(&P::command(), arguments, error))
    })
}

/// Explains an unknown option or value by a subcommand that is not the first argument.
fn misplaced_command(
    mut command: Command,
    arguments: &[OsString],
    error: &clap::Error,
) -> Option<clap::Error> {
    let at = arguments
        .iter()
        .skip(1)
        .position(|word| command.find_subcommand(word).is_some())?;
    let mut reordered = arguments.to_vec();
    reordered[1..=at + 1].rotate_right(1);
    let is_cause =
        at > 0 && error.use_stderr() && command.try_get_matches_from_mut(&reordered).is_ok();
    is_cause.then(|| {
        command.error(
            ErrorKind::InvalidSubcommand,
            format!(
                "`{}` is a command, and must come first",
                reordered[1].display()
            ),
        )
    })
}

/// `full_help` is the command that shows all options.
fn hide_rare_options(command: Command, full_help: &str) -> Command {
    let after = command
        .get_after_help()
        .map_or_else(String::new, |text| format!("{text}\n\n"));
    command
        .after_help(format!("{after}`{full_help}` also shows the rare options."))
        .mut_args(|arg| match arg.get_long() {
            Some(name) if RARE.contains(&name) => arg.hide(true),
            _ => arg,
        })
        .mut_subcommands(|inner| {
            let full_help = format!("{full_help} {}", inner.get_name());
            hide_rare_options(inner, &full_help)
        })
}

fn shorten(mut command: Command, common: &[&str]) -> Command {
    let after = command.get_after_help().map_or_default(ToString::to_string);
    if let Some((start, rest)) = after.split_once("Examples:\n") {
        let examples: Vec<_> = rest
            .lines()
            .take_while(|line| line.starts_with(' '))
            .take(MAX_EXAMPLES)
            .collect();
        // A file that the examples need stands before them.
        let file = if start.starts_with("A specification") {
            start
        } else {
            ""
        };
        command = command
            .before_help(format!("{file}Examples:\n{}", examples.join("\n")))
            .help_template(TEMPLATE);
    }
    command
        .after_help("--help shows more options, and the exit status.")
        .mut_args(|arg| shorten_option(arg, common))
        .mut_subcommands(|inner| shorten(inner, common))
}

fn shorten_option(arg: Arg, common: &[&str]) -> Arg {
    let help = arg.get_help().map_or_default(ToString::to_string);
    let first_clause = [";", " [", ", such as", ". "]
        .iter()
        .fold(&*help, |text, end| text.split(end).next().unwrap_or(text));
    let is_rare = arg.get_long().is_some_and(|name| !common.contains(&name));
    arg.help(first_clause.to_owned())
        .help_heading(None)
        .hide(is_rare)
}
