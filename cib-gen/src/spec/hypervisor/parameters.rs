//! What else an agent is told: parameters that do not follow from the guests and the URI.

use cib_model::facts;
use cib_model::text::suggest;

use crate::agent::Agent;
use crate::diagnostic::error::Problem;
use crate::diagnostic::note::Note;

const URI: &str = "set it in `uri`";
const GUESTS: &str = "set it in `guests`, as `node:domain`";
const DECIDED: &str = "remove the parameter";

/// What cib-gen says itself, or Pacemaker fills in: a name, the agents for which that is so (all where there is none), and
/// what to do instead.
const OWNED: &[(&str, &[Agent], &str)] = &[
    ("domain", &[Agent::Xvm, Agent::Virt], GUESTS),
    ("hostlist", &[], GUESTS),
    ("hypervisor_uri", &[], URI),
    ("ip", &[Agent::Virsh], URI),
    ("ipaddr", &[Agent::Virsh], URI),
    ("ipport", &[Agent::Virsh], URI),
    ("login", &[Agent::Virsh], URI),
    ("nodename", &[], DECIDED),
    (
        "pcmk_delay_base",
        &[],
        "write `delay` at the top, or for the guest that must survive",
    ),
    ("pcmk_delay_max", &[], "write `delay-max` at the top"),
    ("pcmk_host_argument", &[], DECIDED),
    ("pcmk_host_check", &[], DECIDED),
    ("pcmk_host_list", &[], GUESTS),
    ("pcmk_host_map", &[], GUESTS),
    ("plug", &[], GUESTS),
    ("port", &[], GUESTS),
    ("username", &[Agent::Virsh], URI),
];

/// Whether the specification may set a parameter, and the agent reads it.
pub(crate) fn check_name(agent: Agent, name: &str) -> Result<Option<Note>, Problem> {
    let refuse = |reason, help: String| {
        Err(Problem::Parameter {
            name: name.to_owned(),
            reason,
            help,
        })
    };
    let is_for = |agents: &[Agent]| agents.is_empty() || agents.contains(&agent);
    let mut owned = OWNED.iter();
    if let Some((.., help)) = owned.find(|(own, agents, _)| *own == name && is_for(agents)) {
        return refuse("is set by cib-gen", (*help).to_owned());
    }
    if let Some(ignored) = facts::ignored_fence_parameter(name, agent.name()) {
        return refuse("does not reach the agent", ignored.instead.to_owned());
    }
    check_known(agent.name(), name)
}

/// Whether the agent or Pacemaker reads a parameter; a misspelt one is refused.
pub(in crate::spec) fn check_known(agent: &str, name: &str) -> Result<Option<Note>, Problem> {
    let refuse = |reason, help: String| {
        Err(Problem::Parameter {
            name: name.to_owned(),
            reason,
            help,
        })
    };
    let known = facts::agent(&format!("stonith:{agent}"));
    let parameters = known.iter().flat_map(|agent| &agent.parameters);
    let parameters = parameters.map(|parameter| parameter.name.as_ref());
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
        return refuse("is not a parameter of a fence device", help);
    }
    // The agent may be newer than what is known of it; nothing is known of an agent of one's own.
    Ok(known.map(|_| Note::ParameterUnknown {
        agent: agent.to_owned(),
        name: name.to_owned(),
    }))
}

/// Whether a value can be written, and is one.
pub(in crate::spec) fn check_value(name: &str, value: &str) -> Result<(), Problem> {
    let (reason, help) = if value.is_empty() {
        ("has no value", "write a value, or remove the parameter")
    } else if value.chars().any(char::is_control) {
        // The fencer hands the agent a line for each parameter.
        (
            "has a value with a control character",
            "write the value on one line",
        )
    } else if value.bytes().all(|byte| byte == b'*') {
        (
            "has asterisks as its value, which reports show instead of a secret",
            "write the real value",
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
