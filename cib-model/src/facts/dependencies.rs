//! Dependencies between agents: what each provides to other resources, and what it requires from them.

use super::{ACCESSORIES, AGENT_NEEDS, LOCAL_FILESYSTEMS, NODE_LISTS, REPORTERS, WAITS};

/// The dependencies that an agent provides to other resources, and those that it requires.
#[derive(Debug)]
pub struct AgentNeeds {
    pub(super) agent: &'static str,
    /// The dependencies that the agent provides.
    pub gives: &'static [Provision],
    /// The dependencies that the agent requires.
    pub takes: &'static [Requirement],
    /// The name templates of the node attributes that the agent sets. A trailing `*` matches any suffix.
    pub sets: &'static [&'static [Piece]],
    pub(crate) kind: ResourceKind,
    /// For a helper: the template of its address. Empty if it works with any address.
    pub(crate) helps: &'static [Piece],
    /// The default data directories.
    pub(crate) uses: &'static [&'static str],
    /// Whether clients reach the service over the network.
    pub(crate) is_server: bool,
    /// Whether the service is commonly bound to one address.
    pub(crate) binds: bool,
}

/// The purpose of a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ResourceKind {
    /// An IP address.
    Address,
    /// A resource that works only on the node of an address, such as the probe port of a load balancer.
    Helper,
    /// A mounted file system.
    Mount,
    /// A block device or volume group.
    Device,
    /// An application, database or virtual machine. This is the kind of most unknown agents.
    Service,
    /// Anything else, such as a fence device, a lock manager or a connectivity check.
    Other,
}

/// A kind of dependency that a resource can provide, such as a lock manager.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Thing {
    /// The identifier in `facts/needs.toml`.
    pub name: &'static str,
    /// The description for messages. `{}` is replaced by the required value, and `{provided}` by the provider's value.
    pub title: &'static str,
    /// Whether the values are paths, so that providing one also provides everything below it.
    pub nested: bool,
}

/// A dependency that an agent provides.
#[derive(Debug)]
pub struct Provision {
    /// The provided dependency, and the conditions under which it applies.
    pub source: ThingSource,
    /// Whether only the promoted instance provides it.
    pub promoted: bool,
}

/// A dependency that an agent requires.
#[derive(Debug)]
pub struct Requirement {
    /// The required dependency, and the conditions under which it applies.
    pub source: ThingSource,
    /// Whether the provider may run on another node.
    pub anywhere: bool,
    /// Whether the provider must keep running while the resource migrates.
    pub in_migration: bool,
}

/// A dependency, described in terms of an agent's parameters.
#[derive(Debug)]
pub struct ThingSource {
    /// The kind of dependency.
    pub thing: Thing,
    /// The template of the value that identifies the dependency. Empty if a cluster has only one of this kind.
    pub value: &'static [Piece],
    /// Conditions: each of these parameters must have one of the listed values.
    pub when: &'static [(&'static str, &'static [&'static str])],
    /// The parameter that must not be set.
    pub unless: Option<&'static str>,
}

/// One part of a value template such as `/dev/{vgname}`.
#[derive(Debug)]
pub enum Piece {
    /// Literal text.
    Text(&'static str),
    /// The value of a parameter.
    Parameter(&'static str),
    /// The underscore-separated field of a parameter's value with this index.
    Part(&'static str, usize),
    /// Each word in a parameter's value.
    EachOf(&'static str),
    /// The value of a parameter, or the given fallback if it is not set.
    OrElse(&'static str, &'static str),
}

impl Piece {
    /// Returns the name of the parameter that this part refers to, if any.
    pub(crate) fn parameter(&self) -> Option<&'static str> {
        match self {
            Self::Text(_) => None,
            Self::Parameter(name)
            | Self::Part(name, _)
            | Self::EachOf(name)
            | Self::OrElse(name, _) => Some(name),
        }
    }
}

/// An agent parameter that lists the nodes on which the agent works.
#[derive(Debug)]
pub struct NodeList {
    pub(super) agents: &'static [&'static str],
    /// The parameter name.
    pub parameter: &'static str,
    /// The parameter that maps node names to the names in the list, as `node:name;node:name`.
    pub map: Option<&'static str>,
}

/// An option that lets an agent start before its dependency and wait for it.
#[derive(Debug)]
pub(crate) struct Waits {
    pub(super) agent: &'static str,
    /// The parameter that contains the option.
    pub(crate) parameter: &'static str,
    /// The words that enable waiting. The parameter is a comma-separated list of `word` or `word=value` items.
    pub(crate) words: &'static [&'static str],
}

/// Returns the option that makes an agent (`class:provider:type`) wait for its dependency.
pub(crate) fn waits(agent: &str) -> Option<&'static Waits> {
    WAITS.iter().find(|it| it.agent == agent)
}

/// Returns the known dependencies that an agent (`class:provider:type`) provides and requires.
///
/// ```
/// use cib_model::facts::agent_needs;
///
/// let needs = agent_needs("ocf:heartbeat:lvmlockd").unwrap();
/// assert_eq!(needs.takes[0].source.thing.name, "lock-manager");
/// assert!(agent_needs("ocf:pacemaker:Dummy").is_none());
/// ```
pub fn agent_needs(agent: &str) -> Option<&'static AgentNeeds> {
    let service = service_name(agent).map(|name| format!("service:{name}"));
    let agent = service.as_deref().unwrap_or(agent);
    let at = AGENT_NEEDS.binary_search_by_key(&agent, |it| it.agent);
    AGENT_NEEDS.get(at.ok()?)
}

/// Returns the name of a system service without class, instance and version: `systemd:postgresql@16-main.service` is
/// `postgresql`.
fn service_name(agent: &str) -> Option<&str> {
    let ("systemd" | "lsb" | "service", unit) = agent.split_once(':')? else {
        return None;
    };
    let name = unit.trim_end_matches(".service").split('@').next()?;
    let is_version = |text: &str| text.chars().all(|it| it.is_ascii_digit() || it == '.');
    let versioned = name.rsplit_once('-').filter(|(_, end)| is_version(end));
    Some(versioned.map_or(name, |(name, _)| name))
}

/// Returns the parameter that lists the nodes of an agent (`class:provider:type`).
pub fn node_list(agent: &str) -> Option<&'static NodeList> {
    NODE_LISTS.iter().find(|it| it.agents.contains(&agent))
}

/// Returns whether the name of an agent or service suggests that it only monitors or reports on other services.
///
/// ```
/// use cib_model::facts::is_reporter;
///
/// assert!(is_reporter("prometheus-hanadb_exporter@HA1"));
/// assert!(!is_reporter("postgresql"));
/// ```
pub fn is_reporter(name: &str) -> bool {
    REPORTERS.iter().any(|part| name.contains(part))
}

/// Returns whether the name of an agent or service suggests an auxiliary one, such as monitoring, backup or a console,
/// whose brief outage is tolerable.
///
/// ```
/// use cib_model::facts::is_accessory;
///
/// assert!(is_accessory("console-web"));
/// assert!(is_accessory("prometheus-hanadb_exporter@HA1"));
/// assert!(!is_accessory("postgresql"));
/// ```
pub fn is_accessory(name: &str) -> bool {
    is_reporter(name) || ACCESSORIES.iter().any(|part| name.contains(part))
}

/// Returns whether this file system type may be mounted on only one node at a time.
pub(crate) fn is_local_filesystem(kind: &str) -> bool {
    LOCAL_FILESYSTEMS.contains(&kind)
}
