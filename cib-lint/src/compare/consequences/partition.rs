//! Notices that a change is made in a partition without quorum.
//!
//! When the nodes rejoin, the CIB with the higher epoch replaces the other one as a whole. So either this change is lost, or
//! those of the side that serves, whose new services are then stopped and deleted. (Seen on live clusters of 2.1.5.)

use cib_model::Cluster;
use cib_model::internal::missing_without_quorum;
use cib_model::text::{quote_value, truncated_list};

use super::{Consequence, Kind, MAX_NAMES};

/// Returns the risk and the ways on, if a cluster has no quorum and lacks a member.
pub(super) fn find(cluster: &Cluster<'_>) -> Option<Consequence> {
    let missing = missing_without_quorum(cluster);
    let (verb, pronoun) = match missing.len() {
        0 => return None,
        1 => ("is", "it is"),
        _ => ("are", "they are"),
    };
    let names = truncated_list(missing.into_iter().map(quote_value), MAX_NAMES);
    let risk = format!(
        "this side of the cluster has no quorum, and {names} {verb} missing but may be running the services, \
         so the changes of one side will be lost when the nodes rejoin"
    );
    let advice = format!(
        "make the change on the side with quorum, or start the cluster on {names} first; otherwise, go on only after you have checked that {pronoun} off"
    );
    Some(Consequence::new(Kind::NoQuorum, risk).with_help(Some(advice)))
}
