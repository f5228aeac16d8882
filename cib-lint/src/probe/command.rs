//! Builds the commands of a probe, and refuses any that could do more than ask.
//!
//! An agent that receives no action reboots its target. No other code builds the input of an agent.

use cib_model::internal::StableSort as _;
use cib_model::secrets::has_secret;
use cib_model::text::quote_value;

use super::check::{Check, Interface, TARGET_PARAMETERS};
use super::obstacle::Obstacle;
use crate::system::agent_name::is_safe_agent_name;

/// The longest line, with its line break, that `fence_virt` and `fence_xvm` read in one piece. They take the rest for
/// another parameter (fence-agents, `args_get_stdin` in `agents/virt/client/options.c`).
const MAX_VIRTD_LINE: usize = 255;

/// A question that changes nothing.
///
/// There is none for the `monitor` of a `fence_*` agent, because that of `fence_azure_arm` unfences machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Query {
    /// The agent's `metadata` action.
    Metadata,
    /// The agent's `list` action.
    List,
    /// The agent's `status` action.
    Status,
    /// The `status` of a cluster-glue agent, which checks only the connection.
    Connection,
    /// `virsh list`.
    Domains,
    /// `virsh dominfo`.
    Domain,
}

/// A program with its input. Secrets are only in `stdin` and `environment`.
#[derive(Clone, PartialEq, Eq, Default)]
#[cfg_attr(
    not(feature = "cli"),
    allow(dead_code, reason = "only the commands run programs")
)]
pub struct Command {
    pub(super) program: String,
    pub(super) args: Vec<String>,
    pub(super) environment: Vec<(String, String)>,
    pub(super) stdin: String,
}

/// The outcome of a [`Command`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reply {
    /// The program could not be run, for this reason.
    NotRun(String),
    /// The program was not started or not awaited, for this reason. That tells nothing about the device.
    Skipped(String),
    /// The program did not finish within this number of seconds.
    TimedOut(u64),
    /// The program terminated.
    Ended {
        /// The exit status, or `None` if a signal killed the program.
        code: Option<i32>,
        /// The standard output.
        stdout: String,
        /// The standard error output.
        stderr: String,
    },
}

impl Reply {
    pub(super) fn stdout_if_successful(&self) -> Option<&str> {
        match self {
            Self::Ended {
                code: Some(0),
                stdout,
                ..
            } => Some(stdout),
            _ => None,
        }
    }

    /// Returns whether the program printed this text. `fence_xvm` prints its errors to stdout.
    pub(super) fn contains(&self, text: &str) -> bool {
        matches!(self, Self::Ended { stdout, stderr, .. } if stdout.contains(text) || stderr.contains(text))
    }
}

/// Returns whether some agent would take this parameter for its action, or would do nothing else than print a text.
///
/// `option` is the former name of `action`. `fence_virt` ignores case and leading blanks, and the agents in Python treat
/// `-` and `_` alike.
pub fn replaces_action(name: &str) -> bool {
    let name = name.trim_matches(|c: char| !c.is_ascii_alphanumeric());
    ["action", "option", "help", "version"]
        .iter()
        .any(|reserved| name.eq_ignore_ascii_case(reserved))
}

impl Command {
    /// Builds the command for a query.
    ///
    /// Fails if the device has a name or a parameter that could make the program do anything else.
    pub(super) fn new(
        check: &Check,
        interface: &Interface,
        query: Query,
    ) -> Result<Self, Obstacle> {
        if !is_safe_agent_name(&format!("stonith:{}", check.agent)) {
            let agent = quote_value(&check.agent);
            return Err(Obstacle::not_checked(format!(
                "{agent} is not a valid name of a fence agent"
            )));
        }

        let target = interface.target.clone();
        for (name, value) in target.iter().chain(&check.parameters) {
            validate(check, name, value)?;
        }

        Ok(match query {
            Query::Domains => Self::virsh(check, &["list", "--all", "--name"]),
            Query::Domain => Self::virsh(check, &["dominfo", &check.machine]),
            Query::Connection => Self::agent(check, check.parameters.clone(), "status"),
            Query::Metadata => Self::agent(check, Vec::new(), "metadata"),
            Query::List => Self::agent(check, check.parameters.clone(), "list"),
            Query::Status => {
                Self::agent(check, [target, check.parameters.clone()].concat(), "status")
            }
        })
    }

    fn agent(check: &Check, mut pairs: Vec<(String, String)>, action: &str) -> Self {
        // An agent uses the last of `port` and `plug`. A device for which that may be a different `port`, as with any
        // GLib before 2.60, is not probed: see `PlugReading::UsesEither`.
        pairs.stable_sort_by_key(|(name, _)| name == "plug");
        if check.is_of_cluster_glue() {
            pairs.push(("plugin".to_owned(), check.agent.clone()));
        }
        pairs.push(("action".to_owned(), action.to_owned()));
        let lines = pairs
            .iter()
            .map(|(name, value)| format!("{name}={value}\n"));
        Self {
            program: check.program().to_owned(),
            args: Vec::new(),
            // The agents in Python recognize the fencer by this variable, and then disable their own timeouts.
            environment: vec![("PCMK_service".to_owned(), "pacemaker-fenced".to_owned())],
            stdin: lines.collect(),
        }
    }

    fn virsh(check: &Check, words: &[&str]) -> Self {
        let uri = check.libvirt_uri.as_deref().unwrap_or_default();
        let mut command = Self {
            program: "virsh".to_owned(),
            args: vec!["-q".to_owned()],
            environment: vec![("LC_ALL".to_owned(), "C".to_owned())],
            stdin: String::new(),
        };
        if uri.is_empty() || check.mask(uri) != uri || has_secret("uri", uri) {
            // The first variable takes precedence, but is deprecated.
            let names = ["VIRSH_DEFAULT_CONNECT_URI", "LIBVIRT_DEFAULT_URI"];
            command
                .environment
                .extend(names.map(|name| (name.to_owned(), uri.to_owned())));
        } else {
            command.args.extend(["-c".to_owned(), uri.to_owned()]);
        }
        command
            .args
            .extend(words.iter().map(|word| (*word).to_owned()));
        command
    }
}

/// Checks that a pair reaches the agent as one parameter, and is nothing else than a value there.
fn validate(check: &Check, name: &str, value: &str) -> Result<(), Obstacle> {
    let is_name_character = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    let is_line_break =
        |c: char| (c.is_control() && c != '\t') || matches!(c, '\u{2028}' | '\u{2029}');
    let is_virtd = check.uses_virtd();
    // Many agents put the plug into a command line, without quotes. The variable of a host list is never a command.
    let is_plug = (TARGET_PARAMETERS.contains(&name) && name != "hostlist") || value == check.alias;
    let reason = if name.is_empty() || !name.chars().all(is_name_character) {
        "has an invalid name"
    } else if replaces_action(name) {
        "could replace the action"
    } else if check.is_of_cluster_glue() && matches!(name, "plugin" | "stonith" | "PATH") {
        "would make `fence_legacy` run another program"
    } else if value.contains(is_line_break) {
        "contains a line break or another control character"
    } else if is_virtd && name.len() + value.len() + 2 > MAX_VIRTD_LINE {
        "is longer than the agent can read"
    } else if is_plug && value.contains([';', '&', '|', '`', '$', '<', '>']) {
        "contains a character that a shell would interpret"
    } else if name == "hypervisor_uri" && value.trim().contains(char::is_whitespace) {
        "contains a space, after which `virsh` would read a command"
    } else {
        return Ok(());
    };
    let name = quote_value(&check.mask(name));
    let obstacle = Obstacle::not_checked(format!("the parameter {name} {reason}"));
    Err(obstacle.with_help(format!("correct or remove the parameter {name}")))
}
