//! Compares both configurations again as they will be later, because a cluster in maintenance reacts to nothing, and one
//! without its second node has no failover to lose.

use std::collections::BTreeSet;

use super::causes::relations::Relations;
use super::normal_operation::{has_maintenance, lacks_nodes, with_all_nodes, without_maintenance};
use super::resilience::Failures;
use super::{
    Change, Diff, DiffOptions, Effects, EventChange, NotPredicted, OTHER_TIMES, new_nodes, outages,
    script,
};
use crate::cib::Parsed;
use crate::cluster::Cluster;
use crate::cluster::changed::changed_cluster;
use crate::cluster::node_files::with_files_of;
use crate::readers::{Cleanup, Operation, Step};
use crate::simulation::drill::Drill;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::text::hash::HashSet;

/// The time at which a change has a consequence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    /// As soon as it is applied.
    Now,
    /// When Pacemaker manages all nodes and resources again.
    AfterMaintenance,
    /// When, in addition, no node is offline or in standby.
    WithAllNodes,
}

impl Phase {
    /// Adds the time to the description of a consequence.
    pub fn qualify(self, consequence: &str) -> String {
        match self {
            Self::Now => consequence.to_owned(),
            Self::AfterMaintenance => format!("{consequence} when the maintenance ends"),
            Self::WithAllNodes => format!("{consequence} when all nodes are back"),
        }
    }
}

/// The consequences that a change has in one phase, and in no earlier one.
#[derive(Debug, Clone, Copy)]
pub struct Prediction<'d> {
    /// The phase.
    pub phase: Phase,
    /// The actions and outages. [`Phase::WithAllNodes`] has only outages.
    pub effects: &'d Result<Effects, NotPredicted>,
    /// The failures that have a better or worse outcome.
    pub events: &'d [EventChange],
}

/// The stored form of a [`Prediction`].
#[derive(Debug, Clone)]
pub(super) struct LaterPhase {
    phase: Phase,
    effects: Result<Effects, NotPredicted>,
    failures: Failures,
}

/// Returns the prediction for the present, followed by one for each later phase that the cluster has.
pub fn predictions(diff: &Diff) -> impl Iterator<Item = Prediction<'_>> {
    let now = Prediction {
        phase: Phase::Now,
        effects: &diff.effects,
        events: &diff.events,
    };
    let later = diff.later.iter().map(|later| Prediction {
        phase: later.phase,
        effects: &later.effects,
        events: &later.failures.changed,
    });
    std::iter::once(now).chain(later)
}

/// Returns the item of [`Diff::assumptions`] which says that only the present time was compared.
pub fn unchecked_times(diff: &Diff) -> Option<&'static str> {
    diff.assumptions
        .contains(&OTHER_TIMES)
        .then_some(OTHER_TIMES)
}

/// Returns the reason why some failures were not compared in a phase whose actions are known.
pub fn unknown_failures(diff: &Diff) -> Option<&NotPredicted> {
    let later = diff
        .later
        .iter()
        .find_map(|later| later.failures.unknown.as_ref());
    diff.unknown_failures.as_ref().or(later)
}

impl Diff {
    /// Returns the effects of a phase, if it has a prediction.
    pub(super) fn effects_in(&mut self, phase: Phase) -> Option<&mut Effects> {
        if phase == Phase::Now {
            return self.effects.as_mut().ok();
        }
        let later = self.later.iter_mut().find(|later| later.phase == phase)?;
        later.effects.as_mut().ok()
    }

    /// Returns the effects of each phase that has a prediction.
    pub(super) fn effects_mut(&mut self) -> impl Iterator<Item = &mut Effects> {
        let later = self.later.iter_mut().map(|later| &mut later.effects);
        std::iter::once(&mut self.effects).chain(later).flatten()
    }

    /// Adds the phases that the clusters before and after the change have. `steps` are those of a script.
    pub(super) fn add_later_phases<'c>(
        &mut self,
        clusters: [&'c Cluster<'c>; 2],
        steps: &[Step],
        options: &DiffOptions,
    ) {
        let [old, new] = clusters;
        let stays_in_maintenance = has_maintenance(new);
        if stays_in_maintenance || has_maintenance(old) {
            let copies = clusters.map(|cluster| without_maintenance(cluster.parsed()));
            let mut later = LaterPhase::new(
                Phase::AfterMaintenance,
                &copies,
                clusters,
                steps,
                &self.changes,
                options,
            );
            self.remove_known(&mut later);
            if stays_in_maintenance {
                self.later.push(later);
            } else if self.effects.is_ok() {
                // The change itself ends the maintenance. Only the failures needed an old side that reacts to them.
                self.events.append(&mut later.failures.changed);
                let unknown = later.effects.err().or(later.failures.unknown);
                self.unknown_failures = self.unknown_failures.take().or(unknown);
            }
        }

        if lacks_nodes(old) && options.needs_all_nodes(clusters, &self.changes) {
            let copies = clusters.map(with_all_nodes);
            let mut later = LaterPhase::new(
                Phase::WithAllNodes,
                &copies,
                clusters,
                &[],
                &self.changes,
                options,
            );
            // The actions would be those of applying the change after the nodes have returned.
            later.effects = later.effects.map(|effects| Effects {
                outages: effects.outages,
                ..Effects::none(old)
            });
            self.remove_known(&mut later);
            self.later.push(later);
        }
    }

    /// Removes what only the simulation of failures adds, including the phase with all nodes.
    pub(super) fn remove_failures(&mut self) {
        (self.events, self.unknown_failures) = (Vec::new(), None);
        self.later
            .retain(|later| later.phase != Phase::WithAllNodes);
        for later in &mut self.later {
            later.failures = Failures::default();
        }
    }

    /// Removes the consequences that an earlier phase has.
    fn remove_known(&self, later: &mut LaterPhase) {
        for earlier in predictions(self) {
            let events: HashSet<_> = earlier
                .events
                .iter()
                .map(|event| {
                    (
                        event.is_worse,
                        &event.scenario,
                        &event.resource,
                        &event.harm,
                    )
                })
                .collect();
            later.failures.changed.retain(|event| {
                !events.contains(&(
                    event.is_worse,
                    &event.scenario,
                    &event.resource,
                    &event.harm,
                ))
            });

            let (Ok(known), Ok(effects)) = (earlier.effects, &mut later.effects) else {
                continue;
            };
            // The target node can differ, because a node in maintenance takes no resources.
            let actions: HashSet<_> = known
                .actions
                .iter()
                .map(|action| (&action.resource, action.kind, &action.from))
                .collect();
            effects
                .actions
                .retain(|action| !actions.contains(&(&action.resource, action.kind, &action.from)));

            let down: HashSet<_> = known
                .outages
                .iter()
                .map(|outage| &outage.resource)
                .collect();
            // The requested ones stay, because they explain the outages of their dependents.
            effects
                .outages
                .retain(|outage| outage.is_requested || !down.contains(&outage.resource));
            effects.fenced.retain(|node| !known.fenced.contains(node));
            effects
                .unfenced
                .retain(|node| !known.unfenced.contains(node));
            effects
                .pending_fencing
                .retain(|node| !known.pending_fencing.contains(node));
        }
    }
}

impl LaterPhase {
    /// Simulates the change between the `copies` of the old and the new cluster.
    fn new(
        phase: Phase,
        copies: &[Parsed<'_>; 2],
        originals: [&Cluster<'_>; 2],
        steps: &[Step],
        changes: &[Change],
        options: &DiffOptions,
    ) -> Self {
        let [old, new] = [0, 1].map(|side| {
            let copy = changed_cluster(originals[side], &copies[side], &options.agents);
            with_files_of(copy, originals[side])
        });
        let numbers = refreshes(steps).map(|(number, _)| number);
        let parsed = script::parse_steps(originals[0].parsed(), steps, numbers);
        let at_refresh = script::interpret(&parsed, originals[0], options);
        let refreshed: Vec<_> = refreshes(steps)
            .filter_map(|(number, cleanup)| Some((cleanup, at_refresh.get(&number)?)))
            .collect();

        let (effects, failures) = match simulate([&old, &new], &refreshed, changes, options) {
            Ok((effects, failures)) => (Ok(effects), failures),
            Err(reason) => (Err(reason), Failures::default()),
        };
        Self {
            phase,
            effects,
            failures,
        }
    }
}

fn simulate<'c>(
    clusters: [&'c Cluster<'c>; 2],
    refreshed: &[(&Cleanup, &'c Cluster<'c>)],
    changes: &'c [Change],
    options: &DiffOptions,
) -> Result<(Effects, Failures), NotPredicted> {
    let [old, new] = clusters;
    let mut reconfiguration = Reconfiguration::start(old, options.now)?;
    for (cleanup, cluster) in refreshed {
        reconfiguration.refresh(cleanup, cluster);
    }
    reconfiguration.apply(new, None)?;

    let mut effects = Effects::new(&reconfiguration, clusters, changes);
    if effects.is_from_status && !effects.actions.is_empty() {
        let spared = spared_resources(&reconfiguration);
        effects
            .actions
            .retain(|action| !spared.contains(action.resource.as_str()));
    }
    if let Some(judgements) = outages::judge(&reconfiguration) {
        effects.outages = outages::find(&judgements, new, changes, &[]);
    }

    let mut failures = Failures::default();
    if options.needs_failures(clusters, changes) {
        let relations = Relations::new(clusters, changes);
        failures = new_nodes::compare_failures(
            &reconfiguration,
            clusters,
            changes,
            Some(&relations),
            options,
        );
    }
    Ok((effects, failures))
}

/// Returns the resources on which only the old configuration would act. For example, a ban that is added and removed in
/// one maintenance never moves its resource, so nothing has to move back.
fn spared_resources<'v>(reconfiguration: &Reconfiguration<'v, '_>) -> BTreeSet<&'v str> {
    let affected = |drill: &Drill<'v, '_>| -> Option<BTreeSet<_>> {
        Some(
            drill
                .plan()
                .ok()?
                .actions
                .iter()
                .map(|action| action.resource)
                .collect(),
        )
    };
    match (
        affected(&reconfiguration.before),
        affected(reconfiguration.latest()),
    ) {
        (Some(old), Some(new)) => &old - &new,
        _ => BTreeSet::new(),
    }
}

/// Returns the refreshes of a script, each with the number of its step.
fn refreshes(steps: &[Step]) -> impl Iterator<Item = (usize, &Cleanup)> {
    (1..)
        .zip(steps)
        .filter_map(|(number, step)| match &step.operation {
            Some(Operation::Cleanup(cleanup)) if cleanup.is_refresh => Some((number, cleanup)),
            _ => None,
        })
}
