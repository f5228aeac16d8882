//! One parameter of a device, and when a text says the same in other words.

use cib_model::Version;
use cib_model::cluster::{base_delay, host_domain_entries, host_list_entries, host_map_entries};
use cib_model::value::{Duration, Scalar as _};

use crate::spec::earlier_ssh_options;

/// Since Pacemaker 1.1.18; a fixed delay, unlike `pcmk_delay_max`, so that it is certain who survives.
pub(crate) const DELAY: &str = "pcmk_delay_base";

/// The most that a device waits, by chance.
pub(crate) const DELAY_MAX: &str = "pcmk_delay_max";

pub(in crate::plan) const HOSTLIST: &str = "hostlist";
pub(in crate::plan) const HOST_LIST: &str = "pcmk_host_list";
pub(in crate::plan) const HOST_MAP: &str = "pcmk_host_map";
pub(in crate::plan) const SSH_OPTIONS: &str = "ssh_options";

/// A parameter of a device that cib-gen decides about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parameter {
    /// Its name.
    pub name: String,
    /// Its value; none where the device must not have it.
    pub value: Option<String>,
}

impl Parameter {
    pub(in crate::plan) fn new(name: &str, value: impl Into<String>) -> Self {
        Self {
            name: name.to_owned(),
            value: Some(value.into()),
        }
    }

    /// A parameter that the device must not have.
    pub(in crate::plan) fn none(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            value: None,
        }
    }

    pub(in crate::plan) fn or_none(name: &str, value: Option<&str>) -> Self {
        Self {
            name: name.to_owned(),
            value: value.map(str::to_owned),
        }
    }

    /// Whether a text says what the value says.
    pub(crate) fn is_said_by(&self, text: &str, version: Version) -> bool {
        let Some(value) = self.value.as_deref() else {
            return false;
        };
        match self.name.as_str() {
            HOSTLIST => hosts(value) == hosts(text),
            HOST_MAP => map(value, version) == map(text, version),
            HOST_LIST => names(value) == names(text),
            DELAY_MAX => Duration::read(value) == Duration::read(text),
            _ => value == text,
        }
    }

    /// Whether a text says what the value says, as an earlier release of cib-gen wrote it: `fence_virsh` of fence-agents
    /// before 4.6.0 does not recognise the prompt in it.
    pub(crate) fn was_said_by(&self, text: &str) -> bool {
        let value = self.value.as_deref().filter(|_| self.name == SSH_OPTIONS);
        value.and_then(earlier_ssh_options).as_deref() == Some(text)
    }

    /// How long the device is to wait before it fences the node, where this is [`DELAY`].
    pub(crate) fn delay_of(&self, node: &str, version: Version) -> Duration {
        let value = self.value.as_deref();
        value.map_or(Duration::ZERO, |value| base_delay(value, node, version))
    }
}

/// Who is which machine: `a` and `a:a` say the same.
fn hosts(list: &str) -> Vec<(&str, &str)> {
    let entries = host_domain_entries(list).into_iter();
    let pair = |(host, plug): (_, Option<_>)| (host, plug.unwrap_or(host));
    entries
        .map(|entry| pair((entry.host, entry.plug)))
        .collect()
}

fn map(text: &str, version: Version) -> Vec<(&str, &str)> {
    let entries = host_map_entries(text, version).into_iter();
    let pair = |(host, plug): (_, Option<_>)| (host, plug.unwrap_or(host));
    entries
        .map(|entry| pair((entry.host, entry.plug)))
        .collect()
}

fn names(list: &str) -> Vec<&str> {
    let entries = host_list_entries(list).into_iter();
    entries.map(|entry| entry.host).collect()
}
