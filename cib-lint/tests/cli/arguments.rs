//! The command line: subcommands, shared options, help and signals.

mod bug_reports;
mod completions;
mod first_word;
mod shared_options;
mod signals;
mod suggestions;
