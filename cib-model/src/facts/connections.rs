//! The value types of fence agents' connection parameters. `facts/connections.toml` describes the fields.

use super::{CONNECTION_PARAMETERS, SERVICES, URI_PARAMETERS};

/// A parameter in the query of a libvirt URI.
#[derive(Debug)]
pub(crate) struct UriParameterFact {
    pub(crate) name: &'static str,
    pub(crate) kind: UriValueType,
    pub(crate) values: &'static [&'static str],
    pub(crate) any_case: bool,
    pub(crate) transports: &'static [&'static str],
    pub(crate) drivers: &'static [&'static str],
    pub(crate) always_parsed: bool,
    pub(crate) harmless: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UriValueType {
    Number,
    Word,
    Words,
    File,
    PrivateKey,
    Uri,
    Program,
    Text,
}

/// A group of fence agent parameters that share a value type.
#[derive(Debug)]
pub(crate) struct ConnectionParameter {
    pub(crate) names: &'static [&'static str],
    pub(crate) agents: &'static [&'static str],
    pub(crate) kind: ConnectionType,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConnectionType {
    Host,
    HostAndPort,
    HostAndOptions,
    BareHost,
    UrlHost,
    UrlHostAndPort,
    Word,
    Command,
    Port,
    File,
    PrivateKey,
    Seconds,
    Timeout,
    Count,
    Domain,
    UrlPath,
    /// A list of paths, with the characters that separate them.
    Paths(&'static str),
    Text,
}

/// Returns the URI parameters of a driver that connects without a daemon or, for `None`, those of all other drivers.
pub(crate) fn uri_parameters(
    direct_driver: Option<&str>,
) -> impl Iterator<Item = &'static UriParameterFact> + Clone {
    URI_PARAMETERS
        .iter()
        .filter(move |fact| match direct_driver {
            Some(driver) => fact.drivers.contains(&driver),
            None => fact.drivers.is_empty(),
        })
}

/// Returns the type of a fence agent's parameter, if it is a connection parameter.
pub(crate) fn connection_type(agent: &str, name: &str) -> Option<ConnectionType> {
    let matches = |pattern: &&str| match pattern.strip_suffix('*') {
        Some(prefix) => agent.starts_with(prefix),
        None => *pattern == agent,
    };
    let mut parameters = CONNECTION_PARAMETERS.iter();
    let found = parameters.find(|row| row.names.contains(&name) && row.agents.iter().any(matches));
    found.map(|row| row.kind)
}

/// Returns the name of the service that usually listens on a port.
pub(crate) fn service_on(port: u16) -> Option<&'static str> {
    let found = SERVICES.iter().find(|(known, _)| *known == port);
    found.map(|(_, name)| *name)
}
