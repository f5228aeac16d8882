//! Derives what really happens to a cluster at one time, from the votes, the scheduler and the fencer.

use crate::cluster::{Agent, Cluster, Device, Node, REMOTE};
use crate::fencer::{Wait, fence};
use crate::scheduler::{State, Transition, has_priority_delay, schedule};
use crate::votes::Others;

#[derive(Debug)]
pub(crate) struct Truth {
    /// The nodes that are not fenced when they are lost.
    pub(crate) broken: Vec<Node>,
    /// The result of a split into the first and the second half, for an even number of nodes.
    pub(crate) split: Option<Split>,
    pub(crate) ignores_quorum: bool,
    pub(crate) fails: Checks,
}

/// For each core check, whether it must fail.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the checks are independent")]
pub(crate) struct Checks {
    pub(crate) fencing: bool,
    pub(crate) self_fencing: bool,
    pub(crate) connections: bool,
    pub(crate) quorum: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Split {
    /// Both halves fence at the same moment.
    Race,
    /// Both halves fence, after random delays.
    ByRandomDelay,
    /// Both halves fence, and the one with the lower priority waits.
    ByPriority,
    /// Both halves fence, and the half with this index is faster.
    Faster(usize),
    /// Only the half with this index fences.
    Only(usize),
    Nobody,
}

impl Truth {
    pub(crate) fn at(cluster: &Cluster, time: &str) -> Self {
        let without_quorum = schedule(cluster, time, State::default());
        let ignores_quorum = without_quorum.may_act();

        let mut broken = Vec::new();
        let mut fails = Checks::default();
        if cluster.size() > 1 {
            broken = cluster.nodes();
            broken.retain(|node| fence_all(cluster, time, &[*node], Others::Down).is_none());
            if cluster.has_remote && !fences_remote(cluster, time) {
                broken.push(REMOTE);
            }
            fails = Checks {
                fencing: !broken.is_empty() || skips_startup_fencing(cluster, time),
                self_fencing: depends_on_target(cluster, &without_quorum),
                connections: cluster.devices.iter().any(|device| device.has_bad_address),
                quorum: ignores_quorum
                    || has_bad_votes(cluster)
                    || policy_lacks_fencing(cluster, time),
            };
        } else if !cluster.corosync.has_quorum(&cluster.nodes(), Others::Down) {
            // A single node needs no fencing, but it waits for the node of a stale entry.
            fails.quorum = true;
        }

        Self {
            broken,
            split: even_split(cluster, time),
            ignores_quorum,
            fails,
        }
    }

    /// Returns whether a check must fail, or two nodes fence each other at the same moment.
    pub(crate) fn has_problem(&self, cluster: &Cluster) -> bool {
        self.fails.any() || (cluster.size() == 2 && self.split == Some(Split::Race))
    }
}

impl Checks {
    pub(crate) fn any(self) -> bool {
        self != Self::default()
    }
}

/// Returns the wait until the other nodes have fenced the `lost` ones, or `None` if they may not or cannot.
fn fence_all(cluster: &Cluster, time: &str, lost: &[Node], others: Others) -> Option<Wait> {
    let survivors = cluster.nodes_except(lost);
    let state = State {
        lost,
        unseen: None,
        has_quorum: cluster.corosync.has_quorum(&survivors, others),
    };
    // sbd accepts neither a lack of quorum, nor the quorum that `two_node` gives a single node.
    let is_reset = |nodes: &[Node], has_quorum: bool| {
        cluster.has_diskless_sbd()
            && (!has_quorum || (cluster.corosync.two_node && nodes.len() == 1))
    };
    if is_reset(&survivors, state.has_quorum) {
        return None;
    }
    let lost_have_quorum = others == Others::Running && cluster.corosync.has_quorum(lost, others);
    let by_watchdog = is_reset(lost, lost_have_quorum).then_some(Wait::Fixed(0));
    let transition = schedule(cluster, time, state);

    // Only clusters of two nodes have delays, so the targets of one half wait equally long.
    let mut wait = None;
    for &target in lost {
        if !transition.fences(target) {
            return None;
        }
        wait = Some(fence(cluster, &transition, &survivors, target).or(by_watchdog)?);
    }
    wait
}

/// Returns whether fencing is enabled, and a cluster node can use a device for the remote node.
fn fences_remote(cluster: &Cluster, time: &str) -> bool {
    let state = State {
        lost: &[Node(2)],
        unseen: None,
        has_quorum: true,
    };
    let scores = schedule(cluster, time, State::default());
    let has_device = fence(cluster, &scores, &cluster.nodes(), REMOTE).is_some();
    schedule(cluster, time, state).fences(Node(2)) && (has_device || cluster.has_diskless_sbd())
}

fn even_split(cluster: &Cluster, time: &str) -> Option<Split> {
    if cluster.size() % 2 == 1 {
        return None;
    }
    let nodes = cluster.nodes();
    let (first, second) = nodes.split_at(nodes.len() / 2);
    let waits = [second, first].map(|targets| fence_all(cluster, time, targets, Others::Running));
    let is_delayed = |node| has_priority_delay(cluster, time, node);
    Some(match waits {
        [None, None] => Split::Nobody,
        [Some(_), None] => Split::Only(0),
        [None, Some(_)] => Split::Only(1),
        _ if cluster.priority.is_some() && is_delayed(Node(1)) != is_delayed(Node(2)) => {
            Split::ByPriority
        }
        [Some(Wait::Fixed(first)), Some(Wait::Fixed(second))] if first == second => Split::Race,
        [Some(Wait::Fixed(first)), Some(Wait::Fixed(second))] => {
            Split::Faster(usize::from(second < first))
        }
        _ => Split::ByRandomDelay,
    })
}

/// Returns whether the cluster starts its resources without fencing a node that it has not seen.
fn skips_startup_fencing(cluster: &Cluster, time: &str) -> bool {
    let unseen = Node(cluster.size());
    let state = State {
        lost: &[],
        unseen: Some(unseen),
        has_quorum: true,
    };
    cluster.has_option("startup-fencing", "false") && !schedule(cluster, time, state).fences(unseen)
}

/// Returns whether `no-quorum-policy` relies on fencing, which is disabled. A frozen partition then keeps its resources
/// while the other one starts them too, and a partition cannot fence itself.
fn policy_lacks_fencing(cluster: &Cluster, time: &str) -> bool {
    let needs_fencing = cluster.has_option("no-quorum-policy", "freeze")
        || cluster.has_option("no-quorum-policy", "suicide");
    let lost = Node(cluster.size());
    let state = State {
        lost: &[lost],
        unseen: None,
        has_quorum: true,
    };
    needs_fencing
        && cluster.has_option("stonith-enabled", "false")
        && schedule(cluster, time, state).recovers_without_fencing(lost)
}

fn has_bad_votes(cluster: &Cluster) -> bool {
    let corosync = &cluster.corosync;
    let loses_quorum =
        |lost: Node| !corosync.has_quorum(&corosync.nodes_except(&[lost]), Others::Down);
    corosync.nodes().into_iter().any(loses_quorum)
        || corosync.has_unfit_setting()
        || (cluster.has_diskless_sbd() && corosync.can_tie())
}

/// Returns whether a node can be fenced only by itself, or a device is tied to its only target.
fn depends_on_target(cluster: &Cluster, scores: &Transition) -> bool {
    let only_by_itself = |node: Node| {
        let others = cluster.nodes_except(&[node]);
        !cluster.has_diskless_sbd()
            && fence(cluster, scores, &[node], node).is_some()
            && fence(cluster, scores, &others, node).is_none()
    };
    let mut devices = cluster.devices.iter();
    cluster.nodes().into_iter().any(only_by_itself)
        || devices.any(|device| is_tied_to_target(cluster, scores, device))
}

fn is_tied_to_target(cluster: &Cluster, scores: &Transition, device: &Device) -> bool {
    let target = match device.host_list.as_deref() {
        Some(&[only]) => Some(only),
        _ => device.machine,
    };
    let Some(target) = target.filter(|target| scores.score(&device.id, *target) >= 0) else {
        return false;
    };

    // These agents log in to the hypervisor, so a monitor on the target tests the one login that fencing never uses.
    if matches!(device.agent, Agent::Libvirt | Agent::Virsh) {
        return true;
    }
    let own_score = scores.score(&device.id, target);
    let others = cluster.nodes_except(&[target]);
    others
        .iter()
        .all(|other| scores.score(&device.id, *other) < own_score)
}
