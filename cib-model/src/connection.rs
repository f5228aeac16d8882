//! Checks of the parameters with which a fence agent connects: hosts, ports, key files, times and libvirt URIs.
//!
//! cib-lint reports these defects, and cib-gen refuses the fatal ones. Each check belongs to a type, and
//! `facts/connections.toml` gives the type of each parameter.
//!
//! ```
//! use cib_model::connection::{self, DefectKind};
//!
//! let defects = connection::defects("fence_virsh", &[("ip", "kvm1.example.net:2222")]);
//! assert_eq!(defects[0].kind, DefectKind::Host);
//! assert!(defects[0].is_fatal);
//! assert_eq!(defects[0].help, "set `ip` to `kvm1.example.net`, and set `ipport` to `2222`");
//! ```

mod command;
mod conflicts;
pub(crate) mod empty;
mod file;
pub(crate) mod host;
mod number;
pub(crate) mod placeholders;
mod settings;
pub(crate) mod types;
mod uri;

use std::cell::LazyCell;
use std::ops::Range;

use host::HostSyntax;

use crate::facts::{self, Agent, ConnectionType};
use crate::libvirt::LibvirtUri;
use crate::libvirt::uri::parse_hypervisor_uri;
use crate::text::hash::HashSet;
use crate::text::quote_value;

/// A mistake in a connection parameter of a fence device.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Defect {
    /// The index of the parameter in the checked list, or 0 if only a URI was checked.
    pub parameter: usize,
    /// The byte range of the mistake within the value.
    pub range: Range<usize>,
    /// The part of the connection that is wrong.
    pub kind: DefectKind,
    /// Whether the device is certain to fail.
    pub is_fatal: bool,
    /// The mistake and its consequence, to follow the name of the parameter: "uses a relative path, so ...".
    pub problem: String,
    /// Advice on how to correct the mistake.
    pub help: String,
    /// The replacement text for `range`, if that is enough to correct the mistake.
    pub replacement: Option<String>,
}

/// The part of a connection that a [`Defect`] is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum DefectKind {
    /// A host name or address.
    Host,
    /// A TCP or UDP port.
    Port,
    /// The path of a key, certificate or socket.
    File,
    /// The name of a libvirt domain.
    Domain,
    /// A number, or parameters that conflict.
    Value,
    /// A value that does not have the type given in the agent's metadata.
    Metadata,
    /// A URI parameter whose value libvirt rejects.
    UriParameterInvalid,
    /// A URI parameter that libvirt does not use.
    UriParameterIgnored,
    /// A password in a URI.
    UriPassword,
    /// A setting with which the agent can report success before the machine has stopped.
    EarlySuccess,
}

impl Defect {
    fn fatal(
        kind: DefectKind,
        range: Range<usize>,
        problem: impl Into<String>,
        help: impl Into<String>,
    ) -> Self {
        Self {
            parameter: 0,
            range,
            kind,
            is_fatal: true,
            problem: problem.into(),
            help: help.into(),
            replacement: None,
        }
    }

    /// Marks the defect as non-fatal: the device may still work.
    fn not_fatal(mut self) -> Self {
        self.is_fatal = false;
        self
    }

    fn with_replacement(mut self, text: impl Into<String>) -> Self {
        self.replacement = Some(text.into());
        self
    }

    /// Fills in `<parameter>` in the help. Most checks see only a value, which can have several parameter names.
    fn naming(mut self, parameter: &str) -> Self {
        self.help = self.help.replacen("<parameter>", parameter, 1);
        self
    }

    /// Shifts the range by `offset`, for a defect that was found in a substring of the value.
    fn shifted(mut self, offset: usize) -> Self {
        self.range = self.range.start + offset..self.range.end + offset;
        self
    }
}

/// Checks the parameters of a device, given as names and values. `agent` is the `type` of the primitive.
///
/// The driver, transport and path of a URI are not checked here: see [`LibvirtUri`].
pub fn defects(agent: &str, parameters: &[(&str, &str)]) -> Vec<Defect> {
    let metadata = facts::agent(&format!("stonith:{agent}"));
    let names: Vec<_> = parameters.iter().map(|(name, _)| *name).collect();
    defects_with(agent, metadata.as_ref(), parameters, Some(&names))
}

/// Checks the host, port, password and parameters of a libvirt URI.
///
/// To check the driver, the transport and the path too, call `Hypervisor::check` of the crate `cib-gen`.
pub fn uri_defects(uri: &LibvirtUri<'_>) -> Vec<Defect> {
    let defects = uri::check(uri).into_iter();
    defects.map(|defect| defect.naming("the URI")).collect()
}

/// Like [`defects`], but with explicit agent metadata, such as that supplied by the user. `all_names` also has the
/// parameters of the device that are not checked in this call, or is `None` if some are unknown.
pub(crate) fn defects_with(
    agent: &str,
    metadata: Option<&Agent>,
    parameters: &[(&str, &str)],
    all_names: Option<&[&str]>,
) -> Vec<Defect> {
    let checks: Vec<_> = facts::fence_values::setting_checks(agent).collect();
    let unquoted = |value| metadata.map_or(value, |metadata| metadata.unquoted(value));
    let filled = LazyCell::new(|| {
        let empty = parameters
            .iter()
            .filter(|(_, value)| unquoted(value).trim().is_empty());
        let empty: HashSet<_> = empty.map(|(name, _)| *name).collect();
        let mut names = all_names?.to_vec();
        names.retain(|name| !empty.contains(name));
        Some(names)
    });
    let mut defects = Vec::new();
    for (parameter, (name, written)) in parameters.iter().enumerate() {
        let value = unquoted(written);
        let offset = (written.len() - value.len()) / 2;
        let found = if agent == "external/libvirt" && *name == "hypervisor_uri" {
            parse_hypervisor_uri(value).map_or_else(|_| Vec::new(), |uri| uri::check(&uri))
        } else if value.trim().is_empty() {
            Vec::from_iter(
                metadata.and_then(|metadata| empty::check(metadata, name, filled.as_deref())),
            )
        } else {
            let defect = check_value(agent, metadata, name, value);
            Vec::from_iter(defect.or_else(|| settings::check(&checks, name, value, all_names)))
        };
        defects.extend(found.into_iter().map(|it| Defect {
            parameter,
            ..it.shifted(offset).naming(&quote_value(name))
        }));
    }

    defects.extend(conflicts::check(agent, parameters));
    defects
}

fn check_value(agent: &str, metadata: Option<&Agent>, name: &str, value: &str) -> Option<Defect> {
    if let Some(defect) = metadata.and_then(|metadata| check_metadata(metadata, name, value)) {
        return Some(defect);
    }

    let kind = facts::connection_type(agent, name)?;
    let parameter = |name| metadata.and_then(|metadata| metadata.parameter(name));
    let text = value.trim();
    let offset = value.len() - value.trim_start().len();

    let defect = match kind {
        // net-snmp accepts a transport before the host: `udp6:[2001:db8::1]`.
        ConnectionType::Host if parameter("community").is_some() && host::has_snmp_prefix(text) => {
            None
        }
        ConnectionType::Host => host::check(text, HostSyntax::Plain),
        ConnectionType::HostAndPort => host::check(host::without_port(text), HostSyntax::Plain),
        ConnectionType::HostAndOptions => {
            host::check(host::without_options(text), HostSyntax::Bare)
        }
        ConnectionType::UrlHost => host::check(text, HostSyntax::InUrl),
        ConnectionType::UrlHostAndPort => host::check(host::without_port(text), HostSyntax::InUrl),
        ConnectionType::Command => command::check(name, text),
        ConnectionType::BareHost => host::check(text, HostSyntax::Bare),
        ConnectionType::Port => {
            let default = parameter(name).and_then(|it| it.default.as_deref()?.parse().ok());
            number::check_port(text, default)
        }
        ConnectionType::File => file::check_path(text),
        ConnectionType::PrivateKey => file::check_path(text).or_else(|| file::check_key(text)),
        ConnectionType::Seconds => number::check_seconds(text, 0),
        ConnectionType::Timeout => number::check_seconds(text, 1),
        ConnectionType::Count => number::check_count(text),
        ConnectionType::Domain => number::check_domain(text),
        ConnectionType::UrlPath => file::check_url_path(text),
        ConnectionType::Paths(separators) => file::check_list(text, separators),
        ConnectionType::Word | ConnectionType::Text => None,
    };
    defect.map(|defect| defect.shifted(offset))
}

/// Reports a value that the agent rejects, according to its metadata.
fn check_metadata(agent: &Agent, name: &str, value: &str) -> Option<Defect> {
    let parameter = agent.parameter_for(name)?;
    let unfit = agent.unfit(parameter, value)?;
    let is_variable = value.starts_with('$');
    (agent.refuses(parameter, unfit) && !is_variable).then(|| {
        Defect::fatal(
            DefectKind::Metadata,
            0..value.len(),
            "has a value that the agent rejects: the device cannot start",
            format!(
                "look up the values of {} with `{} -o metadata`",
                quote_value(name),
                agent.kind()
            ),
        )
    })
}
