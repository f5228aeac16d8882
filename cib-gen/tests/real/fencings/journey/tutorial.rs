//! Generates clusters as a tutorial describes them, with one to three ordinary mistakes.

use std::fmt::Write as _;

use cib_tests::random::Random;

use crate::fencings::cases::{GUESTS, Guest, LIBVIRT_AGENTS, SSH_KEY, URI};

pub(super) const HOST: &str = "10.77.0.1";

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Mistake {
    Disabled,
    /// Fencing is disabled in a set that is not `cib-bootstrap-options`.
    DisabledInOwnSet,
    QuorumIgnored,
    NoMonitor,
    NoDelay,
    NoBan,
    Preference,
    /// The ban of the second device still names the first node.
    CopiedBan,
    SwappedBans,
    /// The lists have the names that `virsh list` prints.
    DomainNames,
    /// The list of the second device still names the first node.
    CopiedList,
    Uri(&'static str),
    SoftReboot,
}

/// A cluster has at most one mistake of each group.
const MISTAKES: [&[Mistake]; 8] = [
    &[Mistake::Disabled, Mistake::DisabledInOwnSet],
    &[Mistake::QuorumIgnored],
    &[Mistake::NoMonitor],
    &[Mistake::NoDelay],
    &[
        Mistake::NoBan,
        Mistake::Preference,
        Mistake::CopiedBan,
        Mistake::SwappedBans,
    ],
    &[Mistake::DomainNames, Mistake::CopiedList],
    &[
        Mistake::Uri("qemu:///system"),
        Mistake::Uri("ssh://root@10.77.0.1/system"),
        Mistake::Uri("kvm+ssh://root@10.77.0.1/system"),
        Mistake::Uri("qemu+ssh://root@10.77.0.1"),
    ],
    &[Mistake::SoftReboot],
];

pub(super) struct Tutorial {
    pub(super) agent: &'static str,
    /// Each node with its domain. The second is the `guest`.
    pub(super) nodes: Vec<(&'static str, &'static str)>,
    pub(super) guest: Guest,
    /// Whether one device fences all nodes.
    pub(super) is_shared: bool,
    /// Whether the ids of the devices are numbered, instead of named after their nodes.
    is_numbered: bool,
    pub(super) mistakes: Vec<Mistake>,
}

impl Tutorial {
    pub(super) fn new(number: u64) -> Self {
        let mut random = Random::new(number);
        let guest = *random.pick(&[GUESTS[0], GUESTS[1], GUESTS[3]]);
        let [first, third] = if guest.node == guest.domain {
            ["node1", "node3"]
        } else {
            ["vm1", "vm3"]
        };
        let mut nodes = vec![("node1", first), (guest.node, guest.domain)];
        nodes.extend(random.once_in(3).then_some(("node3", third)));
        let mut tutorial = Self {
            // Most tutorials use `external/libvirt`.
            agent: LIBVIRT_AGENTS[random.below(6).saturating_sub(2)],
            nodes,
            guest,
            is_shared: random.once_in(5),
            is_numbered: random.once_in(2),
            mistakes: Vec::new(),
        };

        let wanted = 1 + random.below(3);
        while tutorial.mistakes.len() < wanted {
            let mistake = *random.pick(&MISTAKES.concat());
            let group = MISTAKES
                .iter()
                .find(|group| group.contains(&mistake))
                .unwrap();
            if group.iter().any(|other| tutorial.has(*other)) {
                continue;
            }
            let before = tutorial.cib();
            tutorial.mistakes.push(mistake);
            if tutorial.cib() == before {
                tutorial.mistakes.pop();
            }
        }
        tutorial
    }

    fn has(&self, mistake: Mistake) -> bool {
        self.mistakes.contains(&mistake)
    }

    pub(super) fn device_ids(&self) -> Vec<String> {
        if self.is_shared {
            return vec!["vmfence".to_owned()];
        }
        let id = |(number, (node, _)): (u8, &(&str, &str))| {
            if self.is_numbered {
                format!("st{number}")
            } else {
                format!("p_fence_{node}")
            }
        };
        (1..).zip(&self.nodes).map(id).collect()
    }

    pub(super) fn corosync_conf(&self) -> String {
        let mut text = "totem {\nversion: 2\ncluster_name: demo\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}\nnodelist {\n".to_owned();
        for (id, (node, _)) in (1..).zip(&self.nodes) {
            writeln!(
                text,
                "node {{\nname: {node}\nnodeid: {id}\nring0_addr: 192.0.2.{id}\n}}"
            )
            .unwrap();
        }
        let two_node = u8::from(self.nodes.len() == 2);
        format!("{text}}}\nquorum {{\nprovider: corosync_votequorum\ntwo_node: {two_node}\n}}\n")
    }

    pub(super) fn cib(&self) -> String {
        let has_own_set = self.has(Mistake::DisabledInOwnSet);
        let set = if has_own_set {
            "options"
        } else {
            "cib-bootstrap-options"
        };
        let is_enabled = !has_own_set && !self.has(Mistake::Disabled);
        let mut options = nvpair(set, "stonith-enabled", &is_enabled.to_string());
        if self.has(Mistake::QuorumIgnored) {
            options += &nvpair(set, "no-quorum-policy", "ignore");
        }

        let [mut nodes, mut devices, mut bans] = [const { String::new() }; 3];
        for (id, (node, _)) in (1..).zip(&self.nodes) {
            writeln!(nodes, r#"<node id="{id}" uname="{node}"/>"#).unwrap();
        }
        for (index, id) in self.device_ids().iter().enumerate() {
            devices += &self.device(index, id);
            if !self.is_shared && !self.has(Mistake::NoBan) {
                bans += &self.ban(index, id);
            }
        }
        format!(
            r#"<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0">
<configuration>
<crm_config><cluster_property_set id="{set}">
{options}</cluster_property_set></crm_config>
<nodes>
{nodes}</nodes>
<resources>
{devices}<primitive id="web" class="systemd" type="nginx"><operations><op id="web-monitor" name="monitor" interval="60s"/></operations></primitive>
</resources>
<constraints>
{bans}</constraints>
</configuration>
<status/>
</cib>
"#
        )
    }

    fn device(&self, index: usize, id: &str) -> String {
        let (list, targets) = self.list(index);
        let mut parameters = vec![(list, &*targets)];
        match self.agent {
            "external/libvirt" => {
                let wrong = self.mistakes.iter().find_map(|mistake| match mistake {
                    Mistake::Uri(uri) => Some(*uri),
                    _ => None,
                });
                parameters.push(("hypervisor_uri", wrong.unwrap_or(URI)));
                parameters.extend(
                    self.has(Mistake::SoftReboot)
                        .then_some(("reset_method", "reboot")),
                );
            }
            "fence_virsh" => parameters.extend([
                ("ip", HOST),
                ("username", "root"),
                ("identity_file", SSH_KEY),
            ]),
            "fence_virt" => parameters.push(("ipaddr", HOST)),
            _ => {}
        }
        if index == 0 && self.nodes.len() == 2 && !self.has(Mistake::NoDelay) {
            parameters.push((
                if self.is_shared {
                    "pcmk_delay_max"
                } else {
                    "pcmk_delay_base"
                },
                "10s",
            ));
        }

        let pairs: String = parameters
            .iter()
            .map(|(name, value)| nvpair(id, name, value))
            .collect();
        let mut content = format!(
            "<instance_attributes id=\"{id}-instance_attributes\">\n{pairs}</instance_attributes>\n"
        );
        if !self.has(Mistake::NoMonitor) {
            writeln!(content, r#"<operations><op id="{id}-monitor-60" name="monitor" interval="60"/></operations>"#).unwrap();
        }
        format!(
            "<primitive id=\"{id}\" class=\"stonith\" type=\"{}\">\n{content}</primitive>\n",
            self.agent
        )
    }

    /// Returns the parameter with the targets of a device, and its value.
    fn list(&self, index: usize) -> (&'static str, String) {
        let targets = match index {
            _ if self.is_shared => &self.nodes[..],
            1 if self.has(Mistake::CopiedList) => &self.nodes[..1],
            _ => &self.nodes[index..=index],
        };
        let has_pairs = self.guest.node != self.guest.domain && !self.has(Mistake::DomainNames);
        let entry = |(node, domain): &(&str, &str)| {
            if has_pairs {
                format!("{node}:{domain}")
            } else {
                (*domain).to_owned()
            }
        };
        let (name, separator) = match self.agent {
            "external/libvirt" => ("hostlist", " "),
            _ if has_pairs => ("pcmk_host_map", ";"),
            _ => ("pcmk_host_list", " "),
        };
        (
            name,
            targets
                .iter()
                .map(entry)
                .collect::<Vec<_>>()
                .join(separator),
        )
    }

    fn ban(&self, index: usize, device: &str) -> String {
        let (node, _) = self.nodes[match index {
            0 | 1 if self.has(Mistake::SwappedBans) => 1 - index,
            1 if self.has(Mistake::CopiedBan) => 0,
            _ => index,
        }];
        let score = if self.has(Mistake::Preference) {
            "INFINITY"
        } else {
            "-INFINITY"
        };
        location(device, node, score) + "\n"
    }
}

pub(super) fn location(device: &str, node: &str, score: &str) -> String {
    format!(r#"<rsc_location id="l_{device}" rsc="{device}" node="{node}" score="{score}"/>"#)
}

pub(super) fn nvpair(owner: &str, name: &str, value: &str) -> String {
    format!("<nvpair id=\"{owner}-attributes-{name}\" name=\"{name}\" value=\"{value}\"/>\n")
}
