//! The second fencing level: a device that fences a whole hypervisor when it no longer responds.

use std::collections::BTreeMap;

use cib_model::Span;
use cib_model::facts::{self, AgentSuggestion};
use serde::Deserialize;
use toml::Spanned;

use super::parameters::{check_known, check_value};
use crate::diagnostic::error::{Error, Problem};
use crate::spec::Monitor;
use crate::spec::file::table::{
    MonitorOverride, span_from_range, validate_optional_value, validate_parameters,
};

/// The device that fences a whole hypervisor, with all its guests.
#[derive(Debug, Clone, Eq)]
pub struct SecondLevel {
    /// The name of an agent from fence-agents, such as `fence_ipmilan`.
    pub agent: String,
    /// The agent's parameters, as names and values.
    pub parameters: Vec<(String, String)>,
    /// The hypervisor's outlet or blade, if the device controls several machines.
    pub plug: Option<String>,
    /// The device's monitor operation.
    pub monitor: Monitor,
    /// The location in the specification file.
    pub(crate) span: Option<Span>,
}

impl PartialEq for SecondLevel {
    /// Compares the settings, and ignores the location in the file.
    fn eq(&self, other: &Self) -> bool {
        self.is_same_as(other) && self.monitor == other.monitor
    }
}

impl SecondLevel {
    /// Validates and creates a second level that does not come from a specification file.
    pub(crate) fn new(
        agent: &str,
        parameters: Vec<(String, String)>,
        plug: Option<String>,
        monitor: Monitor,
    ) -> Result<Self, Problem> {
        let second = Self {
            plug,
            monitor,
            ..Self::with_agent(agent, parameters)
        };
        second.check()?;
        Ok(second)
    }

    /// Creates a second level without a plug, and with the default monitor. The specification validates it.
    pub fn with_agent(
        agent: &str,
        parameters: impl IntoIterator<Item = (impl Into<String>, impl Into<String>)>,
    ) -> Self {
        Self {
            agent: agent.to_owned(),
            parameters: parameters
                .into_iter()
                .map(|(name, value)| (name.into(), value.into()))
                .collect(),
            plug: None,
            monitor: Monitor::default(),
            span: None,
        }
    }

    pub(super) fn check(&self) -> Result<(), Problem> {
        check_agent(&self.agent)?;
        for (name, value) in &self.parameters {
            check_name(name, &self.agent)?;
            check_value(&self.agent, name, value)?;
        }
        check_required(&self.agent, &self.parameters)?;
        self.plug.as_deref().map_or(Ok(()), check_plug)?;
        self.monitor.check()
    }

    /// Whether both have the same agent, parameters and plug.
    pub(in crate::spec) fn is_same_as(&self, other: &Self) -> bool {
        let switched = |own: &Self| (own.agent.clone(), own.parameters.clone(), own.plug.clone());
        switched(self) == switched(other)
    }
}

/// The `[hypervisor.second-level]` table of a specification file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(in crate::spec) struct Table {
    agent: Spanned<String>,
    #[serde(default)]
    parameters: BTreeMap<Spanned<String>, Spanned<String>>,
    plug: Option<Spanned<String>>,
    monitor_interval: Option<Spanned<String>>,
    monitor_timeout: Option<Spanned<String>>,
}

/// Parameters that cib-gen or Pacemaker sets.
const MANAGED_PARAMETERS: [&str; 10] = [
    "action",
    "nodename",
    "pcmk_delay_base",
    "pcmk_delay_max",
    "pcmk_host_argument",
    "pcmk_host_check",
    "pcmk_host_list",
    "pcmk_host_map",
    "plug",
    "port",
];

/// Whether cib-gen or Pacemaker sets this parameter, so that a specification must not.
pub(crate) fn is_managed_parameter(name: &str) -> bool {
    MANAGED_PARAMETERS.contains(&name)
}

pub(in crate::spec) fn parse_second_level(
    table: Spanned<Table>,
    above: &Monitor,
) -> Result<SecondLevel, Error> {
    let place = span_from_range(&table.span());
    let table = table.into_inner();
    let agent = validate_optional_value(Some(&table.agent), check_agent)?.unwrap_or_default();
    let parameters =
        validate_parameters(&agent, &table.parameters, |name| check_name(name, &agent))?;
    check_required(&agent, &parameters)
        .map_err(|problem| problem.in_spec(Some(span_from_range(&table.agent.span()))))?;
    let monitor = MonitorOverride {
        interval: table.monitor_interval,
        timeout: table.monitor_timeout,
    };
    Ok(SecondLevel {
        agent,
        parameters,
        plug: validate_optional_value(table.plug.as_ref(), check_plug)?,
        monitor: monitor.apply_to(above)?,
        span: Some(place),
    })
}

/// Accepts only agents that stop a machine and are part of fence-agents: only those get their targets from Pacemaker.
fn check_agent(name: &str) -> Result<(), Problem> {
    let refuse = |reason, help: String| {
        Err(Problem::SecondLevelAgent {
            name: name.to_owned(),
            reason,
            help,
        })
    };
    let plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    if !name.starts_with("fence_") || !name.chars().all(plain) {
        let help = "use an agent from the fence-agents package, such as `fence_ipmilan`";
        return refuse("is not part of fence-agents", help.to_owned());
    }

    let sbd = || "use `[sbd]` instead".to_owned();
    let machine = || "use an agent that powers a machine off, such as `fence_ipmilan`".to_owned();
    let meant = AgentSuggestion::by(&format!("stonith:{name}"));
    if let Some(AgentSuggestion::Misspelt(meant)) = meant {
        let meant = meant.strip_prefix("stonith:").unwrap_or(meant);
        return refuse("is unknown", format!("did you mean `{meant}`?"));
    }

    match facts::fence_agent(name) {
        _ if name == "fence_watchdog" => refuse("is built into the fencer", sbd()),
        Some(agent) if agent.leaves_message() => {
            refuse("only leaves a message that the guest must read", sbd())
        }
        Some(agent) if agent.storage => {
            refuse("cuts off disks, but does not stop a machine", machine())
        }
        Some(agent) if agent.heuristic => refuse("does not stop a machine", machine()),
        _ => Ok(()),
    }
}

fn check_name(name: &str, agent: &str) -> Result<(), Problem> {
    let refuse = |reason, help: String| {
        Err(Problem::Parameter {
            name: name.to_owned(),
            reason,
            help,
        })
    };
    if MANAGED_PARAMETERS.contains(&name) {
        let help = match name {
            "plug" | "port" => "set `plug` next to `agent`",
            "pcmk_delay_base" => {
                "set `delay` at the top of the file, or on the guest that must survive"
            }
            "pcmk_delay_max" => "set `delay-max` at the top of the file",
            _ => "remove the parameter",
        };
        return refuse("is set by cib-gen", help.to_owned());
    }
    check_known(agent, name).map(|_| ())
}

fn check_required(agent: &str, parameters: &[(String, String)]) -> Result<(), Problem> {
    let known = facts::agent(&format!("stonith:{agent}"));
    let names = parameters.iter().map(|(name, _)| name.as_str());
    let missing = known.as_ref().map(|known| known.missing(names));
    let mut missing = missing.unwrap_or_default().into_iter();
    // A secret may be omitted and set with `cibsecret`. cib-lint reports it if it is still missing in the result.
    let is_secret = |group: &Vec<&str>| group.iter().any(|name| facts::is_secret(name));
    match missing.find(|group| !is_secret(group)) {
        None => Ok(()),
        Some(group) => Err(Problem::ParameterMissing {
            agent: agent.to_owned(),
            names: group.into_iter().map(str::to_owned).collect(),
        }),
    }
}

/// Rejects a plug with characters that are separators in `pcmk_host_map`.
fn check_plug(plug: &str) -> Result<(), Problem> {
    let ends = |c: char| c.is_whitespace() || c.is_control() || ";:=\\".contains(c);
    if plug.is_empty() || plug.chars().any(ends) {
        return Err(Problem::Plug(plug.to_owned()));
    }
    Ok(())
}
