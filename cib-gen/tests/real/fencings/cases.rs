//! Generates clusters whose devices should fence one guest, written in the many ways that users write them.

use std::fmt::Write as _;

use cib_tests::pacemaker_release;
use cib_tests::random::Random;

/// A node, with its machine in `tests/fencings/machines.sh`.
#[derive(Clone, Copy)]
pub(super) struct Guest {
    pub(super) node: &'static str,
    pub(super) domain: &'static str,
    board: &'static str,
}

pub(super) const GUESTS: [Guest; 5] = [
    guest("alpha", "alpha", "10.77.0.12"),
    guest("beta", "vm-beta", "10.77.0.13"),
    guest("Gamma", "Gamma", "10.77.0.14"),
    guest("delta.example.com", "delta", "10.77.0.15"),
    guest("Echo.example.com", "VM-Echo", "10.77.0.16"),
];

pub(super) const URI: &str = "qemu+ssh://root@10.77.0.1/system";
pub(super) const SSH_KEY: &str = "/etc/cluster/ssh.key";
pub(super) const LIBVIRT_AGENTS: [&str; 4] =
    ["external/libvirt", "fence_virsh", "fence_xvm", "fence_virt"];

const fn guest(node: &'static str, domain: &'static str, board: &'static str) -> Guest {
    Guest {
        node,
        domain,
        board,
    }
}

/// A cluster in which `node1` should fence a guest.
pub(super) struct Case {
    pub(super) name: String,
    pub(super) guest: Guest,
    pub(super) cib: String,
    /// Whether each device names its node, and its machine unless that has the same name.
    pub(super) has_all_names: bool,
}

pub(super) struct Device {
    agent: &'static str,
    parameters: Vec<(&'static str, String)>,
}

impl Device {
    /// Creates a device that can connect, but has no target yet.
    pub(super) fn new(agent: &'static str, random: &mut Random) -> Self {
        let mut device = Self {
            agent,
            parameters: Vec::new(),
        };
        let [address, user] = *random.pick(&[["ip", "username"], ["ipaddr", "login"]]);
        match agent {
            "external/libvirt" => device.set("hypervisor_uri", URI),
            "fence_virt" => device.set("ipaddr", "10.77.0.1"),
            "fence_virsh" => {
                device.set(address, "10.77.0.1");
                device.set(user, "root");
                device.set("identity_file", SSH_KEY);
            }
            "fence_ipmilan" => {
                device.set(user, "fence");
                device.set("password", "first-secret");
                device.set("power_wait", "0");
            }
            _ => {}
        }
        device
    }

    /// Sets a parameter, unless it has a value.
    pub(super) fn set(&mut self, name: &'static str, value: &str) {
        if self.parameters.iter().all(|(own, _)| *own != name) {
            self.parameters.push((name, value.to_owned()));
        }
    }

    fn has_all_names(&self, guest: Guest) -> bool {
        let lists = ["pcmk_host_list", "pcmk_host_map", "hostlist"];
        let names_node = self.parameters.iter().any(|(name, _)| lists.contains(name));

        let is_machine = |word| word == guest.domain || word == guest.board;
        let mut values = self.parameters.iter().map(|(_, value)| value);
        names_node
            && (guest.node == guest.domain
                || values.any(|value| value.split([':', ';', ' ']).any(is_machine)))
    }
}

/// Returns the case with this number. It depends on nothing else than the seed.
pub(super) fn random_case(seed: u64, number: u64) -> Case {
    let random = &mut Random::new((seed << 32) + number);
    let guest = *random.pick(&GUESTS);
    let (count, levels): (_, &[_]) = match random.below(12) {
        0 => (1, &["d0"]),
        1 | 2 => (2, &["d0", "d1"]),
        3 => (2, &["d0,d1"]),
        _ => (1, &[]),
    };
    let devices: Vec<_> = (0..count).map(|_| random_device(guest, random)).collect();
    let action = *random.pick(&["off", "reboot"]);

    Case {
        name: number.to_string(),
        guest,
        cib: cib(guest, &devices, levels, action),
        has_all_names: devices.iter().all(|device| device.has_all_names(guest)),
    }
}

fn random_device(guest: Guest, random: &mut Random) -> Device {
    let agent = match random.below(6) {
        0 => "fence_ipmilan",
        1 => "fence_virsh",
        _ => *random.pick(&LIBVIRT_AGENTS),
    };
    let mut device = Device::new(agent, random);
    let node = spell(guest.node, random);

    match agent {
        "external/libvirt" => add_hostlist(&mut device, &node, guest.domain, random),
        "fence_ipmilan" if random.once_in(3) => {
            device.set("port_as_ip", "1");
            add_plug(&mut device, &node, guest.board, random);
        }
        "fence_ipmilan" => {
            device.set("ip", guest.board);
            add_plug(&mut device, &node, guest.domain, random);
        }
        _ => add_plug(&mut device, &node, guest.domain, random),
    }

    add_options(&mut device, guest, random);
    device
}

/// Returns the name of a node, sometimes in another case, or with or without its DNS domain.
fn spell(node: &str, random: &mut Random) -> String {
    match (random.below(12), node.split_once('.')) {
        (0, _) => node.to_uppercase(),
        (1 | 2, _) => node.to_lowercase(),
        (3, Some((host, _))) => host.to_owned(),
        (3, None) => format!("{node}.example.com"),
        _ => node.to_owned(),
    }
}

fn add_hostlist(device: &mut Device, node: &str, domain: &str, random: &mut Random) {
    let pair = format!("{node}:{domain}");
    match random.below(8) {
        0 => device.set("hostlist", node),
        1 => device.set("hostlist", domain),
        2 | 3 => device.set("hostlist", &format!("node1:vm1 {pair}")),
        _ => device.set("hostlist", &pair),
    }
    match random.below(6) {
        0 => device.set("pcmk_host_map", &pair),
        1 | 2 => device.set("pcmk_host_list", node),
        _ => {}
    }
}

fn add_plug(device: &mut Device, node: &str, plug: &str, random: &mut Random) {
    let pair = format!("{node}:{plug}");
    let mut has_fixed_plug = random.once_in(4);
    match random.below(16) {
        0 => {}
        1..=4 => device.set("pcmk_host_map", &pair),
        5..=7 => device.set("pcmk_host_map", &format!("node1:vm1;{pair}")),
        _ => {
            device.set("pcmk_host_list", node);
            has_fixed_plug = !random.once_in(8);
        }
    }

    while has_fixed_plug {
        let name = *random.pick(&["port", "port", "port", "plug", "plug", "domain"]);
        device.set(name, if random.once_in(25) { "dynamic" } else { plug });
        has_fixed_plug = random.once_in(10);
    }
}

fn add_options(device: &mut Device, guest: Guest, random: &mut Random) {
    if random.once_in(5) {
        let argument = *random.pick(&["port", "plug", "domain", "nodename", "none"]);
        device.set("pcmk_host_argument", argument);
    }
    if random.once_in(5) {
        let check = *random.pick(&[
            "static-list",
            "static-list",
            "dynamic-list",
            "status",
            "none",
        ]);
        device.set("pcmk_host_check", check);
    }
    if random.once_in(12) {
        let name = *random.pick(&[guest.node, guest.domain, "node1"]);
        device.set("nodename", name);
    }
    if random.once_in(10) {
        let name = *random.pick(&["pcmk_reboot_action", "pcmk_off_action", "action"]);
        let action = *random.pick(&["off", "reboot", "status"]);
        device.set(name, action);
    }
    if device.agent != "fence_virsh" {
        return;
    }

    if random.once_in(4) {
        device.set("missing_as_off", "1");
        // Otherwise, the agent waits for a missing domain to start until the fencer gives up.
        device.set("disable_timeout", "false");
        device.set("power_timeout", "5");
        device.set("shell_timeout", "20");
        device.set("login_timeout", "20");
    }
    // Further names change the order in which the fencer sends all.
    for (name, value) in [("retry_on", "1"), ("power_wait", "0"), ("ipport", "22")] {
        if random.once_in(4) {
            device.set(name, value);
        }
    }
}

/// Returns the CIB of a running cluster. The devices have the ids `d0`, `d1` and so on.
pub(super) fn cib(guest: Guest, devices: &[Device], levels: &[&str], action: &str) -> String {
    let (node, release) = (guest.node, pacemaker_release());

    let mut resources = String::new();
    for (at, Device { agent, parameters }) in devices.iter().enumerate() {
        writeln!(resources, r#"<primitive id="d{at}" class="stonith" type="{agent}"><instance_attributes id="d{at}-p">"#).unwrap();
        for (name, value) in parameters {
            writeln!(
                resources,
                r#"  <nvpair id="d{at}-{name}" name="{name}" value="{value}"/>"#
            )
            .unwrap();
        }
        resources += "</instance_attributes></primitive>\n";
    }

    let mut topology = String::new();
    for (index, devices) in (1..).zip(levels) {
        writeln!(
            topology,
            r#"<fencing-level id="l{index}" target="{node}" index="{index}" devices="{devices}"/>"#
        )
        .unwrap();
    }

    let online = r#"in_ccm="true" crmd="online" join="member" expected="member""#;
    format!(
        r#"<cib validate-with="pacemaker-3.2" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="release" name="dc-version" value="{release}"/><nvpair id="action" name="stonith-action" value="{action}"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="{node}"/></nodes>
<resources>{resources}</resources><constraints/><fencing-topology>{topology}</fencing-topology>
</configuration><status><node_state id="1" uname="node1" {online}/><node_state id="2" uname="{node}" {online}/></status></cib>
"#
    )
}
