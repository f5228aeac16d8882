//! Clusters of one node.

use crate::cib::Attr;
use crate::cluster::{Cluster, NodeKind, Targets};

impl Cluster<'_> {
    /// Whether the cluster has one node, which nobody can fence or take over from: a member, with no remote node beside it.
    /// Guest nodes and the containers of bundles run on the member itself, and are fenced by stopping what they run in,
    /// also where fencing is off.
    pub fn has_one_node(&self) -> bool {
        let mut nodes = self.nodes().unwrap_or_default().iter();
        self.has_one_member() && !nodes.any(|node| node.kind == NodeKind::Remote)
    }

    /// Whether one node alone has a vote, so that nothing can split. A configuration that names a node which is not known
    /// was written for more than it lists.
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
