//! The subcommands and their arguments.

use std::path::PathBuf;

use cib_rules::{Area, Category};
use clap::Subcommand;
use clap_complete::Shell;

use super::report::ReportArgs;
use super::values::{FailOn, FencingFormat, ShowFormat, TableFormat, Tool, area, category};
use super::{ArchiveArgs, SettingsArgs};

#[derive(Debug, Subcommand)]
pub(in crate::cli) enum Command {
    /// Show the nodes and resources, and what depends on what
    #[command(
        override_usage = "cib-lint show [OPTIONS] [RESOURCE] PATH...\n       cib-lint show [OPTIONS] [RESOURCE] --live",
        after_help = "\
Exit status:
  0  the cluster was shown
  2  usage error, or a file cannot be read

Examples:
  cib-lint show cib.xml                 the whole cluster
  cib-lint show vip cib.xml             what vip needs, and what stops with it
  cib-lint show --format svg cib.xml    as a picture"
    )]
    Show(ShowArgs),
    /// Show what is down, why, and what to do
    #[command(
        override_usage = "cib-lint status [OPTIONS] [RESOURCE|NODE] PATH...\n       cib-lint status [OPTIONS] [RESOURCE|NODE] --live",
        after_help = "\
Exit status:
  0  nothing has failed; services can be stopped on purpose, with those that depend on them
  1  something is down or has failed, or a node must be fenced
  2  usage error, or a file cannot be read or has no status section

Examples:
  cib-lint status --live                      the running cluster
  cib-lint status vip --live                  one resource, or one node
  cib-lint status clusters/                   each cluster in a folder
  cib-lint status --history report.tar.bz2    what happened, in order"
    )]
    Status(super::status::StatusArgs),
    /// Show how each node is fenced, and what can prevent it
    ///
    /// With the corosync.conf of the cluster, it also shows which partition keeps quorum in a split.
    #[command(
        override_usage = "cib-lint fencing [OPTIONS] PATH...\n       cib-lint fencing [OPTIONS] --live",
        after_help = "\
Exit status:
  0  the check of fencing does not fail, as far as is known
  1  a node cannot be fenced, a finding about fencing endangers data,
     or a device fails the probe
  2  usage error, or a file cannot be read

Examples:
  cib-lint fencing cib.xml corosync.conf
  cib-lint fencing clusters/
  cib-lint fencing --live -o svg:fencing.svg
  cib-lint fencing --live --probe"
    )]
    Fencing(FencingArgs),
    /// Show dependencies between resources, and whether constraints enforce them
    #[command(
        override_usage = "cib-lint needs [OPTIONS] PATH\n       cib-lint needs [OPTIONS] --live",
        after_help = "\
Exit status:
  0  constraints or groups enforce all known dependencies
  1  a resource can run or start without a resource that it needs
  2  usage error, or a file cannot be read

Examples:
  cib-lint needs cib.xml"
    )]
    Needs(NeedsArgs),
    /// Show what the cluster does when a node or a service fails
    #[command(
        override_usage = "cib-lint drill [OPTIONS] PATH\n       cib-lint drill [OPTIONS] --live",
        after_help = "\
Exit status:
  0  every service can run after a cold start, as far as is known
  1  a service cannot run after a cold start, or in the case that --event or
     --why shows; the node of --event cannot be fenced; or --fail-on matches
  2  usage error, a file cannot be read, or --fail-on meets an unknown result

Examples:
  cib-lint drill cib.xml                         every event
  cib-lint drill clusters/                       each cluster in a folder
  cib-lint drill --event 'web1 fails' cib.xml    one event, with its scores
  cib-lint drill --event 'shop fails on web1' cib.xml
  cib-lint drill --why shop cib.xml              why shop runs where it does"
    )]
    Drill(DrillArgs),
    /// Compare two configurations, and show what the change does to the running cluster
    ///
    /// If NEW is a script of crm or pcs commands, it is applied to OLD. Both use the settings of NEW, and the Pacemaker
    /// release of OLD.
    #[command(
        override_usage = "cib-lint diff [OPTIONS] OLD NEW\n       cib-lint diff [OPTIONS] --live NEW",
        after_help = "\
Exit status:
  0  nothing that runs is disturbed, and nothing gets worse
  1  something is disturbed, gets worse, or cannot be predicted (see --fail-on)
  2  usage error, a file cannot be read, a command is refused, or --strict fails

Examples:
  cib-lint diff cib.xml new.xml
  cib-lint diff --live change.sh
  cib-lint diff --live --fail-on change desired.crm
  cib-lint diff --live --format pcs -o plan.sh desired.crm
  cib-lint diff --format markdown origin/main:cib.xml cib.xml"
    )]
    Diff(super::diff::DiffArgs),
    /// Print the effective configuration as JSON, for other tools
    ///
    /// Templates, defaults and inheritance are resolved, each value has its source, and secrets are masked.
    #[command(
        override_usage = "cib-lint export [OPTIONS] PATH\n       cib-lint export [OPTIONS] --live",
        after_help = "\
Exit status:
  0  the configuration was exported
  2  usage error, or a file cannot be read

Examples:
  cib-lint export cib.xml | jq '.resources[].id'"
    )]
    Export(ExportArgs),
    /// Explain a rule, category or area
    #[command(after_help = "\
Examples:
  cib-lint explain fence-race                 the problem, its fix, and examples
  cib-lint explain fence-race --commands crm  with the examples in crm syntax
  cib-lint explain safety                     a category and its rules
  cib-lint explain area:fencing               an area and its rules")]
    Explain(ExplainArgs),
    /// Write a `cib-lint.toml` that accepts the current findings once you add the reasons
    #[command(after_help = "Examples:\n  cib-lint init cib.xml")]
    Init(InitArgs),
    /// List or search the rules
    #[command(after_help = "\
Examples:
  cib-lint rules sbd                                rules that mention SBD
  cib-lint rules --area fencing --severity error    errors in fence devices
  cib-lint rules --category upgrade --fixable       upgrade problems with a fix")]
    Rules(RulesArgs),
    /// Print a shell completion script
    Completions {
        /// The shell
        shell: Shell,
    },
    /// Print the checksum with which a plan recognizes a configuration
    #[command(hide = true)]
    Checksum(super::diff::ChecksumArgs),
    /// Print the manual page, for packages
    #[command(hide = true)]
    Man,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct ExplainArgs {
    /// A rule id as shown in a report, a category, or an area
    #[arg(value_name = "NAME")]
    pub(in crate::cli) rule: String,
    /// Show the examples in the syntax of this tool, where possible
    #[arg(long = "commands", value_name = "TOOL", default_value = "xml")]
    pub(in crate::cli) syntax: Tool,
    /// Read custom checks from this settings file [default: the nearest `cib-lint.toml` in or above this folder]
    #[arg(long, value_name = "FILE")]
    pub(in crate::cli) config: Option<PathBuf>,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct RulesArgs {
    /// List only rules whose id or summary contains all of these words, ignoring case
    #[arg(value_name = "WORD")]
    pub(in crate::cli) words: Vec<String>,
    /// List only rules of these categories
    #[arg(long, value_delimiter = ',', value_parser = category())]
    pub(in crate::cli) category: Vec<Category>,
    /// List only rules of these areas
    #[arg(long, value_delimiter = ',', value_parser = area())]
    pub(in crate::cli) area: Vec<Area>,
    /// List only rules with these default severities
    #[arg(long, value_delimiter = ',')]
    pub(in crate::cli) severity: Vec<FailOn>,
    /// List only rules that have a fix for --fix, safe or unsafe
    #[arg(long)]
    pub(in crate::cli) fixable: bool,
    /// Read custom checks from this settings file [default: the nearest `cib-lint.toml` in or above this folder]
    #[arg(long, value_name = "FILE")]
    pub(in crate::cli) config: Option<PathBuf>,
    /// Output format
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: TableFormat,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct InitArgs {
    /// Files of one cluster, folders, or support archives
    #[arg(value_name = "PATH", required_unless_present = "live")]
    pub(in crate::cli) paths: Vec<PathBuf>,
    /// Accept the findings of the running cluster, in the current folder
    #[arg(long)]
    pub(in crate::cli) live: bool,
    #[command(flatten)]
    pub(in crate::cli) archive: ArchiveArgs,
}

/// Which cluster a command is about.
#[derive(Debug, Clone, clap::Args)]
pub(in crate::cli) struct ClusterArgs {
    /// The CIB, a folder that contains it, or a support archive; `-` reads standard input
    #[arg(value_name = "PATH", required_unless_present = "live")]
    pub(in crate::cli) paths: Vec<PathBuf>,
    /// Query the running cluster
    #[arg(long)]
    pub(in crate::cli) live: bool,
    #[command(flatten)]
    pub(in crate::cli) settings: SettingsArgs,
}

impl ClusterArgs {
    pub(in crate::cli) fn inputs(&self) -> (&[PathBuf], &SettingsArgs) {
        (&self.paths, &self.settings)
    }
}

const CLUSTERS: &str = "The CIB, a folder with one or more clusters or playbooks, or a support archive; `-` reads standard input";

#[derive(Debug, clap::Args)]
#[command(mut_arg("paths", |paths| paths.help(CLUSTERS)))]
pub(in crate::cli) struct FencingArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Ask each fence device for the state of its nodes, from this node. Nothing is powered off
    #[arg(long, requires = "live", conflicts_with = "paths")]
    pub(in crate::cli) probe: bool,
    /// Stop asking devices after this time; the rest is not checked [default: 120]
    #[arg(long, value_name = "SECONDS", requires = "probe", value_parser = clap::value_parser!(u64).range(1..))]
    pub(in crate::cli) probe_timeout: Option<u64>,
    /// Output format
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: FencingFormat,
    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<FencingFormat>,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct NeedsArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Output format
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: TableFormat,
    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<TableFormat>,
}

#[derive(Debug, clap::Args)]
#[command(mut_arg("paths", |paths| paths.help(CLUSTERS)))]
pub(in crate::cli) struct DrillArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Show only this event, such as `web1 fails` or `shop fails on web1`, with the placement scores
    #[arg(long)]
    pub(in crate::cli) event: Option<String>,
    /// Explain the placement of a resource: after --event if given, otherwise now, or after a cold start if the CIB has no status
    #[arg(long, value_name = "RESOURCE")]
    pub(in crate::cli) why: Option<String>,
    /// Exit with status 1 if any event has this result or a worse one, unless cib-lint.toml accepts it
    #[arg(long, value_name = "RESULT")]
    pub(in crate::cli) fail_on: Option<crate::drill::failures::Limit>,
    /// Output format
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: TableFormat,
    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<TableFormat>,
}

#[derive(Debug, clap::Args)]
pub(in crate::cli) struct ShowArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    /// Output format
    #[arg(long, default_value = "text")]
    pub(in crate::cli) format: ShowFormat,
    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<ShowFormat>,
}

#[derive(Debug, clap::Args)]
#[command(mut_arg("exit_zero", |flag| flag.hide(true)))]
pub(in crate::cli) struct ExportArgs {
    #[command(flatten)]
    pub(in crate::cli) cluster: ClusterArgs,
    #[command(flatten)]
    pub(in crate::cli) report: ReportArgs<ExportFormat>,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub(in crate::cli) enum ExportFormat {
    Json,
}
