//! A planned device parameter, and the comparison of equivalent values.

use std::fmt;

use cib_model::Version;
use cib_model::cluster::{base_delay, host_domain_entries, host_list_entries, host_map_entries};
use cib_model::secrets::has_secret;
use cib_model::value::{Duration, Scalar as _};

/// The fixed fencing delay (Pacemaker 1.1.18 and later). Unlike `pcmk_delay_max`, it determines which node survives.
pub(crate) const DELAY: &str = "pcmk_delay_base";

/// The upper limit of a random fencing delay.
pub(crate) const DELAY_MAX: &str = "pcmk_delay_max";

/// The delay of the agent itself, in seconds, which adds to those of the fencer.
pub(crate) const AGENT_DELAY: &str = "delay";

pub(in crate::plan) const HOSTLIST: &str = "hostlist";
pub(in crate::plan) const HOST_LIST: &str = "pcmk_host_list";
pub(in crate::plan) const HOST_MAP: &str = "pcmk_host_map";
pub(in crate::plan) const SSH_OPTIONS: &str = "ssh_options";

/// A device parameter that cib-gen manages.
#[derive(Clone, PartialEq, Eq)]
pub struct Parameter {
    /// The parameter's name.
    pub name: String,
    /// The planned value, or `None` if the parameter must be absent.
    pub value: Option<String>,
}

impl fmt::Debug for Parameter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Parameter")
            .field("name", &self.name)
            .field("value", &self.redacted_value())
            .finish()
    }
}

impl Parameter {
    /// Returns the value, or `****` if it has a secret.
    pub(crate) fn redacted_value(&self) -> Option<&str> {
        let value = self.value.as_deref()?;
        Some(if has_secret(&self.name, value) {
            "****"
        } else {
            value
        })
    }

    pub(in crate::plan) fn new(name: &str, value: impl Into<String>) -> Self {
        Self {
            name: name.to_owned(),
            value: Some(value.into()),
        }
    }

    /// A parameter that the device must not have.
    pub(in crate::plan) fn absent(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            value: None,
        }
    }

    pub(in crate::plan) fn optional(name: &str, value: Option<&str>) -> Self {
        Self {
            name: name.to_owned(),
            value: value.map(str::to_owned),
        }
    }

    /// Whether `text` is equivalent to the planned value, ignoring differences in notation.
    pub(crate) fn is_equivalent_to(&self, text: &str, version: Version) -> bool {
        let Some(value) = self.value.as_deref() else {
            return false;
        };
        match self.name.as_str() {
            HOSTLIST => parse_hostlist(value) == parse_hostlist(text),
            HOST_MAP => parse_host_map(value, version) == parse_host_map(text, version),
            HOST_LIST => parse_host_list(value) == parse_host_list(text),
            DELAY_MAX => Duration::read(value) == Duration::read(text),
            _ => value == text,
        }
    }

    /// Interprets the value as [`DELAY`], and returns the delay for this node.
    pub(crate) fn base_delay_for_node(&self, node: &str, version: Version) -> Duration {
        let value = self.value.as_deref();
        value.map_or(Duration::ZERO, |value| base_delay(value, node, version))
    }
}

/// Parses `hostlist` into node and domain pairs. `a` is equivalent to `a:a`.
fn parse_hostlist(list: &str) -> Vec<(&str, &str)> {
    let entries = host_domain_entries(list).into_iter();
    let pair = |(host, plug): (_, Option<_>)| (host, plug.unwrap_or(host));
    entries
        .map(|entry| pair((entry.host, entry.plug)))
        .collect()
}

fn parse_host_map(text: &str, version: Version) -> Vec<(&str, &str)> {
    let entries = host_map_entries(text, version).into_iter();
    let pair = |(host, plug): (_, Option<_>)| (host, plug.unwrap_or(host));
    entries
        .map(|entry| pair((entry.host, entry.plug)))
        .collect()
}

fn parse_host_list(list: &str) -> Vec<&str> {
    let entries = host_list_entries(list).into_iter();
    entries.map(|entry| entry.host).collect()
}
