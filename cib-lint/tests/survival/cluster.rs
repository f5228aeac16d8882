//! A generated cluster as plain data, including what no file shows, such as the machine that a BMC belongs to.

use std::fmt;

use crate::period::Period;

/// A node, by its id in corosync: `Node(1)` is `node1`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Node(pub(crate) usize);

impl fmt::Display for Node {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "node{}", self.0)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Cluster {
    pub(crate) corosync: Corosync,
    pub(crate) options: Vec<ClusterOption>,
    pub(crate) devices: Vec<Device>,
    pub(crate) levels: Vec<Level>,
    pub(crate) locations: Vec<Location>,
    pub(crate) priority: Option<Priority>,
    /// Whether the cluster has the node [`REMOTE`].
    pub(crate) has_remote: bool,
    /// Whether the levels are written with a `target-pattern` if all cluster nodes have the same.
    pub(crate) prefers_pattern: bool,
}

/// The place of the meta-attribute `priority`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Priority {
    OnService,
    /// A second service has the same.
    OnTwoServices,
    /// Only a clone has one, which runs on all nodes.
    OnClone,
    /// The fence devices have it too.
    InDefaults,
}

/// A remote node. It has no vote, and runs nothing.
pub(crate) const REMOTE: Node = Node(9);

/// The id of the main service.
pub(crate) const SERVICE: &str = "address";

/// The nodes and the quorum settings.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Corosync {
    /// The number of nodes that exist.
    pub(crate) size: usize,
    /// Whether `corosync.conf` lists one more node, which was removed from the CIB and never starts.
    pub(crate) has_stale_entry: bool,
    /// The votes of `node1`, unless it has the default. All other nodes have one vote.
    pub(crate) first_node_votes: Option<usize>,
    pub(crate) expected_votes: Option<usize>,
    pub(crate) two_node: bool,
    pub(crate) tie_breaker: Option<TieBreaker>,
    pub(crate) device: Option<Algorithm>,
}

/// The value of `auto_tie_breaker_node`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TieBreaker {
    Lowest,
    Highest,
}

/// The algorithm of a quorum device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Algorithm {
    Ffsplit,
    Lms,
    /// `ffsplit` without `votes`, with which the daemon exits.
    FfsplitWithoutVotes,
}

/// A cluster option. One with a date rule overrides one without.
#[derive(Debug, Clone)]
pub(crate) struct ClusterOption {
    pub(crate) name: &'static str,
    pub(crate) value: &'static str,
    pub(crate) period: Period,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Agent {
    /// `external/libvirt`
    Libvirt,
    Virsh,
    Xvm,
    Ipmi,
    Gce,
    Sbd,
    /// `fence_apc_snmp`
    PowerSwitch,
}

#[derive(Debug, Clone)]
pub(crate) struct Device {
    pub(crate) id: String,
    pub(crate) agent: Agent,
    /// The nodes in its host list or map. Without either, the fencer asks the agent, which accepts every node.
    pub(crate) host_list: Option<Vec<Node>>,
    /// The only machine that it can switch, because of its BMC, its hypervisor or a fixed plug.
    pub(crate) machine: Option<Node>,
    /// A node that the host map gives the outlet of `node1`.
    pub(crate) on_wrong_outlet: Option<Node>,
    pub(crate) delay: Delay,
    pub(crate) is_stopped: bool,
    pub(crate) has_bad_address: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Delay {
    None,
    /// `pcmk_delay_base`, for every target.
    Fixed,
    /// `pcmk_delay_base`, for one target of a shared device.
    FixedFor(Node),
    /// `pcmk_delay_max`
    Random,
}

/// A fencing level. The levels of a node are tried in the order of [`Cluster::levels`].
#[derive(Debug, Clone)]
pub(crate) struct Level {
    pub(crate) target: Node,
    pub(crate) devices: Vec<String>,
}

#[derive(Debug, Clone)]
pub(crate) struct Location {
    pub(crate) id: String,
    pub(crate) resource: String,
    pub(crate) node: Node,
    pub(crate) score: &'static str,
    pub(crate) period: Period,
}

/// The score of a ban.
pub(crate) const BAN: &str = "-INFINITY";

impl Corosync {
    /// Returns the nodes that exist.
    pub(crate) fn nodes(&self) -> Vec<Node> {
        (1..=self.size).map(Node).collect()
    }

    /// Returns the nodes in `corosync.conf`.
    pub(crate) fn listed_nodes(&self) -> Vec<Node> {
        let count = self.size + usize::from(self.has_stale_entry);
        (1..=count).map(Node).collect()
    }

    /// Returns the nodes that exist, except the given ones.
    pub(crate) fn nodes_except(&self, excluded: &[Node]) -> Vec<Node> {
        let mut nodes = self.nodes();
        nodes.retain(|node| !excluded.contains(node));
        nodes
    }
}

impl Cluster {
    pub(crate) fn size(&self) -> usize {
        self.corosync.size
    }

    pub(crate) fn nodes(&self) -> Vec<Node> {
        self.corosync.nodes()
    }

    pub(crate) fn nodes_except(&self, excluded: &[Node]) -> Vec<Node> {
        self.corosync.nodes_except(excluded)
    }

    /// Returns the cluster nodes and the remote node.
    pub(crate) fn targets(&self) -> Vec<Node> {
        let mut nodes = self.nodes();
        nodes.extend(self.has_remote.then_some(REMOTE));
        nodes
    }

    pub(crate) fn has_diskless_sbd(&self) -> bool {
        self.has_option("stonith-watchdog-timeout", "70s")
    }

    pub(crate) fn add_diskless_sbd(&mut self) {
        self.set_option("have-watchdog", "true", Period::Always);
        self.set_option("stonith-watchdog-timeout", "70s", Period::Always);
    }

    pub(crate) fn device(&self, id: &str) -> &Device {
        self.devices.iter().find(|device| device.id == id).unwrap()
    }

    /// Returns whether an option has this value in some period.
    pub(crate) fn has_option(&self, name: &str, value: &str) -> bool {
        let mut options = self.options.iter();
        options.any(|option| option.name == name && option.value == value)
    }

    pub(crate) fn is_opt_in(&self) -> bool {
        self.has_option("symmetric-cluster", "false")
    }

    /// Sets an option for a period, and replaces its earlier value for that period.
    pub(crate) fn set_option(&mut self, name: &'static str, value: &'static str, period: Period) {
        self.options
            .retain(|option| (option.name, option.period) != (name, period));
        self.options.push(ClusterOption {
            name,
            value,
            period,
        });
    }

    /// Adds a location constraint. Its id does not show its purpose, so that a help text has to name it.
    pub(crate) fn locate(
        &mut self,
        resource: &str,
        node: Node,
        score: &'static str,
        period: Period,
    ) {
        let is_free = |id: &String| self.locations.iter().all(|location| location.id != *id);
        let mut ids = (1..=self.locations.len() + 1).map(|number| format!("location-{number}"));
        self.locations.push(Location {
            id: ids.find(is_free).unwrap(),
            resource: resource.to_owned(),
            node,
            score,
            period,
        });
    }

    /// Returns the bans of fence devices that have ended at a time.
    pub(crate) fn expired_bans(&self, time: &str) -> impl Iterator<Item = &Location> {
        self.locations.iter().filter(move |location| {
            location.score == BAN && location.resource != SERVICE && location.period.has_ended(time)
        })
    }

    /// Returns whether a date rule can have another result in the future.
    pub(crate) fn changes_later(&self) -> bool {
        let of_options = self.options.iter().map(|option| option.period);
        let of_locations = self.locations.iter().map(|location| location.period);
        of_options.chain(of_locations).any(Period::changes_later)
    }
}

impl Device {
    /// Returns whether the fencer considers the device for a node.
    pub(crate) fn accepts(&self, node: Node) -> bool {
        let list = self.host_list.as_ref();
        list.is_none_or(|list| list.contains(&node))
    }

    /// Returns the machine that goes down when the device is asked to fence a node.
    pub(crate) fn switches(&self, node: Node) -> Node {
        if self.on_wrong_outlet == Some(node) {
            return Node(1);
        }
        self.machine.unwrap_or(node)
    }
}
