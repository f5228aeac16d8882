//! The `totem` section of `corosync.conf`: transport, timeouts and encryption.

use super::{CorosyncConf, Generation};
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

/// The release that raised the default of `token`.
const LONGER_TOKEN_SINCE: Version = Version::new(3, 1, 0);
/// The release whose standard build has only `knet`, and always encrypts (`totem_get_crypto` in `exec/totemconfig.c`).
const ENCRYPTS_SINCE: Version = Version::new(3, 2, 0);
const SHORT_TOKEN: u64 = 1000;
const LONG_TOKEN: u64 = 3000;

impl CorosyncConf<'_> {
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
        self.positive_number(name)
    }

    /// Returns a setting for which zero counts as unset, such as `quorum.expected_votes`.
    pub fn positive_number(&self, name: &str) -> Option<u64> {
        self.number(name).filter(|number| *number > 0)
    }

    /// Returns the effective token timeout in milliseconds, after which a node counts as lost: `token`, plus
    /// `token_coefficient` for each node beyond two.
    pub fn token(&self) -> u64 {
        let token = self.timeout("totem.token").unwrap_or(self.default_token());
        let coefficient = self.number("totem.token_coefficient").unwrap_or(650);
        let members = self.members();
        let linked = members.iter().filter(|member| !member.links().is_empty());
        let beyond = (linked.count() as u64).saturating_sub(2);
        token.saturating_add(beyond.saturating_mul(coefficient))
    }

    /// Returns the default of `token`. If the release is not known, that is the default of the newest.
    pub(crate) fn default_token(&self) -> u64 {
        self.known_default_token().unwrap_or(LONG_TOKEN)
    }

    /// Returns the default of `token` if the release or the platform decides it.
    pub(crate) fn known_default_token(&self) -> Option<u64> {
        let is_long = match self.release() {
            _ if self.generation() == Generation::Older => false,
            Some(release) => release >= LONGER_TOKEN_SINCE,
            None => self.cluster_release.get()?.has_long_token?,
        };
        Some(if is_long { LONG_TOKEN } else { SHORT_TOKEN })
    }

    /// Returns whether corosync starts only with `knet`, a cipher and a hash, as the standard build of 3.2 and later does.
    /// `None` if the release is not known.
    pub fn requires_encryption(&self) -> Option<bool> {
        match self.release() {
            Some(release) => Some(release >= ENCRYPTS_SINCE),
            None => (self.generation() == Generation::Older).then_some(false),
        }
    }

    /// Returns the effective cipher and hash algorithms.
    ///
    /// `secauth: on` enables both, and is the default before corosync 3 and since 3.2. An explicit `crypto_cipher` or
    /// `crypto_hash` overrides it.
    pub fn crypto(&self) -> (&str, &str) {
        let secauth = self.value("totem.secauth").map(|entry| entry.value);
        let (cipher, hash) = match self.generation() {
            Generation::Older if secauth != Some("off") => ("aes256", "sha1"),
            _ if secauth == Some("on") => ("aes256", "sha256"),
            _ if secauth.is_none() && self.requires_encryption() == Some(true) => {
                ("aes256", "sha256")
            }
            _ => ("none", "none"),
        };
        let named = |name| self.value(name).map(|entry| entry.value);
        (
            named("totem.crypto_cipher").unwrap_or(cipher),
            named("totem.crypto_hash").unwrap_or(hash),
        )
    }
}
