//! Validates a hypervisor's agent parameters as a whole, and derives settings from them.

use cib_model::secrets::has_secret;

use super::parameters::{check_known, check_name, check_value, is_kept_password};
use super::{Hypervisor, address};
use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;
use crate::spec::ssh_options::{self, DEFAULT_URI};

/// The `fence_virt` parameters that select a transport to the node's own host: channel, serial line or vsock. Without
/// them, it uses TCP.
pub(crate) const LOCAL_TRANSPORTS: [&str; 3] = ["channel_address", "serial_device", "vsock"];

/// Checks that a hypervisor's parameters are valid and consistent with its URI. Returns any warnings.
pub(in crate::spec) fn check_parameters(hypervisor: &Hypervisor) -> Result<Vec<Note>, Problem> {
    hypervisor.monitor.check()?;

    let mut notes = Vec::new();
    for (name, value) in &hypervisor.parameters {
        notes.extend(check_name(hypervisor.agent, name)?);
        check_value(hypervisor.agent.name(), name, value)?;
    }

    match hypervisor.agent {
        Agent::Libvirt => {}
        Agent::Virsh => check_login(hypervisor)?,
        Agent::Xvm | Agent::Virt => {
            check_transport(hypervisor)?;
            address::check_fence_virt_addresses(hypervisor)?;
        }
    }
    if let Some(second) = &hypervisor.second_level {
        second.check()?;
        for (name, _) in &second.parameters {
            notes.extend(check_known(&second.agent, name)?);
        }
    }
    notes.extend(note_secrets(hypervisor));
    notes.extend(note_driver(hypervisor));
    Ok(notes)
}

/// Returns a warning for each secret parameter that would be readable in the CIB.
fn note_secrets(hypervisor: &Hypervisor) -> Vec<Note> {
    let own = (hypervisor.agent.name(), &hypervisor.parameters);
    let second = hypervisor.second_level.iter();
    let second = second.map(|second| (second.agent.as_str(), &second.parameters));
    let mut notes = Vec::new();
    for (agent, parameters) in [own].into_iter().chain(second) {
        let secrets = parameters.iter().filter(|(name, value)| {
            has_secret(name, value) && !is_kept_password(agent, name, value)
        });
        notes.extend(secrets.map(|(name, _)| Note::Secret {
            agent: agent.to_owned(),
            host: hypervisor.host().to_owned(),
            parameter: name.clone(),
        }));
    }
    notes
}

/// Checks that `fence_virsh` has credentials. It tries neither `ssh-agent` nor the default keys (fence-agents'
/// `lib/fencing.py.py`, `check_input`; tested with 4.12.1).
fn check_login(hypervisor: &Hypervisor) -> Result<(), Problem> {
    const WAYS: [&str; 5] = [
        "identity_file",
        "passwd",
        "passwd_script",
        "password",
        "password_script",
    ];
    let keyfile = hypervisor.keyfile().is_some();
    if keyfile && hypervisor.parameter("identity_file").is_some() {
        return Err(Problem::Parameter {
            name: "identity_file".to_owned(),
            reason: "conflicts with the `keyfile` in the URI",
            help: "remove one of the two".to_owned(),
        });
    }
    if !keyfile && !WAYS.iter().any(|way| hypervisor.parameter(way).is_some()) {
        return Err(Problem::NoLogin {
            host: hypervisor.host().to_owned(),
        });
    }

    let prompts = ["command_prompt", "cmd_prompt"];
    let own_prompt = prompts.iter().any(|it| hypervisor.parameter(it).is_some());
    match hypervisor.parameter("ssh_options") {
        Some(options) if !own_prompt && !options.contains("EXPECT") => Err(Problem::Parameter {
            name: "ssh_options".to_owned(),
            reason: "lacks the prompt that the agent waits for",
            help: format!(
                "change it to `{options} {}`",
                ssh_options::generate(Some(&hypervisor.local_uri()))
            ),
        }),
        _ => Ok(()),
    }
}

/// Rejects a `fence_virt` transport that needs a virtual device if the guests are containers.
fn check_transport(hypervisor: &Hypervisor) -> Result<(), Problem> {
    match hypervisor.local_transport() {
        Some(name) if hypervisor.runs_containers() => Err(Problem::Parameter {
            name: name.to_owned(),
            reason: "requires a device that containers do not have",
            help: format!(
                "remove the parameter: the agent then asks `fence_virtd` on `{}` over TCP",
                hypervisor.host()
            ),
        }),
        _ => Ok(()),
    }
}

fn note_driver(hypervisor: &Hypervisor) -> Option<Note> {
    hypervisor
        .may_use_wrong_driver()
        .then(|| Note::DriverNotTold {
            host: hypervisor.host().to_owned(),
            uri: hypervisor.local_uri(),
        })
}

impl Hypervisor {
    /// Returns the value of a parameter that the specification sets.
    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        let mut parameters = self.parameters.iter();
        let found = parameters.find(|(own, _)| own == name);
        found.map(|(_, value)| value.as_str())
    }

    /// Returns the name of the parameter, if any, that restricts `fence_virt` to each node's own host.
    pub(crate) fn local_transport(&self) -> Option<&'static str> {
        let mut ways = LOCAL_TRANSPORTS.into_iter();
        ways.find(|way| self.agent == Agent::Virt && self.parameter(way).is_some())
    }

    /// Whether requests for both hypervisors would reach the same `fence_virtd`, or two indistinguishable ones. The
    /// first answer wins, even from a daemon that does not know the guest (tested with 4.12.1).
    pub(crate) fn shares_daemon_with(&self, other: &Self) -> bool {
        let same = |names: &[&str]| {
            let mut names = names.iter();
            names.all(|name| self.parameter(name) == other.parameter(name))
        };
        match self.agent {
            Agent::Libvirt | Agent::Virsh => false,
            Agent::Xvm => same(&["key_file", "multicast_address", "ipport"]),
            Agent::Virt => {
                let by_address = [self, other]
                    .iter()
                    .all(|own| own.local_transport().is_none());
                let address = |own: &Self| {
                    own.parameter(address::ADDRESS)
                        .unwrap_or(own.host())
                        .to_lowercase()
                };
                by_address && same(&["ipport"]) && address(self) == address(other)
            }
        }
    }

    /// Whether `fence_virsh` runs `virsh` with sudo.
    pub(crate) fn uses_sudo(&self) -> bool {
        let flags = ["use_sudo", "sudo"];
        let mut flags = flags.iter().filter_map(|flag| self.parameter(flag));
        flags.any(|flag| ["1", "yes", "on", "true"].contains(&&*flag.to_ascii_lowercase()))
    }

    /// Whether `virsh` without a URI might use the wrong driver. It tries QEMU first, and the session domains for users
    /// other than root.
    pub(crate) fn needs_default_uri(&self) -> bool {
        !self.has_driver("qemu") || (self.user() != "root" && !self.uses_sudo())
    }

    /// Whether `fence_virsh` cannot select the driver: sudo clears the environment, or custom `ssh_options` omit the URI.
    pub(in crate::spec) fn may_use_wrong_driver(&self) -> bool {
        let has_uri = self
            .parameter("ssh_options")
            .is_none_or(|options| options.contains(DEFAULT_URI));
        self.agent == Agent::Virsh && self.needs_default_uri() && (!has_uri || self.uses_sudo())
    }

    /// Whether cib-gen generates `ssh_options` that select the driver on the hypervisor.
    pub(crate) fn sets_default_uri(&self) -> bool {
        let is_free = self.parameter("ssh_options").is_none() && !self.uses_sudo();
        is_free && self.needs_default_uri()
    }
}
