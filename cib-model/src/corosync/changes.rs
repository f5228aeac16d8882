//! Finds the settings whose effect differs between two versions of `corosync.conf`.

use std::collections::BTreeSet;

use super::{CorosyncConf, Entry, Member, Transport};
use crate::facts::corosync_section;

/// The port of link 0. Each further link has the next one.
const FIRST_PORT: u64 = 5405;

/// Returns names such as `totem.transport` and `nodelist.node.ring0_addr`, for the sections `totem`, `quorum`, `system` and `nodelist`.
///
/// A default that is spelled out is no change, and neither is a masked value. A node or a link that only one version has is
/// left out, because a reload adds and removes those.
pub fn changed_corosync_settings(
    old: &CorosyncConf<'_>,
    new: &CorosyncConf<'_>,
) -> BTreeSet<String> {
    let mut changed = BTreeSet::new();
    for path in ["totem", "quorum", "system"] {
        for key in corosync_section(path).map_or_default(|section| section.keys) {
            let name = format!("{path}.{}", key.name);
            let is_hidden =
                |conf: &CorosyncConf<'_>| conf.value(&name).is_some_and(Entry::is_hidden);
            let [before, after] =
                [old, new].map(|conf| effective_value(conf, &name, new).or(key.default));
            if before != after && !is_hidden(old) && !is_hidden(new) {
                changed.insert(name);
            }
        }
    }
    if old.quorum_device().is_some() != new.quorum_device().is_some() {
        changed.insert("quorum.device".to_owned());
    }

    let mut links = BTreeSet::from([0]);
    let old_members = old.members();
    for member in new.members() {
        let Some(before) = earlier_version(&member, &old_members) else {
            continue;
        };
        // Without a name or an id, a node has one that the file does not show.
        for key in ["name", "nodeid"] {
            if let (Some(before), Some(after)) = (before.value(key), member.value(key))
                && before.value != after.value
            {
                changed.insert(format!("nodelist.node.{key}"));
            }
        }
        for link in member.links() {
            let Some(old_link) = before
                .links()
                .into_iter()
                .find(|it| it.number == link.number)
            else {
                continue;
            };
            links.insert(link.number);
            if !old_link
                .address
                .value
                .eq_ignore_ascii_case(link.address.value)
            {
                changed.insert(format!("nodelist.node.{}", link.address.key));
            }
        }
    }

    let has_addresses = old_members.iter().any(|node| !node.links().is_empty());
    for link in links {
        for key in corosync_section("totem.interface").map_or_default(|section| section.keys) {
            let [before, after] = [old, new].map(|conf| {
                link_value(conf, link.into(), key.name).or_else(|| key.default.map(str::to_owned))
            });
            // The addresses of a `nodelist` take its place.
            if before != after && !(key.name == "bindnetaddr" && has_addresses) {
                changed.insert(format!("totem.interface.{}", key.name));
            }
        }
    }
    changed
}

/// Returns the value of a setting, or a default that depends on other settings.
fn effective_value<'v>(
    conf: &'v CorosyncConf<'_>,
    name: &str,
    new: &CorosyncConf<'_>,
) -> Option<&'v str> {
    let written = conf.value(name).map(|entry| entry.value);
    match name {
        "totem.crypto_cipher" => Some(conf.crypto().0),
        "totem.crypto_hash" => Some(conf.crypto().1),
        // It only sets the defaults of those two.
        "totem.secauth" => None,
        "totem.key" | "totem.keyfile" if new.crypto() == ("none", "none") => None,
        "totem.transport" => Some(match conf.transport() {
            Transport::Knet => "knet",
            Transport::Udpu => "udpu",
            Transport::Udp => "udp",
        }),
        "totem.ip_version" if new.transport() == Transport::Udp => written.or(Some("ipv4")),
        "totem.ip_version" => written.or(Some("ipv6-4")),
        "totem.netmtu" if new.transport() != Transport::Knet => written.or(Some("1500")),
        // Unless it is written, it follows `two_node`, also in a reload.
        "quorum.wait_for_all" => written.or(new.is_on("quorum.two_node").then_some("1")),
        _ => written,
    }
}

/// Returns the old node with the same name, or else the same id or first address.
fn earlier_version<'m, 'a, 'c>(
    member: &Member<'_, '_>,
    old: &'m [Member<'a, 'c>],
) -> Option<&'m Member<'a, 'c>> {
    ["name", "nodeid", "ring0_addr"]
        .into_iter()
        .find_map(|key| {
            let value = member.value(key)?.value;
            old.iter()
                .find(|old| old.value(key).is_some_and(|it| it.value == value))
        })
}

fn link_value(conf: &CorosyncConf<'_>, link: u64, key: &str) -> Option<String> {
    let mut sections = conf.sections_at("totem.interface");
    let written = sections
        .find(|(id, _)| conf.link_number(*id) == link)
        .and_then(|(id, _)| conf.value_in(id, key));
    match written {
        Some(entry) => Some(entry.value.to_owned()),
        None => (key == "mcastport").then(|| (FIRST_PORT + link).to_string()),
    }
}
