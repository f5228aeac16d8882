//! The supported fence agents for libvirt guests, and the layouts of their devices.

use std::fmt;
use std::str::FromStr;

use serde::Deserialize;

/// A fence agent for libvirt domains.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
pub enum Agent {
    /// `external/libvirt` from cluster-glue: runs `virsh` with the URI on the node itself. Works for containers and
    /// virtual machines.
    #[default]
    #[serde(rename = "external/libvirt")]
    Libvirt,
    /// `fence_virsh` from fence-agents: logs in to the hypervisor over SSH and runs `virsh` there.
    #[serde(rename = "fence_virsh")]
    Virsh,
    /// `fence_xvm` from fence-virt: contacts `fence_virtd` on the hypervisor by multicast, with a shared key.
    #[serde(rename = "fence_xvm")]
    Xvm,
    /// `fence_virt` from fence-virt: contacts `fence_virtd` through a serial line, a VM channel, a vsock or TCP.
    #[serde(rename = "fence_virt")]
    Virt,
}

impl Agent {
    /// All supported agents.
    pub const ALL: [Self; 4] = [Self::Libvirt, Self::Virsh, Self::Xvm, Self::Virt];

    /// Returns the agent's name, as used in the `type` attribute of a primitive.
    pub fn name(self) -> &'static str {
        match self {
            Self::Libvirt => "external/libvirt",
            Self::Virsh => "fence_virsh",
            Self::Xvm => "fence_xvm",
            Self::Virt => "fence_virt",
        }
    }

    /// Looks up an agent by name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|agent| agent.name() == name)
    }

    /// Whether the node can connect to libvirt with the URI. This includes `fence_virsh`, which uses the same SSH
    /// connection.
    pub(crate) fn talks_to_libvirt(self) -> bool {
        match self {
            Self::Libvirt | Self::Virsh => true,
            Self::Xvm | Self::Virt => false,
        }
    }

    /// Returns the agent's default layout. Agents that contact `fence_virtd` have no per-guest settings, so they share
    /// one device.
    pub(crate) fn default_layout(self) -> Layout {
        match self {
            Self::Libvirt | Self::Virsh => Layout::Guest,
            Self::Xvm | Self::Virt => Layout::Hypervisor,
        }
    }
}

/// Whether each guest gets its own fence device, or all guests of a hypervisor share one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Layout {
    /// One device per guest, banned from the guest's own node.
    #[default]
    Guest,
    /// One device per hypervisor, usable on every node: the fencer lets a node fence itself only if no other node can.
    Hypervisor,
}

impl Layout {
    /// All layouts.
    pub const ALL: [Self; 2] = [Self::Guest, Self::Hypervisor];

    /// Returns the layout's name, as written in a specification.
    pub fn name(self) -> &'static str {
        match self {
            Self::Guest => "guest",
            Self::Hypervisor => "hypervisor",
        }
    }

    /// Looks up a layout by name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|layout| layout.name() == name)
    }
}

impl fmt::Display for Agent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Agent {
    type Err = UnknownName;

    fn from_str(name: &str) -> Result<Self, UnknownName> {
        UnknownName::look_up(name, Self::ALL, Self::name)
    }
}

/// The error for a name that no [`Agent`] or output format has.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("expected one of {}", .0.join(", "))]
pub struct UnknownName(Vec<&'static str>);

impl UnknownName {
    pub(crate) fn look_up<T: Copy, const N: usize>(
        name: &str,
        all: [T; N],
        name_of: fn(T) -> &'static str,
    ) -> Result<T, Self> {
        let found = all.into_iter().find(|value| name_of(*value) == name);
        found.ok_or_else(|| Self(all.map(name_of).to_vec()))
    }
}
