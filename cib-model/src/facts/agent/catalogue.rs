//! The built-in catalogue of packaged agents, and the corrections to their metadata.

pub(crate) mod reload;

use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

use tables::{
    AGENT_ACTIONS, AGENT_CORRECTIONS, AGENT_LISTS, AGENT_PARAMETERS, AGENT_TEXT, AGENT_WORDS,
    AGENTS, READ_BY_ANY_AGENT,
};

use crate::facts::agent::{Agent, AgentAction, AgentParameter, AgentSuggestion, ParameterKind};
use crate::facts::former_agent;
use crate::value::Duration;

/// The tables that the build script generates from `facts/agents/`.
#[expect(clippy::unreadable_literal, reason = "nobody reads it")]
mod tables {
    use super::reload::PackedReload;
    use super::{
        AgentCorrection, AllowedValues, PackedAction, PackedAgent, PackedKind, PackedParameter,
        PackedRange, ReadByAnyAgent,
    };
    use crate::value::Version;

    include!(concat!(env!("OUT_DIR"), "/agents.rs"));
}

/// A half-open range of indexes into one of the generated tables.
type PackedRange = (u32, u32);

struct PackedAgent {
    name: PackedRange,
    packages: PackedRange,
    parameters: PackedRange,
    actions: PackedRange,
    unique: &'static [PackedRange],
}

struct PackedParameter {
    name: PackedRange,
    kind: PackedKind,
    default: Option<PackedRange>,
    required: bool,
    deprecated: bool,
    replaced_by: PackedRange,
}

enum PackedKind {
    String,
    Integer,
    Boolean,
    Seconds,
    Values(PackedRange),
}

/// An action in the generated tables. Times are in milliseconds.
struct PackedAction {
    name: PackedRange,
    role: Option<PackedRange>,
    depth: Option<PackedRange>,
    timeout: Option<u32>,
    interval: Option<u32>,
    listed_interval: Option<u32>,
    on_target: bool,
    automatic: bool,
}

/// Corrections for known errors in the metadata of agents.
#[derive(Debug)]
pub(crate) struct AgentCorrection {
    /// The agents to which the corrections apply.
    agents: &'static [&'static str],
    /// Parameters marked as required, although Pacemaker supplies them or the agent works without them.
    pub(crate) optional: &'static [&'static str],
    /// Groups of parameters of which at least one must be set.
    pub(crate) one_of: &'static [&'static [&'static str]],
    /// Parameters that the agent reads but the metadata omits.
    pub(crate) undocumented_parameters: &'static [&'static str],
    /// Old parameter names that the agent still reads, each with its new name.
    pub(crate) renamed: &'static [(&'static str, &'static str)],
    /// Parameters that accept only a fixed list of values.
    pub(crate) values: &'static [AllowedValues],
    /// Parameters that accept more than the type or values given in the metadata.
    pub(crate) free_form_parameters: &'static [&'static str],
    /// Parameters marked as unique, although several resources may have the same value.
    pub(crate) non_unique_parameters: &'static [&'static str],
    /// Groups of parameters whose combined values must be unique among resources.
    pub(crate) unique: &'static [&'static [&'static str]],
    /// Actions that the metadata lists but the agent does not implement.
    pub(crate) unimplemented_actions: &'static [&'static str],
    /// Actions that the agent implements but the metadata omits.
    pub(crate) unadvertised_actions: &'static [&'static str],
    /// Actions whose recommended timeout and interval must not cause findings.
    pub(crate) untimed_actions: &'static [&'static str],
    /// Whether monitors may run more often than the metadata recommends.
    pub(crate) unpaced: bool,
    /// Whether the agent does not need, or must not have, a monitor operation.
    pub(crate) unmonitored: bool,
}

/// The fixed list of values that a parameter accepts.
#[derive(Debug)]
pub(crate) struct AllowedValues {
    pub(crate) name: &'static str,
    pub(crate) any_of: &'static [&'static str],
    /// A short description of how the agent treats any other value.
    pub(crate) otherwise: Option<&'static str>,
    /// Whether the agent fails on any other value.
    pub(crate) refused: bool,
}

/// A parameter that is valid for every agent of a class, because Pacemaker or the agents' shared library reads it.
#[derive(Debug, Clone, Copy)]
pub struct ReadByAnyAgent {
    /// The parameter name, or a prefix of such names.
    pub name: &'static str,
    prefix: bool,
    classes: &'static [&'static str],
    /// Whether Pacemaker supplies a value if the configuration has none.
    pub supplied: bool,
    /// The allowed values. Empty if any text is allowed.
    pub values: &'static [&'static str],
}

/// Returns the parameter with this name if it is valid for every agent of the class.
///
/// ```
/// use cib_model::facts;
///
/// assert!(facts::read_by_any_agent("stonith", "pcmk_host_list").is_some());
/// assert!(facts::read_by_any_agent("stonith", "plug").unwrap().supplied);
/// assert!(facts::read_by_any_agent("ocf", "ip").is_none());
/// ```
pub fn read_by_any_agent(class: &str, name: &str) -> Option<&'static ReadByAnyAgent> {
    READ_BY_ANY_AGENT.iter().find(|parameter| {
        let is = if parameter.prefix {
            name.starts_with(parameter.name)
        } else {
            name == parameter.name
        };
        is && parameter.classes.contains(&class)
    })
}

/// Looks up an agent (`class:provider:type` or `class:type`) in the catalogue. The result is merged across all known
/// versions, and includes the corrections to its metadata.
///
/// Source: the agent metadata in the packages of several Debian releases, and in some other packages (`facts/agents/`).
///
/// ```
/// use cib_model::facts;
///
/// let agent = facts::agent("ocf:heartbeat:IPaddr2").unwrap();
/// assert!(agent.parameter("ip").unwrap().required);
/// assert!(agent.can("monitor") && !agent.can("promote"));
/// assert!(facts::agent("ocf:heartbeat:IPadr2").is_none());
/// ```
pub fn agent(name: &str) -> Option<Agent> {
    shared_agent(name).map(|agent| Agent::clone(agent))
}

/// Like [`agent`], without a copy. Each agent is unpacked on first use.
pub(crate) fn shared_agent(name: &str) -> Option<&'static Arc<Agent>> {
    static UNPACKED: [OnceLock<Arc<Agent>>; AGENTS.len()] = [const { OnceLock::new() }; _];
    let at = position(name)?;
    Some(UNPACKED[at].get_or_init(|| Arc::new(unpack_agent(&AGENTS[at]))))
}

fn unpack_agent(packed: &PackedAgent) -> Agent {
    let agent = Agent {
        name: Cow::Borrowed(unpack_text(packed.name)),
        parameters: unpack_rows(packed.parameters, AGENT_PARAMETERS)
            .map(unpack_parameter)
            .collect(),
        unique: packed
            .unique
            .iter()
            .map(|names| unpack_words(*names))
            .collect(),
        actions: unpack_rows(packed.actions, AGENT_ACTIONS)
            .map(unpack_action)
            .collect(),
        ..Agent::default()
    };
    agent.corrected()
}

/// Looks up the packaged OCF agent that has the same type as an agent of a custom provider. Returns `None` if the name
/// is probably a mistake instead.
pub(crate) fn original_agent(name: &str) -> Option<&'static Arc<Agent>> {
    let (_, kind) = name.rsplit_once(':')?;
    let mut providers = ["heartbeat", "pacemaker", "linbit"].into_iter();
    let original =
        providers.find_map(|provider| shared_agent(&format!("ocf:{provider}:{kind}")))?;
    let is_custom = AgentSuggestion::by(name).is_none() && former_agent(name).is_none();
    is_custom.then_some(original)
}

/// Returns the sorted names of all agents in the catalogue.
pub fn agent_names() -> impl ExactSizeIterator<Item = &'static str> {
    AGENTS.iter().map(|agent| unpack_text(agent.name))
}

/// Returns the Debian packages that contain an agent. Empty for an unknown agent.
pub fn packages_of_agent(name: &str) -> impl Iterator<Item = &'static str> {
    let agent = AGENTS.iter().find(|agent| unpack_text(agent.name) == name);
    let packages = agent.map_or((0, 0), |agent| agent.packages);
    slice(packages, AGENT_WORDS)
        .iter()
        .map(|word| unpack_text(*word))
}

/// Returns the newest known version of the main package with an agent, such as "resource-agents 4.18.0".
pub fn newest_package_of_agent(name: &str) -> Option<&'static str> {
    tables::NEWEST_PACKAGES
        .into_iter()
        .flatten()
        .find(|newest| {
            let source = newest.split(' ').next().unwrap_or_default();
            packages_of_agent(name).any(|package| {
                package.starts_with(source)
                    && !package.contains("-sap")
                    && !package.ends_with("-paf")
            })
        })
}

/// Returns the metadata corrections for an agent.
pub(crate) fn agent_corrections(name: &str) -> Vec<&'static AgentCorrection> {
    let corrections = AGENT_CORRECTIONS.iter();
    corrections
        .filter(|correction| correction.agents.contains(&name))
        .collect()
}

fn position(name: &str) -> Option<usize> {
    let at = AGENTS.binary_search_by(|agent| unpack_text(agent.name).cmp(name));
    at.ok()
}

fn find_packed(name: &str) -> Option<&'static PackedAgent> {
    AGENTS.get(position(name)?)
}

fn unpack_parameter(packed: &PackedParameter) -> AgentParameter {
    AgentParameter {
        name: Cow::Borrowed(unpack_text(packed.name)),
        kind: match packed.kind {
            PackedKind::String => ParameterKind::String,
            PackedKind::Integer => ParameterKind::Integer,
            PackedKind::Boolean => ParameterKind::Boolean,
            PackedKind::Seconds => ParameterKind::Seconds,
            PackedKind::Values(values) => ParameterKind::Values(unpack_words(values)),
        },
        default: packed
            .default
            .map(|default| Cow::Borrowed(unpack_text(default))),
        required: packed.required,
        deprecated: packed.deprecated,
        replaced_by: unpack_words(packed.replaced_by),
        otherwise: None,
        refuses: false,
    }
}

fn unpack_action(packed: &PackedAction) -> AgentAction {
    let time = |time: Option<u32>| time.map(|time| Duration::from_milliseconds(time.into()));
    AgentAction {
        name: Cow::Borrowed(unpack_text(packed.name)),
        role: packed.role.map(|role| Cow::Borrowed(unpack_text(role))),
        depth: packed.depth.map(|depth| Cow::Borrowed(unpack_text(depth))),
        timeout: time(packed.timeout),
        interval: time(packed.interval),
        listed_interval: time(packed.listed_interval),
        on_target: packed.on_target,
        automatic: packed.automatic,
    }
}

fn unpack_text((start, end): PackedRange) -> &'static str {
    AGENT_TEXT
        .get(start as usize..end as usize)
        .unwrap_or_default()
}

fn unpack_words(range: PackedRange) -> Vec<Cow<'static, str>> {
    let words = slice(range, AGENT_WORDS).iter();
    words
        .map(|word| Cow::Borrowed(unpack_text(*word)))
        .collect()
}

fn unpack_rows<T>(range: PackedRange, rows: &'static [T]) -> impl Iterator<Item = &'static T> {
    let numbers = slice(range, AGENT_LISTS).iter();
    numbers.filter_map(|number| rows.get(*number as usize))
}

fn slice<T>((start, end): PackedRange, table: &'static [T]) -> &'static [T] {
    table.get(start as usize..end as usize).unwrap_or_default()
}
