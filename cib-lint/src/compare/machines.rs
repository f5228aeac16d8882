//! Finds the nodes whose fencing switches another machine after a change.

use std::fmt;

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
            messages.push(format!(
                "the fencing of `{}` now switches {gained} (before: {lost})",
                name(&node.name)
            ));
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
}

impl Machine<'_> {
    fn may_be(&self, other: &Self) -> bool {
        let hosts = self.host.zip(other.host);
        self.plug == other.plug && hosts.is_none_or(|(one, other)| one.eq_ignore_ascii_case(other))
    }
}

impl fmt::Display for Machine<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}`", name(self.plug))?;
        match self.host {
            Some(host) => write!(f, " through `{}`", name(host)),
            None => Ok(()),
        }
    }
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
        machines.push(Machine { host, plug });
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
