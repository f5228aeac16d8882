//! Checklist items for the cluster nodes.

use std::net::IpAddr;

use super::item::{Content, Item, Section};
use super::situation::{ChecklistInput, Host};
use super::{corosync, direct, listener, sbd, virtd};
use crate::agent::Agent;
use crate::diagnostic::text::quoted_list;
use crate::plan::Target;
use crate::probe::command::quoted;
use crate::probe::packages_with_agent;

/// Returns the section for all nodes, followed by one section per node.
pub(super) fn node_sections(hosts: &[Host<'_>], input: &ChecklistInput<'_>) -> Vec<Section> {
    let nodes = input.nodes();
    let mut all = agent_items(hosts);
    all.extend(hosts.iter().filter_map(credentials_item));
    all.extend(hosts.iter().filter_map(second_level_item));
    all.extend(cluster_stack_items(input));
    all.extend(sbd::sbd_items(input));
    let mut sections = vec![Section {
        title: format!("Every node: {}", nodes.join(", ")),
        items: all,
    }];

    for host in hosts {
        for target in host.targets.iter().chain(&host.migrating) {
            let section = node_section(target, host);
            if sections.iter().all(|other| other.title != section.title) {
                sections.push(section);
            }
        }
    }
    sections
}

/// Returns the items that check that the fence agents and their programs are installed.
fn agent_items(hosts: &[Host<'_>]) -> Vec<Item> {
    let mut items = Vec::new();
    for agent in Agent::ALL {
        if !hosts.iter().any(|host| host.agent() == agent) {
            continue;
        }

        let name = agent.name();
        let text = format!(
            "`{name}` is installed: package {}.",
            packages_with_agent(name)
        );
        items.push(match agent {
            Agent::Libvirt => Item::new(text)
                .verified_by(format!("stonith -L | grep -x {name}"), format!("`{name}`")),
            Agent::Virsh | Agent::Xvm | Agent::Virt => {
                Item::new(text).verified_by(format!("command -v {name}"), "its path")
            }
        });
        if agent == Agent::Libvirt {
            let text = "`virsh` is installed, because `external/libvirt` runs it: package `libvirt-clients` or `libvirt-client`.";
            items.push(Item::new(text).verified_by("command -v virsh", "its path"));
            let text = "`fence_legacy` works, because Pacemaker runs the agent with it. Pacemaker 2.1.6 and later need the package `python3-pacemaker` for this.";
            items.push(Item::new(text).verified_by("fence_legacy --version", "a version"));
        }
    }
    items
}

/// Returns the item for the agent that fences the hypervisor itself.
fn second_level_item(host: &Host<'_>) -> Option<Item> {
    let (device, _) = host.board?;
    let agent = &device.agent;
    let text = format!(
        "`{agent}` is installed, which fences {} with all its guests. This node can reach the BMC or power outlet.",
        host.name()
    );
    Some(Item::new(text).verified_by(format!("command -v {agent}"), "its path"))
}

/// Returns the item for the credentials that a node needs to connect to a hypervisor.
fn credentials_item(host: &Host<'_>) -> Option<Item> {
    if let Some(driver) = host.daemonless_driver() {
        return Some(direct::credentials_item(host, driver));
    }

    match host.agent() {
        Agent::Libvirt | Agent::Virsh => match host.uri.transport_name() {
            "tls" => Some(certificate_item(host)),
            "tcp" => None,
            _ => Some(ssh_login_item(host)),
        },
        Agent::Xvm | Agent::Virt => virtd::has_key(host).then(|| {
            let key = virtd::key_file(host);
            let text = format!(
                "`{key}` has the key of `fence_virtd` on {}, and only root can read it.",
                host.name()
            );
            Item::new(text).verified_by(
                format!("sha256sum {}", quoted(key)),
                "the same checksum as on the hypervisor",
            )
        }),
    }
}

/// Returns the item for the SSH login. The agent runs as root, without a terminal or `ssh-agent`.
fn ssh_login_item(host: &Host<'_>) -> Item {
    let target = format!("{}@{}", host.user(), host.name());
    let port = host.uri.port.as_ref();
    let port = port.map_or_else(String::new, |port| format!("-p {} ", port.text));
    let key = host.key_file();
    if key.is_none() && host.logs_in_by_password() {
        let text = format!(
            "root's ssh knows the host key of `{0}`{1}. The agent logs in with a password.",
            host.name(),
            etc_hosts_advice(host)
        );
        return Item::new(text).verified_by(
            format!("ssh {port}{} true", quoted(&target)),
            "only a password prompt, exit status 0 (`echo $?`)",
        );
    }

    let key = key.map_or_else(String::new, |key| format!("-i {} ", quoted(key)));
    let (host_key, options) = match libvirt_known_hosts(host) {
        Some(file) => (
            format!(
                "the host key is in `{file}`, because libvirt does not read the files of ssh with this transport"
            ),
            format!(
                "-o GlobalKnownHostsFile=/dev/null -o UserKnownHostsFile={} ",
                quoted(file)
            ),
        ),
        None => ("root's ssh knows the host key".to_owned(), String::new()),
    };
    let text = format!(
        "root can log in to `{0}` without a prompt: the key has no passphrase, and {host_key}{1}.",
        host.name(),
        etc_hosts_advice(host)
    );
    Item::new(text).verified_by(
        format!(
            "ssh -o BatchMode=yes {options}{key}{port}{} true",
            quoted(&target)
        ),
        "no output, exit status 0 (`echo $?`)",
    )
}

/// Returns the file with the host keys, if the agent uses one of libvirt's built-in ssh clients (tested with 9.0).
fn libvirt_known_hosts<'h>(host: &'h Host<'_>) -> Option<&'h str> {
    let is_built_in = host.uri.transport()?.name.starts_with("libssh");
    // `fence_virsh` runs the ssh command, whatever the transport is.
    if !is_built_in || host.agent() != Agent::Libvirt {
        return None;
    }
    Some(
        host.uri_parameter("known_hosts")
            .unwrap_or("/root/.config/libvirt/known_hosts"),
    )
}

/// Returns the advice to add the host to `/etc/hosts`, or nothing if it is an IP address.
fn etc_hosts_advice(host: &Host<'_>) -> &'static str {
    match host.name().parse::<IpAddr>() {
        Ok(_) => "",
        Err(_) => ". The host is in /etc/hosts, because fencing must not wait for a name server",
    }
}

fn certificate_item(host: &Host<'_>) -> Item {
    let [authority, own, key] = listener::client_tls_paths(host);
    let text = format!(
        "The node has its certificates for {}: `{authority}`, `{own}`, and the key `{key}`, which only root can read.",
        host.name(),
    );
    Item::new(text).verified_by(listener::verify_command(&authority, &own), "`OK`")
}

/// Returns the items for corosync, Pacemaker and time synchronization.
fn cluster_stack_items(input: &ChecklistInput<'_>) -> Vec<Item> {
    let members: Vec<_> = input.members.iter().map(|member| &member.name).collect();
    let mut text = format!(
        "corosync.conf is the same on every node and lists all nodes by name: {}.",
        quoted_list(&members)
    );
    if members.len() == 2 && input.needs_quorum_device {
        text.push_str(" It needs a quorum device, and no `two_node`. If sbd runs without a disk, change that only while the cluster is stopped, and set `SBD_WATCHDOG_TIMEOUT` above the `sync_timeout` of the device (30s by default).");
    } else if members.len() == 2 {
        text.push_str(" It has `two_node: 1`: otherwise, a single node has no quorum.");
    }
    let mut list = Item::new(text).verified_by(
        "sha256sum /etc/corosync/corosync.conf",
        "the same checksum on every node",
    );
    list.file = (!input.has_corosync_conf).then(|| Content {
        place: "/etc/corosync/corosync.conf, with your addresses instead of the words in capitals"
            .to_owned(),
        text: corosync::render_conf(
            &input.members,
            if input.needs_quorum_device {
                corosync::QUORUM_DEVICE
            } else {
                corosync::TWO_NODE
            },
        ),
    });
    let quorum = match members.len() {
        2 if input.needs_quorum_device => "`Quorate: Yes`, and `Qdevice` after `Flags`",
        2 => "`Quorate: Yes`, and `2Node` after `Flags`",
        _ => "`Quorate: Yes`",
    };
    vec![
        list,
        Item::new("If corosync encrypts, its key is the same on every node. Create it on one node with `corosync-keygen`, and copy it.")
            .verified_by("sha256sum /etc/corosync/authkey", "the same checksum on every node"),
        Item::new("corosync and Pacemaker start with the node, because a fenced node must rejoin the cluster on its own.")
            .verified_by("systemctl is-enabled corosync pacemaker", "`enabled` for both"),
        Item::new("The nodes see each other.")
            .verified_by("corosync-quorumtool -s", quorum),
        Item::new("The clocks are synchronized, because rules with dates depend on them, and you compare logs. A container uses the clock of its hypervisor.")
            .verified_by("timedatectl show --property=NTPSynchronized --value", "`yes`"),
    ]
}

/// Returns the section for a single node.
fn node_section(target: &Target, host: &Host<'_>) -> Section {
    let node = &target.node;
    let name = Item::new(format!(
        "The node has the name `{node}` in the cluster. The name is in corosync.conf; otherwise, Pacemaker uses `uname -n`."
    ))
    .verified_by("crm_node --name", format!("`{node}`"));
    let domain = Item::new(format!(
        "The node is the domain `{}` on {}. Otherwise, fencing would stop the wrong machine.",
        target.domain,
        host.name()
    ));
    let domain = match host.uri.driver.text {
        // libvirt sets both for the init of a container (docs/drvlxc.rst).
        "lxc" => domain.verified_by(
            r"tr '\0' '\n' </proc/1/environ | grep ^LIBVIRT_LXC_",
            format!(
                "`{}` after `LIBVIRT_LXC_NAME=` or `LIBVIRT_LXC_UUID=`",
                target.domain
            ),
        ),
        _ => domain.verified_by(
            "cat /sys/class/dmi/id/product_uuid",
            format!(
                "the same UUID as from `virsh -c {} domuuid {}` on {}",
                quoted(&host.local_uri()),
                target.domain,
                host.machine_running_virsh()
            ),
        ),
    };
    Section {
        title: format!("Node {node}"),
        items: vec![name, domain],
    }
}
