//! The platforms that a cluster can run on, and the agents that were replaced or removed.

use super::{FORMER_AGENTS, PLATFORM_DETAILS, PLATFORMS, SUCCESSORS_SINCE};
use crate::value::Version;

/// A major release of a Linux distribution.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Platform {
    /// The identifier on the command line, such as `sles-16`.
    pub name: &'static str,
    /// The display name, such as `SLES 16`.
    pub title: &'static str,
    /// The Pacemaker release in the minor release that was named, or else in the newest.
    pub release: Version,
    /// Whether Pacemaker can run cluster-glue fence agents on this platform.
    pub runs_cluster_glue: bool,
    /// The agent classes that an earlier release supported, but this one does not.
    pub without_classes: &'static [&'static str],
    /// The file system types that an earlier release supported, but this one does not.
    pub without_filesystems: &'static [&'static str],
}

/// Further facts of a [`Platform`].
pub(super) struct Details {
    pub(super) aliases: &'static [&'static str],
    pub(super) minors: &'static [Platform],
    pub(super) pcs: Option<Version>,
    pub(super) crmsh_4_5: Option<Version>,
    pub(super) has_corosync_2: bool,
    pub(super) has_old_glib: bool,
    pub(super) sbd_needs_devices: Option<bool>,
}

impl Platform {
    /// Returns whether the platform has corosync 2 instead of 3.
    pub fn has_corosync_2(&self) -> bool {
        self.details().is_some_and(|details| details.has_corosync_2)
    }

    /// Returns whether the platform has a `GLib` before 2.60 in all its minor releases.
    pub(crate) fn has_old_glib(&self) -> bool {
        self.details().is_some_and(|details| details.has_old_glib)
    }

    /// Returns whether `fence_sbd` requires `devices`, if all minor releases agree.
    pub(crate) fn sbd_needs_devices(&self) -> Option<bool> {
        self.details()?.sbd_needs_devices
    }

    /// Returns the release of pcs, unless that of Pacemaker implies it.
    #[cfg_attr(
        not(feature = "readers"),
        expect(dead_code, reason = "only scripts depend on it")
    )]
    pub(super) fn pcs(&self) -> Option<Version> {
        self.details()?.pcs
    }

    /// Returns the first release of Pacemaker that comes with crmsh 4.5 or later, if that is earlier than elsewhere.
    #[cfg_attr(
        not(feature = "readers"),
        expect(dead_code, reason = "only scripts depend on it")
    )]
    pub(super) fn crmsh_4_5(&self) -> Option<Version> {
        self.details()?.crmsh_4_5
    }

    fn details(&self) -> Option<&'static Details> {
        PLATFORM_DETAILS.get(
            PLATFORMS
                .iter()
                .position(|platform| platform.name == self.name)?,
        )
    }
}

/// Returns all known platforms, grouped by distribution.
pub fn platforms() -> &'static [Platform] {
    PLATFORMS
}

/// Returns the platform with this name or alias, such as `el-9`, `RHEL9.4` or `sles-15-sp6`. Ignores case and separators.
///
/// ```
/// let platform = cib_model::facts::platform("sles-16").unwrap();
/// assert_eq!(platform.without_filesystems, ["ocfs2"]);
/// ```
pub fn platform(name: &str) -> Option<&'static Platform> {
    let key = |name: &str| name.replace(['-', '_', ' '], "").to_ascii_lowercase();
    let find = |wanted: &str| {
        let mut platforms = PLATFORMS.iter().zip(PLATFORM_DETAILS);
        platforms.find(|(platform, details)| {
            key(platform.name) == wanted || details.aliases.iter().any(|alias| key(alias) == wanted)
        })
    };
    let wanted = key(name).replace("sp", ".");
    // The dot in `ubuntu-24.04` is part of the name, so the whole name is tried first.
    if let Some((platform, _)) = find(&wanted) {
        return Some(platform);
    }

    let (major, minor) = wanted.rsplit_once('.')?;
    let minor = minor.parse::<usize>().ok()?;
    let (platform, details) = find(major)?;
    Some(details.minors.get(minor).unwrap_or(platform))
}

/// An agent that another one replaced, or that a platform does not ship.
#[derive(Debug, Clone, Copy)]
pub struct FormerAgent {
    /// The full agent name, such as `ocf:heartbeat:IPaddr` or `stonith:fence_amt`.
    pub name: &'static str,
    /// The replacement agents, closest match first.
    pub instead: &'static [&'static str],
    /// Whether the agent is superseded on every platform, even where it is still shipped.
    pub is_replaced: bool,
    /// The first Pacemaker release that warns about the agent. Set only for Pacemaker's own agents.
    pub deprecated: Option<Version>,
    /// The first Pacemaker release without the agent. Set only for Pacemaker's own agents.
    pub removed: Option<Version>,
    /// The names of the platforms that do not ship the agent.
    pub gone: &'static [&'static str],
}

impl FormerAgent {
    /// Returns whether the platform does not ship the agent.
    pub fn is_gone_from(&self, platform: &Platform) -> bool {
        self.gone.contains(&platform.name)
    }

    /// Returns the Pacemaker release that came out with the successor, or `None` if the successor is available with all
    /// releases.
    pub fn successor_since(&self) -> Option<Version> {
        let known = SUCCESSORS_SINCE.iter().find(|(name, _)| *name == self.name);
        known.map(|(_, since)| *since)
    }

    /// Returns the replacement agents that the platform ships, or all of them for `None`.
    pub fn instead_on(&self, platform: Option<&Platform>) -> impl Iterator<Item = &'static str> {
        self.instead.iter().copied().filter(move |name| {
            let gone = |platform| former_agent(name).is_some_and(|it| it.is_gone_from(platform));
            !platform.is_some_and(gone)
        })
    }
}

/// Returns all replaced or removed agents, sorted by name.
pub fn former_agents() -> &'static [FormerAgent] {
    FORMER_AGENTS
}

/// Returns the replaced or removed agent with this full name, or `None` for a current or unknown agent.
///
/// ```
/// use cib_model::facts::{former_agent, platform};
///
/// let agent = former_agent("ocf:heartbeat:IPaddr").unwrap();
/// assert_eq!(agent.instead, ["ocf:heartbeat:IPaddr2"]);
/// assert!(agent.is_gone_from(platform("el-9").unwrap()));
/// assert!(!agent.is_gone_from(platform("el-8").unwrap()));
/// ```
pub fn former_agent(name: &str) -> Option<&'static FormerAgent> {
    let found = FORMER_AGENTS.binary_search_by(|agent| agent.name.cmp(name));
    FORMER_AGENTS.get(found.ok()?)
}
