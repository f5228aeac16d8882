//! Validates the extra agent parameters of a specification.

use cib_model::facts;
use cib_model::text::suggest;

use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;

const URI: &str = "set it in `uri`";
const GUESTS: &str = "set it in `guests`, as `node:domain`";
const REMOVE_HELP: &str = "remove the parameter";

/// Parameters that cib-gen or Pacemaker sets: the name, the affected agents (empty for all), and the help text.
const MANAGED_PARAMETERS: &[(&str, &[Agent], &str)] = &[
    ("domain", &[Agent::Xvm, Agent::Virt], GUESTS),
    ("hostlist", &[], GUESTS),
    ("hypervisor_uri", &[], URI),
    ("ip", &[Agent::Virsh], URI),
    ("ipaddr", &[Agent::Virsh], URI),
    ("ipport", &[Agent::Virsh], URI),
    ("login", &[Agent::Virsh], URI),
    ("nodename", &[], REMOVE_HELP),
    (
        "pcmk_delay_base",
        &[],
        "set `delay` at the top of the file, or on the guest that must survive",
    ),
    (
        "pcmk_delay_max",
        &[],
        "set `delay-max` at the top of the file",
    ),
    ("pcmk_host_argument", &[], REMOVE_HELP),
    ("pcmk_host_check", &[], REMOVE_HELP),
    ("pcmk_host_list", &[], GUESTS),
    ("pcmk_host_map", &[], GUESTS),
    ("plug", &[], GUESTS),
    ("port", &[], GUESTS),
    ("username", &[Agent::Virsh], URI),
];

/// The value that stands for the password that an existing `fence_virsh` device already has.
pub(crate) const KEPT_PASSWORD: &str = "****";

/// The two names of the password of `fence_virsh`.
pub(crate) const PASSWORD_NAMES: [&str; 2] = ["password", "passwd"];

/// Whether the parameter asks to keep the password of each existing device.
pub(crate) fn is_kept_password(agent: &str, name: &str, value: &str) -> bool {
    agent == Agent::Virsh.name() && PASSWORD_NAMES.contains(&name) && value == KEPT_PASSWORD
}

/// Checks that the specification may set a parameter, and that the agent reads it.
pub(crate) fn check_name(agent: Agent, name: &str) -> Result<Option<Note>, Problem> {
    let refuse = |reason, help: String| {
        Err(Problem::Parameter {
            name: name.to_owned(),
            reason,
            help,
        })
    };
    let is_for = |agents: &[Agent]| agents.is_empty() || agents.contains(&agent);
    let mut owned = MANAGED_PARAMETERS.iter();
    if let Some((.., help)) = owned.find(|(own, agents, _)| *own == name && is_for(agents)) {
        return refuse("is set by cib-gen", (*help).to_owned());
    }
    if let Some(ignored) = facts::ignored_fence_parameter(name, agent.name()) {
        return refuse("does not reach the agent", ignored.instead.to_owned());
    }
    check_known(agent.name(), name)
}

/// Checks that the agent or Pacemaker knows a parameter. A likely typo is an error; other unknown names get a note.
pub(crate) fn check_known(agent: &str, name: &str) -> Result<Option<Note>, Problem> {
    let refuse = |reason, help: String| {
        Err(Problem::Parameter {
            name: name.to_owned(),
            reason,
            help,
        })
    };
    let agent_metadata = facts::agent(&format!("stonith:{agent}"));
    let parameters = agent_metadata
        .iter()
        .flat_map(|agent| &agent.parameters)
        .map(|parameter| parameter.name.as_ref());
    let all: Vec<_> = parameters
        .chain(facts::fence_parameters().iter().copied())
        .collect();
    if all.contains(&name) {
        return Ok(None);
    }
    if let Some(meant) = suggest(name, all.into_iter()) {
        let help = format!("did you mean `{meant}`?");
        return refuse("is unknown to the agent and to Pacemaker", help);
    }

    let fit = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    if name.is_empty() || !name.chars().all(fit) || name.starts_with("pcmk") {
        let help = "remove the parameter: neither Pacemaker nor the agent reads it".to_owned();
        return refuse("is not a fence device parameter", help);
    }

    // The installed agent may be newer than the built-in metadata. A custom agent has no metadata and gets no note.
    Ok(agent_metadata.map(|_| Note::ParameterUnknown {
        agent: agent.to_owned(),
        name: name.to_owned(),
    }))
}

/// Rejects a parameter value that is empty, redacted or has control characters.
pub(in crate::spec) fn check_value(agent: &str, name: &str, value: &str) -> Result<(), Problem> {
    let (reason, help) = if value.is_empty() {
        ("has no value", "set a value, or remove the parameter")
    } else if value.chars().any(char::is_control) {
        // The fencer passes each parameter to the agent as one line.
        ("contains a control character", "put the value on one line")
    } else if value.bytes().all(|byte| byte == b'*') && !is_kept_password(agent, name, value) {
        (
            "is set to asterisks, which reports use to hide a secret",
            "replace the asterisks with the real value",
        )
    } else {
        return Ok(());
    };
    Err(Problem::Parameter {
        name: name.to_owned(),
        reason,
        help: help.to_owned(),
    })
}
