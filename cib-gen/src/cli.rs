//! The command: flags, files, the running cluster, the terminal.

mod arguments;
mod cluster;
mod commands;
mod discover;
mod done;
mod findings;
mod guests;
mod input;
mod message;
mod output;
mod source;
mod summary;
mod table;

use std::io::{self, IsTerminal as _, Write as _};
use std::process::ExitCode;

use arguments::{Arguments, Command};
use clap::Parser as _;
use done::Done;
use message::{Failure, Messages, colored};

/// Nothing was printed.
const REFUSED: u8 = 2;

/// Runs the command with the arguments of this process: 0 where something was printed, 1 where what was
/// printed is that something fails, 2 where nothing was printed.
pub fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let mut messages = Messages::new(colored(arguments.color, io::stderr().is_terminal()));
    match run(&arguments, &mut messages) {
        Ok(done) => print(&done, &mut messages),
        Err(failure) => {
            messages.error(&failure);
            ExitCode::from(REFUSED)
        }
    }
}

fn run(arguments: &Arguments, messages: &mut Messages) -> Result<Done, Failure> {
    match &arguments.command {
        None => {
            commands::generate::run(&arguments.generate, arguments.color, messages).map(Done::from)
        }
        Some(Command::Spec(wanted)) => commands::spec::run(wanted, messages).map(Done::from),
        Some(Command::Checklist(wanted)) => {
            commands::checklist::run(wanted, messages).map(Done::from)
        }
        Some(Command::Probe(wanted)) => commands::probe::run(wanted, messages),
        Some(Command::Completions { shell }) => Ok(commands::packaged::completions(*shell).into()),
        Some(Command::Man) => commands::packaged::manual().map(Done::from),
    }
}

fn print(done: &Done, messages: &mut Messages) -> ExitCode {
    let mut stdout = io::stdout().lock();
    let written = stdout.write_all(&done.bytes).and_then(|()| stdout.flush());
    match written {
        Ok(()) => ExitCode::from(done.status),
        // Whoever reads has seen enough.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::from(done.status),
        Err(error) => {
            messages.error(&Failure::Write(error));
            ExitCode::from(REFUSED)
        }
    }
}
