//! Recognizes the name of a node in other names, such as those of domains.

use cib_model::cluster::{ClusterNode, host_name};
use foldhash::HashMap;

/// The maximum length of a host name, without its DNS domain (RFC 1035).
const MAX_NAME_LENGTH: usize = 63;

/// The minimum length of a numbered name that is recognized inside a word, as `node2` in `vmnode2`.
const MIN_EMBEDDED_LENGTH: usize = 4;

/// Node names, indexed by their normalized short host names.
pub(crate) struct NodeNames<'n>(HashMap<String, &'n str>);

impl<'n> NodeNames<'n> {
    pub(crate) fn new(nodes: impl Iterator<Item = &'n str>) -> Self {
        Self(
            nodes
                .map(|node| (normalize(&host_name(node)), node))
                .collect(),
        )
    }

    /// Returns the node that a name contains: `node2` for `ipmi-node2`.
    pub(crate) fn node_in(&self, name: &str) -> Option<&'n str> {
        self.other_in(name, "")
    }

    /// Returns whether `name` contains the name of `node`, and not just as a part of another node's name.
    pub(crate) fn is_named_after(&self, name: &str, node: &str) -> bool {
        let own = normalize(&host_name(node));
        possible_names(&normalize(name)).any(|part| part == own)
            && self.other_in(name, node).is_none()
    }

    /// Returns the other node that a domain of `own` is named after: `node2` for `vm-node2` or `node2.example.com`.
    pub(crate) fn other_in(&self, domain: &str, own: &str) -> Option<&'n str> {
        let domain = normalize(domain);
        let own = normalize(&host_name(own));
        let mut names: Vec<_> = possible_names(&domain).collect();
        // `db-backup` names that node, although it also contains `db`.
        if names.contains(&&*own) {
            names.retain(|name| name.len() > own.len() && name.contains(&own));
        }
        let nodes = names.iter().filter_map(|name| self.0.get(*name).copied());
        nodes.max_by_key(|node| node.len())
    }
}

fn normalize(name: &str) -> String {
    name.to_ascii_lowercase().replace('_', "-")
}

/// Returns each part of a domain name that may be the name of a node: whole words, or letters and a whole number.
fn possible_names(domain: &str) -> impl Iterator<Item = &str> {
    let at = |index: usize| domain.as_bytes().get(index).copied().unwrap_or(b'-');
    let is_break = move |index| !at(index).is_ascii_alphanumeric();
    (1..=domain.len()).flat_map(move |end| {
        let ends_number = at(end - 1).is_ascii_digit() && !at(end).is_ascii_digit();
        let first = if ends_number || is_break(end) {
            end.saturating_sub(MAX_NAME_LENGTH)
        } else {
            end
        };
        (first..end).filter_map(move |start| {
            let is_words = (start == 0 || is_break(start - 1)) && is_break(end);
            let is_numbered = ends_number
                && end - start >= MIN_EMBEDDED_LENGTH
                && at(start).is_ascii_alphabetic();
            domain.get(start..end).filter(|_| is_words || is_numbered)
        })
    })
}

/// Returns the only node whose name is `name` with or without a DNS domain. Two different DNS domains may be two hosts.
pub(crate) fn same_host<'n>(nodes: &'n [ClusterNode<'_>], name: &str) -> Option<&'n str> {
    let namesakes = nodes.iter().filter(|node| node.is_namesake(name));
    let mut names = namesakes.map(|node| &*node.name);
    let only = names.next().filter(|_| names.next().is_none())?;
    (!only.contains('.') || !name.contains('.')).then_some(only)
}
