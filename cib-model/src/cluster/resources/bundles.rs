//! Bundles: their network settings and replica counts.

use std::net::Ipv4Addr;

use crate::cib::Bundle;
use crate::cluster::{Cluster, ClusterResource, ResourceElement};

/// The maximum number of replicas that are listed for one bundle, so that a huge `replicas` value cannot exhaust memory.
const MAX_REPLICAS: i64 = 1_000;

/// The ids of the resources that Pacemaker creates for one replica of a bundle (`lib/pengine/bundle.c`).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replica {
    /// The container, such as `web-podman-0`.
    pub container: String,
    /// The container's address, such as `web-ip-192.0.2.1`, if the bundle has an IP range.
    pub address: Option<String>,
    /// The connection to the container and the name of its node, such as `web-0`, if the bundle has a primitive.
    pub node: Option<String>,
}

/// # Resources: bundles
impl<'c> Cluster<'c> {
    /// Returns the replicas of a bundle. Returns `None` for other resources, and for an invalid or huge bundle.
    pub fn replicas_of(&self, bundle: &ClusterResource<'c>) -> Option<&[Replica]> {
        let all = self.replicas.get_or_init(|| {
            let bundles = self.bundles();
            bundles
                .filter_map(|(resource, bundle)| Some((resource.at(), replicas(bundle)?)))
                .collect()
        });
        all.get(&bundle.at()).map(Vec::as_slice)
    }

    /// Returns all bundles in document order.
    pub fn bundles(&self) -> impl Iterator<Item = (&ClusterResource<'c>, &'c Bundle<'c>)> {
        self.resources()
            .iter()
            .filter_map(|resource| match resource.element {
                ResourceElement::Bundle(bundle) => Some((resource, bundle)),
                _ => None,
            })
    }
}

fn replicas(bundle: &Bundle<'_>) -> Option<Vec<Replica>> {
    let id = bundle.id.as_ref()?.as_str();
    let runtimes = [
        ("docker", &bundle.docker),
        ("podman", &bundle.podman),
        ("rkt", &bundle.rkt),
    ];
    let (runtime, _) = runtimes
        .into_iter()
        .find(|(_, element)| element.is_some())?;
    if bundle.replicas() > MAX_REPLICAS || (bundle.primitive.is_some() && !bundle.is_reached()) {
        return None;
    }

    let network = bundle.network.as_ref();
    let mut address = match network.and_then(|it| it.ip_range_start.as_ref()) {
        Some(start) => Some(start.as_str().parse::<Ipv4Addr>().ok()?),
        None => None,
    };
    let replicas = (0..bundle.replicas()).map(|number| {
        let own = address;
        address = address.map(next_address);
        Replica {
            container: format!("{id}-{runtime}-{number}"),
            address: own.map(|it| format!("{id}-ip-{it}")),
            node: bundle.primitive.is_some().then(|| format!("{id}-{number}")),
        }
    });
    Some(replicas.collect())
}

/// Returns the next address of an IP range, which skips those that end in 255 or 0.
fn next_address(address: Ipv4Addr) -> Ipv4Addr {
    match address.octets() {
        [a, b, c, 254 | 255] => Ipv4Addr::new(a, b, c.wrapping_add(1), 1),
        [a, b, c, d] => Ipv4Addr::new(a, b, c, d + 1),
    }
}
