//! What the agent of a hypervisor is told, as a whole: whether it goes together, and what follows from it.

use cib_model::secrets::has_secret;

use super::connection::DEFAULT_URI;
use super::parameters::{check_known, check_name, check_value};
use super::{Hypervisor, address};
use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;

/// The ways of `fence_virt` to a daemon that is the host of whoever asks: a line, a channel or a socket of the machine
/// itself. Without any it is told the hypervisor's address, and goes over TCP.
pub(crate) const OWN_HOST: [&str; 3] = ["channel_address", "serial_device", "vsock"];

/// Whether all parameters of a hypervisor are good ones, and go together, and with its URI; what is worth knowing about good ones is
/// returned.
pub(in crate::spec) fn check(hypervisor: &Hypervisor) -> Result<Vec<Note>, Problem> {
    let mut notes = Vec::new();
    for (name, value) in &hypervisor.parameters {
        notes.extend(check_name(hypervisor.agent, name)?);
        check_value(name, value)?;
    }
    match hypervisor.agent {
        Agent::Libvirt => {}
        Agent::Virsh => check_login(hypervisor)?,
        Agent::Xvm | Agent::Virt => {
            check_way(hypervisor)?;
            address::check(hypervisor)?;
        }
    }
    if let Some(second) = &hypervisor.second_level {
        for (name, _) in &second.parameters {
            notes.extend(check_known(&second.agent, name)?);
        }
    }
    notes.extend(secrets(hypervisor));
    notes.extend(note_driver(hypervisor));
    Ok(notes)
}

/// The parameters of its devices that everybody can read who may read the configuration.
fn secrets(hypervisor: &Hypervisor) -> Vec<Note> {
    let own = (hypervisor.agent.name(), &hypervisor.parameters);
    let second = hypervisor.second_level.iter();
    let second = second.map(|second| (second.agent.as_str(), &second.parameters));
    let mut notes = Vec::new();
    for (agent, parameters) in [own].into_iter().chain(second) {
        let secrets = parameters.iter();
        let secrets = secrets.filter(|(name, value)| has_secret(name, value));
        notes.extend(secrets.map(|(name, _)| Note::Secret {
            agent: agent.to_owned(),
            host: hypervisor.host().to_owned(),
            parameter: name.clone(),
        }));
    }
    notes
}

/// `fence_virsh` dies without a way to log in: it asks neither an agent of ssh nor for the usual keys
/// (fence-agents' `lib/fencing.py.py`, `check_input`; tried with 4.12.1).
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
            help: format!("write it as `{options} {}`", hypervisor.ssh_options()),
        }),
        _ => Ok(()),
    }
}

/// What the agents that ask `fence_virtd` go by.
fn check_way(hypervisor: &Hypervisor) -> Result<(), Problem> {
    match hypervisor.own_host_way() {
        Some(name) if hypervisor.is_of_containers() => Err(Problem::Parameter {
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

/// `fence_virsh` cannot tell a `virsh` which driver to ask that is run by sudo, which clears the environment, or by
/// options of the user's own.
fn note_driver(hypervisor: &Hypervisor) -> Option<Note> {
    let own_options = hypervisor.parameter("ssh_options");
    let says = own_options.is_some_and(|options| options.contains(DEFAULT_URI));
    let told = (says || own_options.is_none()) && !hypervisor.uses_sudo();
    let needed = hypervisor.agent == Agent::Virsh && hypervisor.needs_default_uri();
    (needed && !told).then(|| Note::DriverNotTold {
        host: hypervisor.host().to_owned(),
        uri: hypervisor.local_uri(),
    })
}

impl Hypervisor {
    /// The value of a parameter that the specification sets.
    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        let mut parameters = self.parameters.iter();
        let found = parameters.find(|(own, _)| own == name);
        found.map(|(_, value)| value.as_str())
    }

    /// The parameter by which `fence_virt` reaches the host of whoever asks, and no other.
    pub(crate) fn own_host_way(&self) -> Option<&'static str> {
        let mut ways = OWN_HOST.into_iter();
        ways.find(|way| self.agent == Agent::Virt && self.parameter(way).is_some())
    }

    /// Whether both of one agent would be answered by the same `fence_virtd`, or by two that cannot be told apart: the
    /// first answer counts, also that of a daemon which does not know the guest (tried with `fence_virtd` 4.12.1).
    pub(in crate::spec) fn asks_same_daemon_as(&self, other: &Self) -> bool {
        let same = |names: &[&str]| {
            let mut names = names.iter();
            names.all(|name| self.parameter(name) == other.parameter(name))
        };
        match self.agent {
            Agent::Libvirt | Agent::Virsh => false,
            Agent::Xvm => same(&["key_file", "multicast_address", "ipport"]),
            Agent::Virt => {
                let by_address = [self, other].iter().all(|own| own.own_host_way().is_none());
                let address = |own: &Self| {
                    own.parameter(address::ADDRESS)
                        .unwrap_or(own.host())
                        .to_lowercase()
                };
                by_address && same(&["ipport"]) && address(self) == address(other)
            }
        }
    }

    /// Whether `fence_virsh` runs `virsh` by sudo.
    pub(crate) fn uses_sudo(&self) -> bool {
        let flags = ["use_sudo", "sudo"];
        let mut flags = flags.iter().filter_map(|flag| self.parameter(flag));
        flags.any(|flag| ["1", "yes", "on", "true"].contains(&&*flag.to_ascii_lowercase()))
    }

    /// Whether a bare `virsh` on the hypervisor may ask another driver than the guests': it asks qemu first, and for
    /// others than root that user's own domains.
    pub(crate) fn needs_default_uri(&self) -> bool {
        !self.is_of("qemu") || self.user() != "root" && !self.uses_sudo()
    }

    /// Whether the agent itself tells `virsh` on the hypervisor which driver to ask.
    pub(crate) fn tells_driver(&self) -> bool {
        let is_free = self.parameter("ssh_options").is_none() && !self.uses_sudo();
        is_free && self.needs_default_uri()
    }
}
