//! The settings of `fence_virtd`, which `fence_xvm` and `fence_virt` need on the hypervisor.
//!
//! Source: `fence_virt.conf(5)` of fence-virt 4.12, with which the generated file was tested. With the multicast
//! listener, `fence_virtd` answers by connecting back to the node over TCP.

use super::item::Item;
use super::situation::{ChecklistInput, FIREWALL_CAPTION, Host};
use crate::agent::Agent;
use crate::diagnostic::text::quoted_list_with_per_line_hint;
use crate::probe::command::quoted;

/// The default path of the shared key, on nodes and hypervisors.
pub(super) const KEY: &str = "/etc/cluster/fence_xvm.key";
const PORT: &str = "1229";
const MULTICAST: &str = "225.0.0.12";

/// The transport between the agent and `fence_virtd`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Listener {
    Multicast,
    Tcp,
    Vsock,
    Serial,
    Channel,
}

pub(super) fn fence_virtd_items(host: &Host<'_>, input: &ChecklistInput<'_>) -> Vec<Item> {
    let listener = listener_kind(host);
    let text = "`fence_virtd` is running and starts with the host. Install the package `fence-virtd` and, if they are separate packages, its plugins for libvirt and for the listener.";
    let mut items = vec![
        Item::new(text)
            .verified_by("systemctl is-active fence_virtd", "`active`")
            .with_file("/etc/fence_virt.conf", render_conf(host, listener)),
    ];
    if has_key(host) {
        items.push(key_item(host));
    }
    items.extend(transport_items(host, listener, input));
    let text = "`fence_virtd` can see the domains.".to_owned();
    let columns = host.list_column_flags();
    let command = format!(
        "virsh -c {} list --all {columns}",
        quoted(&host.local_uri())
    );
    items.push(
        Item::new(text).verified_by(command, quoted_list_with_per_line_hint(&host.domains())),
    );
    items
}

fn listener_kind(host: &Host<'_>) -> Listener {
    match host.agent() {
        Agent::Virt if host.parameter("ipaddr").is_some() => Listener::Tcp,
        Agent::Virt if host.parameter("vsock").is_some() => Listener::Vsock,
        Agent::Virt if host.parameter("serial_device").is_some() => Listener::Serial,
        Agent::Virt => Listener::Channel,
        _ => Listener::Multicast,
    }
}

/// Whether the listener needs a shared key. A serial line or channel belongs to one domain and needs none.
pub(super) fn has_key(host: &Host<'_>) -> bool {
    !matches!(listener_kind(host), Listener::Serial | Listener::Channel)
}

pub(super) fn key_file<'h>(host: &'h Host<'_>) -> &'h str {
    host.parameter("key_file").unwrap_or(KEY)
}

fn render_conf(host: &Host<'_>, listener: Listener) -> String {
    let port = host.parameter("ipport").unwrap_or(PORT);
    let key = ("key_file", key_file(host));
    let (name, settings) = match listener {
        Listener::Multicast => {
            let address = host.parameter("multicast_address").unwrap_or(MULTICAST);
            let interface = ("interface", "BRIDGE_OF_THE_NODES");
            (
                "multicast",
                vec![key, ("address", address), ("port", port), interface],
            )
        }
        Listener::Tcp => {
            let address = host.parameter("ipaddr").unwrap_or("127.0.0.1");
            ("tcp", vec![key, ("address", address), ("port", port)])
        }
        Listener::Vsock => ("vsock", vec![key, ("port", port)]),
        Listener::Serial => (
            "serial",
            vec![("mode", "serial"), ("path", "/var/lib/fence-virt")],
        ),
        Listener::Channel => (
            "serial",
            vec![("mode", "vmchannel"), ("path", "/var/lib/fence-virt")],
        ),
    };
    let settings = settings
        .iter()
        .map(|(name, value)| format!("        {name} = \"{value}\";\n"));
    format!(
        "fence_virtd {{\n    listener = \"{name}\";\n    backend = \"libvirt\";\n}}\n\n\
         listeners {{\n    {name} {{\n{}    }}\n}}\n\n\
         backends {{\n    libvirt {{\n        uri = \"{}\";\n    }}\n}}\n",
        settings.collect::<String>(),
        host.local_uri()
    )
}

fn key_item(host: &Host<'_>) -> Item {
    let key = key_file(host);
    let text = format!(
        "The key is the same here and on every node, and only root can read it. Create it once: `head -c 4096 /dev/urandom | install -D -m 600 /dev/stdin {}`.",
        quoted(key)
    );
    Item::new(text).verified_by(
        format!("sha256sum {}", quoted(key)),
        "the same checksum as on every node",
    )
}

fn transport_items(host: &Host<'_>, listener: Listener, input: &ChecklistInput<'_>) -> Vec<Item> {
    let port = host.parameter("ipport").unwrap_or(PORT);
    match listener {
        Listener::Multicast => {
            let text = format!(
                "The firewall accepts UDP port {port} from the nodes. Each node accepts TCP port {port} from this host, because the answer is a connection back to the node."
            );
            let rule = input.firewall_rules("udp", port);
            let snooping = "The bridge forwards multicast: multicast snooping is off, or the network has a querier.";
            vec![
                Item::new(text).with_file(FIREWALL_CAPTION, rule),
                Item::new(snooping).verified_by(
                    "cat /sys/class/net/BRIDGE_OF_THE_NODES/bridge/multicast_snooping",
                    "`0`; with `1`, the network needs a querier",
                ),
            ]
        }
        Listener::Tcp => {
            let text = format!("The firewall accepts TCP port {port} only from the nodes.");
            let rule = input.firewall_rules("tcp", port);
            vec![Item::new(text).with_file(FIREWALL_CAPTION, rule)]
        }
        Listener::Vsock => vec![Item::new(
            "Each domain has a `<vsock>` device, and the module `vhost_vsock` is loaded.",
        )],
        Listener::Serial | Listener::Channel => vec![Item::new(
            "Each domain has a serial line or a channel of the type `unix`, with its own socket in `/var/lib/fence-virt`. fence_virt.conf(5) shows the XML.",
        )],
    }
}
