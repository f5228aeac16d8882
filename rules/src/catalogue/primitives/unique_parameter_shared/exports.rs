//! Finds NFS exports that a client cannot tell apart.

use std::net::Ipv4Addr;
use std::path::Path;

use cib_model::Cluster;
use cib_model::cib::Setting;
use cib_model::cluster::{ClusterResource, ResolvedPrimitive};
use cib_model::text::quote_value;
use foldhash::{HashMap, HashMapExt as _};

use super::RULE;
use crate::assumptions::lower_for_copy;
use crate::context::Context;
use crate::finding::Finding;

struct Export<'c> {
    resource: &'c ClusterResource<'c>,
    primitive: &'c ResolvedPrimitive<'c>,
    fsid: Setting<'c>,
    directory: &'c Path,
    clients: &'c str,
}

impl<'c> Export<'c> {
    /// Returns `None` for another agent, a stopped resource, or unknown parameters.
    fn new(cluster: &'c Cluster<'c>, resource: &'c ClusterResource<'c>) -> Option<Self> {
        let primitive = cluster.resolved(resource)?;
        if primitive.agent()?.as_str() != "exportfs" || cluster.is_stopped(primitive).is_some() {
            return None;
        }

        let known = |name| {
            cluster.parameter(primitive, name).filter(|setting| {
                !setting.conditional && !setting.is_hidden() && !setting.value.as_str().is_empty()
            })
        };
        Some(Self {
            resource,
            primitive,
            fsid: known("fsid")?,
            directory: Path::new(known("directory")?.value.as_str()),
            clients: known("clientspec")?.value.as_str(),
        })
    }

    fn shares_client_with(&self, other: &Self) -> bool {
        self.clients.split_whitespace().any(|own| {
            let mut others = other.clients.split_whitespace();
            others.any(|theirs| clients_overlap(own, theirs))
        })
    }
}

/// Reports exports of different directories with the same `fsid` for the same client. A directory may keep its `fsid` for
/// further clients, and each network may have its own root.
pub(super) fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut by_fsid: HashMap<&str, Vec<Export<'_>>> = HashMap::new();
    for resource in cluster.resources() {
        let Some(export) = Export::new(cluster, resource) else {
            continue;
        };

        let fsid = match export.fsid.value.as_str() {
            "root" => "0",
            fsid => fsid,
        };
        let earlier = by_fsid.entry(fsid).or_default();
        let rival = earlier.iter().find(|other| {
            other.directory != export.directory
                && other.shares_client_with(&export)
                && cluster.share_allowed_node(other.resource, resource)
        });
        match rival {
            Some(first) => cx.report(finding(first, &export)),
            None => earlier.push(export),
        }
    }
}

fn finding(first: &Export<'_>, second: &Export<'_>) -> Finding {
    let id = quote_value(second.resource.id());
    let message = format!(
        "{} and {id} export different directories with the same `fsid` {}: clients can get the wrong one",
        quote_value(first.resource.id()),
        quote_value(second.fsid.value.as_str())
    );
    let finding = Finding::for_resource(second.resource, second.fsid.value.span(), message)
        .affects_all("primitive", [first.resource.id(), second.resource.id()])
        .related(first.fsid.value.span(), "the same value")
        .help(format!(
            "give {id} another `fsid`; its clients must then mount it again"
        ));
    lower_for_copy(finding, second.primitive, RULE.severity)
}

/// Returns whether two entries of `clientspec` can match the same host. Different names are assumed to be different hosts.
fn clients_overlap(one: &str, other: &str) -> bool {
    match (ipv4_network(one), ipv4_network(other)) {
        (Some((one, one_length)), Some((other, other_length))) => {
            (one.to_bits() ^ other.to_bits()).leading_zeros() >= one_length.min(other_length)
        }
        _ => one.eq_ignore_ascii_case(other) || one.contains('*') || other.contains('*'),
    }
}

/// Parses `10.0.0.1`, `10.0.0.0/24` or `10.0.0.0/255.255.255.0` into an address and a prefix length.
fn ipv4_network(text: &str) -> Option<(Ipv4Addr, u32)> {
    let (address, mask) = text.split_once('/').unwrap_or((text, "32"));
    let length = match mask.parse::<Ipv4Addr>() {
        Ok(mask) => mask.to_bits().leading_ones(),
        Err(_) => mask.parse().ok()?,
    };
    Some((address.parse().ok()?, length))
}
