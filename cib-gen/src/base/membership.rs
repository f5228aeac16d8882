//! Determines the cluster's nodes from the base, or else from `corosync.conf`.

use cib_model::cluster::{ClusterNode, NodeKind};
use cib_model::corosync::CorosyncConf;
use cib_model::input::FileKind;
use cib_model::internal::voting_members;
use cib_model::{Cluster, SourceFile, Span};

use crate::diagnostic::error::{Error, Input, Problem};
use crate::spec::Guest;

/// Parses and checks a `corosync.conf`.
///
/// # Errors
///
/// [`Problem::NotCorosync`] if it is another kind of file, and [`Problem::Corosync`] for the first mistake that would
/// keep corosync from starting.
pub(crate) fn read_corosync(source: &SourceFile) -> Result<CorosyncConf<'_>, Error> {
    if FileKind::of(source) != Some(FileKind::Corosync) {
        let start = Span::new(0, 0);
        return Err(Problem::NotCorosync.at(Input::Corosync, start));
    }
    if let Some(error) = source.invalid_bytes_outside_comments() {
        let problem = Problem::OtherFile {
            message: error.to_string(),
            help: "only a comment of corosync.conf may be in another encoding",
        };
        return Err(problem.at(Input::Corosync, Span::NONE));
    }
    let conf = CorosyncConf::parse(source);
    match conf.problems().first() {
        Some(first) => {
            let problem = Problem::Corosync(first.kind.to_string());
            Err(problem.at(Input::Corosync, first.span))
        }
        None => Ok(conf),
    }
}

/// A node of `corosync.conf` that has never joined.
pub(crate) struct NewNode {
    pub(crate) name: String,
    /// Its `nodeid`, which becomes its id in the CIB.
    pub(crate) id: Option<u64>,
}

/// The cluster's nodes, as far as the base and `corosync.conf` list them.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Membership<'k, 'c> {
    /// The cluster described by the base, if there is one.
    pub(crate) cluster: Option<&'k Cluster<'c>>,
    pub(crate) corosync: Option<&'k CorosyncConf<'k>>,
}

impl<'k, 'c> Membership<'k, 'c> {
    pub(crate) fn new(
        cluster: Option<&'k Cluster<'c>>,
        corosync: Option<&'k CorosyncConf<'k>>,
    ) -> Self {
        Self { cluster, corosync }
    }

    /// Returns the cluster nodes of the base, without the leftover entries that `corosync.conf` lacks.
    fn listed_voters(&self) -> Option<Vec<&'k ClusterNode<'c>>> {
        let cluster = self.cluster?;
        cluster.members().and(voting_members(cluster))
    }

    /// Returns the number of cluster members, if known.
    pub(crate) fn count(&self) -> Option<usize> {
        let listed = self.listed_voters();
        let counted = || self.corosync.map(|conf| conf.members().len());
        let count = listed.map(|members| members.len()).or_else(counted);
        count.filter(|count| *count > 0)
    }

    /// Whether a quorum device decides which partition may fence.
    pub(crate) fn has_quorum_device(&self) -> bool {
        self.corosync
            .and_then(CorosyncConf::quorum_device)
            .is_some()
    }

    /// Returns the names of the members, if all are known.
    pub(crate) fn members(&self) -> Option<Vec<String>> {
        let listed = self.listed_voters();
        let listed =
            listed.map(|members| members.iter().map(|node| node.name.to_string()).collect());
        listed.or_else(|| self.nodelist())
    }

    /// Returns the node names in `corosync.conf`. `None` if a node has no name: Pacemaker then uses that node's host
    /// name.
    fn nodelist(&self) -> Option<Vec<String>> {
        let members = self.corosync?.members();
        let names: Vec<_> = members
            .iter()
            .map(|member| Some(member.name()?.value.to_owned()))
            .collect::<Option<_>>()?;
        (!names.is_empty()).then_some(names)
    }

    /// Returns the names of all known nodes, including remote and guest nodes.
    pub(crate) fn nodes(&self) -> Vec<String> {
        let listed = self.cluster.and_then(Cluster::nodes);
        match listed {
            Some(nodes) => node_names(nodes.iter()),
            None => self.nodelist().unwrap_or_default(),
        }
    }

    /// Returns the nodes that need a fence device, if known. Guest nodes need none: Pacemaker stops their resource
    /// instead.
    pub(crate) fn nodes_needing_device(&self) -> Option<Vec<String>> {
        match self.cluster.and_then(Cluster::nodes) {
            Some(nodes) => Some(node_names(
                nodes.iter().filter(|node| node.kind != NodeKind::Guest),
            )),
            None => self.nodelist(),
        }
    }

    /// Looks up a node that `corosync.conf` has, and that the base does not list yet.
    pub(crate) fn new_node(&self, name: &str) -> Option<NewNode> {
        let cluster = self.cluster?;
        let nodes = cluster.nodes()?;
        if cluster.node(name).is_some() {
            return None;
        }

        let new = self.corosync?.members().iter().find_map(|member| {
            let own = member.name()?.value;
            own.eq_ignore_ascii_case(name).then(|| NewNode {
                name: own.to_owned(),
                id: member.id(),
            })
        })?;
        // With the host name or the id of a listed node, it is that machine under another name.
        let mut ids = cluster.cib.nodes().filter_map(|node| node.id.as_ref());
        let is_listed = nodes.iter().any(|node| node.is_namesake(name))
            || (new.id.is_some() && ids.any(|id| id.as_str().parse().ok() == new.id));
        (!is_listed).then_some(new)
    }

    /// Returns the guest's node name as the cluster spells it. Fails for an unknown node or a Pacemaker guest node.
    pub(crate) fn resolve_node_name(&self, guest: &Guest) -> Result<String, Error> {
        if let Some(new) = self.new_node(&guest.node) {
            return Ok(new.name);
        }

        // Remote nodes are defined by resources, so they are known even if the members are not.
        let known = self.cluster.and_then(|cluster| cluster.node(&guest.node));
        let problem = match (
            known,
            self.cluster.and_then(Cluster::nodes),
            self.nodelist(),
        ) {
            (Some(node), ..) if node.kind == NodeKind::Guest => {
                Problem::GuestNode(guest.node.clone())
            }
            (Some(node), ..) => return Ok(node.name.to_string()),
            (None, Some(nodes), _) => Problem::NoSuchNode {
                name: guest.node.clone(),
                known: node_names(nodes.iter()),
            },
            (None, None, Some(list)) => {
                let own = list
                    .iter()
                    .find(|name| name.eq_ignore_ascii_case(&guest.node));
                match own {
                    Some(name) => return Ok(name.clone()),
                    None => Problem::NotInNodelist {
                        name: guest.node.clone(),
                        known: list,
                    },
                }
            }
            (None, None, None) => return Ok(guest.node.clone()),
        };
        let is_reversed = known.is_none()
            && self
                .nodes()
                .iter()
                .any(|node| node.eq_ignore_ascii_case(&guest.domain));
        if is_reversed {
            return Err(Problem::ReversedGuest {
                node: guest.domain.clone(),
                domain: guest.node.clone(),
            }
            .in_spec(guest.span));
        }
        Err(problem.in_spec(guest.span))
    }
}

/// Looks up a node by name. A node that the base does not list is treated as a member that has not joined yet.
pub(crate) fn node_or_assumed_member<'c>(cluster: &Cluster<'c>, name: &str) -> ClusterNode<'c> {
    let listed = cluster.node(name).cloned();
    listed.unwrap_or_else(|| unlisted_member(name.to_owned()))
}

/// Creates a placeholder for a member that the CIB does not list.
pub(crate) fn unlisted_member(name: String) -> ClusterNode<'static> {
    ClusterNode {
        name: name.into(),
        span: Span::NONE,
        kind: NodeKind::Member,
    }
}

fn node_names<'n, 'c: 'n>(nodes: impl Iterator<Item = &'n ClusterNode<'c>>) -> Vec<String> {
    nodes.map(|node| node.name.to_string()).collect()
}
