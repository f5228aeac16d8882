//! The hypervisors of a specification.

pub(crate) mod address;
mod connection;
mod direct;
mod distinct;
pub(crate) mod parameters;
pub(crate) mod second_level;
pub(super) mod uri;
pub(crate) mod validate;

use super::{Encryption, Monitor, SecondLevel};
use crate::agent::{Agent, Layout};
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;

/// The libvirt drivers whose domains are containers.
const CONTAINERS: [&str; 2] = ["lxc", "openvz"];

/// A host that runs guests, and the settings for fencing them through it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hypervisor {
    /// The libvirt connection URI.
    pub uri: String,
    /// The fence agent for the guests.
    pub agent: Agent,
    /// Whether the guests get one device each or share one.
    pub layout: Layout,
    /// Extra agent parameters that are not derived from the guests or the URI.
    pub parameters: Vec<(String, String)>,
    /// The monitor of the devices, unless a guest overrides it.
    pub monitor: Monitor,
    /// The device that fences the whole hypervisor, with all its guests.
    pub second_level: Option<SecondLevel>,
}

impl Hypervisor {
    /// Creates a hypervisor with the default monitor. `layout` defaults to the agent's usual layout.
    pub fn new(uri: &str, agent: Agent, layout: Option<Layout>) -> Self {
        Self {
            uri: uri.to_owned(),
            agent,
            layout: layout.unwrap_or(agent.default_layout()),
            parameters: Vec::new(),
            monitor: Monitor::default(),
            second_level: None,
        }
    }

    /// Validates the URI for the agent, and returns any warnings. Call this before connecting to the hypervisor.
    ///
    /// # Errors
    ///
    /// [`Problem::Uri`](crate::diagnostic::error::Problem::Uri) if the URI is invalid or unsuitable.
    pub fn check(&self, encryption: Encryption) -> Result<Vec<Note>, Error> {
        uri::check(&self.uri, self.agent, encryption).map_err(|problem| problem.in_spec(None))
    }

    /// Whether the guests are containers, which share the host's kernel and watchdog.
    pub(crate) fn runs_containers(&self) -> bool {
        CONTAINERS.iter().any(|driver| self.has_driver(driver))
    }

    /// Whether both URIs have the same host, regardless of the driver.
    pub(crate) fn is_same_machine_as(&self, other: &Self) -> bool {
        self.host().eq_ignore_ascii_case(other.host())
    }
}
