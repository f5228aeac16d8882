//! Decides whether a changed connection can lead to another libvirt daemon, and so to other domains.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::uri::{LibvirtUri, parse_hypervisor_uri};
use crate::facts::fence_routes::{is_harmless_in_ssh, is_harmless_in_uri};

/// The folders of the sockets that libvirt uses by default.
const SOCKET_FOLDERS: [&str; 2] = ["/run/libvirt/", "/var/run/libvirt/"];

/// The certainty with which a changed value selects other machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Difference {
    Possible,
    Certain,
}

/// Returns `None` if both URIs reach the same domains, as with another transport or key.
pub(crate) fn compare_uris(old: &str, new: &str) -> Option<Difference> {
    // An invalid URI reaches no domains.
    let new = parse_hypervisor_uri(new).ok()?;
    let Ok(old) = parse_hypervisor_uri(old) else {
        return Some(Difference::Possible);
    };
    let uris = [&old, &new];
    if !old.driver.text.eq_ignore_ascii_case(new.driver.text)
        || old.session_user() != new.session_user()
    {
        return Some(Difference::Certain);
    }
    if old.scope() != new.scope() {
        // Root usually gets the system's domains with either path.
        let is_root = uris
            .iter()
            .all(|uri| uri.direct().is_none() && uri.is_served_as_root());
        return Some(if is_root {
            Difference::Possible
        } else {
            Difference::Certain
        });
    }

    let hosts = uris.map(|uri| uri.host.as_ref().map(|host| host.text.to_ascii_lowercase()));
    // Each transport has its own port.
    let has_same_transport =
        old.transport_name() == new.transport_name() || (old.is_ssh() && new.is_ssh());
    let has_other_port = has_same_transport && old.unusual_port() != new.unusual_port();
    (hosts[0] != hosts[1]
        || has_other_port
        || old.deciding_parameters() != new.deciding_parameters())
    .then_some(Difference::Possible)
}

impl LibvirtUri<'_> {
    /// Returns the path, which is empty for each spelling of the system's domains.
    fn scope(&self) -> Cow<'_, str> {
        let path = self.path.decoded();
        let is_system = self.known_driver().is_some_and(|driver| {
            !driver.session.contains(&&*path)
                && (driver.paths.contains(&&*path) || driver.late_paths.contains(&&*path))
        });
        if is_system { Cow::Borrowed("") } else { path }
    }

    /// Returns the user whose own domains the URI reaches.
    fn session_user(&self) -> Option<Cow<'_, str>> {
        let user = self
            .user
            .as_ref()
            .filter(|_| self.path.text == "/session" && !self.is_served_as_root());
        Some(user?.decoded())
    }

    fn unusual_port(&self) -> Option<&str> {
        let port = self.port.as_ref()?.text;
        let usual = self.transport().and_then(|transport| transport.port);
        let usual = usual.or(self.direct().map(|driver| driver.port));
        (port.parse().ok() != usual).then_some(port)
    }

    fn deciding_parameters(&self) -> BTreeMap<String, Cow<'_, str>> {
        let all = self
            .parameters
            .iter()
            .map(|it| (it.name.decoded().to_ascii_lowercase(), it.value.decoded()));
        all.filter(|(name, value)| {
            let is_default = name == "socket"
                && SOCKET_FOLDERS
                    .iter()
                    .any(|folder| value.starts_with(folder));
            !is_default && !is_harmless_in_uri(name)
        })
        .collect()
    }
}

/// Returns `None` if two values of `ssh_options` differ only in harmless words, such as the key or the locale.
pub(crate) fn compare_ssh_options(old: &str, new: &str) -> Option<Difference> {
    (deciding_words(old) != deciding_words(new)).then_some(Difference::Possible)
}

fn deciding_words(options: &str) -> Vec<&str> {
    let mut words = options
        .split_whitespace()
        .map(|word| word.trim_matches(['\'', '"', '\\']));
    let mut deciding = Vec::new();
    while let Some(word) = words.next() {
        let word = word.strip_prefix("-o").unwrap_or(word);
        match word.split_once('=') {
            Some(("LIBVIRT_DEFAULT_URI", "qemu:///system")) => {}
            Some((name, _)) if is_harmless_in_ssh(name) => {}
            // The key and the user.
            None if matches!(word, "-i" | "-l") => _ = words.next(),
            None if word.is_empty() || is_harmless_in_ssh(word) => {}
            _ => deciding.push(word),
        }
    }
    deciding
}
