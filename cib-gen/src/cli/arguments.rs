//! The command line.

use std::ffi::OsString;

use cib_model::Version;
use clap::error::{ContextKind, ContextValue};
use clap::{Args, ColorChoice, Parser, Subcommand};
use clap_complete::Shell;

use super::cluster::ClusterArguments;
use super::first_word::{self, SPECIFICATION};
use super::guests::GuestArguments;
use super::input;
use super::message::Failure;
use super::output::OutputArguments;
use super::source::SourceArguments;
use crate::review::ForcedIds;
use crate::spec::Spec;

/// Configure Pacemaker fencing for libvirt virtual machines and containers
///
/// Prints a cluster configuration with fencing enabled and a fence device for each guest. A ban keeps each device off the
/// node that it fences. In a cluster of two nodes, a delay decides which node survives a split. With --base or --live,
/// cib-gen adds the fencing to an existing configuration and keeps the rest of it.
#[derive(Debug, Parser)]
#[command(
    name = "cib-gen",
    version = cib_lint::system::VERSION,
    args_conflicts_with_subcommands = true,
    disable_help_subcommand = true,
    subcommand_negates_reqs = true,
    override_usage = "cib-gen [OPTIONS] SPEC\n       cib-gen [OPTIONS] --uri <URI> [NODE[:DOMAIN]]...\n       \
        cib-gen [OPTIONS] --uri <URI> [NODE:DOMAIN]... --domains <FILE>...\n       \
        cib-gen [OPTIONS] --discover <URI>... [NODE:DOMAIN]...\n       \
        cib-gen spec {--live | --from FILE | --discover URI...}\n       \
        cib-gen checklist [--base FILE | --live] [--corosync FILE] SPEC\n       \
        cib-gen probe SPEC",
    after_help = format!("A specification, such as cluster.toml:\n{SPECIFICATION}\n\n\
        Examples:\n  \
        cib-gen probe cluster.toml\n  \
        cib-gen --live --diff cluster.toml\n  \
        cib-gen --live cluster.toml | cibadmin --replace --xml-pipe\n\
        Run them on a node. Only the last changes the cluster. If the cluster is busy, apply a patch instead:\n  \
        cib-gen --live --format patch cluster.toml | cibadmin --patch --xml-pipe\n\
        Do not add --scope to cibadmin: it then overwrites concurrent changes. Without --live or --base, the output \
        replaces everything in any CIB that accepts it.\n\n\
        If the specification file is named like a command, write its path: ./spec\n\n\
        Exit status: 0 success, 1 --check finds a difference, 2 error (nothing is printed to stdout)")
)]
pub(super) struct Arguments {
    #[command(subcommand)]
    pub(super) command: Option<Command>,
    #[command(flatten)]
    pub(super) generate: GenerateArguments,
    /// When to use colour in messages and in --diff; `NO_COLOR` also disables it
    #[arg(long, value_name = "WHEN", default_value = "auto", global = true)]
    pub(super) color: ColorChoice,
    /// Log how the input is read to stderr, for a bug report
    #[arg(long, global = true)]
    pub(super) debug: bool,
}

#[derive(Debug, Subcommand)]
pub(super) enum Command {
    Spec(SpecArguments),
    Checklist(ChecklistArguments),
    Probe(ProbeArguments),
    /// Print a shell completion script
    Completions {
        /// The shell
        shell: Shell,
    },
    /// Print the manual page, for packages
    #[command(hide = true)]
    Man,
}

/// Print a setup checklist for hypervisors and nodes, followed by fencing tests
///
/// Fencing also depends on settings outside the cluster configuration. The checklist has the settings of each hypervisor
/// and node, commands that check them, and files to copy. The tests follow, the harmless ones first. The output is Markdown.
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  cib-gen checklist --live cluster.toml\n\nExit status: 0 success, 2 error (nothing is printed to stdout)"
)]
pub(super) struct ChecklistArguments {
    #[command(flatten)]
    pub(super) source: SourceArguments,
    #[command(flatten)]
    pub(super) cluster: ClusterArguments,
}

/// Check whether this node can fence each guest, without fencing it
///
/// Asks each planned fence device for the state of its guests, and compares the devices with those of the cluster. Each
/// command may take as long as fencing. Run it on every node as root, because the cluster fences with root's keys.
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  cib-gen probe cluster.toml\n\nExit status: 0 this node can fence every guest, 1 a guest cannot be fenced or checked, a second fencing level fails, or the devices of the cluster differ (unless --allow-differences), 2 error (nothing is printed to stdout)"
)]
pub(super) struct ProbeArguments {
    #[command(flatten)]
    pub(super) source: SourceArguments,
    /// Read the distribution, the online nodes and the devices to compare from this file [default: the running cluster, if there is one]
    #[arg(long, value_name = "FILE")]
    pub(super) base: Option<OsString>,
    /// Pass if the specified devices work, even if those of the cluster differ; use it before you apply a change
    #[arg(long)]
    pub(super) allow_differences: bool,
}

/// Derive a specification from an existing configuration or from libvirt domains
///
/// With --live or --from, the specification describes the fencing that the configuration already has. With --discover or --domains,
/// it lists the guests found, and you can add other settings, such as a second fencing level.
#[derive(Debug, Args)]
#[command(
    override_usage = "cib-gen spec {--live | --from <FILE>}\n       cib-gen spec --discover <URI>... [NODE:DOMAIN]...\n       \
        cib-gen spec --uri <URI> [NODE:DOMAIN]... --domains <FILE>...\n       cib-gen spec --uri <URI> {--live | --base <FILE>}",
    after_help = "Examples:\n  cib-gen spec --live >cluster.toml\n\nExit status: 0 success, 2 error (nothing is printed to stdout)"
)]
pub(super) struct SpecArguments {
    /// Read the configuration from this file, as `cibadmin --query` prints it; - is stdin
    #[arg(
        long,
        value_name = "FILE",
        required_unless_present_any = ["uri", "discover", "base", "live"],
        conflicts_with_all = ["GuestArguments", "words", "base", "live", "corosync"]
    )]
    pub(super) from: Option<OsString>,
    /// With --uri, the guests. With --domains or --discover, only the nodes whose domain name differs
    #[arg(value_name = "NODE:DOMAIN")]
    pub(super) words: Vec<OsString>,
    #[command(flatten)]
    pub(super) guests: GuestArguments,
    #[command(flatten)]
    pub(super) cluster: ClusterArguments,
    /// The Pacemaker release of the cluster [default: the release that wrote the configuration]
    #[arg(long, value_name = "VERSION", value_parser = parse_release)]
    pub(super) pacemaker: Option<Version>,
}

#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(super) struct GenerateArguments {
    #[command(flatten)]
    pub(super) source: SourceArguments,
    #[command(flatten)]
    pub(super) cluster: ClusterArguments,
    /// The Pacemaker release of the cluster [default: the release that wrote the existing configuration]
    #[arg(long, value_name = "VERSION", value_parser = parse_release)]
    pub(super) pacemaker: Option<Version>,
    /// Write a new configuration, even if a cluster with resources runs on this machine, or the output file has other content
    #[arg(long, conflicts_with_all = ["base", "live"])]
    pub(super) new: bool,
    /// Show the changes as a diff, and what they restart, instead of the configuration
    #[arg(long)]
    pub(super) diff: bool,
    /// Write nothing, and exit with 1 if the existing configuration differs from the specification. The base can also be the output of `cibadmin --query --scope configuration`
    #[arg(long, conflicts_with_all = ["new", "output", "format"])]
    pub(super) check: bool,
    /// Do not print the summary of the changes; warnings and errors are still printed
    #[arg(long, short)]
    pub(super) quiet: bool,
    #[command(flatten)]
    pub(super) output: OutputArguments,
    #[command(flatten)]
    pub(super) reach: Reach,
}

/// What else a merge may change.
#[derive(Debug, Args)]
pub(super) struct Reach {
    /// Update fence devices that cib-gen did not create: add missing settings, and replace values that differ
    #[arg(long)]
    adopt: bool,
    /// Remove fence devices, constraints and levels that cib-gen created and the specification no longer needs
    #[arg(long)]
    prune: bool,
    /// Write the result despite the refusals with these ids, such as `gen/no-quorum`, separated by commas. Without ids, despite any harm to the cluster
    #[arg(long, value_name = "ID", num_args = 0..=1, require_equals = true)]
    force: Option<Vec<ForcedIds>>,
}

impl Reach {
    /// Returns whether `--force` has no ids, and so overrides all that it can.
    pub(super) fn forces_all(&self) -> bool {
        self.force.as_ref().is_some_and(Vec::is_empty)
    }

    /// Returns whether the refusal with this id is overridden.
    pub(super) fn forces(&self, id: &str) -> bool {
        self.forces_all() || self.forced_ids().contains(id)
    }

    pub(super) fn forced_ids(&self) -> ForcedIds {
        let sets = self.force.iter().flatten().copied();
        sets.fold(ForcedIds::default(), ForcedIds::union)
    }
}

impl GenerateArguments {
    /// Fails if `--output` would overwrite an input file.
    pub(super) fn check_output(&self) -> Result<(), Failure> {
        let sources = self.source.files().chain(&self.cluster.corosync);
        let sources = sources.map(|name| input::path_of(name));
        self.output.check(sources, self.cluster.base_path())
    }

    /// Fails for `--force ID`, where the id counts as a specification or a guest.
    pub(super) fn check_force(&self) -> Result<(), Failure> {
        let mut words = self.source.words.iter().filter_map(|word| word.to_str());
        if self.reach.forces_all() && words.any(|word| word.parse::<ForcedIds>().is_ok()) {
            return Err(Failure::Usage(
                "the ids of `--force` need an equals sign: write `--force=ID`",
            ));
        }
        Ok(())
    }

    /// Returns whether `--output` is the file of the base.
    pub(super) fn edits_base(&self) -> bool {
        let base = self.cluster.base_path();
        base.is_some_and(|base| self.output.is_output(base))
    }

    /// Applies `--adopt` and `--prune` to the specification.
    pub(super) fn apply_merge_flags(&self, mut spec: Spec) -> Spec {
        if self.reach.adopt {
            spec = spec.adopting();
        }
        if self.reach.prune {
            spec = spec.pruning();
        }
        spec
    }
}

/// Parses `--pacemaker` strictly: unlike a CIB attribute, it must be a plain version such as 2.1.5.
fn parse_release(text: &str) -> Result<Version, String> {
    let numbers: Vec<_> = text.split('.').collect();
    let plain = |number: &&str| !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit());
    let version = text.parse().ok();
    let version = version.filter(|_| (2..=3).contains(&numbers.len()) && numbers.iter().all(plain));
    version.ok_or_else(|| "expected a release such as 2.1.5".to_owned())
}

/// Parses the arguments of the process.
pub(super) fn parse() -> Result<Arguments, clap::Error> {
    const COMMON: [&str; 8] = [
        "uri", "discover", "base", "live", "format", "diff", "output", "from",
    ];
    let mut words: Vec<_> = std::env::args_os().collect();
    // With more words, `help` can be a guest.
    if let [_, word] | [_, word, _] = &words[..]
        && word == "help"
        && !std::path::Path::new(word).exists()
    {
        words.remove(1);
        words.push("--help".into());
        return Arguments::try_parse_from(words);
    }
    first_word::check(&words)?;
    cib_lint::system::manual::short_help::parse(&words, &COMMON).map_err(|error| {
        match error.get(ContextKind::InvalidArg) {
            Some(ContextValue::Strings(missing)) if missing == &["<SPEC>..."] => {
                first_word::how_to_begin("a specification or `--uri` is required")
            }
            _ => error,
        }
    })
}
