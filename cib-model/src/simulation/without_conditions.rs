//! Repeats events without the temporary conditions of a cluster, to tell their outages from those of the configuration.

use std::collections::BTreeSet;

use super::diff::normal_operation::{end_standby, without_maintenance};
use super::drill::what_if::ended_conditions::ConditionKind;
use super::drill::{Drill, Event, InstanceRole, Placement};
use crate::cib::{Attr, Parsed};
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;
use crate::facts::left_by;

/// Returns, for each event of `drill`, the resources that would be down or unpromoted after it if all conditions of the
/// kinds in `ended` were over. An entry is `None` if that is not known.
pub fn down_without_conditions<'v>(
    cluster: &Cluster<'_>,
    drill: &Drill<'v, '_>,
    events: &[Event<'v>],
    ended: &[ConditionKind],
) -> Vec<Option<BTreeSet<String>>> {
    let copy = edited_copy(cluster.parsed(), ended);
    let copy = with_files_of(changed_cluster(cluster, &copy, &[]), cluster).at(drill.now());
    let normal = Drill::after_conditions(&copy, ended).ok();

    let results = events.iter().map(|event| {
        let normal = normal.as_ref()?;
        let event = normal.corresponding(drill, event)?;
        Some(unavailable(&normal.placement_after(&event).ok()?))
    });
    results.collect()
}

/// Returns a copy without the settings and constraints that cause conditions of these kinds.
fn edited_copy<'a>(parsed: &Parsed<'a>, ended: &[ConditionKind]) -> Parsed<'a> {
    let mut copy = if ended.contains(&ConditionKind::Maintenance) {
        without_maintenance(parsed)
    } else {
        parsed.with_cib(parsed.cib.clone())
    };
    if ended.contains(&ConditionKind::Standby) {
        end_standby(&mut copy.cib);
    }
    if ended.contains(&ConditionKind::Ban) {
        let configurations = copy.cib.configuration.iter_mut();
        for constraints in configurations.flat_map(|all| &mut all.constraints) {
            constraints
                .locations
                .retain(|location| left_by(location.id()).is_none());
        }
    }

    // The nodes that return bring their votes.
    if ended.contains(&ConditionKind::Absence)
        && let Some(quorum) = &mut copy.cib.have_quorum
    {
        *quorum = Attr::with_spans("true".into(), quorum.name_span(), quorum.span());
    }
    copy
}

/// Returns the primitives and bundles of which no instance serves users.
fn unavailable(placement: &Placement<'_>) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    let mut serving = BTreeSet::new();
    for instance in &placement.instances {
        let id = instance.bundle.unwrap_or(instance.resource);
        all.insert(id);
        if matches!(
            instance.role,
            InstanceRole::Started | InstanceRole::Promoted
        ) && !instance.is_blocked
        {
            serving.insert(id);
        }
    }
    all.difference(&serving).map(|&id| id.to_owned()).collect()
}
