//! The arguments of `cib-lint diff`.

use std::path::PathBuf;

use cib_model::Version;
use clap::ValueEnum;

use super::ArchiveArgs;

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct DiffArgs {
    /// The old and the new configuration: each a file, folder or archive, `-` for standard input, or REVISION:PATH in git
    #[arg(value_name = "PATH", required = true, num_args = 1..=2)]
    pub(in crate::cli) paths: Vec<PathBuf>,

    /// Use the running cluster as the old configuration
    #[arg(long)]
    pub(in crate::cli) live: bool,

    /// Format of the output
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: DiffFormat,

    /// Results that cause exit status 1, separated by commas
    #[arg(
        long,
        value_name = "RESULTS",
        value_delimiter = ',',
        default_value = "disruption,regression,unknown"
    )]
    pub(in crate::cli) fail_on: Vec<DiffResult>,

    /// Predict what this Pacemaker release does [default: the one that wrote the old configuration]
    #[arg(long, value_name = "VERSION")]
    pub(in crate::cli) pacemaker: Option<Version>,

    /// Read settings from this file [default: the nearest cib-lint.toml of the new configuration]
    #[arg(long, value_name = "FILE")]
    pub(in crate::cli) config: Option<PathBuf>,

    /// Do not read a cib-lint.toml
    #[arg(long, conflicts_with = "config")]
    pub(in crate::cli) no_config: bool,

    #[command(flatten)]
    pub(in crate::cli) archive: ArchiveArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum DiffFormat {
    /// For a terminal
    Text,
    /// For a pull request
    Markdown,
    /// For programs
    Json,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum DiffResult {
    /// Any change
    Change,
    /// A running resource stops, restarts, moves or is demoted, or the change has a trap
    Disruption,
    /// A node loses fencing, a failure has a worse outcome, or there is a new error or warning
    Regression,
    /// The actions cannot be predicted
    Unknown,
    /// None
    Never,
}
