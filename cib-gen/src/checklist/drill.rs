//! Tests of the fencing: the harmless ones first, then one node at a time.

use cib_model::internal::StableSort as _;

use super::item::{Item, Section};
use super::situation::{ChecklistInput, Host};
use crate::agent::Agent;
use crate::diagnostic::note::Note;
use crate::diagnostic::text::{quoted_list, quoted_list_with_per_line_hint};
use crate::plan::{DELAY, Device};
use crate::probe::command;

pub(super) fn fencing_test_sections(
    hosts: &[Host<'_>],
    input: &ChecklistInput<'_>,
) -> Vec<Section> {
    let mut harmless = vec![
        Item::new("This command runs all tests of this section.")
            .verified_by("cib-gen probe SPEC", "`can be fenced` for each guest"),
    ];
    harmless.extend(hosts.iter().flat_map(connection_tests));
    vec![
        Section {
            title: "Harmless, on every node, as root".to_owned(),
            items: harmless,
        },
        Section {
            title: "Harmless, in the running cluster with this configuration".to_owned(),
            items: configuration_tests(input),
        },
        Section {
            title: "Disruptive, at a quiet time: these tests stop nodes".to_owned(),
            items: disruptive_tests(hosts, input),
        },
    ]
}

/// Returns harmless tests of the hypervisor and its fence agents.
fn connection_tests(host: &Host<'_>) -> Vec<Item> {
    let uri = &host.hypervisor.uri;
    let domains = quoted_list(&host.domains());
    let mut items = Vec::new();
    if host.agent() == Agent::Libvirt {
        let text = format!("{} answers without a password prompt.", host.name());
        let prints = format!("a table with {domains}");
        items.push(Item::new(text).verified_by(command::virsh_list_call(uri).line(), prints));
        items.extend(host.targets.iter().map(|target| {
            let text = format!(
                "The domain `{}` exists and can be started again after a stop.",
                target.domain
            );
            let line = command::virsh_dominfo_call(uri, &target.domain).line();
            Item::new(text).verified_by(
                line,
                "`State: running` and `Persistent: yes`, among other lines",
            )
        }));
    }
    items.extend(
        host.devices
            .iter()
            .flat_map(|device| match device.guest_agent() {
                Some(Agent::Libvirt) => glue_tests(device),
                Some(Agent::Virsh) => virsh_tests(device),
                Some(Agent::Xvm | Agent::Virt) => virtd_tests(device),
                None => Vec::new(),
            }),
    );
    items.extend(host.board.map(|(device, plug)| {
        let text = format!(
            "`{}` reaches the BMC or power outlet of {}.",
            device.id,
            host.name()
        );
        Item::new(text).verified_by(
            command::second_level_status_call(device, plug).line(),
            "`Status: ON`",
        )
    }));
    items
}

fn glue_tests(device: &Device) -> Vec<Item> {
    let id = &device.id;
    let nodes: Vec<_> = device
        .targets
        .iter()
        .map(|target| target.node.to_ascii_lowercase())
        .collect();
    vec![
        Item::new(format!(
            "`{id}` reaches its hypervisor. Its monitor does the same check."
        ))
        .verified_by(
            command::stonith_status_call(device).line(),
            "no output, exit status 0 (`echo $?`)",
        ),
        Item::new(format!("`{id}` has the correct targets.")).verified_by(
            command::stonith_list_call(device).line(),
            quoted_list_with_per_line_hint(&nodes),
        ),
    ]
}

fn virsh_tests(device: &Device) -> Vec<Item> {
    let status_checks = device.targets.iter().filter_map(|target| {
        let text = format!("`{}` finds the domain `{}`.", device.id, target.domain);
        let call = command::domain_status_call(device, target)?;
        let output = if device.is_for_migration {
            "`Status: ON` for exactly one hypervisor, and `Status: OFF` for the others"
        } else {
            "`Status: ON`"
        };
        Some(Item::new(text).verified_by(call.line(), output))
    });
    status_checks.collect()
}

/// Tests by listing the domains, because `status` also reports `OFF` for a missing domain (tested with fence-virt
/// 4.12).
fn virtd_tests(device: &Device) -> Vec<Item> {
    let domains: Vec<_> = device.targets.iter().map(|target| &target.domain).collect();
    let text = format!(
        "`{}` finds the domains. Do not rely on its `status`: it is also `OFF` for a domain that does not exist.",
        device.id
    );
    let list = command::agent_list_action_call(device).map(|call| {
        Item::new(text).verified_by(
            call.line(),
            format!(
                "{}, each with `on` at the end of the line",
                quoted_list(&domains)
            ),
        )
    });
    list.into_iter().collect()
}

/// Returns tests of the configuration in the running cluster.
fn configuration_tests(input: &ChecklistInput<'_>) -> Vec<Item> {
    let devices = &input.plan.devices;
    let mut items = vec![
        Item::new("Pacemaker finds no errors.")
            .verified_by("crm_verify --live-check --verbose", "no output"),
        Item::new("The fence devices are running without failures.").verified_by(
            "crm_mon --one-shot --inactive",
            format!(
                "`Started` for {}{}, and no `Failed`",
                device_id_list(devices.iter()),
                ban_remark(devices)
            ),
        ),
    ];
    let nodes = input.nodes();
    items.extend(input.plan.nodes().iter().map(|node| {
        let by = describe_other_nodes(node, &nodes);
        let own = devices.iter().filter(|device| device.has_target(node));
        Item::new(format!(
            "On {by}, Pacemaker lists the fence devices of `{node}`."
        ))
        .verified_by(
            format!("stonith_admin --list {node}"),
            format!("{}, possibly among others", device_id_list(own)),
        )
    }));
    items
}

/// Returns a remark that names the devices banned from their own targets.
fn ban_remark(devices: &[Device]) -> String {
    let is_banned = |device: &&Device| !device.bans.is_empty();
    let banned: Vec<_> = devices.iter().filter(is_banned).collect();
    match banned.len() {
        0 => String::new(),
        all if all == devices.len() => " (none on its own target)".to_owned(),
        _ => format!(" (not on their own targets: {})", device_id_list(banned)),
    }
}

fn device_id_list<'d>(devices: impl IntoIterator<Item = &'d Device>) -> String {
    let ids: Vec<_> = devices
        .into_iter()
        .map(|device| device.id.clone())
        .collect();
    quoted_list(&ids)
}

/// Returns the tests that stop nodes. The node that survives a split comes last, so that problems show on the others
/// first.
fn disruptive_tests(hosts: &[Host<'_>], input: &ChecklistInput<'_>) -> Vec<Item> {
    let protected = protected_node(input);
    let mut targets: Vec<_> = hosts
        .iter()
        .flat_map(|host| host.targets.iter().map(move |target| (host, target)))
        .collect();
    targets.stable_sort_by_key(|(_, target)| Some(target.node.as_str()) == protected);
    let nodes = input.nodes();

    let mut items = Vec::new();
    for (host, target) in &targets {
        let node = &target.node;
        let by = describe_other_nodes(node, &nodes);
        items.push(Item::new(format!("On {by}, fence `{node}`.")).verified_by(
            input.reboot.for_node(node),
            "no output, exit status 0 (`echo $?`) within a minute",
        ));
        items.push(restart_test(host, &target.domain));
        items.push(
            Item::new("The cluster reports the fencing, and the node rejoins.").verified_by(
                format!("stonith_admin --history {node} --verbose\ncrm_mon --one-shot"),
                format!("`reboot of {node} successful`, with the node that fenced it after `delegate=`; after its start, `{node}` is `Online`"),
            ),
        );
    }

    for guest in input.spec.distinct_guests().filter(|guest| guest.migrates) {
        let node = &guest.node;
        let by = describe_other_nodes(&guest.node, &nodes);
        let text = format!(
            "On {by}, fence `{node}`. It stays off, also in the tests below: start it on one hypervisor. Repeat this after a migration to each hypervisor."
        );
        items.push(Item::new(text).verified_by(
            input.reboot.for_node(node),
            "no output, exit status 0 (`echo $?`); `virsh list` shows the domain on no hypervisor",
        ));
    }

    items.push(crash_test());
    items.push(network_loss_test());
    items.push(split_brain_test(protected, input));
    items.extend(host_loss_tests(hosts, input));
    items
}

/// Describes on which nodes to run a test against `node`. The node itself does not list a device that is banned from it
/// (tested with Pacemaker 2.1.5).
fn describe_other_nodes(node: &str, nodes: &[String]) -> String {
    let mut others = nodes.iter().filter(|other| *other != node);
    match (others.next(), others.next()) {
        (Some(other), None) => format!("`{other}`"),
        _ => format!("any node except `{node}`"),
    }
}

/// Returns a test that the domain really restarted. libvirt assigns a new domain id at each start; ESX keeps its ids,
/// so hosts without a libvirt daemon use the uptime instead.
fn restart_test(host: &Host<'_>, domain: &str) -> Item {
    let text = format!(
        "`{domain}` was really stopped and started. Run this before and after the fencing, on"
    );
    if host.uri.direct().is_some() {
        return Item::new(format!("{text} the node itself."))
            .verified_by("uptime -s", "a later time after the fencing");
    }
    Item::new(format!("{text} {}.", host.name())).verified_by(
        command::virsh_domid_call(&host.local_uri(), domain).line(),
        "a different number after the fencing",
    )
}

fn crash_test() -> Item {
    let text = "Kill corosync on one node after the other, in the same order. The other nodes must notice this and fence the node.";
    Item::new(text).verified_by(
        "pkill -KILL -x corosync",
        "no output; `crm_mon` on another node shows this node as `UNCLEAN`, then as `OFFLINE`, and after its restart as `Online`",
    )
}

/// Returns the test that disconnects a node. Without a network it cannot fence, whatever the delay.
fn network_loss_test() -> Item {
    let text = "On the console of one node, disconnect its network.";
    Item::new(text).verified_by(
        "ip link set INTERFACE down",
        "no output; the other nodes fence this node, after their delay, and it rejoins",
    )
}

/// Returns the split-brain test. Both partitions reach the hypervisor, so the delay decides which one survives.
fn split_brain_test(protected: Option<&str>, input: &ChecklistInput<'_>) -> Item {
    let who = match protected {
        Some(node) => {
            format!("`{node}` survives every time, because the device that fences it waits")
        }
        None if input.members.len() == 2 => {
            "one node survives, but either can, because no device waits".to_owned()
        }
        None => "the partition with more than half of the votes survives".to_owned(),
    };
    let text = "On one node, block the messages of corosync. This causes a split in which both partitions run and reach the hypervisor. If this node survives, undo the rule with `-D` instead of `-I`.";
    Item::new(text).verified_by(
        "iptables -I INPUT -p udp --dport 5405 -j DROP",
        format!("no output; {who}. The survivor fences the other side"),
    )
}

/// Returns the guest that survives a split: the target of the device with a delay.
fn protected_node<'s>(input: &ChecklistInput<'s>) -> Option<&'s str> {
    let mut waiting = input.plan.devices.iter().filter_map(|device| {
        let value = device.parameter(DELAY)?;
        match device.targets.as_slice() {
            [target] => Some(target.node.as_str()),
            // The last entry has the delay; earlier ones set `0s` for nodes with similar names.
            _ => value
                .rsplit(';')
                .next()?
                .split_once(':')
                .map(|(node, _)| node),
        }
    });
    waiting.next()
}

/// Returns the items about losing a hypervisor. Its guests must then be fenced by the second level, or manually.
fn host_loss_tests(hosts: &[Host<'_>], input: &ChecklistInput<'_>) -> Vec<Item> {
    let (with, without): (Vec<_>, Vec<_>) = hosts.iter().partition(|host| host.board.is_some());
    let names = |hosts: &[&Host<'_>]| {
        let names: Vec<_> = hosts.iter().map(|host| host.name()).collect();
        quoted_list(&names)
    };
    let mut items = Vec::new();
    if !with.is_empty() {
        let text = format!(
            "Last, crash a hypervisor ({}) that has no other guests. It can no longer fence its guests, so the second level must fence the hypervisor itself. Do not cut its power instead: a BMC would lose its power too, and the second level would fail.{}",
            names(&with),
            quorum_advice(input)
        );
        items.push(Item::new(text).verified_by(
            "echo c >/proc/sysrq-trigger",
            "no output on the hypervisor; `crm_mon` on a node of another hypervisor shows the guests as `UNCLEAN`, and as `OFFLINE` after the first level has failed and the second has succeeded",
        ));
    }
    if !without.is_empty() && input.spec.sbd.is_none() {
        let text = format!(
            "Be prepared for the loss of a hypervisor ({}). No device can then fence its guests, and the cluster waits. Check in person that the host is off. Only then, run `stonith_admin --confirm NODE` for each of its guests.",
            names(&without)
        );
        items.push(Item::new(text));
        if without.iter().any(|host| !host.migrating.is_empty()) {
            items.push(Item::new(
                "No migrating guest can be fenced while one of its hypervisors is down. Before you confirm its fencing, check with `virsh list` that it runs on none of the others.",
            ));
        }
    }
    items
}

/// Returns advice to add a quorum device if losing a host loses quorum: without quorum, no level can fence.
fn quorum_advice(input: &ChecklistInput<'_>) -> &'static str {
    let mut notes = input.plan.notes.iter();
    if notes.any(|note| matches!(note, Note::NoMajorityWithout { .. })) {
        " Set up a quorum device first: without a hypervisor that has half of the nodes or more, the remaining nodes have no quorum and cannot fence."
    } else {
        ""
    }
}
