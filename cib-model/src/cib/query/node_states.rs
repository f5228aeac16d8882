//! What the attributes of a `<node_state>` mean.

use crate::cib::{Attr, NodeState};
use crate::value::{Boolean, Scalar as _};

impl NodeState<'_> {
    /// Returns whether the node is a member at the cluster layer (`in_ccm`), or `None` if the attribute is missing or
    /// invalid.
    pub fn is_in_cluster(&self) -> Option<bool> {
        let attr = self.in_ccm.as_ref()?;
        parse_membership_flag(attr, "true", "false").or_else(|| Boolean::read(attr.as_str()).ok())
    }

    /// Returns whether the node's controller is online (`crmd`), or `None` if the attribute is missing or invalid.
    pub fn is_controller_online(&self) -> Option<bool> {
        parse_membership_flag(self.crmd.as_ref()?, "online", "offline")
    }

    /// Returns whether the node is in the cluster and its controller has not gone, or `None` if that is not recorded.
    /// Unlike [`crate::Cluster::membership`], this also covers remote nodes, and nodes that wait to be fenced.
    pub fn is_online(&self) -> Option<bool> {
        Some(self.is_in_cluster()? && self.is_controller_online() != Some(false))
    }
}

/// Parses `in_ccm` or `crmd`: the keyword `yes` or `no`, or a timestamp in Pacemaker 2.1.7 and later.
///
/// Returns `None` for any other value, which Pacemaker treats as false.
fn parse_membership_flag(attr: &Attr<'_>, yes: &str, no: &str) -> Option<bool> {
    let text = attr.as_str();
    if text.eq_ignore_ascii_case(yes) {
        return Some(true);
    }
    if text.eq_ignore_ascii_case(no) {
        return Some(false);
    }
    let time = text.parse::<u64>().ok();
    time.map(|time| time > 0)
}
