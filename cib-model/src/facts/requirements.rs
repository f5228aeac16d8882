//! The requirements that agents check when they start, and that their metadata cannot express.

use super::AGENT_REQUIREMENTS;

/// Parameters, each with the values that satisfy the condition.
type Conditions = &'static [(&'static str, &'static [&'static str])];

/// One requirement of an agent, from `facts/requirements.toml`.
#[derive(Debug)]
pub struct AgentRequirement {
    pub(super) agent: &'static str,
    pub(crate) within: Option<Within>,
    /// The requirement applies only if all these conditions are true.
    pub(crate) when: Conditions,
    /// The requirement does not apply if any of these conditions is true.
    pub(crate) unless: Conditions,
    /// The requirement itself.
    pub demand: Demand,
    /// The consequence if the requirement is not met. `None` if the agent refuses to start.
    pub otherwise: Option<&'static str>,
}

/// The kind of clone to which a requirement is limited.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Within {
    Clone,
    Promotable,
    SeveralPromoted,
}

/// A condition that an agent places on its resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Demand {
    /// The resource is in a promotable clone.
    Promotable,
    /// The resource is not in a promotable clone.
    NotPromotable,
    /// The resource is in a clone.
    Clone,
    /// The resource is not in a clone.
    NoClone,
    /// The clone is not globally unique.
    Anonymous,
    /// The resource is in a globally unique clone.
    GloballyUnique,
    /// The clone has `notify=true`.
    Notify,
    /// A rule uses the node attribute that the agent sets.
    LocationRule,
    /// This meta-attribute of the clone is at most this number.
    AtMost(&'static str, i64),
    /// This parameter is set.
    Parameter(&'static str),
    /// This parameter is not set.
    Without(&'static str),
    /// This parameter matches this regular expression, which the last field describes.
    Format(&'static str, &'static str, &'static str),
    /// This parameter, in seconds, is below the timeout of this action.
    BelowTimeout(&'static str, &'static str),
    /// The monitor timeout allows this number of checks, with this number of seconds between them.
    TimeForRetries(&'static str, &'static str),
    /// These two parameters, joined by a colon, have at most this number of characters.
    Label(&'static str, &'static str, usize),
    /// This parameter has a value of this type.
    Type(&'static str, ParameterType),
}

/// A type of value that an agent checks, although its metadata allows any text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ParameterType {
    /// An IPv4 or IPv6 address.
    Address,
    /// An IPv4 address.
    Ipv4,
    /// An IPv6 address.
    Ipv6,
    /// A prefix length up to 32, or a dotted netmask.
    Ipv4Prefix,
    /// A prefix length up to 128.
    Ipv6Prefix,
    /// A TCP or UDP port.
    Port,
    /// Digits without a sign or unit.
    Decimal,
    /// An absolute path.
    Path,
}

impl ParameterType {
    /// Returns a phrase such as "an IP address".
    pub fn description(self) -> &'static str {
        match self {
            Self::Address => "an IP address",
            Self::Ipv4 => "an IPv4 address",
            Self::Ipv6 => "an IPv6 address",
            Self::Ipv4Prefix => "a prefix length from 1 to 32",
            Self::Ipv6Prefix => "a prefix length from 1 to 128",
            Self::Port => "a port from 1 to 65535",
            Self::Decimal => "a number without a unit",
            Self::Path => "an absolute path",
        }
    }
}

/// Returns the requirements of an agent (`class:provider:type`).
pub(crate) fn requirements_of(agent: &str) -> &'static [AgentRequirement] {
    let start = AGENT_REQUIREMENTS.partition_point(|it| it.agent < agent);
    &AGENT_REQUIREMENTS[start..AGENT_REQUIREMENTS.partition_point(|it| it.agent <= agent)]
}
