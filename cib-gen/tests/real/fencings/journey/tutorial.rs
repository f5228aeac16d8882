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
    /// The first two nodes have each other's domain.
    CrossedLists,
    /// Likewise, but each device has its domain in `port`, if the agent has that parameter.
    CrossedPorts,
    /// The second node has the domain of the first.
    CopiedDomain,
    /// The lists have the domains, and `pcmk_host_map` has the pairs.
    DomainsInMap,
}

/// The mistakes of [`Tutorial::with_wrong_domains`].
const DOMAIN_MISTAKES: [Mistake; 4] = [
    Mistake::CrossedLists,
    Mistake::CrossedPorts,
    Mistake::CopiedDomain,
    Mistake::DomainsInMap,
];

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

#[derive(Clone)]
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

    /// Returns a cluster with a mistake in its domains. Any 16 consecutive numbers have each such mistake with each agent.
    pub(super) fn with_wrong_domains(number: u64) -> Self {
        let index = usize::try_from(number).unwrap();
        let mut tutorial = Self::new(number);
        tutorial.agent = LIBVIRT_AGENTS[index % 4];
        tutorial
            .mistakes
            .retain(|mistake| !matches!(mistake, Mistake::DomainNames | Mistake::CopiedList));
        tutorial.mistakes.push(DOMAIN_MISTAKES[index / 4 % 4]);
        tutorial
    }

    /// Renames the domains, so that none is named after its node.
    pub(super) fn with_numbered_domains(mut self) -> Self {
        for ((_, domain), name) in self.nodes.iter_mut().zip(["vm1", "vm2", "vm3"]) {
            *domain = name;
        }
        self
    }

    /// Returns the pairs of node and domain that the author has written, in the order of the devices.
    pub(super) fn written_pairs(&self) -> Vec<(&'static str, &'static str)> {
        let mut pairs = self.nodes.clone();
        if self.is_crossed() {
            (pairs[0].0, pairs[1].0) = (pairs[1].0, pairs[0].0);
        } else if self.has(Mistake::CopiedDomain) {
            pairs[1].1 = pairs[0].1;
        }
        pairs
    }

    fn is_crossed(&self) -> bool {
        self.has(Mistake::CrossedLists) || self.has(Mistake::CrossedPorts)
    }

    /// Whether the lists are crossed, but the same file would be right if the domains had each other's names. A device
    /// may be named after the node that runs it.
    pub(super) fn hides_crossed_lists(&self) -> bool {
        let is_placed_as_listed = self.has(Mistake::SwappedBans) || self.has(Mistake::Preference);
        let has_no_clue = self.is_numbered && self.has(Mistake::NoBan);
        self.has_crossed_numbers() && (self.is_shared || is_placed_as_listed || has_no_clue)
    }

    fn has_crossed_numbers(&self) -> bool {
        self.is_crossed()
            && self
                .nodes
                .iter()
                .all(|(node, domain)| !domain.contains(node))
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
        let targets = self.target_parameters(index);
        let mut parameters: Vec<_> = targets
            .iter()
            .map(|(name, value)| (*name, &**value))
            .collect();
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

    /// Returns the parameters with the targets of a device, and their values.
    fn target_parameters(&self, index: usize) -> Vec<(&'static str, String)> {
        let pairs = self.written_pairs();
        let targets = match index {
            _ if self.is_shared => &pairs[..],
            1 if self.has(Mistake::CopiedList) => &pairs[..1],
            _ => &pairs[index..=index],
        };
        let join = |separator| {
            let entries = targets
                .iter()
                .map(|(node, domain)| format!("{node}:{domain}"));
            entries.collect::<Vec<_>>().join(separator)
        };
        let domains: Vec<_> = targets.iter().map(|(_, domain)| *domain).collect();
        let is_glue = self.agent == "external/libvirt";
        let list = (
            if is_glue {
                "hostlist"
            } else {
                "pcmk_host_list"
            },
            domains.join(" "),
        );
        let map = ("pcmk_host_map", join(";"));

        if let [(node, domain)] = targets
            && self.has(Mistake::CrossedPorts)
            && !is_glue
        {
            return vec![
                ("port", (*domain).to_owned()),
                ("pcmk_host_list", (*node).to_owned()),
            ];
        }
        if self.has(Mistake::DomainsInMap) {
            return vec![list, map];
        }
        if self.has(Mistake::DomainNames) || targets.iter().all(|(node, domain)| node == domain) {
            return vec![list];
        }
        vec![if is_glue {
            ("hostlist", join(" "))
        } else {
            map
        }]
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
