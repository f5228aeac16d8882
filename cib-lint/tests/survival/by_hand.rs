//! Follows a help text that has neither a fix nor a command, as an administrator would.

use crate::cluster::{Algorithm, BAN, Cluster, Delay, Node, Priority};
use crate::period::Period;

/// One help text.
struct Help<'h>(&'h str);

impl<'h> Help<'h> {
    fn says(&self, phrase: &str) -> bool {
        self.0.contains(phrase)
    }

    /// Returns the quoted names from a phrase to the end of its step: `a` and `b` for "remove" in
    /// "remove `a` and `b`, and set `c`".
    fn names_after(&self, phrase: &str) -> Vec<&'h str> {
        let Some((_, rest)) = self.0.split_once(phrase) else {
            return Vec::new();
        };
        let step = rest.split(", and ").next().unwrap();
        let step = step.split(", replacing ").next().unwrap();
        let step = step.split(" instead of ").next().unwrap();
        step.split('`').skip(1).step_by(2).collect()
    }
}

/// Does what the help says, and nothing else. `healthy` has what only the administrator knows, such as the right address.
/// Of two alternatives, this takes the one that is true for the cluster, or else the first.
pub(crate) fn follow(help: &str, cluster: &mut Cluster, healthy: &Cluster) {
    // A command has a line of its own.
    let help = help.lines().next().unwrap_or_default();
    // "remove `node3` from `nodelist` if no longer in the cluster; otherwise ..."
    let help = help.split("; if it should be a member").next().unwrap();
    let help = Help(help.split("; otherwise ").next().unwrap());
    change_options(&help, cluster);
    change_votes(&help, cluster);
    change_locations(&help, cluster);
    change_devices(&help, cluster, healthy);
}

fn change_options(help: &Help<'_>, cluster: &mut Cluster) {
    if help.says("set `priority=1` in the resource defaults") {
        cluster.priority = Some(Priority::InDefaults);
    }
    let removed = help.names_after("remove ");
    let options = &mut cluster.options;
    options.retain(|option| removed.first() != Some(&option.name));
    for option in options {
        if help.says(&format!("set `{}` to `true`", option.name)) {
            option.value = "true";
        }
    }
}

fn change_votes(help: &Help<'_>, cluster: &mut Cluster) {
    let corosync = &mut cluster.corosync;
    if help.says("remove its entry") || help.says("from `nodelist`") {
        corosync.has_stale_entry = false;
    }
    if help.says("remove `two_node`") {
        corosync.two_node = false;
    }
    if help.says("set `two_node: 1`") {
        corosync.two_node = true;
    }
    if help.says("remove `auto_tie_breaker`") {
        corosync.tie_breaker = None;
    }
    if help.says("remove `quorum_votes`") {
        corosync.first_node_votes = None;
    }
    if help.says("remove `expected_votes`") {
        corosync.expected_votes = None;
    }
    if help.says("add a quorum device") || help.says("set `votes: 1`") {
        corosync.device = Some(Algorithm::Ffsplit);
    }
    if help.says("remove the quorum device") {
        corosync.device = None;
    }
}

fn change_locations(help: &Help<'_>, cluster: &mut Cluster) {
    let mut removed = help.names_after("remove location constraint");
    removed.extend(help.names_after("replacing constraint"));
    cluster
        .locations
        .retain(|location| !removed.contains(&location.id.as_str()));

    if help.says("on every node except the one it fences") {
        let device = help.names_after("allow ")[0];
        for node in cluster.nodes() {
            if !cluster.device(device).accepts(node) {
                cluster.locate(device, node, "0", Period::Always);
            }
        }
    }

    // "change constraint `l` to ban `f` from `node1` instead of `node2`"
    if let [id, _, _] = help.names_after("change constraint")[..] {
        cluster.locations.retain(|location| location.id != id);
    }

    // "ban `f` from `node1`", "allow `f` on `node2` and `node3`"
    for (verb, score) in [("ban ", BAN), ("allow ", "0")] {
        let names = help.names_after(verb);
        let [device, nodes @ ..] = &names[..] else {
            continue;
        };
        for node in nodes {
            let number = node.trim_start_matches("node").parse();
            let node = Node(number.unwrap_or_else(|_| panic!("{}", help.0)));
            let exists = cluster.locations.iter().any(|location| {
                (&*location.resource, location.node, location.score) == (*device, node, score)
                    && location.period == Period::Always
            });
            if !exists {
                cluster.locate(device, node, score, Period::Always);
            }
        }
    }
}

fn change_devices(help: &Help<'_>, cluster: &mut Cluster, healthy: &Cluster) {
    let adds_device = help.says("add a fence device (a `stonith` primitive) for every node")
        || help.says("add a fence device for `")
        || help.says("provided that the device can reach it")
        || help.says("use a device that can fence");
    if adds_device {
        cluster.devices.clone_from(&healthy.devices);
        cluster.locations.clone_from(&healthy.locations);
        cluster.levels.clone_from(&healthy.levels);
        cluster.options.clone_from(&healthy.options);
    }

    let enabled = help.names_after("remove `target-role` from ");
    for device in &mut cluster.devices {
        if enabled.first() == Some(&device.id.as_str()) {
            device.is_stopped = false;
        }
        if help.says("four numbers from 0 to 255") || help.says("two slashes before the host") {
            device.has_bad_address = false;
        }
        if help.says("give each node its own ") {
            device.on_wrong_outlet = None;
        }
        if help.says("add a fencing delay") {
            device.delay = Delay::Random;
        }
        if help.says("with only its own node in `pcmk_host_list`") {
            device.host_list = device.machine.map(|node| vec![node]);
        }
        // The instances have the names of the nodes, so a host list is as good as a map.
        if help.says("remove `port` and map the node")
            && let Some(node) = device.machine.take()
        {
            device.host_list = Some(vec![node]);
        }
    }
}
