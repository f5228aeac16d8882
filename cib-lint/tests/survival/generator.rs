//! Generates clusters of one to five nodes. About half are healthy, and the others have one or two mistakes.

use cib_tests::random::Random;
use cib_tests::sample_size::seed;

use crate::cluster::{
    Agent, Algorithm, BAN, Cluster, Corosync, Delay, Device, Level, Node, Priority, REMOTE,
    SERVICE, TieBreaker,
};
use crate::mistakes::Mistake;
use crate::period::Period;

/// Returns the random numbers for the cluster with this number.
pub(crate) fn random_for(number: u64) -> Random {
    Random::new(Random::new(seed()).number() ^ number)
}

/// Returns the cluster with this number, and the mistakes that were planted in it.
pub(crate) fn generate(number: u64) -> (Cluster, Vec<Mistake>) {
    let mut random = random_for(number);
    let mut cluster = healthy(&mut random);
    let wanted = *random.pick(&[0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 2, 2]);

    let mut planted: Vec<Mistake> = Vec::new();
    // Few mistakes fit a single node, so the number of attempts is limited.
    for _ in 0..20 {
        let mistake = *random.pick(&Mistake::ALL);
        let fits = planted.iter().all(|other| mistake.combines_with(*other));
        if planted.len() < wanted && fits && mistake.plant(&mut cluster, &mut random) {
            planted.push(mistake);
        }
    }
    (cluster, planted)
}

/// Returns a cluster that survives the loss of any node at any time, and has no fence race.
pub(crate) fn healthy(random: &mut Random) -> Cluster {
    let size = *random.pick(&[1, 2, 2, 2, 2, 2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 5]);
    let mut cluster = Cluster {
        corosync: healthy_votes(size, random),
        options: Vec::new(),
        devices: Vec::new(),
        levels: Vec::new(),
        locations: Vec::new(),
        priority: None,
        has_remote: false,
        prefers_pattern: random.once_in(2),
    };
    if size > 1 && random.once_in(3) {
        let policy = random.pick(&["stop", "freeze", "demote", "suicide"]);
        cluster.set_option("no-quorum-policy", policy, Period::Always);
    }
    if size > 1 && random.once_in(6) {
        cluster.set_option("symmetric-cluster", "false", Period::Always);
    }

    if size > 1 && random.once_in(10) {
        use_only_watchdogs(&mut cluster);
        add_locations(&mut cluster, random);
        return cluster;
    }

    add_devices(&mut cluster, random);
    // A device without a host list would claim the remote node too.
    let has_lists = cluster
        .devices
        .iter()
        .all(|device| device.host_list.is_some());
    if size > 1 && has_lists && random.once_in(6) {
        add_remote(&mut cluster);
    }
    // A single node has to run its own device.
    if size > 1 {
        add_locations(&mut cluster, random);
    }
    if cluster.corosync.two_node {
        prevent_race(&mut cluster, random);
    }
    if size > 1 && random.once_in(4) {
        add_harmless_rule(&mut cluster, random);
    }
    cluster
}

fn healthy_votes(size: usize, random: &mut Random) -> Corosync {
    let mut corosync = Corosync {
        size,
        ..Corosync::default()
    };
    match (size, random.below(8)) {
        (2 | 4, 0) => corosync.device = Some(Algorithm::Ffsplit),
        (2.., 1) => corosync.device = Some(Algorithm::Lms),
        (2, _) => corosync.two_node = true,
        (4, 2) => corosync.tie_breaker = Some(TieBreaker::Lowest),
        (4, 3) => corosync.tie_breaker = Some(TieBreaker::Highest),
        (4 | 5, 4) => corosync.first_node_votes = Some(2),
        (3.., 5) => corosync.expected_votes = Some(size),
        _ => {}
    }
    corosync
}

fn use_only_watchdogs(cluster: &mut Cluster) {
    cluster.add_diskless_sbd();
    let corosync = &mut cluster.corosync;
    if corosync.can_tie() {
        *corosync = Corosync {
            size: corosync.size,
            device: Some(Algorithm::Lms),
            ..Corosync::default()
        };
    }
}

fn add_remote(cluster: &mut Cluster) {
    cluster.has_remote = true;
    let mut bmc = device("fence-remote", Agent::Ipmi, &[REMOTE]);
    bmc.machine = Some(REMOTE);
    if !cluster.levels.is_empty() {
        cluster.levels.push(Level {
            target: REMOTE,
            devices: vec![bmc.id.clone()],
        });
    }
    cluster.devices.push(bmc);

    cluster.locate(SERVICE, REMOTE, BAN, Period::Always);
    if cluster.is_opt_in() {
        for node in cluster.nodes() {
            cluster.locate(&REMOTE.to_string(), node, "0", Period::Always);
        }
    }
}

fn add_devices(cluster: &mut Cluster, random: &mut Random) {
    let nodes = cluster.nodes();
    let has_levels = cluster.size() > 1 && random.once_in(3);
    let agent = *random.pick(&[
        Agent::Libvirt,
        Agent::Libvirt,
        Agent::Virsh,
        Agent::Xvm,
        Agent::Ipmi,
        Agent::Ipmi,
        Agent::Gce,
        Agent::Sbd,
    ]);

    let is_shared = match agent {
        Agent::Xvm | Agent::Sbd | Agent::PowerSwitch => true,
        Agent::Gce => random.once_in(2),
        Agent::Libvirt | Agent::Virsh | Agent::Ipmi => false,
    };
    if is_shared {
        let mut shared = device("fence-all", agent, &nodes);
        if random.once_in(3) {
            shared.host_list = None;
        }
        cluster.devices.push(shared);
    } else {
        // Without a host list, a level selects the device. With two nodes, the ban of a fixed plug does too.
        let can_omit_list = match agent {
            Agent::Ipmi => has_levels,
            Agent::Gce => has_levels || cluster.size() == 2,
            _ => false,
        };
        let omits_list = can_omit_list && random.once_in(3);
        for &node in &nodes {
            let mut own = device(&format!("fence-{node}"), agent, &[node]);
            own.machine = Some(node);
            if omits_list {
                own.host_list = None;
            }
            cluster.devices.push(own);
        }
    }

    if has_levels {
        add_levels(cluster, random);
    }
    let mut devices = cluster.devices.iter();
    if devices.any(|device| device.agent == Agent::Sbd) {
        cluster.set_option("have-watchdog", "true", Period::Always);
    }
}

/// Gives each node its present device as the first level, and SBD or power switches as the second.
fn add_levels(cluster: &mut Cluster, random: &mut Random) {
    let nodes = cluster.nodes();
    let mut fallbacks = Vec::new();
    if cluster.devices[0].agent != Agent::Sbd && random.once_in(2) {
        let mut sbd = device("sbd", Agent::Sbd, &nodes);
        if random.once_in(2) {
            sbd.host_list = None;
        }
        fallbacks.push(sbd);
    } else {
        fallbacks.push(device("power-a", Agent::PowerSwitch, &nodes));
        if random.once_in(3) {
            fallbacks.push(device("power-b", Agent::PowerSwitch, &nodes));
        }
    }

    for target in nodes {
        let mut devices = cluster.devices.iter();
        let first = devices.find(|device| device.switches(target) == target);
        let second = fallbacks.iter().map(|device| device.id.clone()).collect();
        for devices in [vec![first.unwrap().id.clone()], second] {
            cluster.levels.push(Level { target, devices });
        }
    }
    cluster.devices.extend(fallbacks);
}

fn device(id: &str, agent: Agent, targets: &[Node]) -> Device {
    Device {
        id: id.to_owned(),
        agent,
        host_list: Some(targets.to_vec()),
        machine: None,
        on_wrong_outlet: None,
        delay: Delay::None,
        is_stopped: false,
        has_bad_address: false,
    }
}

/// Keeps each device off its own machine, and allows everything else.
fn add_locations(cluster: &mut Cluster, random: &mut Random) {
    let is_opt_in = cluster.is_opt_in();
    let score = *random.pick(&["0", "100"]);
    // Many clusters do not ban the device of a BMC, which works if it has a host list.
    let omits_bmc_bans = random.once_in(4);

    for device in cluster.devices.clone() {
        let needs_no_ban =
            omits_bmc_bans && device.agent == Agent::Ipmi && device.host_list.is_some();
        for node in cluster.nodes() {
            let is_own_machine = device.machine == Some(node);
            if is_opt_in && !is_own_machine {
                cluster.locate(&device.id, node, score, Period::Always);
            } else if !is_opt_in && is_own_machine && !needs_no_ban {
                cluster.locate(&device.id, node, BAN, Period::Always);
            }
        }
    }
    if is_opt_in {
        for node in cluster.nodes() {
            cluster.locate(SERVICE, node, "100", Period::Always);
        }
    }
}

fn prevent_race(cluster: &mut Cluster, random: &mut Random) {
    match random.below(4) {
        0 => {
            cluster.set_option("priority-fencing-delay", "15s", Period::Always);
            cluster.priority = Some(Priority::OnService);
        }
        1 => {
            for device in &mut cluster.devices {
                device.delay = Delay::Random;
            }
        }
        _ => {
            let survivor = *random.pick(&cluster.nodes());
            for device in &mut cluster.devices {
                device.delay = match device.machine {
                    None => Delay::FixedFor(survivor),
                    Some(machine) if machine == survivor => Delay::Fixed,
                    Some(_) => Delay::None,
                };
            }
        }
    }
}

/// Adds an option that has expired, or a ban that has not, and leaves enough nodes for its device.
fn add_harmless_rule(cluster: &mut Cluster, random: &mut Random) {
    let device = random.pick(&cluster.devices).clone();
    let node = *random.pick(&cluster.nodes_except(device.machine.as_slice()));
    match random.below(5) {
        2 | 3 if cluster.size() > 2 => {
            let mut periods = Period::DATED.to_vec();
            periods.retain(|period| period.changes_later());
            cluster.locate(&device.id, node, BAN, *random.pick(&periods));
        }
        1 | 3 => cluster.set_option("no-quorum-policy", "ignore", Period::Expired),
        _ => cluster.set_option("stonith-enabled", "false", Period::Expired),
    }
}
