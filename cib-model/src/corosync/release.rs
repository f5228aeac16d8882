//! Determines which corosync release reads a `corosync.conf`.

use super::{CorosyncConf, Entry};
use crate::value::Version;

const COROSYNC_2: Version = Version::new(2, 0, 0);
const COROSYNC_3: Version = Version::new(3, 0, 0);
/// Enterprise Linux 8.4 and Debian 11 moved to corosync 3.1 together with this release of Pacemaker.
const PACEMAKER_WITH_COROSYNC_3_1: Version = Version::new(2, 0, 5);

/// A major version of corosync.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Generation {
    /// Corosync 1 or 2.
    Older,
    /// Corosync 3.
    Current,
    /// The version is not known. Defaults are those of corosync 3.
    Unknown,
}

/// The corosync version of a cluster, from sources other than its `corosync.conf`.
#[derive(Debug, Clone, Copy)]
pub(super) struct ClusterRelease {
    stated: Option<Version>,
    of_platform: Generation,
    /// Whether the platform's corosync has the longer default token of 3.1. `None` if that is not known.
    pub(super) has_long_token: Option<bool>,
}

impl CorosyncConf<'_> {
    /// Like [`set_cluster_release`](Self::set_cluster_release), and also records the platform's release of Pacemaker.
    pub(crate) fn set_platform(
        &self,
        stated: Option<Version>,
        of_platform: Generation,
        pacemaker: Option<Version>,
    ) {
        let pacemaker = pacemaker.filter(|_| of_platform == Generation::Current);
        self.cluster_release.get_or_init(|| ClusterRelease {
            stated,
            of_platform,
            has_long_token: pacemaker.map(|release| release >= PACEMAKER_WITH_COROSYNC_3_1),
        });
    }

    /// Returns the exact release, if the user stated it or the file came with a package list.
    pub fn release(&self) -> Option<Version> {
        let stated = self.cluster_release.get().and_then(|it| it.stated);
        let listed = self.source.reader_release();
        stated.or(listed.map(|[major, minor, patch]| Version::new(major, minor, patch)))
    }

    /// Returns whether corosync 3 reads the file, or `None` if that is not known.
    ///
    /// Settings of corosync 3 outweigh the platform, which may have another corosync than it shipped. Settings of
    /// corosync 2 prove nothing, because they are often left over from an upgrade.
    pub fn is_read_by_corosync_3(&self) -> Option<bool> {
        if let Some(release) = self.release() {
            return Some(release >= COROSYNC_3);
        }
        if self.entries.iter().any(|entry| self.is_new(entry)) {
            return Some(true);
        }
        match self.cluster_release.get()?.of_platform {
            Generation::Older => Some(false),
            Generation::Current => Some(true),
            Generation::Unknown => None,
        }
    }

    /// Returns the major version that reads the file. If that is not known, settings that corosync 3 removed imply an
    /// older one.
    pub fn generation(&self) -> Generation {
        match self.is_read_by_corosync_3() {
            Some(true) => Generation::Current,
            None if !self.entries.iter().any(|entry| self.is_old(entry)) => Generation::Unknown,
            Some(false) | None => Generation::Older,
        }
    }

    /// Returns whether the file leaves quorum to the Pacemaker plugin of corosync 1: it has settings that only corosync 1
    /// supports and no section `quorum`, and no later release is known to read it.
    pub fn is_for_corosync_1(&self) -> bool {
        let is_first = |entry| self.removed_in(entry).is_some_and(|it| it <= COROSYNC_2);
        self.section("quorum").is_none()
            && self.entries.iter().any(is_first)
            && self.release().is_none_or(|release| release < COROSYNC_2)
            && self.is_read_by_corosync_3() != Some(true)
    }

    /// Returns whether only corosync 3 supports an entry.
    fn is_new(&self, entry: &Entry<'_>) -> bool {
        self.known_key(entry).is_some_and(|key| {
            key.since.is_some_and(|since| since >= COROSYNC_3)
                || (key.name, entry.value) == ("transport", "knet")
        })
    }

    /// Returns whether only corosync 1 and 2 support an entry.
    fn is_old(&self, entry: &Entry<'_>) -> bool {
        self.removed_in(entry).is_some_and(|it| it <= COROSYNC_3)
            || (entry.key, entry.value) == ("crypto_cipher", "3des")
    }

    /// Returns the release that removed an entry or its section.
    fn removed_in(&self, entry: &Entry<'_>) -> Option<Version> {
        let until = self.known_key(entry).and_then(|key| key.until);
        until.or_else(|| self.known_section(entry)?.until)
    }
}
