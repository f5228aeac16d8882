//! The `cib-gen` command line: arguments, file I/O and terminal output.

mod arguments;
mod cluster;
mod commands;
mod discover;
mod done;
mod first_word;
mod guests;
mod input;
mod message;
mod output;
mod output_file;
mod overwrite;
mod replaced_cib;
mod scope_export;
mod source;
mod summary;
mod table;

use std::io::{self, IsTerminal as _, Write as _};
use std::process::ExitCode;

use arguments::{Arguments, Command};
use cib_lint::system::EXIT_ERROR;
use clap::ColorChoice;
use done::CommandOutput;
use message::{Failure, Messages, use_color};

/// Runs `cib-gen` with the process's arguments. The exit status is 0 for success, 1 if a probe or `--check` fails, and 2 for
/// an error.
pub fn main() -> ExitCode {
    let arguments = match arguments::parse() {
        Ok(arguments) => arguments,
        // `--help` and `--version`
        Err(answer) if !answer.use_stderr() => answer.exit(),
        Err(error) => {
            let mut messages =
                Messages::new(use_color(ColorChoice::Auto, io::stderr().is_terminal()));
            messages.usage_error(&error);
            replaced_cib::stop_crm(&mut messages);
            return ExitCode::from(EXIT_ERROR);
        }
    };
    if arguments.debug {
        cib_lint::system::debug_log::start("cib-gen");
    }

    let mut messages = Messages::new(use_color(arguments.color, io::stderr().is_terminal()));
    let status = match run(&arguments, &mut messages) {
        Ok(done) => print_output(&done, &mut messages),
        Err(failure) => {
            messages.error(&failure);
            replaced_cib::stop_crm(&mut messages);
            ExitCode::from(EXIT_ERROR)
        }
    };
    messages.flush();
    status
}

fn run(arguments: &Arguments, messages: &mut Messages) -> Result<CommandOutput, Failure> {
    match &arguments.command {
        None => commands::generate::run(&arguments.generate, arguments.color, messages),
        Some(Command::Spec(wanted)) => {
            commands::spec::run(wanted, messages).map(CommandOutput::from)
        }
        Some(Command::Checklist(wanted)) => {
            commands::checklist::run(wanted, messages).map(CommandOutput::from)
        }
        Some(Command::Probe(wanted)) => commands::probe::run(wanted, messages),
        Some(Command::Completions { shell }) => Ok(commands::packaged::completions(*shell).into()),
        Some(Command::Man) => commands::packaged::manual().map(CommandOutput::from),
    }
}

fn print_output(done: &CommandOutput, messages: &mut Messages) -> ExitCode {
    let mut stdout = io::stdout().lock();
    let written = stdout.write_all(&done.bytes).and_then(|()| stdout.flush());
    match written {
        Ok(()) => ExitCode::from(done.status),
        // The reader closed the pipe, as `head` does. That is not an error.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::from(done.status),
        Err(error) => {
            messages.error(&Failure::Write(error));
            ExitCode::from(EXIT_ERROR)
        }
    }
}
