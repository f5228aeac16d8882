//! What packages have beside the program: completions for shells, and the manual page.

use std::io;

use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Command, CommandFactory as _};
use clap_complete::Shell;

use crate::cli::args::Args;
use crate::cli::output::{self, OutputError, Stream};
use crate::cli::{CLEAN, TROUBLE};
use crate::system::manual;

/// Prints what a shell needs to complete the arguments.
pub(in crate::cli) fn completions(shell: Shell) -> u8 {
    print(Ok(
        manual::completions(shell, with_rules(Args::command())).into()
    ))
}

/// Prints the manual page.
pub(in crate::cli) fn manual() -> u8 {
    let see_also = "cib-gen(1), crm_verify(8), cibadmin(8)";
    print(manual::page(&Args::command(), see_also))
}

/// Shells complete the ids of rules. The program itself takes them as text, so that it can tell which one was meant.
fn with_rules(command: Command) -> Command {
    let ids = cib_rules::ALL
        .iter()
        .map(|rule| PossibleValue::new(rule.id).help(rule.summary));
    let ids = PossibleValuesParser::new(ids);
    command.mut_subcommand("explain", |explain| {
        explain.mut_arg("rule", |rule| rule.value_parser(ids))
    })
}

fn print(text: io::Result<Vec<u8>>) -> u8 {
    let text = text.map_err(OutputError::Stream);
    let printed = text.and_then(|text| output::print(Stream::Stdout, |out| out.write_all(&text)));
    match printed {
        Ok(()) => CLEAN,
        Err(error) => {
            output::complain(&error);
            TROUBLE
        }
    }
}
