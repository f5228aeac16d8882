//! The result does not depend on the history: after any sequence of specifications, each guest is fenced as after a
//! first generation. Only the survivor of a split between two nodes stays the one that the cluster has.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fmt::Write as _;

use cib_gen::{Agent, Encryption, Spec};
use cib_model::text::apply_edits;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::sample_size::{sample_or_full, sweep_size};
use proptest::collection::vec;
use proptest::prelude::*;

use crate::bases::{ON, board, cib, forced, host_table, nodes, survivor};

/// Some names look like another one with a number, as ids do after a collision.
const NODES: [&str; 5] = ["a", "a-2", "b", "c", "d"];
const HOSTS: [&str; 4] = ["kvm", "kvm-2", "h3", "h4"];

#[derive(Debug, Clone, Copy, Default)]
struct Host {
    agent: Agent,
    is_shared: bool,
    has_board: bool,
}

/// The guests, by the number of their domain, and the settings of the hosts.
#[derive(Debug, Default)]
struct Site {
    hosts: [Host; 4],
    /// The node and the hosts of each domain. A guest with several hosts migrates.
    guests: Vec<(usize, Vec<usize>)>,
    has_sbd: bool,
}

#[derive(Debug, Clone, Copy)]
enum Change {
    AddOrMove { guest: usize, host: usize },
    Remove { guest: usize },
    Rename { guest: usize, node: usize },
    AllowMigration { guest: usize, host: usize },
    ReplaceHost { old: usize, new: usize },
    Agent { host: usize, agent: usize },
    Layout { host: usize },
    Board { host: usize },
    Sbd,
}

fn change() -> impl Strategy<Value = Change> {
    (0..12, 0..NODES.len(), 0..HOSTS.len(), 0..4_usize).prop_map(|(kind, guest, host, other)| {
        match kind {
            0 => Change::Remove { guest },
            1 => Change::Rename { guest, node: other },
            2 => Change::AllowMigration { guest, host },
            3 => Change::ReplaceHost {
                old: host,
                new: other,
            },
            4 => Change::Agent { host, agent: other },
            5 => Change::Layout { host },
            6 | 7 => Change::Board { host },
            8 => Change::Sbd,
            _ => Change::AddOrMove { guest, host },
        }
    })
}

impl Site {
    fn apply(&mut self, change: Change) {
        match change {
            Change::AddOrMove { guest, host } => self.guests[guest].1 = vec![host],
            Change::Remove { guest } => self.guests[guest].1.clear(),
            Change::Rename { guest, node } => {
                let owner = self
                    .guests
                    .iter()
                    .position(|(own, _)| *own == node)
                    .unwrap();
                self.guests[owner].0 = self.guests[guest].0;
                self.guests[guest].0 = node;
            }
            Change::AllowMigration { guest, host } => self.guests[guest].1.push(host),
            Change::ReplaceHost { old, new } => {
                self.hosts[new] = self.hosts[old];
                for host in self.guests.iter_mut().flat_map(|(_, hosts)| hosts) {
                    if *host == old {
                        *host = new;
                    }
                }
            }
            Change::Agent { host, agent } => self.hosts[host].agent = Agent::ALL[agent],
            Change::Layout { host } => self.hosts[host].is_shared ^= true,
            Change::Board { host } => self.hosts[host].has_board ^= true,
            Change::Sbd => self.has_sbd ^= true,
        }
    }

    fn spec(&self, members: usize) -> String {
        let mut text = String::from(if self.has_sbd {
            "[sbd]\ndevices = ['/dev/disk/by-id/x']\n"
        } else {
            ""
        });
        for (at, host) in self.hosts.iter().enumerate() {
            let (mut fixed, mut migrating) = (Vec::new(), Vec::new());
            for (domain, (node, hosts)) in self.guests.iter().enumerate() {
                if *node < members && hosts.contains(&at) {
                    let list = if hosts.iter().all(|host| *host == at) {
                        &mut fixed
                    } else {
                        &mut migrating
                    };
                    list.push(format!("{}:vm{domain}", NODES[*node]));
                }
            }
            if fixed.is_empty() && migrating.is_empty() {
                continue;
            }
            let agent = if migrating.is_empty() {
                host.agent
            } else {
                Agent::Virsh
            };
            let layout = if host.is_shared {
                "hypervisor"
            } else {
                "guest"
            };
            let mut keys = format!(
                "agent = '{}'\nlayout = '{layout}'\nguests = {fixed:?}\nmigrating = {migrating:?}\n",
                agent.name()
            );
            match agent {
                // The first host has the default key.
                Agent::Xvm if at > 0 => {
                    writeln!(keys, "parameters = {{ key_file = '/etc/{at}.key' }}").unwrap();
                }
                Agent::Virt => {
                    writeln!(keys, "parameters = {{ ipaddr = '192.0.2.1{at}' }}").unwrap();
                }
                _ => {}
            }
            if host.has_board && !self.has_sbd && migrating.is_empty() {
                keys += &board(HOSTS[at]);
            }
            text += &host_table(HOSTS[at], &keys);
        }
        text
    }
}

/// Describes the levels, devices and bans of each guest, without ids and without other targets.
fn fencing_of_guests(spec: &Spec, document: &str) -> Vec<String> {
    let source = SourceFile::new("cib.xml", document);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let guests: Vec<_> = spec
        .guests()
        .iter()
        .map(|guest| cluster.node(&guest.node).unwrap())
        .collect();
    let is_pair = cluster.members().unwrap().len() == 2;
    let mut lines = Vec::new();
    for node in &guests {
        for step in cluster.fencing_steps(node).unwrap() {
            for entry in &step.devices {
                let device = entry.device.unwrap();
                let mut values: Vec<_> = device
                    .parameters()
                    .iter()
                    .map(|it| (it.name, it.value.as_str()))
                    .collect();
                values.retain(|(name, _)| {
                    ![
                        "hostlist",
                        "pcmk_host_list",
                        "pcmk_host_map",
                        "pcmk_delay_base",
                    ]
                    .contains(name)
                });
                values.sort_unstable();
                // A shared device is banned from its only target, but not once it has another, kept without `--prune`.
                let is_first_level = Agent::named(device.agent()).is_some();
                let is_banned = |node| cluster.placement(&device.resource, node).is_banned();
                if is_first_level {
                    assert_eq!(
                        is_banned(node),
                        device.known_targets().len() == 1,
                        "{document}"
                    );
                }
                let others = guests
                    .iter()
                    .filter(|other| !is_first_level || other.name != node.name);
                let bans: Vec<_> = others
                    .filter(|other| is_banned(other))
                    .map(|other| &other.name)
                    .collect();
                let plug = cluster.plug(device, &node.name);
                lines.push(format!(
                    "{:?}",
                    (
                        &node.name,
                        step.index,
                        device.agent(),
                        entry.can_fence,
                        plug,
                        (!is_pair).then_some(entry.delay),
                        values,
                        bans
                    )
                ));
            }
        }
    }
    lines
}

/// Merges with `--force`: a random change can take away a node's fencing, or give it the machine of another.
fn merge(spec: &Spec, base: &str) -> Result<cib_gen::Generated, cib_gen::Error> {
    Ok(forced(spec, base)?.generated)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep_size(sample_or_full(40, 1000))))]

    #[test]
    #[ignore = "slow: many combinations"]
    fn result_equals_first_generation(members in 2..=NODES.len(), steps in vec((vec(change(), 1..4), any::<bool>()), 2..10)) {
        let empty = cib([ON, &nodes(&NODES[..members]), "", ""]);
        let guests = (0..NODES.len()).map(|node| (node, vec![node % 3])).collect();
        let (mut site, mut base) = (Site { guests, ..Site::default() }, empty.clone());
        for (changes, prunes) in steps {
            for change in changes {
                site.apply(change);
            }
            let text = site.spec(members);
            let Ok(spec) = Spec::from_toml(&text, Encryption::Required) else {
                prop_assert!(!text.contains("hypervisor"), "{text}");
                continue;
            };
            let spec = if prunes { spec.pruning() } else { spec };
            let first = match merge(&spec, &empty) {
                Err(error) if matches!(error.problem, cib_gen::Problem::NobodyOutside { .. }) => continue,
                first => first.unwrap(),
            };
            let next = merge(&spec, &base).map_err(|error| TestCaseError::fail(format!("{error}\n{text}\n{base}")))?;
            prop_assert_eq!(
                fencing_of_guests(&spec, &next.document), fencing_of_guests(&spec, &first.document), "{}\n{}", text, base
            );
            if survivor(&first.document).is_some() {
                let now = survivor(&next.document);
                prop_assert!(now.is_some() && survivor(&base).is_none_or(|old| Some(old) == now), "{}\n{}", text, base);
            }
            if prunes {
                for element in ["<primitive", "<fencing-level", "<rsc_location"] {
                    prop_assert_eq!(next.document.matches(element).count(), first.document.matches(element).count(), "{}\n{}", text, base);
                }
            }
            prop_assert_eq!(&apply_edits(&base, &next.edits), &next.configuration);
            prop_assert_eq!(merge(&spec, &next.document).unwrap().edits, [], "{}\n{}", text, base);
            base = next.document;
        }
    }
}
