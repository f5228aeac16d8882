//! The command-line arguments.

use std::path::PathBuf;

use cib_model::Version;
use cib_model::facts::Platform;
use cib_model::facts::{Profile, Schema};
use cib_model::value::DateTime;
use cib_rules::{Category, Safety, Severity};
use clap::{Arg, ArgAction, ArgGroup, Parser, value_parser};
pub(super) use commands::{
    ClusterArgs, Command, DrillArgs, ExplainArgs, ExportArgs, ExportFormat, FencingArgs, InitArgs,
    NeedsArgs, RulesArgs, ShowArgs,
};
pub(super) use values::{
    Color, FailOn, FencingFormat, Format, ShowFormat, TableFormat, Target, Tool,
};
use values::{category, now, parse_severity_override, profile, selector, target};

use super::stream::Stream;
use crate::input::UNPACK_LIMIT;
use crate::linter::config::FencerAnswer;
use crate::linter::selector::RuleSelector;
use crate::report::hints;
use crate::settings::SettingsCache;
use crate::settings::values::{platform, schema};

mod commands;
pub(super) mod diff;
pub(super) mod report;
pub(super) mod status;
mod values;

/// The headings of the help, in its order.
const REPORT: &str = "Report";
const RULES: &str = "Rules";
const CLUSTER: &str = "Cluster";
const AGENTS: &str = "Agents";
const FIXES: &str = "Fixes";
const SETTINGS: &str = "Settings";
const ARCHIVES: &str = "Archives";

/// The options that `-h` shows.
pub(super) const COMMON: [&str; 11] = [
    "live", "format", "output", "fail-on", "fix", "history", "since", "event", "why", "prune",
    "area",
];

const AFTER_HELP: &str = "\
Exit status:
  0  no findings at or above the severity of --fail-on
  1  findings
  2  usage error, a file cannot be fully read or written, or --strict fails

Examples:
  cib-lint cib.xml corosync.conf    check the files of a cluster together
  cibadmin --query | cib-lint -     check standard input
  cib-lint --live                   check the running cluster
  cib-lint report.tar.bz2           check the cluster of a support archive
  cib-lint .                        check a repository
  cib-lint ./rules                  check a file named like a command
  cib-lint man | man -l -           read the manual page of all commands";

fn help_flag(action: ArgAction) -> Arg {
    let flag = Arg::new("help").short('h').long("help");
    flag.action(action)
        .help("Print help")
        .long_help("Print help (see a summary with '-h')")
        .help_heading(None)
        .display_order(101)
}

/// Find mistakes in the configuration of a Pacemaker cluster
#[derive(Debug, Parser)]
#[command(
    name = "cib-lint",
    version = crate::system::VERSION,
    args_conflicts_with_subcommands = true,
    override_usage = "cib-lint [check] [OPTIONS] PATH...\n       cib-lint [check] [OPTIONS] --live\n       cib-lint COMMAND",
    after_help = AFTER_HELP,
    // The long help of the main command fills several screens, so only `help` and `man` print it.
    disable_help_flag = true,
    arg = help_flag(ArgAction::HelpShort),
    mut_subcommands = |command| command.arg(help_flag(ArgAction::Help))
)]
pub(super) struct Args {
    #[command(subcommand)]
    pub(super) command: Option<Command>,
    // Must come before the flattened arguments, or it would be listed under their last heading.
    /// When to use colours
    #[arg(
        long,
        value_name = "WHEN",
        default_value = "auto",
        global = true,
        display_order = 100
    )]
    pub(super) color: Color,
    /// Log how the input is read to stderr, for a bug report
    #[arg(long, global = true, display_order = 100)]
    pub(super) debug: bool,
    #[command(flatten)]
    pub(super) lint: LintArgs,
}

#[derive(Debug, Clone, Default, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(super) struct LintArgs {
    /// Files of one cluster, folders, or support archives; `-` reads standard input. Files can be a CIB, crm or pcs output
    /// or scripts, variables of the Ansible role `ha_cluster`, corosync.conf, libvirt files, and node files (SBD, DRBD,
    /// LVM, fstab, systemd)
    ///
    /// The files are checked together. cib-lint reads the output of `cibadmin --query` (also for one section), `crm
    /// configure show`, `pcs config` and `virsh dumpxml`, and libvirtd.conf.
    ///
    /// Each archive, packed or unpacked, is checked as a separate cluster: `crm_report`, `crm report`, `hb_report`,
    /// sosreport or supportconfig. A folder is searched recursively, respecting `.gitignore`.
    #[arg(value_name = "PATH")]
    pub(super) paths: Vec<PathBuf>,
    /// Check the running cluster
    #[arg(long)]
    pub(super) live: bool,
    /// Do not search these files and folders; patterns as in `.gitignore`, separated by commas
    #[arg(long, value_name = "PATTERN", value_delimiter = ',', value_parser = crate::settings::exclusion)]
    pub(super) exclude: Vec<String>,
    /// Format of the report [default: text on a terminal, else concise]
    #[arg(long, help_heading = REPORT)]
    pub(super) format: Option<Format>,
    #[command(flatten)]
    pub(super) report: report::ReportArgs<Format>,
    /// Print the number of findings of each rule instead of the findings
    #[arg(long, conflicts_with_all = ["format", hints::DIFF], help_heading = REPORT)]
    pub(super) statistics: bool,
    /// Print only findings and errors, without the summary and notes
    #[arg(long, short, help_heading = REPORT)]
    pub(super) quiet: bool,
    /// Show every finding in full, including infos, repetitions and consequences
    #[arg(long = hints::VERBOSE, short, help_heading = REPORT)]
    pub(super) verbose: bool,
    /// Report only warnings and errors
    ///
    /// The exit status does not change: infos are still reported with --fail-on info.
    #[arg(long, help_heading = REPORT)]
    pub(super) hide_infos: bool,
    /// Title of the HTML report
    #[arg(long, value_name = "TEXT", help_heading = REPORT)]
    pub(super) title: Option<String>,
    /// Author of the HTML report
    #[arg(long, value_name = "TEXT", help_heading = REPORT)]
    pub(super) author: Option<String>,
    /// Suggest commands for this tool [default: the tool that printed the configuration]
    #[arg(long, value_name = "TOOL", help_heading = REPORT)]
    pub(super) commands: Option<Tool>,
    /// Exit with 1 for findings of this severity or higher [default: warning]
    #[arg(long, value_name = "SEVERITY", help_heading = REPORT)]
    pub(super) fail_on: Option<FailOn>,
    /// Exit with 2 if a core check or a custom check was not checked
    ///
    /// The core checks are fencing, self-fencing, connections and quorum. The last one needs
    /// corosync.conf. A Pacemaker release that is newer than cib-lint fails too, and so does a search that reaches its limit.
    #[arg(long, help_heading = REPORT)]
    pub(super) strict: bool,
    /// Report only what has become worse since this git revision, earlier JSON report or configuration, or REVISION:PATH
    ///
    /// `origin/main...` is the merge base of that branch and HEAD. With `--format markdown`, the report is a summary of the
    /// change, for a pull request.
    #[arg(long, value_name = "REVISION|FILE", help_heading = REPORT)]
    pub(super) baseline: Option<PathBuf>,
    /// Run only these rules, core checks, categories or areas, such as `fence-race,quorum,safety,area:fencing`
    ///
    /// `own` means the custom checks from the settings file, and `own/ID` one of them.
    #[arg(long, value_name = "RULES", value_delimiter = ',', value_parser = selector, help_heading = RULES)]
    pub(super) select: Vec<RuleSelector>,
    /// Do not run these rules, categories or areas
    ///
    /// A rule still runs if --select names its id.
    #[arg(long, value_name = "RULES", value_delimiter = ',', value_parser = selector, help_heading = RULES)]
    pub(super) ignore: Vec<RuleSelector>,
    /// Rules from `--ignore` that stay off even if `select` names them, because `select` came from the settings file.
    #[arg(skip)]
    pub(super) never: Vec<RuleSelector>,
    /// Run only the rules of these categories, such as `schema,safety`
    ///
    /// Findings about the status section (failed resources, lost nodes) are reported only with --live or
    /// `--category state`.
    #[arg(long, value_name = "CATEGORY", value_delimiter = ',', value_parser = category(), help_heading = RULES)]
    pub(super) category: Vec<Category>,
    /// Change the severity of rules, such as `fence-race=error,style=info`
    #[arg(long, value_name = "RULES=SEVERITY", value_delimiter = ',', value_parser = parse_severity_override, help_heading = RULES)]
    pub(super) severity: Vec<(RuleSelector, Severity)>,
    /// Also check vendor recommendations for this kind of cluster, such as `sap-hana,azure`
    #[arg(long, value_name = "PROFILE", value_delimiter = ',', value_parser = profile(), help_heading = RULES)]
    pub(super) profile: Vec<&'static Profile>,
    /// Simulate failures in large clusters too; this can take several seconds
    ///
    /// Some rules simulate the failure of a node or resource. Commands and fixes are tried on a copy. This lifts the limit on that work.
    #[arg(long, help_heading = RULES)]
    pub(super) drill: bool,
    /// Check corosync.conf for this corosync release, such as `2.4` [default: inferred]
    ///
    /// cib-lint infers the release from the package list of an archive, the Pacemaker build, or settings that only corosync
    /// 3 has. If it remains unknown, problems that only corosync 3 has are infos.
    #[arg(long, value_name = "VERSION", help_heading = CLUSTER)]
    pub(super) corosync_version: Option<Version>,
    /// Validate against this schema version, such as `3.9` [default: `validate-with` of the CIB]
    #[arg(long, value_name = "VERSION", value_parser = schema, help_heading = CLUSTER)]
    pub(super) schema: Option<&'static Schema>,
    /// Report only what changes with an upgrade to this Pacemaker release or platform, such as `3.0`, `rhel-9` or `sles-16`
    ///
    /// For a platform, cib-lint checks for the Pacemaker release that it ships, and reports agents that it does not ship.
    #[arg(
        long,
        value_name = "VERSION|PLATFORM",
        value_parser = target,
        conflicts_with = "category",
        help_heading = CLUSTER
    )]
    pub(super) target: Option<Target>,
    #[command(flatten)]
    pub(super) settings: SettingsArgs,
    #[command(flatten)]
    pub(super) fixes: FixArgs,
}

impl LintArgs {
    /// Returns the arguments that read these paths, with no other option.
    pub(super) fn for_paths(paths: &[PathBuf], unpack_limit: u64) -> Self {
        Self {
            paths: paths.to_vec(),
            settings: SettingsArgs {
                archive: ArchiveArgs { unpack_limit },
                ..SettingsArgs::default()
            },
            ..Self::default()
        }
    }

    /// Returns the arguments of a subcommand, which has none of the options that only the lint has.
    pub(super) fn with_settings(settings: &SettingsArgs) -> Self {
        Self {
            settings: settings.clone(),
            ..Self::default()
        }
    }

    /// Returns the format of the report on this stream.
    pub(super) fn stream_format(&self, stream: Stream) -> Format {
        if self.statistics {
            // Like this format, the statistics leave it to stderr to say what was not checked.
            return Format::Concise;
        }

        match self.format {
            Some(format) => format,
            None if stream.is_terminal() => Format::Fancy,
            None => Format::Concise,
        }
    }

    /// Returns whether a stream is a log that people read, in a format that has only findings.
    pub(super) fn writes_log(&self, stream: Stream) -> bool {
        match self.stream_format(stream) {
            Format::Github => true,
            Format::Concise => self.format.is_none() && !self.statistics,
            _ => false,
        }
    }

    /// Fails if no report would show the title or the author.
    pub(super) fn check_title_and_author(&self) -> Result<(), &'static str> {
        let has_html = self
            .formats(Stream::Stdout)
            .any(|format| format == Format::Html);
        if (self.title.is_some() || self.author.is_some()) && !has_html {
            return Err("--title and --author are for the HTML report: add `-o report.html`");
        }
        Ok(())
    }

    /// Fails for `--fix -o repaired.xml`, which would overwrite the original, and put the report into that file. Also
    /// fails if the report would be mixed into the fixed text.
    pub(super) fn check_output_of_fix(&self) -> Result<(), &'static str> {
        let has_xml_report = matches!(self.format, Some(Format::Junit | Format::Checkstyle));
        let names_configuration = self.report.output.iter().any(|(format, path)| {
            let extension = path.extension().unwrap_or_default().to_ascii_lowercase();
            format.is_none() && (extension == "crm" || (extension == "xml" && !has_xml_report))
        });
        if self.fixes.fix && names_configuration {
            return Err(
                "--output names the report, and --fix changes the file itself; to keep the original, run `cib-lint --fix - <cib.xml >repaired.xml`",
            );
        }
        let reads_stdin = self.paths.iter().any(|path| path.as_os_str() == "-");
        let mut outputs = self.report.output.iter();
        if self.fixes.fix && reads_stdin && outputs.any(|(_, path)| report::is_stdout(path)) {
            return Err("`--fix -` writes the fixed text to standard output; give --output a file");
        }
        Ok(())
    }

    /// Returns the formats of all reports of a run.
    pub(super) fn formats(&self, stream: Stream) -> impl Iterator<Item = Format> {
        self.report.formats(self.stream_format(stream))
    }
}

/// The options of every command that loads a cluster.
#[derive(Debug, Clone, Default, clap::Args)]
pub(super) struct SettingsArgs {
    /// Assume this Pacemaker release [default: the release that wrote the configuration]
    #[arg(long, value_name = "VERSION", help_heading = CLUSTER)]
    pub(super) pacemaker: Option<Version>,
    /// Assume this distribution, such as `rhel-9.4` or `sles-15-sp6` [default: the one in `dc-version`]
    ///
    /// It selects the releases of Pacemaker, corosync, pcs and crmsh, and the agents.
    #[arg(long, value_parser = platform, help_heading = CLUSTER)]
    pub(super) platform: Option<&'static Platform>,
    /// Evaluate date rules and `expires` at this time, such as `2026-07-01` or `2026-07-01T20:00+02:00` [default: now]
    ///
    /// A time without an offset is in UTC.
    #[arg(long, value_name = "DATE", value_parser = now, help_heading = CLUSTER)]
    pub(super) now: Option<DateTime>,
    /// The fencing history that was found with the input.
    #[arg(skip)]
    pub(super) fencer: FencerAnswer,
    /// The name of the input that ACLs may have filtered.
    #[arg(skip)]
    pub(super) filtered_cib: Option<String>,
    /// The settings files that this run has parsed.
    #[arg(skip)]
    pub(super) cache: SettingsCache,
    #[command(flatten)]
    pub(super) agents: AgentArgs,
    /// Read the settings from this file [default: the nearest `cib-lint.toml` in or above the folder of each cluster]
    #[arg(long, value_name = "FILE", help_heading = SETTINGS)]
    pub(super) config: Option<PathBuf>,
    /// Do not read a settings file
    #[arg(long, conflicts_with = "config", help_heading = SETTINGS)]
    pub(super) no_config: bool,
    #[command(flatten)]
    pub(super) archive: ArchiveArgs,
}

/// How archives are read.
#[derive(Debug, Clone, Default, clap::Args)]
pub(super) struct ArchiveArgs {
    /// Maximum unpacked size of an archive, in GiB
    #[arg(
        long = hints::UNPACK_LIMIT,
        value_name = "GIB",
        default_value_t = UNPACK_LIMIT,
        value_parser = value_parser!(u64).range(1..),
        help_heading = ARCHIVES
    )]
    pub(super) unpack_limit: u64,
}

/// Where metadata of agents comes from, besides the catalogue.
#[derive(Debug, Clone, Default, clap::Args)]
pub(super) struct AgentArgs {
    /// Read agent metadata from this folder; can be repeated
    ///
    /// The files are `ocf/PROVIDER/TYPE.xml`, `stonith/TYPE.xml` and `stonith/external/TYPE.xml`, each as `crm_resource
    /// --show-metadata` prints it. They override the built-in metadata. If several folders describe the same agent, the last
    /// one wins. Nothing in the folders is executed.
    #[arg(long = "agents", value_name = "DIR", help_heading = AGENTS)]
    pub(super) folders: Vec<PathBuf>,
    /// The names of the agents that lie in the checked folders.
    #[arg(skip)]
    pub(super) shipped: Vec<String>,
    /// Query the agents installed on this machine for their metadata
    ///
    /// This runs `crm_resource --show-metadata` for each agent that the configuration uses, unless --agents provides
    /// its metadata.
    #[arg(long = hints::INSTALLED_AGENTS, help_heading = AGENTS)]
    pub(super) installed_agents: bool,
}

#[derive(Debug, Clone, Default, clap::Args)]
#[command(next_help_heading = FIXES, group = ArgGroup::new("fixing").multiple(true))]
pub(super) struct FixArgs {
    /// Apply the safe fixes to the files, and report the remaining findings
    ///
    /// With standard input (`-`), the fixed text goes to stdout and the report to stderr.
    #[arg(long = hints::FIX, group = "fixing")]
    pub(super) fix: bool,
    /// Print the fixes as a diff instead of applying them, even with --fix; exit with 1 if there are any
    #[arg(long = hints::DIFF, group = "fixing", conflicts_with_all = ["format", "output"])]
    pub(super) diff: bool,
    /// With --fix or --diff: also apply fixes that can change how the cluster behaves
    #[arg(long = hints::UNSAFE_FIXES, requires = "fixing")]
    unsafe_fixes: bool,
}

impl FixArgs {
    /// Returns the minimum safety that a fix needs to be applied.
    pub(super) fn min_safety(&self) -> Safety {
        if self.unsafe_fixes {
            Safety::Unsafe
        } else {
            Safety::Safe
        }
    }
}
