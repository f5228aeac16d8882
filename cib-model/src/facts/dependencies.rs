//! What agents provide for others, and what they do not work without.

use super::{ACCESSORIES, AGENT_NEEDS, LOCAL_FILESYSTEMS, NODE_LISTS, REPORTERS, WAITS};

/// What an agent provides for others, and what it does not work without.
#[derive(Debug)]
pub struct AgentNeeds {
    pub(super) agent: &'static str,
    /// What it provides.
    pub gives: &'static [Provision],
    /// What it needs.
    pub takes: &'static [Requirement],
    /// The names of the node attributes that it sets; one that ends in `*` stands for all that begin so.
    pub sets: &'static [&'static [Piece]],
}

/// A sort of thing that a resource can provide.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Thing {
    /// Its name in the table.
    pub name: &'static str,
    /// What it is called in a sentence, with `{}` for the value that is needed, or `{provided}` for that of the provider.
    pub title: &'static str,
    /// Whether values are paths, and one provides all below it.
    pub nested: bool,
}

/// Something that an agent provides.
#[derive(Debug)]
pub struct Provision {
    /// What, and when.
    pub source: ThingSource,
    /// Whether only the promoted instance provides it.
    pub promoted: bool,
}

/// Something that an agent needs.
#[derive(Debug)]
pub struct Requirement {
    /// What, and when.
    pub source: ThingSource,
    /// Whether another node may provide it.
    pub anywhere: bool,
    /// Whether it must go on while the resource migrates.
    pub in_migration: bool,
}

/// A thing as the parameters of an agent name it.
#[derive(Debug)]
pub struct ThingSource {
    /// The sort of thing.
    pub thing: Thing,
    /// Which one; empty where a cluster has one.
    pub value: &'static [Piece],
    /// The parameters that must have one of these values.
    pub when: &'static [(&'static str, &'static [&'static str])],
    /// The parameter that must not be set.
    pub unless: Option<&'static str>,
}

/// A piece of a value.
#[derive(Debug)]
pub enum Piece {
    /// The text itself.
    Text(&'static str),
    /// The value of a parameter.
    Parameter(&'static str),
    /// A part of it, between underscores.
    Part(&'static str, usize),
    /// Each word of it.
    EachOf(&'static str),
    /// The value of a parameter, or this where it is not set.
    OrElse(&'static str, &'static str),
}

impl Piece {
    /// The parameter that it refers to.
    pub fn parameter(&self) -> Option<&'static str> {
        match self {
            Self::Text(_) => None,
            Self::Parameter(name)
            | Self::Part(name, _)
            | Self::EachOf(name)
            | Self::OrElse(name, _) => Some(name),
        }
    }
}

/// A parameter with the names of the nodes on which an agent works.
#[derive(Debug)]
pub struct NodeList {
    pub(super) agents: &'static [&'static str],
    /// Its name.
    pub parameter: &'static str,
    /// The parameter that says what a node is called there: `node:name;node:name`.
    pub map: Option<&'static str>,
}

/// An agent that can start before what it needs.
#[derive(Debug)]
pub(crate) struct Waits {
    pub(super) agent: &'static str,
    /// The parameter that tells it to wait.
    pub(crate) parameter: &'static str,
    /// The words in it that do so, with commas between words, and maybe a value behind `=`.
    pub(crate) words: &'static [&'static str],
}

/// How an agent (`class:provider:type`) is told to wait for what it needs.
pub(crate) fn waits(agent: &str) -> Option<&'static Waits> {
    WAITS.iter().find(|it| it.agent == agent)
}

/// What the agent of that name (`class:provider:type`) provides and needs, as far as that is known.
///
/// ```
/// use cib_model::facts::agent_needs;
///
/// let needs = agent_needs("ocf:heartbeat:lvmlockd").unwrap();
/// assert_eq!(needs.takes[0].source.thing.name, "lock-manager");
/// assert!(agent_needs("ocf:pacemaker:Dummy").is_none());
/// ```
pub fn agent_needs(agent: &str) -> Option<&'static AgentNeeds> {
    let at = AGENT_NEEDS.binary_search_by_key(&agent, |it| it.agent);
    AGENT_NEEDS.get(at.ok()?)
}

/// The parameter in which an agent (`class:provider:type`) is told its nodes.
pub fn node_list(agent: &str) -> Option<&'static NodeList> {
    NODE_LISTS.iter().find(|it| it.agents.contains(&agent))
}

/// Whether an agent or service only reports on others, as its name says.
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

/// Whether people can do without an agent or service for a while, as its name says: it reports on others, or backs them up, or
/// shows them.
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

/// Whether a file system of that type may be mounted on one node at a time only.
pub fn is_local_filesystem(kind: &str) -> bool {
    LOCAL_FILESYSTEMS.contains(&kind)
}
