//! The help for `-h`: examples first, and only the common options, so that it fits one screen.

use std::ffi::OsString;

use clap::{Arg, Command, Parser};

const MAX_EXAMPLES: usize = 5;
const TEMPLATE: &str = "{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}";

/// Parses a command line. `-h` shows the options whose long names are in `common`.
pub fn parse<P: Parser>(arguments: &[OsString], common: &[&str]) -> Result<P, clap::Error> {
    if arguments.iter().any(|word| word == "-h") {
        shorten(P::command(), common).try_get_matches_from(arguments)?;
    }
    P::try_parse_from(arguments)
}

fn shorten(mut command: Command, common: &[&str]) -> Command {
    let after = command
        .get_after_help()
        .map(ToString::to_string)
        .unwrap_or_default();
    if let Some((_, rest)) = after.split_once("Examples:\n") {
        let examples: Vec<_> = rest
            .lines()
            .take_while(|line| line.starts_with(' '))
            .take(MAX_EXAMPLES)
            .collect();
        command = command
            .before_help(format!("Examples:\n{}", examples.join("\n")))
            .help_template(TEMPLATE);
    }
    command
        .after_help("--help shows all options, and the exit status.")
        .mut_args(|arg| shorten_option(arg, common))
        .mut_subcommands(|inner| shorten(inner, common))
}

fn shorten_option(arg: Arg, common: &[&str]) -> Arg {
    let help = arg.get_help().map(ToString::to_string).unwrap_or_default();
    let first_clause = [";", " [", ", such as", ". "]
        .iter()
        .fold(&*help, |text, end| text.split(end).next().unwrap_or(text));
    let is_rare = arg.get_long().is_some_and(|name| !common.contains(&name));
    arg.help(first_clause.to_owned())
        .help_heading(None)
        .hide(is_rare)
}
