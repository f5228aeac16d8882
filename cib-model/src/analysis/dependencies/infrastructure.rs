//! Finds what fencing and corosync need from resources.
//!
//! No constraint can guarantee such a need: resources start only after the nodes have a quorum, and move only after the
//! lost node is fenced.

use std::cell::LazyCell;
use std::net::{IpAddr, Ipv4Addr};

use super::disks::{DiskPath, sbd_disks};
use super::inferred::{hosts_in, paths_in};
use super::providers::{SupplyIndex, supplies, thing_of_path};
use crate::cib::Setting;
use crate::cluster::{Cluster, FenceDevice, ResolvedPrimitive, host_name, paths};
use crate::corosync::quorum::heuristics_commands;
use crate::corosync::{CorosyncConf, Entry};
use crate::facts::{self, ConnectionType, FenceAgent, Through};
use crate::input::{Companions, FileId, HostFiles, InFile};
use crate::libvirt::domain::GuestDisks;
use crate::text::Span;
use crate::text::hash::HashMap;

/// A part of the cluster that must work while no resource runs.
#[derive(Debug, Clone, Copy)]
pub enum Consumer<'v, 'c> {
    /// A fence device, with the name of the parameter that has the need.
    FenceDevice(&'v FenceDevice<'c>, &'c str),
    /// A disk of SBD.
    Sbd,
    /// A corosync link of the node with this name.
    Link(&'c str),
    /// The host of the quorum device.
    QuorumDevice,
    /// The setting of `corosync.conf` with this key, which names a file.
    CorosyncFile(&'c str),
}

/// The kind of thing that a resource provides to a [`Consumer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Provided {
    /// An IP address.
    Address,
    /// A virtual machine.
    Machine,
    /// A mounted file system.
    Mount,
    /// A block device or volume group.
    Device,
    /// The route to a network.
    Route,
}

/// A dependency of fencing or corosync on a resource.
#[derive(Debug, Clone)]
pub struct InfrastructureNeed<'v, 'c> {
    /// The part of the cluster that has the need.
    pub consumer: Consumer<'v, 'c>,
    /// The file that names the needed thing.
    pub file: FileId,
    /// The span of that name.
    pub span: Span,
    /// The resource that provides the thing.
    pub provider: &'v ResolvedPrimitive<'c>,
    /// The kind of thing.
    pub kind: Provided,
    /// The address, machine, mount point or device.
    pub name: String,
}

/// Something that a consumer uses, before it is matched with a provider.
struct Usage<'v, 'c> {
    consumer: Consumer<'v, 'c>,
    place: (FileId, Span),
    used: Used,
}

enum Used {
    Host(String),
    Path(String),
}

/// Returns the needs of fence devices, SBD and corosync that a resource provides, at most one for each setting.
pub fn infrastructure_needs<'v, 'c>(
    cluster: &'v Cluster<'c>,
    companions: &Companions<'c>,
    hosts: &HostFiles<'c>,
) -> Vec<InfrastructureNeed<'v, 'c>> {
    let mut usages = Vec::new();
    for device in cluster.fence_devices() {
        add_device(cluster, device, &mut usages);
    }
    for disk in sbd_disks(cluster, hosts) {
        add_sbd_disk(&disk, &mut usages);
    }
    for conf in &companions.corosync {
        add_corosync(conf, &mut usages);
    }

    let supplies = LazyCell::new(|| supplies(cluster));
    let index = LazyCell::new(|| SupplyIndex::new(&supplies, &[]));
    let machines = LazyCell::new(|| machines(cluster));
    let routes = LazyCell::new(|| routes(cluster));

    let mut needs: Vec<InfrastructureNeed<'v, 'c>> = Vec::new();
    for usage in usages {
        let found = match &usage.used {
            Used::Host(host) => provider_of_host(cluster, &machines, host).or_else(|| {
                let is_of_device = matches!(usage.consumer, Consumer::FenceDevice(..));
                provider_of_route(&routes, host).filter(|_| is_of_device)
            }),
            Used::Path(path) => provider_of_path(cluster, &index, path),
        };
        if let Some((provider, kind, name)) = found
            && needs.last().map(|need| (need.file, need.span)) != Some(usage.place)
        {
            needs.push(InfrastructureNeed {
                consumer: usage.consumer,
                file: usage.place.0,
                span: usage.place.1,
                provider,
                kind,
                name,
            });
        }
    }
    needs
}

type Provider<'v, 'c> = (&'v ResolvedPrimitive<'c>, Provided, String);

fn provider_of_host<'v, 'c>(
    cluster: &'v Cluster<'c>,
    machines: &HashMap<String, &'v ResolvedPrimitive<'c>>,
    host: &str,
) -> Option<Provider<'v, 'c>> {
    if let Some(holder) = cluster.address_holder(host) {
        return Some((holder, Provided::Address, host.to_owned()));
    }
    // `vcenter.example.com` is the domain `vcenter`.
    let machine = machines
        .get(&host.to_ascii_lowercase())
        .or_else(|| machines.get(&*host_name(host)))?;
    Some((machine, Provided::Machine, host.to_owned()))
}

/// Returns the resources that add a route on only one node, each with its `destination`. A route with a `source` or a `table`
/// serves a floating address.
fn routes<'v, 'c>(cluster: &'v Cluster<'c>) -> Vec<(&'v ResolvedPrimitive<'c>, &'c str)> {
    let routes = cluster.primitives().iter().filter(|primitive| {
        primitive.is_agent("ocf", None, "Route")
            && ["source", "table"]
                .iter()
                .all(|name| primitive.parameter(name).is_none())
            && cluster
                .resource(primitive.id())
                .is_some_and(|it| !cluster.outermost(it).is_clone())
    });
    routes
        .filter_map(|route| Some((route, route.parameter("destination")?.value.as_str())))
        .collect()
}

fn provider_of_route<'v, 'c>(
    routes: &[(&'v ResolvedPrimitive<'c>, &'c str)],
    host: &str,
) -> Option<Provider<'v, 'c>> {
    let host: Ipv4Addr = host.parse().ok()?;
    routes.iter().find_map(|(route, destination)| {
        let (network, length) = destination.split_once('/').unwrap_or((destination, "32"));
        let (network, length): (Ipv4Addr, u32) = (network.parse().ok()?, length.parse().ok()?);
        // The nodes have a default route of their own.
        let has_host = length > 0 && (network.to_bits() ^ host.to_bits()).leading_zeros() >= length;
        has_host.then(|| (*route, Provided::Route, (*destination).to_owned()))
    })
}

fn provider_of_path<'v, 'c>(
    cluster: &'v Cluster<'c>,
    index: &SupplyIndex<'_, 'v, 'c>,
    path: &str,
) -> Option<Provider<'v, 'c>> {
    // Only the nodes know which DRBD resource has this number.
    if paths::is_numbered_drbd(path) {
        return None;
    }

    let thing = thing_of_path(path);
    // `/dev/md0p1` is a partition of `/dev/md0`.
    let array = path
        .rsplit_once('p')
        .filter(|(array, _)| array.starts_with("/dev/md"));
    let mut paths = [path].into_iter().chain(array.map(|(array, _)| array));
    let supply = paths.find_map(|path| index.providers_for(thing, path, None).first())?;
    let kind = if thing == facts::MOUNT {
        Provided::Mount
    } else {
        Provided::Device
    };
    Some((
        cluster.resolved(supply.provider)?,
        kind,
        supply.value.clone(),
    ))
}

/// Indexes the virtual machines that resources run, by their domain, and by the name and address of their guest node.
fn machines<'v, 'c>(cluster: &'v Cluster<'c>) -> HashMap<String, &'v ResolvedPrimitive<'c>> {
    let mut machines = HashMap::default();
    for primitive in cluster.primitives() {
        if !primitive.is_agent("ocf", None, "VirtualDomain") {
            continue;
        }
        let config = cluster.literal_parameter(primitive, "config");
        let domain = config.map(|config| GuestDisks::name_in(config.value.as_str()));
        let guest = ["remote-node", "remote-addr"]
            .iter()
            .filter_map(|name| cluster.meta(primitive, name))
            .filter(|setting| !setting.is_hidden());
        for name in guest.map(|setting| setting.value.as_str()).chain(domain) {
            machines.insert(name.to_ascii_lowercase(), primitive);
        }
    }
    machines
}

fn add_device<'v, 'c>(
    cluster: &Cluster<'c>,
    device: &'v FenceDevice<'c>,
    usages: &mut Vec<Usage<'v, 'c>>,
) {
    let mut add = |name, span, used| {
        usages.push(Usage {
            consumer: Consumer::FenceDevice(device, name),
            place: (FileId::Cib, span),
            used,
        });
    };
    let endpoint = cluster.endpoint(device);
    let endpoint = endpoint.filter(|it| !matches!(it.through, Through::Disk | Through::Cloud));
    let endpoint_name = endpoint.as_ref().map(|endpoint| endpoint.setting.name);
    if let Some(endpoint) = endpoint {
        add(
            endpoint.setting.name,
            endpoint.span(),
            Used::Host(endpoint.host),
        );
    }

    for setting in device.parameters() {
        let value = setting.value.as_str();
        if endpoint_name != Some(setting.name) && may_name_needed_host(device, setting) {
            for address in addresses_in(value) {
                add(setting.name, setting.value.span(), address);
            }
        }
        if value.contains('/') && may_name_local_file(device, setting) {
            // The query of a URI has its own separator: `?no_tty=1&keyfile=/root/key`.
            for path in value.split('&').flat_map(paths_in) {
                add(setting.name, setting.value.span(), Used::Path(path));
            }
        }
    }
}

/// Returns whether a device needs the addresses in a parameter: a proxy, a jump host, or the target of a ping.
fn may_name_needed_host<'c>(device: &FenceDevice<'c>, setting: &Setting<'c>) -> bool {
    match setting.name {
        "proxyhost" | "ssh_options" => true,
        "ping_targets" => device
            .parameter("ping_maxfail")
            .is_none_or(|allowed| allowed.value.as_str() == "0"),
        _ => false,
    }
}

fn addresses_in(value: &str) -> impl Iterator<Item = Used> {
    let addresses = hosts_in(value).filter(|word| word.parse::<IpAddr>().is_ok());
    addresses.map(|address| Used::Host(address.to_owned()))
}

/// Returns whether the paths in a parameter are on the node that runs the device.
fn may_name_local_file<'c>(device: &FenceDevice<'c>, setting: &Setting<'c>) -> bool {
    if facts::is_secret(setting.name) {
        let method = device.parameter("passwd_method");
        return method.is_some_and(|method| method.value.as_str() == "file");
    }
    match facts::connection_type(device.agent(), setting.name) {
        Some(ConnectionType::UrlPath) => false,
        // These are among the disks of SBD.
        Some(ConnectionType::Paths(_)) => !device.known.is_some_and(FenceAgent::leaves_message),
        // `ssh vault cat /srv/password` reads a file of another host.
        Some(ConnectionType::Command) => !setting.value.as_str().contains("ssh "),
        _ => !setting.name.starts_with("pcmk_") && !matches!(setting.name, "plug" | "port"),
    }
}

fn add_sbd_disk<'v, 'c>(disk: &DiskPath<'v, 'c>, usages: &mut Vec<Usage<'v, 'c>>) {
    // The path of an iSCSI disk has the address of its target: `/dev/disk/by-path/ip-192.0.2.1:3260-iscsi-…`.
    for used in addresses_in(disk.path).chain(paths::normalize(disk.path).map(Used::Path)) {
        usages.push(Usage {
            consumer: Consumer::Sbd,
            place: (disk.file, disk.span),
            used,
        });
    }
}

fn add_corosync<'c>(conf: &InFile<CorosyncConf<'c>>, usages: &mut Vec<Usage<'_, 'c>>) {
    let mut add = |consumer, entry: &Entry<'c>, used| {
        usages.push(Usage {
            consumer,
            place: (conf.file, entry.value_span),
            used,
        });
    };

    for member in conf.members() {
        for link in member.links() {
            let host = Used::Host(link.address.value.to_owned());
            add(Consumer::Link(member.label()), link.address, host);
        }
    }

    if let Some(host) = conf.quorum_device().and_then(|device| device.net("host")) {
        add(
            Consumer::QuorumDevice,
            host,
            Used::Host(host.value.to_owned()),
        );
    }

    // The arguments of a heuristic may name a resource on purpose, to prefer the node that runs it.
    for entry in conf
        .value("totem.keyfile")
        .into_iter()
        .chain(heuristics_commands(conf))
    {
        if let Some(path) = entry
            .value
            .split_whitespace()
            .next()
            .and_then(paths::normalize)
        {
            add(Consumer::CorosyncFile(entry.key), entry, Used::Path(path));
        }
    }
}
