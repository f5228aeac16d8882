//! The subcommands and their arguments.

use std::path::PathBuf;

use cib_model::Version;
use clap::Subcommand;
use clap_complete::Shell;

use super::ArchiveArgs;
use super::values::{DrillFormat, FencingFormat, ListFormat, NeedsFormat};

#[derive(Debug, Subcommand)]
pub(in crate::cli) enum Command {
    /// Show how each node is fenced, and what can prevent it
    ///
    /// If you also name the corosync.conf of the cluster, it tells which partition keeps quorum when the cluster splits.
    #[command(
        override_usage = "cib-lint fencing [OPTIONS] PATH...\n       cib-lint fencing [OPTIONS] --live",
        after_help = "\
Exit status:
  0  no node is known to be without fencing
  1  a node cannot be fenced
  2  wrong usage, or a file that cannot be read"
    )]
    Fencing(FencingArgs),
    /// Show what resources need of each other, and whether constraints ensure it
    #[command(
        override_usage = "cib-lint needs [OPTIONS] PATH\n       cib-lint needs [OPTIONS] --live",
        after_help = "\
Exit status:
  0  constraints or groups ensure all known needs
  1  a resource can run or start without what it needs
  2  wrong usage, or a file that cannot be read"
    )]
    Needs(NeedsArgs),
    /// Show what the cluster does when a node or a service fails
    #[command(
        override_usage = "cib-lint drill [OPTIONS] PATH\n       cib-lint drill [OPTIONS] --live",
        after_help = "\
Exit status:
  0  no service is known to run nowhere
  1  a service runs nowhere after a start of the cluster, or in the scenario of --event or --why
  2  wrong usage, or a file that cannot be read

Examples:
  cib-lint drill cib.xml                              every event
  cib-lint drill --event 'web1 fails' cib.xml         one event, with the scores that decide
  cib-lint drill --event 'shop fails on web1' cib.xml
  cib-lint drill --why shop cib.xml                   why the resource runs there, and not elsewhere"
    )]
    Drill(DrillArgs),
    /// Compare two configurations, and show what the change does to the running cluster
    ///
    /// If NEW is a script of crm or pcs commands, it is applied to OLD.
    #[command(
        override_usage = "cib-lint diff [OPTIONS] OLD NEW\n       cib-lint diff [OPTIONS] --live NEW",
        after_help = "\
Exit status:
  0  nothing that runs is disturbed, and nothing gets worse
  1  something is disturbed, gets worse, or cannot be predicted (see --fail-on)
  2  wrong usage, or a file that cannot be read

Examples:
  cib-lint diff cib.xml new.xml
  cib-lint diff --live change.sh
  cib-lint diff --format markdown origin/main:cib.xml cib.xml"
    )]
    Diff(super::diff::DiffArgs),
    /// Explain a rule: what it finds, why that is a problem, and what to do
    Explain {
        /// Id of the rule, as in a report
        rule: String,
    },
    /// Write a `cib-lint.toml` that accepts all current findings; then add the reasons
    Init(InitArgs),
    /// List all rules
    Rules {
        /// Format of the list
        #[arg(long, default_value = "text")]
        format: ListFormat,
    },
    /// Print the completions of a shell for cib-lint
    Completions {
        /// The shell
        shell: Shell,
    },
    /// Print the manual page, for packages
    #[command(hide = true)]
    Man,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct InitArgs {
    /// Files of one cluster, a folder with them, or archives of support tools
    #[arg(value_name = "PATH", required = true)]
    pub(in crate::cli) paths: Vec<PathBuf>,
    #[command(flatten)]
    pub(in crate::cli) archive: ArchiveArgs,
}

/// Which cluster a command is about.
#[derive(Debug, clap::Args)]
pub(in crate::cli) struct ClusterArgs {
    /// The CIB of the cluster, a folder with it, or an archive of a support tool; `-` reads standard input
    #[arg(value_name = "PATH", required_unless_present = "live")]
    pub(in crate::cli) paths: Vec<PathBuf>,
    /// Show the running cluster
    #[arg(long)]
    pub(in crate::cli) live: bool,
    #[command(flatten)]
    pub(in crate::cli) archive: ArchiveArgs,
    /// Show what this Pacemaker release does [default: the one that wrote the configuration]
    #[arg(long, value_name = "VERSION")]
    pub(in crate::cli) pacemaker: Option<Version>,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct FencingArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Format of the output
    #[arg(long, default_value = "table")]
    pub(in crate::cli) format: FencingFormat,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct NeedsArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Format of the output
    #[arg(long, default_value = "table")]
    pub(in crate::cli) format: NeedsFormat,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct DrillArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Show only this event, such as `web1 fails` or `shop fails on web1`, and the scores that decide
    #[arg(long)]
    pub(in crate::cli) event: Option<String>,
    /// Show why a resource runs where it runs: after --event, else now, else after a cold start if the CIB has no status
    #[arg(long, value_name = "RESOURCE")]
    pub(in crate::cli) why: Option<String>,
    /// Format of the output
    #[arg(long, default_value = "table")]
    pub(in crate::cli) format: DrillFormat,
}
