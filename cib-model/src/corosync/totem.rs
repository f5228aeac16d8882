//! The `totem` section of `corosync.conf`: transport, timeouts and encryption.

use super::{CorosyncConf, Entry};
use crate::value::Version;

/// The network transport that corosync uses between nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transport {
    /// Kronosnet: up to eight links, encrypted. The default since corosync 3.
    Knet,
    /// Unicast UDP. One link, not encrypted.
    Udpu,
    /// UDP by multicast or broadcast. One link, not encrypted. The default before corosync 3.
    Udp,
}

/// The corosync major version that a file was written for, inferred from its keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Generation {
    /// The file uses settings that only corosync 1 and 2 support.
    Older,
    /// The file uses settings that only corosync 3 supports.
    Current,
    /// The file has no version-specific settings, and is checked as for corosync 3.
    Unknown,
}

const COROSYNC_3: Version = Version::new(3, 0, 0);

impl CorosyncConf<'_> {
    /// Infers the corosync version from the keys in the file. If it has both old and new keys, the old ones are taken
    /// to be left over from an upgrade.
    pub fn generation(&self) -> Generation {
        let mut generation = Generation::Unknown;
        for entry in &self.entries {
            let key = self.known_key(entry);
            let is_current = key
                .is_some_and(|key| key.since.is_some_and(|since| since >= COROSYNC_3))
                || self.is_entry_for(entry, "totem", "transport") && entry.value == "knet";
            if is_current {
                return Generation::Current;
            }
            let section = self.known_section(entry);
            let end = key.and_then(|key| key.until);
            let end = end.or_else(|| section?.until);
            if end.is_some_and(|end| end <= COROSYNC_3) {
                generation = Generation::Older;
            }
        }
        generation
    }

    fn is_entry_for(&self, entry: &Entry<'_>, path: &str, key: &str) -> bool {
        entry.key == key
            && self
                .section_of(entry)
                .is_some_and(|section| section.path == path)
    }

    /// Returns the effective transport. An unknown value counts as the default.
    pub fn transport(&self) -> Transport {
        match self.value("totem.transport").map(|entry| entry.value) {
            Some("udpu") => Transport::Udpu,
            Some("udp") => Transport::Udp,
            Some("knet") => Transport::Knet,
            _ if self.generation() == Generation::Older => Transport::Udp,
            _ => Transport::Knet,
        }
    }

    /// Returns the timeout `name` as a number. Zero counts as unset.
    pub fn timeout(&self, name: &str) -> Option<u64> {
        self.number(name).filter(|number| *number > 0)
    }

    /// Returns the effective token timeout in milliseconds, after which a node counts as lost: `token`, plus
    /// `token_coefficient` for each node beyond two.
    ///
    /// The default of `token` is 1000 before corosync 3.1, and 3000 in later releases.
    pub fn token(&self) -> u64 {
        let default = match self.generation() {
            Generation::Older => 1000,
            Generation::Current | Generation::Unknown => 3000,
        };
        let token = self.timeout("totem.token").unwrap_or(default);
        let coefficient = self.number("totem.token_coefficient").unwrap_or(650);
        let members = self.members();
        let first = members
            .iter()
            .filter(|member| member.value("ring0_addr").is_some());
        let beyond = (first.count() as u64).saturating_sub(2);
        token.saturating_add(beyond.saturating_mul(coefficient))
    }

    /// Returns the effective cipher and hash algorithms.
    ///
    /// `secauth: on` enables both. An explicit `crypto_cipher` or `crypto_hash` overrides it.
    pub fn crypto(&self) -> (&str, &str) {
        let is_secure = self
            .value("totem.secauth")
            .is_some_and(|entry| entry.value == "on");
        let (cipher, hash) = if is_secure {
            ("aes256", "sha256")
        } else {
            ("none", "none")
        };
        let named = |name| self.value(name).map(|entry| entry.value);
        (
            named("totem.crypto_cipher").unwrap_or(cipher),
            named("totem.crypto_hash").unwrap_or(hash),
        )
    }
}
