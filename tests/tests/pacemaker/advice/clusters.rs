//! Healthy clusters with random fencing layouts, as data that damage and suggested changes can edit.

use std::fmt::Write as _;

use cib_model::change::{Change, ChangeTarget};
use cib_tests::random::Random;

use super::agents;

/// The nodes, fence devices and bans of a cluster.
#[derive(Debug, Clone)]
pub(super) struct Layout {
    pub(super) nodes: Vec<String>,
    pub(super) devices: Vec<Device>,
    /// The id of each banned device, and the node.
    pub(super) bans: Vec<(String, String)>,
}

#[derive(Debug, Clone)]
pub(super) struct Device {
    pub(super) id: String,
    pub(super) agent: &'static str,
    pub(super) parameters: Vec<(String, String)>,
    pub(super) has_monitor: bool,
}

impl Device {
    pub(super) fn set(&mut self, name: &str, value: impl Into<String>) {
        self.parameters.retain(|(own, _)| own != name);
        self.parameters.push((name.to_owned(), value.into()));
    }

    /// Creates a device for some nodes, each with its domain.
    fn new(id: String, agent: &'static str, host: usize, guests: &[(String, String)]) -> Self {
        let mut device = Self {
            id,
            agent,
            parameters: Vec::new(),
            has_monitor: true,
        };
        let join = |separator, entry: fn(&(String, String)) -> String| {
            guests.iter().map(entry).collect::<Vec<_>>().join(separator)
        };
        let pair = |(node, domain): &(String, String)| format!("{node}:{domain}");
        let has_domains = guests.iter().any(|(node, domain)| node != domain);
        if agent == "external/libvirt" {
            let list = if has_domains {
                join(",", pair)
            } else {
                join(",", |it| it.0.clone())
            };
            device.set("hostlist", list);
            device.set(
                "hypervisor_uri",
                format!("qemu+ssh://root@192.0.2.{host}/system"),
            );
            return device;
        }
        for setting in agents::settings(agent).split_whitespace() {
            let (name, value) = setting.split_once('=').unwrap();
            device.set(name, value.replace("HOST", &format!("192.0.2.{host}")));
        }
        if agent == "external/vcenter" {
            device.set("HOSTLIST", join(";", pair).replace(':', "="));
        } else if agent == "external/ipmi" {
            device.set("hostname", &guests[0].0);
        } else if has_domains && !agents::is_board(agent) {
            device.set("pcmk_host_map", join(";", pair));
        } else {
            device.set("pcmk_host_list", join(" ", |it| it.0.clone()));
        }
        device
    }
}

impl Layout {
    pub(super) fn healthy(random: &mut Random, agents: &[&'static str]) -> Self {
        let agent = *random.pick(agents);
        let names = random.pick(&[
            ["node1", "node2", "node3", "node4"],
            ["db01", "db02", "db03", "db04"],
            ["hana-a", "hana-b", "hana-c", "hana-d"],
            ["alder", "birch", "cedar", "elder"],
        ]);
        let suffix = random.pick(&["", "", ".example.com"]);
        let style = random.below(4);
        let guests = names.iter().take(2 + random.below(3)).enumerate();
        let guests = guests.map(|(at, name)| {
            let node = format!("{name}{suffix}");
            let domains = [
                node.clone(),
                format!("vm{}", at + 1),
                format!("vm-{name}"),
                format!("Lab_{name}"),
            ];
            let plug = agents::plug(agent, at, &node, &domains[style]);
            (node, plug)
        });
        let guests: Vec<_> = guests.collect();
        let mut layout = Self {
            nodes: guests.iter().map(|(node, _)| node.clone()).collect(),
            devices: Vec::new(),
            bans: Vec::new(),
        };
        if !agents::is_board(agent) && random.once_in(2) {
            layout
                .devices
                .push(Device::new("fence".to_owned(), agent, 1, &guests));
        } else {
            let has_names = random.once_in(2);
            for (at, guest) in guests.chunks(1).enumerate() {
                let host = if agents::is_board(agent) { 101 + at } else { 1 };
                let id = if has_names {
                    format!("fence-{}", names[at])
                } else {
                    format!("fence{at}")
                };
                layout
                    .devices
                    .push(Device::new(id.clone(), agent, host, guest));
                layout.bans.push((id, guest[0].0.clone()));
            }
        }
        if guests.len() == 2 {
            layout.devices[0].set("pcmk_delay_max", "15s");
        }
        layout
    }

    /// Applies a suggested change, as crm and pcs would.
    pub(super) fn apply(&mut self, change: &Change) {
        let device = |id: &str| self.devices.iter().position(|it| it.id == id).unwrap();
        let ban = |id: &str| id.strip_prefix("ban").unwrap().parse::<usize>().unwrap();
        match change {
            Change::Value {
                among: ChangeTarget::Parameters(id),
                name,
                value,
            } => {
                let at = device(id);
                match value {
                    Some(value) => self.devices[at].set(name, value),
                    None => self.devices[at].parameters.retain(|(own, _)| own != name),
                }
            }
            Change::Monitor { resource, .. } => {
                let at = device(resource);
                self.devices[at].has_monitor = true;
            }
            Change::Location {
                resource,
                node,
                allowed: false,
            } => {
                self.bans.push((resource.clone(), node.clone()));
            }
            Change::Attributes {
                tag: "rsc_location",
                id,
                attributes,
            } => {
                self.bans[ban(id)].1.clone_from(&attributes[0].1);
            }
            Change::RemoveConstraint { id } => drop(self.bans.remove(ban(id))),
            _ => panic!("the test cannot apply {change:?}"),
        }
    }

    pub(super) fn xml(&self) -> String {
        let mut xml = r#"<cib validate-with="pacemaker-3.2" crm_feature_set="3.0.14" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="version" name="dc-version" value="2.1.5"/></cluster_property_set></crm_config>
<nodes>"#.to_owned();
        for (at, node) in self.nodes.iter().enumerate() {
            write!(xml, r#"<node id="{}" uname="{node}"/>"#, at + 1).unwrap();
        }
        xml += "</nodes>\n<resources>\n";
        for Device {
            id,
            agent,
            parameters,
            has_monitor,
        } in &self.devices
        {
            writeln!(xml, r#"<primitive id="{id}" class="stonith" type="{agent}"><instance_attributes id="{id}-p">"#).unwrap();
            for (name, value) in parameters {
                let value = value.replace('&', "&amp;").replace('"', "&quot;");
                writeln!(
                    xml,
                    r#"  <nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#
                )
                .unwrap();
            }
            xml += "</instance_attributes>";
            if *has_monitor {
                write!(xml, r#"<operations><op id="{id}-monitor" name="monitor" interval="60s"/></operations>"#).unwrap();
            }
            xml += "</primitive>\n";
        }
        xml += "</resources>\n<constraints>\n";
        for (at, (id, node)) in self.bans.iter().enumerate() {
            writeln!(
                xml,
                r#"<rsc_location id="ban{at}" rsc="{id}" node="{node}" score="-INFINITY"/>"#
            )
            .unwrap();
        }
        xml + "</constraints></configuration><status/></cib>\n"
    }
}
