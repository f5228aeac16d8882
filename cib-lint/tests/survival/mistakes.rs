//! Plants mistakes in a healthy cluster. Whether one does harm is for the truth to decide: a second level may cover it.

use cib_tests::random::Random;

use crate::cluster::{Agent, Algorithm, BAN, Cluster, Delay, Device, Node, Priority, TieBreaker};
use crate::period::Period;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mistake {
    Votes(Votes),
    Option(BadOption),
    Device(BadDevice),
    Race(Race),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Votes {
    TwoNodeMissing,
    TwoNodeInLargerCluster,
    TieBreakerForTwoNodes,
    HeavyNode,
    StaleEntry,
    /// The quorum device was removed, but `expected_votes` still counts it.
    DeviceRemoved,
    TooFewExpected,
    FfsplitForOddSize,
    DeviceExits,
    /// sbd runs without a disk, with or without fence devices.
    TwoNodeWithSbd,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BadOption {
    QuorumIgnored,
    FencingDisabled,
    StartupFencingDisabled,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BadDevice {
    NoDevices,
    NodeForgotten,
    Stopped,
    BadAddress,
    /// The device is also banned from the nodes that need it.
    BannedFromOthers,
    /// The device is banned from the other nodes instead of its target.
    BanOnWrongNodes,
    BanExpired,
    /// A ban from a node that needs the device has expired, as after `crm_resource --move --lifetime`.
    MoveExpired,
    PrefersTarget,
    OptInForgotten,
    HostListsMissing,
    LevelWithWrongDevice,
    WrongOutlet,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Race {
    NoDelay,
    EqualDelays,
    NoPriority,
    /// The priorities may add up to the same total on both nodes.
    SpreadPriority,
}

impl Mistake {
    /// Every kind. Those with several forms, such as a date rule, are listed twice, to make them more frequent.
    pub(crate) const ALL: [Self; 35] = [
        Self::Votes(Votes::TwoNodeMissing),
        Self::Votes(Votes::TwoNodeInLargerCluster),
        Self::Votes(Votes::TieBreakerForTwoNodes),
        Self::Votes(Votes::HeavyNode),
        Self::Votes(Votes::StaleEntry),
        Self::Votes(Votes::DeviceRemoved),
        Self::Votes(Votes::TooFewExpected),
        Self::Votes(Votes::FfsplitForOddSize),
        Self::Option(BadOption::QuorumIgnored),
        Self::Option(BadOption::QuorumIgnored),
        Self::Option(BadOption::FencingDisabled),
        Self::Option(BadOption::FencingDisabled),
        Self::Option(BadOption::StartupFencingDisabled),
        Self::Device(BadDevice::NoDevices),
        Self::Device(BadDevice::NodeForgotten),
        Self::Device(BadDevice::Stopped),
        Self::Device(BadDevice::BadAddress),
        Self::Device(BadDevice::BannedFromOthers),
        Self::Device(BadDevice::BannedFromOthers),
        Self::Device(BadDevice::BanOnWrongNodes),
        Self::Device(BadDevice::BanExpired),
        Self::Device(BadDevice::MoveExpired),
        Self::Device(BadDevice::PrefersTarget),
        Self::Device(BadDevice::OptInForgotten),
        Self::Device(BadDevice::HostListsMissing),
        Self::Device(BadDevice::LevelWithWrongDevice),
        Self::Device(BadDevice::WrongOutlet),
        Self::Race(Race::NoDelay),
        Self::Race(Race::NoDelay),
        Self::Race(Race::EqualDelays),
        Self::Race(Race::NoPriority),
        Self::Race(Race::SpreadPriority),
        Self::Race(Race::SpreadPriority),
        Self::Votes(Votes::DeviceExits),
        Self::Votes(Votes::TwoNodeWithSbd),
    ];

    /// Returns whether a cluster can have both mistakes. Two of one family could undo each other.
    pub(crate) fn combines_with(self, other: Self) -> bool {
        match (self, other) {
            // A level that fails takes an unknown time, which may or may not decide a race.
            (Self::Race(_), Self::Device(_)) | (Self::Device(_), Self::Race(_)) => false,
            _ => std::mem::discriminant(&self) != std::mem::discriminant(&other),
        }
    }

    /// Plants the mistake, or returns false if it does not fit the cluster.
    pub(crate) fn plant(self, cluster: &mut Cluster, random: &mut Random) -> bool {
        let fits_one_node = matches!(self, Self::Votes(Votes::StaleEntry));
        if cluster.size() == 1 && !fits_one_node {
            return false;
        }
        match self {
            Self::Votes(mistake) => mistake.plant(cluster, random),
            Self::Option(mistake) => {
                mistake.plant(cluster, random);
                true
            }
            Self::Device(_) | Self::Race(_) if cluster.devices.is_empty() => false,
            Self::Device(mistake) => mistake.plant(cluster, random),
            Self::Race(mistake) => mistake.plant(cluster, random),
        }
    }
}

/// Returns the period of a mistake, which has a date rule in half of the cases.
fn any_period(random: &mut Random) -> Period {
    if random.once_in(2) {
        return Period::Always;
    }
    *random.pick(&Period::DATED)
}

impl Votes {
    fn plant(self, cluster: &mut Cluster, random: &mut Random) -> bool {
        let has_disk = cluster
            .devices
            .iter()
            .any(|device| device.agent == Agent::Sbd);
        let corosync = &mut cluster.corosync;
        let size = corosync.size;
        let is_plain = corosync.device.is_none()
            && corosync.tie_breaker.is_none()
            && corosync.first_node_votes.is_none()
            && corosync.expected_votes.is_none();
        match self {
            Self::TwoNodeMissing if corosync.two_node => corosync.two_node = false,
            Self::TwoNodeInLargerCluster if is_plain && size > 2 => corosync.two_node = true,
            Self::TieBreakerForTwoNodes if corosync.two_node => {
                corosync.two_node = random.once_in(3);
                let tie_breaker = random.pick(&[TieBreaker::Lowest, TieBreaker::Highest]);
                corosync.tie_breaker = Some(*tie_breaker);
            }
            Self::HeavyNode if is_plain => {
                corosync.two_node = false;
                corosync.first_node_votes = Some((size - random.below(2)).max(2));
            }
            Self::StaleEntry if corosync.expected_votes.is_none() => {
                corosync.has_stale_entry = true;
                // Without `two_node`, the file is that of a healthy cluster of three.
                corosync.two_node &= random.once_in(4);
            }
            Self::DeviceRemoved if size == 2 || (is_plain && size == 4) => {
                corosync.two_node = false;
                corosync.device = None;
                corosync.expected_votes = Some(size + 1);
            }
            Self::TooFewExpected if is_plain && size > 2 => corosync.expected_votes = Some(1),
            Self::FfsplitForOddSize if is_plain && size % 2 == 1 => {
                corosync.device = Some(Algorithm::Ffsplit);
            }
            Self::DeviceExits if corosync.device.is_some() && size.is_multiple_of(2) => {
                corosync.device = Some(Algorithm::FfsplitWithoutVotes);
            }
            Self::TwoNodeWithSbd if size == 2 && !has_disk => {
                (corosync.two_node, corosync.device) = (true, None);
                cluster.add_diskless_sbd();
            }
            _ => return false,
        }
        true
    }
}

impl BadOption {
    fn plant(self, cluster: &mut Cluster, random: &mut Random) {
        let (name, bad, good) = match self {
            Self::QuorumIgnored => ("no-quorum-policy", "ignore", "stop"),
            Self::FencingDisabled => ("stonith-enabled", "false", "true"),
            Self::StartupFencingDisabled => ("startup-fencing", "false", "true"),
        };
        let period = any_period(random);
        if period == Period::Always || random.once_in(2) {
            cluster.set_option(name, bad, period);
        } else {
            // The rule hides the mistake: "ignore, except on Sunday nights".
            cluster.set_option(name, bad, Period::Always);
            cluster.set_option(name, good, period);
        }
    }
}

impl BadDevice {
    fn plant(self, cluster: &mut Cluster, random: &mut Random) -> bool {
        let index = random.below(cluster.devices.len());
        let device = cluster.devices[index].clone();
        let victim = device.machine.unwrap_or(*random.pick(&cluster.nodes()));
        let has_address = !matches!(device.agent, Agent::Xvm | Agent::Gce | Agent::Sbd);
        match self {
            Self::NoDevices => {
                for device in cluster.devices.clone() {
                    remove_device(cluster, &device.id);
                }
                cluster
                    .options
                    .retain(|option| !option.name.contains("watchdog"));
            }
            Self::NodeForgotten if device.host_list.is_some() && device.machine.is_some() => {
                remove_device(cluster, &device.id);
            }
            Self::NodeForgotten if device.host_list.is_some() => {
                let others = cluster.nodes_except(&[victim]);
                let device = &mut cluster.devices[index];
                device.host_list = Some(others);
                if device.delay == Delay::FixedFor(victim) {
                    device.delay = Delay::None;
                }
            }
            Self::Stopped => cluster.devices[index].is_stopped = true,
            Self::BadAddress if has_address => cluster.devices[index].has_bad_address = true,
            Self::HostListsMissing => return remove_host_lists(cluster),
            Self::LevelWithWrongDevice if device.machine.is_some() => {
                return use_for_other_node(cluster, &device);
            }
            // The guests of `fence_xvm` may have one hypervisor, and so rightly share its outlet.
            Self::WrongOutlet
                if device.agent == Agent::PowerSwitch && cluster.devices[0].agent != Agent::Xvm =>
            {
                let node = *random.pick(&cluster.nodes_except(&[Node(1)]));
                cluster.devices[index].on_wrong_outlet = Some(node);
            }
            _ => return self.plant_in_locations(cluster, &device, victim, random),
        }
        true
    }

    fn plant_in_locations(
        self,
        cluster: &mut Cluster,
        device: &Device,
        victim: Node,
        random: &mut Random,
    ) -> bool {
        let id = &device.id;
        let is_opt_in = cluster.is_opt_in();
        let others = cluster.nodes_except(&[victim]);
        let can_be_banned = device.machine.is_some() && !is_opt_in;
        match self {
            Self::BannedFromOthers => {
                let period = any_period(random);
                for node in others {
                    cluster.locate(id, node, BAN, period);
                }
                // The order of the constraints must not decide which one the help names.
                if random.once_in(2) {
                    cluster.locations.reverse();
                }
            }
            Self::BanOnWrongNodes if device.machine.is_some() => {
                remove_locations(cluster, id);
                if is_opt_in {
                    cluster.locate(id, victim, "100", Period::Always);
                    return true;
                }
                for node in others {
                    cluster.locate(id, node, BAN, Period::Always);
                }
            }
            Self::BanExpired if can_be_banned => {
                remove_locations(cluster, id);
                cluster.locate(id, victim, BAN, Period::Expired);
            }
            Self::MoveExpired if !others.is_empty() => {
                cluster.locate(id, others[0], BAN, Period::Expired);
            }
            Self::PrefersTarget if can_be_banned => {
                remove_locations(cluster, id);
                let score = random.pick(&["100", "INFINITY"]);
                cluster.locate(id, victim, score, any_period(random));
            }
            Self::OptInForgotten if is_opt_in => remove_locations(cluster, id),
            _ => return false,
        }
        true
    }
}

fn remove_locations(cluster: &mut Cluster, id: &str) {
    cluster.locations.retain(|location| location.resource != id);
}

fn remove_device(cluster: &mut Cluster, id: &str) {
    remove_locations(cluster, id);
    cluster.devices.retain(|device| device.id != id);
    cluster
        .levels
        .retain(|level| level.devices.iter().all(|device| device != id));
}

/// Removes the host lists of devices that can switch only one machine, if no level selects them.
fn remove_host_lists(cluster: &mut Cluster) -> bool {
    let first = &cluster.devices[0];
    let fits = matches!(first.agent, Agent::Ipmi | Agent::Gce)
        && first.machine.is_some()
        && cluster.levels.is_empty()
        && cluster.size() > 2;
    if fits {
        for device in &mut cluster.devices {
            device.host_list = None;
        }
    }
    fits
}

/// Puts a device with a host list into the first level of a node that is not in the list.
fn use_for_other_node(cluster: &mut Cluster, device: &Device) -> bool {
    let mut levels = cluster.levels.iter_mut();
    let Some(level) = levels.find(|level| !device.accepts(level.target)) else {
        return false;
    };
    level.devices = vec![device.id.clone()];
    true
}

impl Race {
    fn plant(self, cluster: &mut Cluster, random: &mut Random) -> bool {
        if cluster.size() != 2 {
            return false;
        }
        if self == Self::NoPriority {
            return cluster.priority.take().is_some();
        }

        cluster
            .options
            .retain(|option| option.name != "priority-fencing-delay");
        for device in &mut cluster.devices {
            device.delay = match self {
                Self::EqualDelays => Delay::Fixed,
                Self::NoDelay | Self::NoPriority | Self::SpreadPriority => Delay::None,
            };
        }
        if self == Self::SpreadPriority {
            let places = [
                Priority::InDefaults,
                Priority::OnTwoServices,
                Priority::OnClone,
            ];
            // Further services would need location constraints there.
            let count = if cluster.is_opt_in() || cluster.has_remote {
                1
            } else {
                3
            };
            cluster.priority = Some(*random.pick(&places[..count]));
            cluster.set_option("priority-fencing-delay", "15s", Period::Always);
        }
        true
    }
}
