//! Files that packages ship with the program: shell completions and the manual page.

use std::io;

use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Command, CommandFactory as _};
use clap_complete::Shell;

use crate::cli::args::Args;
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::{CommandResult, EXIT_CLEAN};
use crate::system::manual;

/// Prints the completion script for a shell.
pub(in crate::cli) fn completions(shell: Shell) -> CommandResult {
    print(Ok(manual::completions(
        shell,
        with_rule_completions(Args::command()),
    )
    .into()))
}

/// Prints the manual page.
pub(in crate::cli) fn manual() -> CommandResult {
    let see_also = "cib-gen(1), crm_verify(8), cibadmin(8)";
    print(manual::page(&Args::command(), see_also))
}

/// Adds the rule ids and categories as completions for `explain`. The real parser accepts any text, so that it can suggest a similar
/// id.
fn with_rule_completions(command: Command) -> Command {
    let ids = cib_rules::ALL
        .iter()
        .map(|rule| PossibleValue::new(rule.id).help(rule.summary));
    let categories = cib_rules::Category::ALL
        .iter()
        .map(|it| PossibleValue::new(it.name()).help(it.description()));
    let ids = PossibleValuesParser::new(ids.chain(categories));
    command.mut_subcommand("explain", |explain| {
        explain.mut_arg("rule", |rule| rule.value_parser(ids))
    })
}

fn print(text: io::Result<Vec<u8>>) -> CommandResult {
    let text = text.map_err(OutputError::Stream)?;
    output::print(Stream::Stdout, |out| out.write_all(&text))?;
    Ok(EXIT_CLEAN)
}
