//! Tests of the fencing: the harmless ones first, then one node at a time.

use super::item::{Item, Section};
use super::situation::{Host, Situation};
use crate::agent::Agent;
use crate::diagnostic::note::Note;
use crate::diagnostic::text::{listed, per_line};
use crate::plan::{DELAY, Device};
use crate::probe::command;

pub(super) fn sections(hosts: &[Host<'_>], situation: &Situation<'_>) -> Vec<Section> {
    let mut harmless = vec![
        Item::says("This command runs all tests of this section.")
            .shown_by("cib-gen probe SPEC", "`can be fenced` for each guest"),
    ];
    harmless.extend(hosts.iter().flat_map(asked));
    vec![
        Section {
            title: "Harmless, on every node, as root".to_owned(),
            items: harmless,
        },
        Section {
            title: "Harmless, in the running cluster with this configuration".to_owned(),
            items: configured(situation),
        },
        Section {
            title: "Disruptive, at a quiet time: these tests stop nodes".to_owned(),
            items: fenced(hosts, situation),
        },
    ]
}

/// Tests of the hypervisor and the fence agents.
fn asked(host: &Host<'_>) -> Vec<Item> {
    let uri = &host.hypervisor.uri;
    let domains = listed(&host.domains());
    let mut items = Vec::new();
    if host.agent() == Agent::Libvirt {
        let text = format!("{} answers without a password prompt.", host.name());
        let prints = format!("a table with {domains}");
        items.push(Item::says(text).shown_by(command::list(uri).line(), prints));
        items.extend(host.targets.iter().map(|target| {
            let text = format!(
                "The domain `{}` exists and can be started again after a stop.",
                target.domain
            );
            let line = command::dominfo(uri, &target.domain).line();
            Item::says(text).shown_by(
                line,
                "`State: running` and `Persistent: yes`, among other lines",
            )
        }));
    }
    items.extend(
        host.devices
            .iter()
            .flat_map(|device| match device.guest_agent() {
                Some(Agent::Libvirt) => glue(device),
                Some(Agent::Virsh) => virsh(device),
                Some(Agent::Xvm | Agent::Virt) => virtd(device),
                None => Vec::new(),
            }),
    );
    items.extend(host.board.map(|(device, plug)| {
        let text = format!(
            "`{}` reaches the management board or power outlet of {}.",
            device.id,
            host.name()
        );
        Item::says(text).shown_by(command::board_status(device, plug).line(), "`Status: ON`")
    }));
    items
}

fn glue(device: &Device) -> Vec<Item> {
    let id = &device.id;
    let nodes: Vec<_> = device
        .targets
        .iter()
        .map(|target| target.node.to_ascii_lowercase())
        .collect();
    vec![
        Item::says(format!(
            "`{id}` reaches its hypervisor. Its monitor does the same check."
        ))
        .shown_by(
            command::glue_status(device).line(),
            "no output, exit status 0 (`echo $?`)",
        ),
        Item::says(format!("`{id}` has the correct targets."))
            .shown_by(command::glue_hosts(device).line(), per_line(&nodes)),
    ]
}

fn virsh(device: &Device) -> Vec<Item> {
    let status = device.targets.iter().filter_map(|target| {
        let text = format!("`{}` finds the domain `{}`.", device.id, target.domain);
        let call = command::domain_status(device, target)?;
        Some(Item::says(text).shown_by(call.line(), "`Status: ON`"))
    });
    status.collect()
}

/// Not its status, which is also `OFF` for a domain that does not exist (tried with fence-virt 4.12).
fn virtd(device: &Device) -> Vec<Item> {
    let domains = device.targets.iter();
    let domains: Vec<_> = domains.map(|target| &target.domain).collect();
    let text = format!(
        "`{}` finds the domains. Do not rely on its `status`: it is also `OFF` for a domain that does not exist.",
        device.id
    );
    let list = command::domains(device).map(|call| {
        Item::says(text).shown_by(
            call.line(),
            format!(
                "{}, each with `on` at the end of the line",
                listed(&domains)
            ),
        )
    });
    list.into_iter().collect()
}

/// Tests of the configuration in the cluster.
fn configured(situation: &Situation<'_>) -> Vec<Item> {
    let devices = &situation.plan.devices;
    let mut items = vec![
        Item::says("Pacemaker finds no errors.")
            .shown_by("crm_verify --live-check --verbose", "no output"),
        Item::says("The fence devices are running without failures.").shown_by(
            "crm_mon --one-shot --inactive",
            format!(
                "`Started` for {}{}, and no `Failed`",
                ids(devices.iter()),
                place(devices)
            ),
        ),
    ];
    let nodes = situation.nodes();
    items.extend(situation.plan.nodes().iter().map(|node| {
        let by = others(node, &nodes);
        let own = devices.iter().filter(|device| device.is_for(node));
        Item::says(format!(
            "On {by}, Pacemaker lists the fence devices of `{node}`."
        ))
        .shown_by(
            format!("stonith_admin --list {node}"),
            format!("{}, possibly among others", ids(own)),
        )
    }));
    items
}

/// Which devices must not run on their targets.
fn place(devices: &[Device]) -> String {
    let is_banned = |device: &&Device| !device.bans.is_empty();
    let banned: Vec<_> = devices.iter().filter(is_banned).collect();
    match banned.len() {
        0 => String::new(),
        all if all == devices.len() => " (none on its own target)".to_owned(),
        _ => format!(" (not on their own targets: {})", ids(banned)),
    }
}

fn ids<'d>(devices: impl IntoIterator<Item = &'d Device>) -> String {
    let ids: Vec<_> = devices
        .into_iter()
        .map(|device| device.id.clone())
        .collect();
    listed(&ids)
}

/// Tests that stop nodes. The node that survives a split comes last, so that problems show on the others first.
fn fenced(hosts: &[Host<'_>], situation: &Situation<'_>) -> Vec<Item> {
    let spared = spared(situation);
    let mut targets: Vec<_> = hosts
        .iter()
        .flat_map(|host| host.targets.iter().map(move |target| (host, target)))
        .collect();
    targets.sort_by_key(|(_, target)| Some(target.node.as_str()) == spared);
    let nodes = situation.nodes();
    let mut items = Vec::new();
    for (host, target) in &targets {
        let node = &target.node;
        let by = others(node, &nodes);
        items.push(Item::says(format!("On {by}, fence `{node}`.")).shown_by(
            format!("stonith_admin --reboot {node}"),
            "no output, exit status 0 (`echo $?`) within a minute",
        ));
        items.push(restarted(host, &target.domain));
        items.push(
            Item::says("The cluster reports the fencing, and the node rejoins.").shown_by(
                format!("stonith_admin --history {node} --verbose\ncrm_mon --one-shot"),
                format!("`reboot of {node} successful`, with the node that fenced it after `delegate=`; after its start, `{node}` is `Online`"),
            ),
        );
    }
    items.push(crashed());
    items.push(unplugged());
    items.push(split(spared, situation));
    items.extend(lost_hosts(hosts, situation));
    items
}

/// The nodes that can fence this node. The node itself does not list a device that is banned from it (tried with Pacemaker
/// 2.1.5).
fn others(node: &str, nodes: &[String]) -> String {
    let mut others = nodes.iter().filter(|other| *other != node);
    match (others.next(), others.next()) {
        (Some(other), None) => format!("`{other}`"),
        _ => format!("any node except `{node}`"),
    }
}

/// A domain gets a new number at each start, so the number shows whether it was really restarted. This does not apply to
/// hosts without a libvirt daemon: an ESX host numbers its machines permanently.
fn restarted(host: &Host<'_>, domain: &str) -> Item {
    let text = format!(
        "`{domain}` was really stopped and started. Run this before and after the fencing, on"
    );
    if host.uri.direct().is_some() {
        return Item::says(format!("{text} the node itself."))
            .shown_by("uptime -s", "a later time after the fencing");
    }
    Item::says(format!("{text} {}.", host.name())).shown_by(
        command::domid(&host.local_uri(), domain).line(),
        "a different number after the fencing",
    )
}

fn crashed() -> Item {
    let text = "Kill corosync on one node after the other, in the same order. The other nodes must notice this and fence the node.";
    Item::says(text).shown_by(
        "pkill -KILL -x corosync",
        "no output; `crm_mon` on another node shows this node as `UNCLEAN`, then as `OFFLINE`, and after its restart as `Online`",
    )
}

/// A node without network cannot fence, whatever the delay.
fn unplugged() -> Item {
    let text = "On the console of one node, disconnect its network.";
    Item::says(text).shown_by(
        "ip link set INTERFACE down",
        "no output; the other nodes fence this node, after their delay, and it rejoins",
    )
}

/// In a split in which both partitions reach the hypervisor, the delay decides which one survives.
fn split(spared: Option<&str>, situation: &Situation<'_>) -> Item {
    let who = match spared {
        Some(node) => {
            format!("`{node}` survives every time, because the device that fences it waits")
        }
        None if situation.members.len() == 2 => {
            "one node survives, but either can, because no device waits".to_owned()
        }
        None => "the partition with more than half of the votes survives".to_owned(),
    };
    let text = "On one node, block the messages of corosync. This causes a split in which both partitions run and reach the hypervisor. If this node survives, undo the rule with `-D` instead of `-I`.";
    Item::says(text).shown_by(
        "iptables -I INPUT -p udp --dport 5405 -j DROP",
        format!("no output; {who}. The survivor fences the other side"),
    )
}

/// The guest that survives a split: the target of the device with a delay.
fn spared<'s>(situation: &Situation<'s>) -> Option<&'s str> {
    let mut waiting = situation.plan.devices.iter().filter_map(|device| {
        let value = device.parameter(DELAY)?;
        match device.targets.as_slice() {
            [target] => Some(target.node.as_str()),
            // The entries before it are nodes with similar names and no delay.
            _ => value
                .rsplit(';')
                .next()?
                .split_once(':')
                .map(|(node, _)| node),
        }
    });
    waiting.next()
}

/// A host that is down cannot fence its guests: the second level must do it, or a person.
fn lost_hosts(hosts: &[Host<'_>], situation: &Situation<'_>) -> Vec<Item> {
    let (with, without): (Vec<_>, Vec<_>) = hosts.iter().partition(|host| host.board.is_some());
    let names = |hosts: &[&Host<'_>]| {
        let names: Vec<_> = hosts.iter().map(|host| host.name()).collect();
        listed(&names)
    };
    let mut items = Vec::new();
    if !with.is_empty() {
        let text = format!(
            "Last, crash a hypervisor ({}) that has no other guests. It can no longer fence its guests, so the second level must fence the hypervisor itself. Do not cut its power instead: a management board would lose its power too, and the second level would fail.{}",
            names(&with),
            majority(situation)
        );
        items.push(Item::says(text).shown_by(
            "echo c >/proc/sysrq-trigger",
            "no output on the hypervisor; `crm_mon` on a node of another hypervisor shows the guests as `UNCLEAN`, and as `OFFLINE` after the first level has failed and the second has succeeded",
        ));
    }
    if !without.is_empty() && situation.spec.sbd.is_none() {
        let text = format!(
            "Be prepared for the loss of a hypervisor ({}). No device can then fence its guests, and the cluster waits. Check in person that the host is off. Only then, run `stonith_admin --confirm NODE` for each of its guests.",
            names(&without)
        );
        items.push(Item::says(text));
    }
    items
}

/// Nodes without quorum cannot fence, at any level.
fn majority(situation: &Situation<'_>) -> &'static str {
    let mut notes = situation.plan.notes.iter();
    if notes.any(|note| matches!(note, Note::NoMajorityWithout { .. })) {
        " Set up a quorum device first: without a hypervisor that has half of the nodes or more, the remaining nodes have no quorum and cannot fence."
    } else {
        ""
    }
}
