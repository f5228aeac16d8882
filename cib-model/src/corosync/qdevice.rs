//! Finds the settings with which `corosync-qdevice` exits or cannot connect, so that the quorum device gives no vote.
//!
//! Sources: `qdevice-net-instance.c`, `qdevice-net-algo-ffsplit.c` and `qdevice-config.h` of corosync-qdevice 3.0.

use std::net::IpAddr;

use super::quorum::{heuristics_commands, heuristics_mode};
use super::values::{has_invalid_host, has_invalid_value};
use super::{CorosyncConf, Entry, QuorumDevice};

/// The numbers below `quorum.device`, each with its minimum and maximum.
const RANGES: [(&str, u64, u64); 5] = [
    ("net.port", 1, 65_535),
    ("net.connect_timeout", 1000, 120_000),
    ("heuristics.timeout", 1000, 120_000),
    ("heuristics.sync_timeout", 1000, 120_000),
    ("heuristics.interval", 1000, 3_600_000),
];

/// A reason why the quorum device gives no vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeviceFault {
    /// A value is not among those of its key.
    InvalidValue,
    /// A number is not between this minimum and maximum.
    OutOfRange(u64, u64),
    /// `net.host` is missing or empty.
    NoHost,
    /// `net.host` is neither an address nor a host name.
    InvalidHost,
    /// `totem.cluster_name` is missing.
    NoClusterName,
    /// `force_ip_version` excludes the address of the host.
    WrongIpVersion,
    /// `tie_breaker` is neither a keyword nor a positive number.
    InvalidTieBreaker,
    /// `ffsplit` lacks `votes: 1`. It does not accept a default of one vote.
    DeviceVotes,
    /// `ffsplit` has a node without exactly one vote.
    NodeVotes,
    /// The algorithm is `test`, or `2nodelms` for more than two nodes.
    Algorithm,
    /// A command of the active heuristics is empty.
    EmptyCommand,
    /// `timeout` is 0, so the daemon cannot start its timers.
    ZeroTimeout,
}

/// The faults, each with its line. A missing setting has the line of the `model`.
type Faults<'a, 'c> = Vec<(DeviceFault, &'a Entry<'c>)>;

/// Returns the faults of the quorum device, if there is one.
pub fn device_faults<'a, 'c>(conf: &'a CorosyncConf<'c>) -> Faults<'a, 'c> {
    let Some(device) = conf.quorum_device() else {
        return Vec::new();
    };
    let mut faults = in_values(conf);
    if let Some(timeout) = conf.value("quorum.device.timeout")
        && timeout.number() == Some(0)
    {
        faults.push((DeviceFault::ZeroTimeout, timeout));
    }
    if device.model.value == "net" {
        faults.extend(in_connection(conf, device));
        faults.extend(in_algorithm(conf, device));
    }
    if heuristics_mode(conf).is_some() {
        let empty = heuristics_commands(conf).filter(|command| command.value.is_empty());
        faults.extend(empty.map(|command| (DeviceFault::EmptyCommand, command)));
    }
    faults.retain(|(_, entry)| !entry.is_hidden());
    faults
}

fn in_values<'a, 'c>(conf: &'a CorosyncConf<'c>) -> Faults<'a, 'c> {
    let mut faults = Vec::new();
    for entry in conf.entries() {
        let (Some(section), Some(key)) = (conf.known_section(entry), conf.known_key(entry)) else {
            continue;
        };
        let is_model = section.path == "quorum.device" && entry.key == "model";
        if !(is_model || section.reader.is_some()) || !conf.counts(entry) {
            continue;
        }

        let path = format!("{}.{}", section.path, entry.key);
        if has_invalid_value(entry, key) {
            faults.push((DeviceFault::InvalidValue, entry));
        } else if let Some(&(_, least, most)) = RANGES.iter().find(|range| path.ends_with(range.0))
            && entry
                .number()
                .is_some_and(|number| !(least..=most).contains(&number))
        {
            faults.push((DeviceFault::OutOfRange(least, most), entry));
        }
    }
    faults
}

fn in_connection<'a, 'c>(
    conf: &CorosyncConf<'c>,
    device: QuorumDevice<'a, 'c>,
) -> Option<(DeviceFault, &'a Entry<'c>)> {
    let Some(host) = device.net("host").filter(|host| !host.value.is_empty()) else {
        return Some((DeviceFault::NoHost, device.model));
    };
    if has_invalid_host(host) {
        return Some((DeviceFault::InvalidHost, host));
    }
    // A file without a `totem` section may be a fragment, so its cluster name is unknown.
    if conf.section("totem").is_some() && conf.value("totem.cluster_name").is_none() {
        return Some((DeviceFault::NoClusterName, device.model));
    }

    let forced = device.net("force_ip_version")?;
    let excluding = match host.value.parse().ok()? {
        IpAddr::V4(_) => "6",
        IpAddr::V6(_) => "4",
    };
    (forced.value == excluding).then_some((DeviceFault::WrongIpVersion, forced))
}

fn in_algorithm<'a, 'c>(
    conf: &'a CorosyncConf<'c>,
    device: QuorumDevice<'a, 'c>,
) -> Faults<'a, 'c> {
    let mut faults = Vec::new();
    if let Some(entry) = device.net("tie_breaker")
        && !matches!(entry.value, "lowest" | "highest")
        && entry.number().is_none_or(|id| id == 0)
    {
        faults.push((DeviceFault::InvalidTieBreaker, entry));
    }

    let members = conf.members();
    let algorithm = device.net("algorithm").unwrap_or(device.model);
    match device.algorithm() {
        "test" => faults.push((DeviceFault::Algorithm, algorithm)),
        "2nodelms" if members.len() > 2 => faults.push((DeviceFault::Algorithm, algorithm)),
        "ffsplit" => {
            match conf.value("quorum.device.votes") {
                None => faults.push((DeviceFault::DeviceVotes, device.model)),
                // Corosync itself refuses a value that is no number.
                Some(votes) if votes.number().is_none_or(|number| number == 1) => {}
                Some(votes) => faults.push((DeviceFault::DeviceVotes, votes)),
            }
            let weighted = members.iter().find(|member| member.votes() != 1);
            if let Some(votes) = weighted.and_then(|member| member.value("quorum_votes")) {
                faults.push((DeviceFault::NodeVotes, votes));
            }
        }
        _ => {}
    }
    faults
}
