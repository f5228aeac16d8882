//! Finds NFS exports that a client cannot tell apart.

use std::net::Ipv4Addr;
use std::path::Path;

use cib_model::cluster::{ClusterResource, ResolvedPrimitive};
use cib_model::text::quote_value;
use cib_model::{Cluster, Span};
use foldhash::{HashMap, HashMapExt as _};

use super::RULE;
use crate::assumptions::lower_for_copy;
use crate::context::Context;
use crate::finding::Finding;

/// One exported directory.
struct Export<'c> {
    resource: &'c ClusterResource<'c>,
    primitive: &'c ResolvedPrimitive<'c>,
    fsid: String,
    fsid_span: Span,
    directory: &'c Path,
    clients: &'c str,
}

impl<'c> Export<'c> {
    /// Returns the exports of a resource. `None` for another agent, a stopped resource, or unknown parameters.
    fn all(cluster: &'c Cluster<'c>, resource: &'c ClusterResource<'c>) -> Option<Vec<Self>> {
        let primitive = cluster.resolved(resource)?;
        if primitive.agent()?.as_str() != "exportfs" || cluster.is_stopped(primitive).is_some() {
            return None;
        }

        let known = |name| {
            primitive.parameter(name).filter(|setting| {
                !setting.conditional && !setting.is_hidden() && !setting.value.as_str().is_empty()
            })
        };
        let first_fsid = known("fsid")?.value;
        let clients = known("clientspec")?.value.as_str();
        let directories = known("directory")?.value.as_str().split_whitespace();
        let exports = (0..).zip(directories).map(|(index, directory)| Self {
            resource,
            primitive,
            fsid: fsid_of_directory(first_fsid.as_str(), index),
            fsid_span: first_fsid.span(),
            directory: Path::new(directory),
            clients,
        });
        Some(exports.collect())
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
    let mut by_fsid: HashMap<String, Vec<Export<'_>>> = HashMap::new();
    for resource in cluster.resources() {
        for export in Export::all(cluster, resource).unwrap_or_default() {
            let earlier = by_fsid.entry(export.fsid.clone()).or_default();
            let rival = earlier.iter().find(|other| {
                !other.resource.is(resource)
                    && other.directory != export.directory
                    && other.shares_client_with(&export)
                    && cluster.share_allowed_node(other.resource, resource)
            });
            if let Some(first) = rival {
                cx.report(finding(first, &export));
                break;
            }
            earlier.push(export);
        }
    }
}

/// Returns the `fsid` of the directory at this index. The agent counts upwards from the parameter.
fn fsid_of_directory(parameter: &str, index: u64) -> String {
    let first = if parameter == "root" { "0" } else { parameter };
    match first.parse::<u64>() {
        Ok(number) => number.saturating_add(index).to_string(),
        Err(_) => first.to_owned(),
    }
}

fn finding(first: &Export<'_>, second: &Export<'_>) -> Finding {
    let id = quote_value(second.resource.id());
    let message = format!(
        "{} and {id} export different directories with the same `fsid` ({}): clients can get the wrong one",
        quote_value(first.resource.id()),
        quote_value(&second.fsid)
    );
    let finding = Finding::for_resource(second.resource, second.fsid_span, message)
        .affects_all("primitive", [first.resource.id(), second.resource.id()])
        .related(first.fsid_span, "the other `fsid`")
        .help(format!(
            "give {id} a different `fsid`; its clients must then remount it"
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
