//! Finds the nodes that a change gives the machine of another node. No check of the result alone can see such a swap.

use std::cell::LazyCell;
use std::fmt;

use cib_model::Cluster;
use cib_model::cluster::{FenceDevice, host_name};
use cib_model::internal::{Machine, NodeMachine, is_same_host, node_machines};
use cib_model::text::quote_value;
use cib_rules::internal::{IntendedList, TargetEvidence};
use foldhash::{HashMap, HashSet};

use super::{Consequence, Kind};

/// The way on after a refusal.
const ADVICE: &str = "check which node really runs on that machine, and go on only if the change corrects an earlier swap";

/// A node that gets the machine of another node, which is still in the cluster.
pub(super) struct TakenMachine<'c> {
    pub(super) node: &'c str,
    /// The id of the device that now switches it.
    pub(super) device: &'c str,
    previous_node: &'c str,
    machine: Machine,
}

/// Returns one entry for each such node.
pub(super) fn find<'c>(old: &'c Cluster<'c>, new: &'c Cluster<'c>) -> Vec<TakenMachine<'c>> {
    let [before, after] = [old, new].map(node_machines);
    let [old_index, new_index] = [&before, &after].map(|machines| MachineIndex::new(machines));
    let is_in_new_cluster = |node: &str| match new.nodes() {
        Some(_) => new.node(node).is_some(),
        None => after.iter().any(|it| is_same_host(it.node, node)),
    };

    let doubtful = LazyCell::new(|| doubtful_targets(old, &before));
    let is_doubtful = |it: &NodeMachine<'_>| doubtful.contains(&(it.device.id(), it.node));

    let old_pairs: HashSet<_> = before.iter().map(|it| (it.node, &it.machine)).collect();
    let mut taken: Vec<TakenMachine<'_>> = Vec::new();
    for NodeMachine {
        node,
        device,
        machine,
    } in &after
    {
        // Many machines can share a name, such as the outlet `1`, so only those that have changed are searched.
        if old_pairs.contains(&(*node, machine)) {
            continue;
        }
        let mut owners: Vec<_> = old_index.users_of(machine).collect();
        if owners.iter().any(|owner| is_same_host(owner.node, node)) {
            continue;
        }
        owners.retain(|owner| old.nodes().is_none() || old.node(owner.node).is_some());
        let Some(owner) = sole_owner(&owners, is_doubtful) else {
            continue;
        };

        // Without the name of the hypervisor, two guests can have equal domain names on different ones.
        let mut users = new_index.users_of(machine);
        let may_be_namesake = !(machine.is_certain() && owner.machine.is_certain())
            && users.any(|user| is_same_host(user.node, owner.node));
        if is_in_new_cluster(owner.node)
            && !may_be_namesake
            && !taken.iter().any(|known| is_same_host(known.node, node))
        {
            taken.push(TakenMachine {
                node,
                device: device.id(),
                previous_node: owner.node,
                machine: machine.clone(),
            });
        }
    }
    taken
}

/// Returns the node that a machine belonged to. A shared or doubtful target belongs to none, so that it can be corrected.
fn sole_owner<'m, 'c>(
    owners: &[&'m NodeMachine<'c>],
    is_doubtful: impl Fn(&NodeMachine<'_>) -> bool,
) -> Option<&'m NodeMachine<'c>> {
    let first = *owners.first()?;
    if owners.iter().any(|it| !is_same_host(it.node, first.node)) {
        return None;
    }
    owners.iter().copied().find(|owner| !is_doubtful(owner))
}

/// Returns the id of the device and the node of each target that may not have its own machine.
fn doubtful_targets<'c>(
    cluster: &'c Cluster<'c>,
    machines: &[NodeMachine<'c>],
) -> HashSet<(&'c str, &'c str)> {
    let evidence = TargetEvidence::new(cluster);
    let devices = cluster.fence_devices().iter();
    let malformed = devices.filter(|device| IntendedList::of(cluster, device).is_some());
    let malformed: HashSet<_> = malformed.map(FenceDevice::id).collect();

    let mut doubtful = HashSet::default();
    let mut crossed_nodes = HashSet::default();
    for NodeMachine {
        node,
        device,
        machine,
    } in machines
    {
        let doubt = evidence.doubt(device, node, &machine.name);
        if doubt.is_some() || malformed.contains(device.id()) {
            doubtful.insert((device.id(), *node));
        }
        crossed_nodes.extend(doubt.map(|doubt| doubt.other.to_ascii_lowercase()));
    }
    // If a machine seems to be that of another node, the two are probably crossed, unless that node has its namesake.
    for NodeMachine {
        node,
        device,
        machine,
    } in machines
    {
        let is_namesake = machine
            .name
            .to_ascii_lowercase()
            .contains(&*host_name(node));
        if crossed_nodes.contains(&node.to_ascii_lowercase()) && !is_namesake {
            doubtful.insert((device.id(), *node));
        }
    }
    doubtful
}

/// The machines of a cluster, by their names.
struct MachineIndex<'m, 'c>(HashMap<&'m str, Vec<&'m NodeMachine<'c>>>);

impl<'m, 'c> MachineIndex<'m, 'c> {
    fn new(machines: &'m [NodeMachine<'c>]) -> Self {
        let mut index: HashMap<_, Vec<_>> = HashMap::default();
        for entry in machines {
            index.entry(&*entry.machine.name).or_default().push(entry);
        }
        Self(index)
    }

    fn users_of(&self, machine: &Machine) -> impl Iterator<Item = &'m NodeMachine<'c>> {
        let namesakes = self.0.get(&*machine.name).into_iter().flatten().copied();
        namesakes.filter(|entry| entry.machine.may_be(machine))
    }
}

impl TakenMachine<'_> {
    pub(super) fn describe(&self) -> Consequence {
        let consequence = Consequence::new(Kind::MachineOfAnotherNode, self.to_string());
        consequence.with_help(Some(ADVICE.to_owned()))
    }
}

impl fmt::Display for TakenMachine<'_> {
    /// Writes a sentence such as "`n1` is now fenced through domain `vm2` on `kvm1`, which was the machine of `n2`".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [node, previous_node] = [self.node, self.previous_node].map(quote_value);
        let machine = &self.machine;
        write!(
            f,
            "{node} is now fenced through {machine}, which was the machine of {previous_node}"
        )
    }
}
