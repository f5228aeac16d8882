//! Finds the nodes whose fencing switches another machine after a change.

use foldhash::HashMap;

use crate::fencing::{FencedNode, FencingReport};
use crate::text::phrases::name;

/// Describes each node that loses one machine and gains another. A further device is no such change.
pub(crate) fn changed_machines(old: &FencingReport, new: &FencingReport) -> Vec<String> {
    let old_nodes: HashMap<_, _> = old.nodes.iter().map(|node| (&node.name, node)).collect();

    let mut messages = Vec::new();
    for node in &new.nodes {
        let Some(old_node) = old_nodes.get(&node.name) else {
            continue;
        };

        let before = machines(old_node);
        let after = machines(node);
        if let Some(lost) = first_missing(&before, &after)
            && let Some(gained) = first_missing(&after, &before)
        {
            messages.push(describe(&node.name, lost, gained));
        }
    }
    messages
}

/// The machine that a device switches.
struct Machine<'r> {
    /// The hypervisor, board or power switch, if the device names it.
    host: Option<&'r str>,
    /// The name of the machine on that host.
    plug: &'r str,
    /// The term for that name: `domain` or `plug`.
    term: &'static str,
}

impl Machine<'_> {
    fn may_be(&self, other: &Self) -> bool {
        let hosts = self.host.zip(other.host);
        self.plug == other.plug && hosts.is_none_or(|(one, other)| one.eq_ignore_ascii_case(other))
    }
}

/// Returns a sentence such as "`web1` is now fenced through `10.9.0.77` (was `10.9.0.1`)".
fn describe(node: &str, old: &Machine<'_>, new: &Machine<'_>) -> String {
    let plug = |machine: &Machine<'_>| format!("{} `{}`", machine.term, name(machine.plug));
    let through = |machine: &Machine<'_>| {
        let host = machine.host.map(name);
        host.map_or_else(String::new, |host| format!(" through `{host}`"))
    };

    let before = match old.host {
        Some(host) if old.plug == new.plug => format!("`{}`", name(host)),
        _ if old.host == new.host => plug(old),
        _ => plug(old) + &through(old),
    };
    let now = if old.plug == node && new.plug == node {
        through(new)
    } else {
        format!(" as {}{}", plug(new), through(new))
    };
    format!("`{}` is now fenced{now} (was {before})", name(node))
}

fn machines(node: &FencedNode) -> Vec<Machine<'_>> {
    let mut machines = Vec::new();
    for device in node.ways.iter().flat_map(|way| &way.devices) {
        let Some(endpoint) = &device.endpoint else {
            continue;
        };
        // Any hypervisor can answer a multicast address.
        let host = if endpoint.kind == "multicast" {
            None
        } else {
            endpoint.host.as_deref()
        };
        let plug = device.plug.as_deref().unwrap_or(&node.name);
        let term = match endpoint.kind {
            "hypervisor" | "multicast" => "domain",
            _ => "plug",
        };
        machines.push(Machine { host, plug, term });
    }
    machines
}

fn first_missing<'m>(
    machines: &'m [Machine<'m>],
    others: &[Machine<'m>],
) -> Option<&'m Machine<'m>> {
    machines
        .iter()
        .find(|machine| !others.iter().any(|other| machine.may_be(other)))
}
