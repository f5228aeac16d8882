//! Finds the services that a change leaves down, unpromoted, or apart from what they need.

use std::collections::BTreeSet;

use super::{Change, DiffOptions, Harm};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;
use crate::simulation::drill::InstanceRole;
use crate::simulation::drill::judgement::{Judgement, Shortfall};
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::text::hash::HashMap;
use crate::text::sort::StableSort as _;

/// A service that works before a change, but not afterwards.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outage {
    /// The primitive, or a bundle without one.
    pub resource: String,
    /// [`Harm::RunsNowhere`], [`Harm::NotPromoted`] or [`Harm::Separated`].
    pub harm: Harm,
    /// Whether the change asks for this: it disables the service itself, or stops the whole cluster.
    pub is_requested: bool,
}

/// Judges the cluster before the first change and after the latest one.
pub(super) fn judge<'d, 'v, 'c>(
    reconfiguration: &'d Reconfiguration<'v, 'c>,
) -> Option<[Judgement<'d, 'v, 'c>; 2]> {
    Some([
        Judgement::new(&reconfiguration.before).ok()?,
        Judgement::new(reconfiguration.latest()).ok()?,
    ])
}

/// Lets an edited copy of a cluster settle, and calls `read` with the judgement. `None` if the result is not known.
pub(super) fn judge_copy<T>(
    copy: &Parsed<'_>,
    original: &Cluster<'_>,
    options: &DiffOptions,
    read: impl FnOnce(&Judgement<'_, '_, '_>) -> T,
) -> Option<T> {
    let cluster = with_files_of(changed_cluster(original, copy, &options.agents), original);
    let settled = Reconfiguration::start(&cluster, options.now).ok()?;
    Some(read(&Judgement::new(&settled.before).ok()?))
}

/// Returns the services that work once an edited copy has settled.
pub(super) fn working_in_copy(
    copy: &Parsed<'_>,
    original: &Cluster<'_>,
    options: &DiffOptions,
) -> Option<BTreeSet<String>> {
    judge_copy(copy, original, options, |judgement| {
        judgement.working_services()
    })
}

/// Returns the old id of each renamed object, by its new one.
pub(super) fn old_ids(changes: &[Change]) -> HashMap<&str, &str> {
    changes
        .iter()
        .filter_map(|change| Some((change.id.as_str(), change.old_id.as_deref()?)))
        .collect()
}

/// Returns the outages in the order of the new configuration. `stopped` has the nodes that a script stops.
pub(super) fn find(
    [before, after]: &[Judgement<'_, '_, '_>; 2],
    new: &Cluster<'_>,
    changes: &[Change],
    stopped: &[String],
) -> Vec<Outage> {
    let old_ids = old_ids(changes);
    let stops_cluster = new.members().is_some_and(|members| {
        members
            .iter()
            .all(|node| stopped.iter().any(|name| node.is_named(name)))
    });

    let mut outages = Vec::new();
    for id in after.services() {
        let old_id = old_ids.get(id).copied().unwrap_or(id);
        let shortfall = after.shortfall(id);
        let harm = match (before.role(old_id), after.role(id), shortfall) {
            (None | Some(InstanceRole::Stopped), ..) => continue,
            (_, Some(InstanceRole::Stopped), _) => Harm::RunsNowhere,
            (Some(InstanceRole::Promoted), Some(InstanceRole::Unpromoted), _) => Harm::NotPromoted,
            (.., Some(Shortfall::Apart { needs, .. }))
                if !matches!(before.shortfall(old_id), Some(Shortfall::Apart { .. })) =>
            {
                Harm::Separated(needs.to_owned())
            }
            _ => continue,
        };
        let is_requested =
            stops_cluster || matches!(shortfall, None | Some(Shortfall::TooFew { .. }));
        outages.push(Outage {
            resource: id.to_owned(),
            harm,
            is_requested,
        });
    }

    outages.stable_sort_by_cached_key(|outage| Some(new.resource(&outage.resource)?.number()));
    outages
}
