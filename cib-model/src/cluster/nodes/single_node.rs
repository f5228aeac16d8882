//! Detects single-node clusters.

use crate::cib::Attr;
use crate::cluster::{Cluster, NodeKind, Targets};

/// # Nodes: clusters of one
impl Cluster<'_> {
    /// Returns whether the cluster has one cluster node and no remote node, so that no other node can fence it or take
    /// over.
    ///
    /// Guest and bundle nodes do not count. They run on the cluster node, and are recovered by stopping their resource
    /// even if fencing is disabled.
    pub fn has_one_node(&self) -> bool {
        let mut nodes = self.nodes().unwrap_or_default().iter();
        self.has_one_member() && !nodes.any(|node| node.kind == NodeKind::Remote)
    }

    /// Returns whether exactly one node has a vote, so that the cluster cannot split.
    ///
    /// A reference to an unknown node shows that the configuration is meant for more nodes than it lists, and gives
    /// `false`.
    pub fn has_one_member(&self) -> bool {
        let is_known = |name: &str| self.node(name).is_some();
        let constraints = self.cib.locations();
        let mut named = constraints.filter_map(|location| location.node.as_ref().map(Attr::as_str));
        let states = self.cib.status.iter().flat_map(|it| &it.node_states);
        let mut seen = states.filter_map(|state| state.uname.as_ref().map(Attr::as_str));
        let mut devices = self.fence_devices().iter();
        self.members().is_some_and(|members| members.len() == 1)
            && named.all(is_known)
            && seen.all(is_known)
            && devices.all(|device| match &device.targets {
                Targets::Known(targets) => targets.iter().all(|it| is_known(it.name)),
                Targets::Any | Targets::Unknown => true,
            })
    }
}
