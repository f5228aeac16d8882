//! The mistakes that people make in fence devices.

use cib_tests::random::Random;

use super::clusters::{Device, Layout};

/// One mistake. Its seed chooses the device and the details, so it can be repeated on other versions of a cluster.
#[derive(Debug, Clone, Copy)]
pub(super) struct Damage(pub(super) u64);

pub(super) const LISTS: [&str; 5] = [
    "hostlist",
    "HOSTLIST",
    "hostname",
    "pcmk_host_map",
    "pcmk_host_list",
];

/// Replacements in a host list or map.
const LIST_EDITS: [(&str, &str); 19] = [
    ("=", ":"),
    ("=", " = "),
    (",", ";"),
    (",", ":"),
    (",", "; "),
    (";", ","),
    (";", ", "),
    (";", ":"),
    (" ", ":"),
    (" ", "/"),
    (":", "="),
    (":", ": "),
    (":", " : "),
    (":", "::"),
    (":", " "),
    (":", ","),
    (":", ":x:"),
    (":", ";"),
    (".example.com", ""),
];

/// Replacements in a URI or an address.
const HOST_EDITS: [(&str, &str); 19] = [
    ("west-1", "west-1a"),
    ("://", ":///"),
    ("://", ":/"),
    ("://", "//"),
    ("root@", "/"),
    ("root@", "root/"),
    ("+ssh://root@", ":///"),
    ("qemu", "kvm"),
    ("qemu", "qmeu"),
    ("ssh", "shh"),
    ("/system", ""),
    ("/system", "/sytem"),
    ("/system", "/system/"),
    ("/system", "/session"),
    ("/system", "/system/vm1"),
    ("/system", "/system?no_tty=yes"),
    ("192.0.2.", "https://192.0.2."),
    ("192.0.2.", "192.0.2.200/192.0.2."),
    ("192.0.2.", "192.0.2.200,192.0.2."),
];

const SETTINGS: [(&str, &str); 17] = [
    ("privlvl", "user"),
    ("port", "443"),
    ("pcmk_host_argument", "none"),
    ("pcmk_host_check", "static"),
    ("pcmk_host_check", "non"),
    ("pcmk_host_check", "none"),
    ("pcmk_host_check", "dynamic"),
    ("action", "reboot"),
    ("action", "off"),
    ("pcmk_reboot_action", "status"),
    ("pcmk_of_action", "off"),
    ("pcmk_delay_base", "5s"),
    ("pcmk_delay_base", "node1=5s"),
    ("reset_method", "reboot"),
    ("method", "cycle"),
    ("missing_as_off", "true"),
    ("iport", "22"),
];

impl Damage {
    pub(super) fn apply(self, layout: &mut Layout) {
        let random = &mut Random::new(self.0);
        let at = random
            .below(layout.nodes.len())
            .min(layout.devices.len() - 1);
        let device = &mut layout.devices[at];
        match random.below(18) {
            0..=3 => replace(random, device, &LISTS, &LIST_EDITS),
            4..=6 => replace(
                random,
                device,
                &["hypervisor_uri", "ip", "ipaddr", "VI_SERVER", "region"],
                &HOST_EDITS,
            ),
            7..=9 => {
                let (kind, node) = (random.below(10), random.pick(&layout.nodes));
                edit(device, &LISTS, |list| rewrite_list(kind, list, node));
            }
            10 => {
                let (name, value) = random.pick(&SETTINGS);
                device.set(name, *value);
            }
            11 => {
                let at = random.below(device.parameters.len());
                let (name, _) = &mut device.parameters[at];
                if name.len() > 1 {
                    name.remove((name.len() - 2).max(1));
                }
            }
            12 => device.has_monitor = false,
            13 => device
                .parameters
                .retain(|(name, _)| !name.contains("delay")),
            14 => cross_lists(layout, at),
            15 => {
                if let Some(address) = value_of(device, &["ip", "ipaddr"]) {
                    edit(device, &["pcmk_host_list", "hostname"], |_| address);
                }
            }
            _ => damage_placement(random, layout, at),
        }
    }
}

fn value_of(device: &Device, names: &[&str]) -> Option<String> {
    let mut parameters = device.parameters.iter();
    let (_, value) = parameters.find(|(name, _)| names.contains(&&**name))?;
    Some(value.clone())
}

/// Swaps the host lists of a device and the next one.
fn cross_lists(layout: &mut Layout, at: usize) {
    let next = (at + 1) % layout.devices.len();
    if let [Some(own), Some(other)] = [at, next].map(|at| value_of(&layout.devices[at], &LISTS)) {
        edit(&mut layout.devices[at], &LISTS, |_| other);
        edit(&mut layout.devices[next], &LISTS, |_| own);
    }
}

fn edit(device: &mut Device, names: &[&str], change: impl FnOnce(&str) -> String) {
    let mut parameters = device.parameters.iter_mut();
    if let Some((_, value)) = parameters.find(|(name, _)| names.contains(&&**name)) {
        *value = change(value);
    }
}

/// Makes one of the replacements that apply, either once or everywhere.
fn replace(random: &mut Random, device: &mut Device, names: &[&str], edits: &[(&str, &str)]) {
    let (first, count) = (random.below(edits.len()), *random.pick(&[1, usize::MAX]));
    edit(device, names, |value| {
        let mut edits = edits.iter().cycle().skip(first).take(edits.len());
        let edit = edits.find(|(old, _)| value.contains(old));
        edit.map_or(value.to_owned(), |(old, new)| {
            value.replacen(old, new, count)
        })
    });
}

fn rewrite_list(kind: usize, list: &str, node: &str) -> String {
    let separator = list.chars().find(|c| ",; ".contains(*c)).unwrap_or(' ');
    let each = |change: &dyn Fn(&str) -> String| {
        let entries: Vec<_> = list.split(separator).map(change).collect();
        entries.join(&separator.to_string())
    };
    match kind {
        0 => format!("\"{list}\""),
        1 => format!("[{}]", each(&|entry| format!("'{entry}'"))),
        2 => each(&|entry| entry.rsplit(':').collect::<Vec<_>>().join(":")),
        3 => each(&|entry| entry.rsplit(':').next().unwrap().to_owned()),
        4 => list.replacen(
            node,
            &format!("{}.example.org", node.split('.').next().unwrap()),
            1,
        ),
        5 => list.replacen(node, &format!("{}{node}", &node[..1]), 1),
        6 => format!("{list}{separator}{list}"),
        7 => format!("{list}{separator}node9:vm9"),
        // A copied entry keeps the domain of another node.
        8 => each(&|entry| format!("{}:{node}", entry.split(':').next().unwrap())),
        // Without a colon, this would name another domain.
        _ if list.contains(':') => list.replacen(node, &node.to_uppercase(), 1),
        _ => list.to_owned(),
    }
}

fn damage_placement(random: &mut Random, layout: &mut Layout, at: usize) {
    let id = layout.devices[at].id.clone();
    let mut own = layout.bans.iter_mut().filter(|(device, _)| *device == id);
    match (random.below(5), own.next()) {
        (0, Some((_, node))) => *node = format!("{}.example.org", node.split('.').next().unwrap()),
        (1, _) => layout.bans.push((id, random.pick(&layout.nodes).clone())),
        // A node leaves the cluster, and its device remains.
        (2, _) if layout.nodes.len() > 2 => drop(layout.nodes.pop()),
        _ => layout.bans.retain(|(device, _)| *device != id),
    }
}
