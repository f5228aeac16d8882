//! Gives each unusable `hypervisor_uri` one diagnosis and one repair.

use std::ops::Range;

use cib_model::cluster::HypervisorUri;
use cib_model::internal::parse_hypervisor_uri;
use cib_model::libvirt::LibvirtUri;
use cib_model::text::suggest;
use cib_model::{Cluster, facts};

use crate::finding::{Finding, shown_uri};
use crate::fix::{Fix, Safety};

/// The first part of a URI that libvirt cannot use. One rule reports each.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UriMistake {
    Driver,
    Transport,
    Host,
    Command,
    Path,
}

/// A repair corrects at most the quotes, the brackets, the driver, the transport, the host and the path.
const MAX_CORRECTIONS: usize = 6;

impl UriMistake {
    pub(crate) fn of(text: &str, uri: &LibvirtUri<'_>) -> Option<Self> {
        if !uri.has_driver() {
            Some(Self::Driver)
        } else if uri.unknown_transport().is_some() {
            Some(Self::Transport)
        } else if uri.lacks_host() || with_host_from_path(text, uri).is_some() {
            Some(Self::Host)
        } else if uri.lacks_command() {
            Some(Self::Command)
        } else {
            uri.path_refused_by().map(|_| Self::Path)
        }
    }
}

/// Returns the URIs that have this diagnosis.
pub(crate) fn uris_with<'c>(
    cluster: &'c Cluster<'c>,
    mistake: UriMistake,
) -> impl Iterator<Item = (HypervisorUri<'c, 'c>, LibvirtUri<'c>)> {
    cluster.hypervisor_uris().filter_map(move |found| {
        let text = found.setting.value.as_str();
        let uri = found.uri.as_ref().ok()?;
        if UriMistake::of(text, uri) != Some(mistake) {
            return None;
        }

        let uri = uri.clone();
        Some((found, uri))
    })
}

impl Finding {
    /// Attaches a fix for the whole URI, if each of its mistakes has an evident correction.
    pub(crate) fn fix_uri(self, cluster: &Cluster<'_>, found: &HypervisorUri<'_, '_>) -> Self {
        let Some(repaired) = repair(found.setting.value.as_str().trim()) else {
            return self.corrected_by_other_value(&found.setting);
        };

        let mut edits = cluster.edits();
        edits.set(found.setting.value, &repaired);
        let title = format!("set `{}` to {}", found.setting.name, shown_uri(&repaired));
        self.fix(Fix::new(Safety::Unsafe, title, edits))
    }
}

/// Corrects one mistake after the other, as from `kvm+shh://h/sytem` to `qemu+ssh://h/system`.
fn repair(text: &str) -> Option<String> {
    let mut text = text.to_owned();
    for _ in 0..=MAX_CORRECTIONS {
        if LibvirtUri::parse(&text).is_ok_and(|uri| UriMistake::of(&text, &uri).is_none()) {
            return Some(text);
        }
        text = correct_first_mistake(&text)?;
    }
    None
}

fn correct_first_mistake(text: &str) -> Option<String> {
    let replace = |range: &Range<usize>, new: &str| {
        Some([&text[..range.start], new, &text[range.end..]].concat())
    };
    let uri = match LibvirtUri::parse(text) {
        Ok(uri) => uri,
        Err(error) => return replace(&error.range, &error.replacement(text)?),
    };

    match UriMistake::of(text, &uri)? {
        UriMistake::Driver => match swapped_scheme(&uri) {
            Some(scheme) => replace(&uri.scheme(), &scheme),
            None => replace(&uri.driver.range, intended_driver(&uri)?),
        },
        // `esx+ssh://` becomes `esx://`: such a driver has no transports.
        UriMistake::Transport if uri.direct().is_some() => replace(&uri.scheme(), uri.driver.text),
        // `shh` becomes `ssh`, but no guess leads to an unencrypted connection.
        UriMistake::Transport => {
            let meant = facts::libvirt_transport(intended_transport(&uri)?);
            let meant = meant.filter(|it| it.network && it.encrypted)?;
            replace(&uri.unknown_transport()?.range, meant.name)
        }
        UriMistake::Host => with_host_from_path(text, &uri),
        // In `qemu+ssh://kvm1system`, the slash is missing and not the path.
        UriMistake::Path
            if uri
                .host
                .as_ref()
                .is_some_and(|it| it.text.ends_with("system")) =>
        {
            None
        }
        UriMistake::Path if is_default_path(uri.path.text) => {
            replace(&uri.path.range, uri.expected_path())
        }
        UriMistake::Path | UriMistake::Command => None,
    }
}

/// Returns the scheme in the right order, if it starts with the transport: `lxc+ssh` for `ssh+lxc`.
pub(crate) fn swapped_scheme(uri: &LibvirtUri<'_>) -> Option<String> {
    let transport = facts::libvirt_transport(uri.driver.text)?;
    let second = uri.unknown_transport()?.text;
    let driver = facts::libvirt_drivers()
        .iter()
        .find(|driver| driver.name == second)?;
    Some(format!("{}+{}", driver.name, transport.name))
}

/// Returns the driver that an unknown one is another name or a misspelling of.
pub(crate) fn intended_driver(uri: &LibvirtUri<'_>) -> Option<&'static str> {
    let drivers = facts::libvirt_drivers().iter();
    let usable = drivers.filter(|driver| driver.supported && driver.hypervisor);
    let near = || suggest(uri.driver.text, usable.map(|driver| driver.name));
    facts::libvirt_driver_meant(uri.driver.text).or_else(near)
}

/// Returns the transport that an unknown one is a misspelling of.
pub(crate) fn intended_transport(uri: &LibvirtUri<'_>) -> Option<&'static str> {
    let known = facts::libvirt_transports().iter().map(|it| it.name);
    suggest(uri.unknown_transport()?.text, known)
}

/// Returns whether a path is empty or a spelling of `/system`. Any other may contain a host or a domain.
pub(crate) fn is_default_path(path: &str) -> bool {
    let word = path.trim_matches('/');
    word.is_empty() || suggest(word, std::iter::once("system")).is_some()
}

/// Returns the URI with two slashes before its host, if a wrong number makes the host part of the path, as in
/// `qemu+ssh:///192.0.2.1/system`.
pub(crate) fn with_host_from_path(text: &str, uri: &LibvirtUri<'_>) -> Option<String> {
    let path = uri.path.text.trim_start_matches('/');
    let (host, rest) = path.split_at(path.find('/').unwrap_or(path.len()));
    if uri.host.is_some() || !is_default_path(rest) {
        return None;
    }

    // A plain word, as in `qemu+ssh:///kvm1/system`, is a host only if the transport needs one, and a path follows.
    let is_path = is_default_path(host) || host == "session";
    let is_short_name = uri.lacks_host() && !rest.is_empty() && !is_path;
    if !host.contains(['.', '@']) && !is_short_name {
        return None;
    }

    let before = &text[..uri.path.range.start];
    let after = &text[uri.path.range.end..];
    let slashes = if before.contains("//") { "" } else { "//" };
    Some([before, slashes, path, after].concat()).filter(|text| parse_hypervisor_uri(text).is_ok())
}
