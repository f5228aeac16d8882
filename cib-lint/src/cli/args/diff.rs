//! The arguments of `cib-lint diff`.

use std::path::PathBuf;

use clap::ValueEnum;

use super::SettingsArgs;
use super::report::ReportArgs;
use crate::compare::DiffResult;

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct DiffArgs {
    /// The old and the new configuration: each a file, folder or archive, `-` for standard input, or REVISION:PATH in git. Or a git revision, such as `origin/main...`, and the paths to compare with it
    #[arg(value_name = "PATH", required = true)]
    pub(in crate::cli) paths: Vec<PathBuf>,

    /// Use the running cluster as the old configuration
    #[arg(long)]
    pub(in crate::cli) live: bool,

    /// Format of the output
    #[arg(long, visible_alias = "commands", default_value = "text")]
    pub(in crate::cli) format: DiffFormat,

    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<DiffFormat>,

    /// Results that cause exit status 1, separated by commas [default: `disruption,regression,unknown`; none for a plan]. A patch that fails is not written, except for `change`; only `never` lets a harmful patch through
    #[arg(long, value_name = "RESULTS", value_delimiter = ',')]
    pub(in crate::cli) fail_on: Vec<DiffResult>,

    /// Exit with 2 if a script runs a program that is not followed, unless an allow comment accepts it
    #[arg(long)]
    pub(in crate::cli) strict: bool,

    /// Let a plan delete the resources that NEW lacks
    #[arg(long)]
    pub(in crate::cli) prune: bool,

    #[command(flatten)]
    pub(in crate::cli) settings: SettingsArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum DiffFormat {
    /// For a terminal
    Text,
    /// For a pull request
    Markdown,
    /// For programs
    Json,
    /// A plan: a script of pcs commands that makes the change
    Pcs,
    /// A plan: a script of crm commands
    #[value(alias = "crmsh")]
    Crm,
    /// A plan: XML for `cibadmin --patch`
    Patch,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct ChecksumArgs {
    /// A CIB as XML; `-` reads standard input
    pub(in crate::cli) path: PathBuf,
    /// Leave out these values too, as `diff.ignore` in cib-lint.toml does; can be repeated
    #[arg(long, value_name = "PATTERN")]
    pub(in crate::cli) ignore: Vec<String>,
}
