//! Finds the services that a change adds, but that do not start, and tells what holds them back.

use std::collections::BTreeSet;
use std::convert::Infallible;

use super::normal_operation::{enable_all, has_maintenance, with_all_nodes, without_maintenance};
use super::outages::judge_copy;
use super::preconditions::{Preconditions, end_waiting, preconditions_in};
use super::{Change, ChangeKind, DiffOptions};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::cluster::management::ManagementSwitch;
use crate::simulation::drill::InstanceRole;
use crate::simulation::drill::judgement::{Judgement, Shortfall};

/// A new service that should run, but does not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unstarted {
    /// The primitive, or a bundle without one.
    pub resource: String,
    /// The reason why it does not start.
    pub hindrance: Hindrance,
}

/// The reason why a new service does not start.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Hindrance {
    /// The configuration leaves it no node, even with all nodes online.
    Configuration,
    /// It needs a resource that is stopped on purpose.
    DisabledResource,
    /// The present state, with these preconditions if they are known.
    State(Option<Preconditions>),
}

/// Returns the new services that do not start. `applied` is the new configuration with the status of `old`, and `after` its
/// judgement.
///
/// A service that waits for a ticket, a date or a node attribute is left out, and so is one that starts when the maintenance ends.
pub(super) fn find(
    after: &Judgement<'_, '_, '_>,
    [old, applied]: [&Cluster<'_>; 2],
    changes: &[Change],
    options: &DiffOptions,
) -> Vec<Unstarted> {
    let added = changes
        .iter()
        .filter(|change| change.kind == ChangeKind::Added && change.object.is_resource());
    let mut down: Vec<_> = added.map(|change| change.id.clone()).collect();
    down.retain(|id| {
        after.shortfall(id) == Some(Shortfall::Down) && !is_added_unmanaged(applied, id)
    });

    let running_in = |copy: &Parsed<'_>| judge_copy(copy, applied, options, running_services);
    if !down.is_empty() && has_maintenance(applied) {
        let running = running_in(&without_maintenance(applied.parsed())).unwrap_or_default();
        down.retain(|id| !running.contains(id));
    }
    // Without a fence device nothing starts, which a finding reports.
    if down.is_empty() || applied.lacks_fencing() {
        return Vec::new();
    }

    // Each copy removes a further kind of obstacle.
    let mut copy = with_all_nodes(applied);
    if let Some(status) = &mut copy.cib.status {
        status.node_states.clear();
    }
    copy.cib.have_quorum = None;
    let with_nodes = running_in(&copy);
    end_waiting(&mut copy, applied, options);
    let after_waiting = running_in(&copy);
    enable_all(&mut copy.cib);
    let with_all_enabled = running_in(&copy);

    // At a cold start, a new service can take the capacity of one that runs now.
    let displaces = with_nodes
        .as_ref()
        .is_some_and(|running| !running.is_superset(&running_services(after)));
    let (mut preconditions, _) = preconditions_in(
        applied.parsed(),
        &down.iter().cloned().collect(),
        old,
        applied,
        options,
    );
    let mut unstarted = Vec::new();
    for id in down {
        let starts =
            |running: &Option<BTreeSet<String>>| running.as_ref().map(|ids| ids.contains(&id));
        let hindrance = match [&with_nodes, &after_waiting, &with_all_enabled].map(starts) {
            [Some(true), ..] if displaces => Hindrance::Configuration,
            [Some(false), Some(true), _] => continue,
            [Some(false), Some(false), Some(true)] => Hindrance::DisabledResource,
            [Some(false), Some(false), Some(false)] => Hindrance::Configuration,
            _ => Hindrance::State(preconditions.remove(&id)),
        };
        unstarted.push(Unstarted {
            resource: id,
            hindrance,
        });
    }
    unstarted
}

fn running_services(judgement: &Judgement<'_, '_, '_>) -> BTreeSet<String> {
    let running = judgement
        .services()
        .filter(|id| judgement.role(id) > Some(InstanceRole::Stopped));
    running.map(str::to_owned).collect()
}

/// Returns whether the meta-attributes of a resource keep Pacemaker from managing it.
fn is_added_unmanaged(cluster: &Cluster<'_>, id: &str) -> bool {
    let value_of = |switch: ManagementSwitch| {
        let resource = cluster
            .resource(id)
            .filter(|_| switch != ManagementSwitch::MaintenanceMode);
        let setting = resource.and_then(|it| cluster.meta_of(it, switch.name()));
        Ok::<_, Infallible>(setting.map(|it| it.value.as_str()))
    };
    matches!(ManagementSwitch::find(value_of), Ok(Some(_)))
}
