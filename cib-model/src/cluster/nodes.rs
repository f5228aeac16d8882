//! Collects the cluster nodes, remote nodes and guest nodes of a configuration.

mod attributes;
pub(crate) mod corosync;
pub(super) mod remotes;
pub(super) mod set_attributes;
mod single_node;
mod utilization;

use std::borrow::Cow;

use super::resources::ResolvedPrimitive;
use crate::cib::{Attr, Cib, Node, Resource};
use crate::text::Span;
use crate::text::hash::{HashMap, HashSet};

/// A node that can run resources.
#[derive(Debug, Clone)]
pub struct ClusterNode<'c> {
    /// The name that constraints and fence devices use.
    pub name: Cow<'c, str>,
    /// The span of the node name.
    pub span: Span,
    /// The kind of node.
    pub kind: NodeKind,
}

/// The kind of a node: cluster node, remote node or guest node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeKind {
    /// A full cluster node, which runs corosync and votes.
    Member,
    /// A remote node, which runs `pacemaker-remoted`. It needs a fence device, as a cluster node does.
    Remote,
    /// A guest node, which runs inside a cluster resource and is fenced by stopping that resource.
    Guest,
    /// A node that is listed as remote, but no longer has a connection resource.
    Leftover,
}

impl ClusterNode<'_> {
    /// Returns the name that constraints and fence devices use.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns whether the node has this name, ignoring case.
    pub fn is_named(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }

    /// Returns whether `name` has the same short host name as the node, ignoring domain and case.
    pub fn is_namesake(&self, name: &str) -> bool {
        host_name(&self.name) == host_name(name)
    }
}

/// Returns a node name in lowercase and without its domain. Users often mix the short and the fully qualified name.
///
/// ```
/// assert_eq!(cib_model::cluster::host_name("Node1.example.com"), "node1");
/// ```
pub fn host_name(name: &str) -> Cow<'_, str> {
    let end = name.bytes().position(|byte| byte == b'.');
    lowercase_key(&name[..end.unwrap_or(name.len())])
}

/// The maximum number of bundle replicas to create nodes for, so that a huge `replicas` value cannot exhaust memory.
const MAX_REPLICAS: u32 = 10_000;

/// The nodes of a cluster, indexed by name.
#[derive(Debug, Default)]
pub(crate) struct Nodes<'c> {
    /// The nodes that the document defines, followed by those that it only names.
    all: Vec<ClusterNode<'c>>,
    /// The number of nodes that the document defines.
    defined: usize,
    /// Whether the document does not list its nodes, but names at least two cluster nodes.
    are_named: bool,
    by_name: HashMap<Cow<'c, str>, usize>,
    /// The `<node>` element for each lowercase name. Empty if no node has attributes or utilization, as in most
    /// clusters.
    elements: HashMap<Cow<'c, str>, &'c Node<'c>>,
    /// The indexes of the cluster nodes.
    members: Vec<usize>,
    /// The indexes of the bundle nodes, which run only their bundle's primitive.
    replicas: HashSet<usize>,
    /// Whether the document lists all cluster nodes. Remote and guest nodes are known from their resources either way.
    pub(crate) are_listed: bool,
}

impl<'c> Nodes<'c> {
    /// Collects the nodes of a document. `others` are cluster nodes that it does not list.
    pub(crate) fn new(
        cib: &'c Cib<'c>,
        primitives: &[ResolvedPrimitive<'c>],
        others: Vec<ClusterNode<'c>>,
    ) -> Self {
        let mut nodes = Self::default();
        let listed = cib.nodes().count();
        nodes.all.reserve_exact(listed);
        nodes.by_name.reserve(listed);
        let has_sets = cib
            .nodes()
            .any(|it| !it.instance_attributes.is_empty() || !it.utilization.is_empty());
        let knows_resources = cib
            .configuration
            .as_ref()
            .is_some_and(|c| c.resources.is_some());

        for node in cib.nodes() {
            let Some(name) = &node.uname else { continue };
            if has_sets {
                let element = nodes.elements.entry(lowercase_key(name.as_str()));
                element.or_insert(node);
            }
            let kind = match node.kind.as_ref().map(Attr::as_str) {
                None | Some("member" | "normal") => NodeKind::Member,
                // This is changed to `Remote` below if a connection resource exists.
                Some("remote") if knows_resources => NodeKind::Leftover,
                Some("remote") => NodeKind::Remote,
                Some(_) => continue,
            };
            nodes.add(ClusterNode {
                name: name.as_str().into(),
                span: name.span(),
                kind,
            });
        }

        for node in others {
            nodes.add(node);
        }

        nodes.are_listed = !nodes.all.is_empty();
        for primitive in primitives {
            let made = remote_node(primitive).or_else(|| guest_node(primitive));
            if let Some(node) = made {
                nodes.add(node);
            }
        }

        let mut room = MAX_REPLICAS;
        for node in cib.resources().flat_map(bundle_replicas) {
            let Some(left) = room.checked_sub(1) else {
                log::debug!("limit: bundles have more than {MAX_REPLICAS} replicas");
                // There are too many replicas to store, so the node list is incomplete.
                nodes.are_listed = false;
                break;
            };
            room = left;
            let name = node.name.clone();
            nodes.add(node);
            nodes.replicas.extend(nodes.index_of(&name));
        }

        let members = nodes
            .all
            .iter()
            .enumerate()
            .filter(|(_, node)| node.kind == NodeKind::Member);
        nodes.members = members.map(|(index, _)| index).collect();
        nodes.defined = nodes.all.len();
        nodes
    }

    /// Adds the cluster nodes that a document without a list of nodes names.
    pub(crate) fn add_named(&mut self, named: Vec<ClusterNode<'c>>) {
        let has_names = !named.is_empty();
        for node in named {
            if self.index_of(&node.name).is_none() {
                self.members.push(self.all.len());
                self.add(node);
            }
        }
        // A script for one node says nothing about the others.
        self.are_named = has_names && self.members.len() >= 2;
    }

    /// Returns the nodes that the document lists, or else those that it defines or names.
    pub(crate) fn listed_or_named(&self) -> Option<&[ClusterNode<'c>]> {
        (self.are_listed || self.are_named).then_some(&self.all)
    }

    /// Adds a node, or updates its kind if it is already known: a node that a resource defines may also be in
    /// `<nodes>`.
    fn add(&mut self, node: ClusterNode<'c>) {
        let known = self.index_of(&node.name);
        if let Some(known) = known.and_then(|at| self.all.get_mut(at)) {
            known.kind = node.kind;
        } else {
            let name = match node.name {
                Cow::Borrowed(name) => lowercase_key(name),
                Cow::Owned(ref name) => name.to_ascii_lowercase().into(),
            };
            self.by_name.insert(name, self.all.len());
            self.all.push(node);
        }
    }

    /// Returns the nodes that the document defines.
    pub(crate) fn all(&self) -> &[ClusterNode<'c>] {
        &self.all[..self.defined]
    }

    /// Returns the indexes of the cluster nodes.
    pub(crate) fn members(&self) -> &[usize] {
        &self.members
    }

    /// Returns whether the node with this index is a bundle node, which runs only its bundle's primitive.
    pub(crate) fn is_replica(&self, index: usize) -> bool {
        self.replicas.contains(&index)
    }

    /// Returns the `<node>` element of a node, to read its attributes and utilization.
    pub(crate) fn element(&self, name: &str) -> Option<&'c Node<'c>> {
        if self.elements.is_empty() {
            return None;
        }
        self.elements.get(&*lowercase_key(name)).copied()
    }

    pub(crate) fn named(&self, name: &str) -> Option<&ClusterNode<'c>> {
        self.all().get(self.index_of(name)?)
    }

    /// Returns the index of the node with this name, ignoring case.
    pub(crate) fn index_of(&self, name: &str) -> Option<usize> {
        // The keys are lowercase, and so are most names, so try the name as written first.
        let as_written = self.by_name.get(name);
        as_written
            .or_else(|| self.by_name.get(&*lowercase_key(name)))
            .copied()
    }
}

/// Converts a node name to lowercase, for use as a map key. Allocates only if necessary.
pub(super) fn lowercase_key(name: &str) -> Cow<'_, str> {
    if name.bytes().any(|byte| byte.is_ascii_uppercase()) {
        Cow::Owned(name.to_ascii_lowercase())
    } else {
        Cow::Borrowed(name)
    }
}

/// Returns the nodes that a bundle creates, named `<bundle>-<number>`.
///
/// Only a bundle with a primitive and with an IP range or control port has nodes (`lib/pengine/bundle.c`; tested with
/// `crm_simulate`).
fn bundle_replicas<'c>(resource: &'c Resource<'c>) -> impl Iterator<Item = ClusterNode<'c>> {
    let bundle = match resource {
        Resource::Bundle(bundle) => bundle
            .id
            .as_ref()
            .filter(|_| bundle.primitive.is_some() && bundle.is_reached())
            .map(|id| (bundle, id)),
        _ => None,
    };
    bundle.into_iter().flat_map(|(bundle, id)| {
        (0..bundle.replicas().min(i64::from(MAX_REPLICAS))).map(move |replica| ClusterNode {
            name: Cow::Owned(format!("{}-{replica}", id.as_str())),
            span: id.span(),
            kind: NodeKind::Guest,
        })
    })
}

/// Returns the remote node that an `ocf:pacemaker:remote` primitive defines. The node's name is the primitive's id.
fn remote_node<'c>(primitive: &ResolvedPrimitive<'c>) -> Option<ClusterNode<'c>> {
    let id = primitive.primitive.id.as_ref()?;
    primitive
        .is_agent("ocf", Some("pacemaker"), "remote")
        .then(|| ClusterNode {
            name: id.as_str().into(),
            span: id.span(),
            kind: NodeKind::Remote,
        })
}

fn guest_node<'c>(primitive: &ResolvedPrimitive<'c>) -> Option<ClusterNode<'c>> {
    let setting = primitive.own_meta("remote-node")?;
    Some(ClusterNode {
        name: setting.value.as_str().into(),
        span: setting.value.span(),
        kind: NodeKind::Guest,
    })
}
