//! Which nodes there are.

mod attributes;
pub(super) mod remotes;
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
    /// Where the name stands.
    pub span: Span,
    /// What it is.
    pub kind: NodeKind,
}

/// What a node is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeKind {
    /// Runs corosync and votes.
    Member,
    /// Runs `pacemaker-remoted`; the cluster connects to it. It needs a fence device as a member does.
    Remote,
    /// Runs in a resource of the cluster, and is fenced by stopping that.
    Guest,
    /// Listed as a remote node, but no resource connects to it any more.
    Leftover,
}

impl ClusterNode<'_> {
    /// Whether the node has that name, whatever the case of the letters.
    pub fn is_named(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }

    /// Whether the name is that of the same host with or without its domain.
    pub fn is_namesake(&self, name: &str) -> bool {
        host_name(&self.name) == host_name(name)
    }
}

/// The name of a node without its domain, in lower case: many users write one node both ways.
///
/// ```
/// assert_eq!(cib_model::cluster::host_name("Node1.example.com"), "node1");
/// ```
pub fn host_name(name: &str) -> Cow<'_, str> {
    let end = name.bytes().position(|byte| byte == b'.');
    any_case(&name[..end.unwrap_or(name.len())])
}

/// More replicas of bundles than any cluster has; a number in a file must not cost memory.
const MOST_REPLICAS: u32 = 10_000;

/// The nodes of a cluster, found by their names.
#[derive(Debug, Default)]
pub(crate) struct Nodes<'c> {
    all: Vec<ClusterNode<'c>>,
    by_name: HashMap<Cow<'c, str>, usize>,
    /// What `<nodes>` says of each. Empty where none has attributes or capacity, as in most clusters.
    elements: HashMap<Cow<'c, str>, &'c Node<'c>>,
    /// The places of the members.
    members: Vec<usize>,
    /// Those that are containers of bundles, which run nothing but what is in their bundle.
    replicas: HashSet<usize>,
    /// Whether the document lists the members. Those that resources make are known all the same.
    pub(crate) are_listed: bool,
}

impl<'c> Nodes<'c> {
    pub(crate) fn new(cib: &'c Cib<'c>, primitives: &[ResolvedPrimitive<'c>]) -> Self {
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
                let element = nodes.elements.entry(any_case(name.as_str()));
                element.or_insert(node);
            }
            let kind = match node.kind.as_ref().map(Attr::as_str) {
                None | Some("member" | "normal") => NodeKind::Member,
                // A resource that connects to it makes it a remote node below.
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
        nodes.are_listed = !nodes.all.is_empty();
        for primitive in primitives {
            let made = remote_node(primitive).or_else(|| guest_node(primitive));
            if let Some(node) = made {
                nodes.add(node);
            }
        }
        let mut room = MOST_REPLICAS;
        for node in cib.resources().flat_map(bundle_replicas) {
            let Some(left) = room.checked_sub(1) else {
                // More than can be believed, or held: then not all nodes are known.
                nodes.are_listed = false;
                break;
            };
            room = left;
            let name = node.name.clone();
            nodes.add(node);
            nodes.replicas.extend(nodes.place(&name));
        }
        let members = nodes.all.iter().enumerate();
        let members = members.filter(|(_, node)| node.kind == NodeKind::Member);
        nodes.members = members.map(|(place, _)| place).collect();
        nodes
    }

    /// A node that a resource makes may stand in `<nodes>` as well, as a remote node.
    fn add(&mut self, node: ClusterNode<'c>) {
        let known = self.place(&node.name);
        if let Some(known) = known.and_then(|at| self.all.get_mut(at)) {
            known.kind = node.kind;
        } else {
            let name = match node.name {
                Cow::Borrowed(name) => any_case(name),
                Cow::Owned(ref name) => name.to_ascii_lowercase().into(),
            };
            self.by_name.insert(name, self.all.len());
            self.all.push(node);
        }
    }

    pub(crate) fn all(&self) -> &[ClusterNode<'c>] {
        &self.all
    }

    /// The places of the members among all nodes.
    pub(crate) fn members(&self) -> &[usize] {
        &self.members
    }

    /// Whether the node at that place is a container of a bundle, which runs nothing but what is in its bundle.
    pub(crate) fn is_replica(&self, place: usize) -> bool {
        self.replicas.contains(&place)
    }

    /// The element of that node in `<nodes>`, for its attributes and capacity.
    pub(crate) fn element(&self, name: &str) -> Option<&'c Node<'c>> {
        if self.elements.is_empty() {
            return None;
        }
        self.elements.get(&*any_case(name)).copied()
    }

    pub(crate) fn named(&self, name: &str) -> Option<&ClusterNode<'c>> {
        self.all.get(self.place(name)?)
    }

    /// The place of the node of that name among all.
    pub(crate) fn place(&self, name: &str) -> Option<usize> {
        // The table has no capitals, and nor have most names.
        let as_written = self.by_name.get(name);
        as_written
            .or_else(|| self.by_name.get(&*any_case(name)))
            .copied()
    }
}

/// The name of a node as tables have it: the case of its letters does not count.
pub(super) fn any_case(name: &str) -> Cow<'_, str> {
    if name.bytes().any(|byte| byte.is_ascii_uppercase()) {
        Cow::Owned(name.to_ascii_lowercase())
    } else {
        Cow::Borrowed(name)
    }
}

/// The containers of a bundle that has a primitive, and an address or a port to reach it by, are nodes, named like the
/// bundle with a number (`lib/pengine/bundle.c`; tried with `crm_simulate`).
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
        (0..bundle.replicas().min(i64::from(MOST_REPLICAS))).map(move |replica| ClusterNode {
            name: Cow::Owned(format!("{}-{replica}", id.as_str())),
            span: id.span(),
            kind: NodeKind::Guest,
        })
    })
}

/// The connection to a remote node is a primitive that is named like it.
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
