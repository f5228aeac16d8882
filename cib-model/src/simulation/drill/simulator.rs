//! The simulator: the model of one cluster, its state before any event, and the caches that the events share.

mod dependents;
pub(super) mod events;
pub(super) mod hypervisors;
mod monitors;
pub(super) mod placement;
pub(crate) mod quorum;

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use dependents::Dependents;

use super::assumptions::AgentScoresCache;
use super::model::{Clock, Model};
use super::outcome::NotKnown;
use super::scheduler::{AssignmentCache, ScheduleError, Tracing};
use super::state::{ClusterState, history};
use super::transition::{self, SettleError, Settled, Transition};
use crate::cluster::{Cluster, Hypervisor};
use crate::value::DateTime;

/// A failure simulator for one cluster.
///
/// The simulation assumes that fencing works, and that every start succeeds except that of the failing resource. It
/// assumes quorum unless the status section or the votes show otherwise.
#[derive(Debug)]
pub struct Drill<'v, 'c> {
    pub(in crate::simulation) cluster: &'v Cluster<'c>,
    pub(super) model: Result<Model<'v>, NotKnown<'v>>,
    recorded_state: OnceLock<Result<Option<ClusterState>, NotKnown<'v>>>,
    pub(super) initial_state: OnceLock<Result<ClusterState, NotKnown<'v>>>,
    pub(super) agent_scores_cache: AgentScoresCache,
    runs: AtomicUsize,
    assignment_cache: OnceLock<AssignmentCache>,
    dependents: OnceLock<Dependents>,
    hypervisors: OnceLock<Vec<Hypervisor<'v>>>,
}

impl<'v, 'c> Drill<'v, 'c> {
    /// Creates a drill that starts from the state in the status section or, without one, with all resources stopped.
    ///
    /// Rules with dates use the time of [`Cluster::at`]. Without one, results that depend on them are [`NotKnown`].
    pub fn new(cluster: &'v Cluster<'c>) -> Self {
        let clock = cluster.now.map(|now| Clock { now, zone: 0 });
        Self::with_clock(cluster, clock, None)
    }

    /// Creates a drill that evaluates date rules at the time `now`. `zone` is the UTC offset of the nodes in seconds,
    /// positive east of Greenwich.
    pub fn at(cluster: &'v Cluster<'c>, now: DateTime, zone: i64) -> Self {
        Self::with_clock(cluster, Some(Clock { now, zone }), None)
    }

    /// `origin` is the configuration with which the status was recorded, if that is another one.
    pub(super) fn with_clock(
        cluster: &'v Cluster<'c>,
        clock: Option<Clock>,
        origin: Option<&Cluster<'_>>,
    ) -> Self {
        let model = Model::new(cluster, clock, origin);
        Self {
            cluster,
            agent_scores_cache: AgentScoresCache::new(
                model.as_ref().map_or(0, |it| it.nodes.len()),
            ),
            model,
            recorded_state: OnceLock::new(),
            initial_state: OnceLock::new(),
            runs: AtomicUsize::new(0),
            assignment_cache: OnceLock::new(),
            dependents: OnceLock::new(),
            hypervisors: OnceLock::new(),
        }
    }

    /// Returns the settled cluster state before any failure. It is computed once and cached.
    pub(super) fn initial_state(&self) -> &Result<ClusterState, NotKnown<'v>> {
        self.initial_state.get_or_init(|| {
            let model = self.model.as_ref().map_err(Clone::clone)?;
            history::check_no_node_joins(self.cluster)?;
            Ok(self.settle(model, &self.present_state(model)?)?.state)
        })
    }

    /// Returns the cached result of [`history::from_status`].
    pub(super) fn recorded_state(
        &self,
        model: &Model<'v>,
    ) -> Result<Option<&ClusterState>, NotKnown<'v>> {
        let read = || history::from_status(model, self.cluster);
        let recorded = self.recorded_state.get_or_init(read);
        recorded.as_ref().map(Option::as_ref).map_err(Clone::clone)
    }

    /// Returns the recorded state, or else that of a cold start.
    pub(super) fn present_state(&self, model: &Model<'v>) -> Result<ClusterState, NotKnown<'v>> {
        let recorded = self.recorded_state(model)?;
        Ok(recorded.map_or_else(|| ClusterState::cold_start(model), Clone::clone))
    }

    pub(super) fn assignment_cache(&self, model: &Model<'v>) -> &AssignmentCache {
        self.assignment_cache
            .get_or_init(|| AssignmentCache::new(model))
    }

    pub(super) fn dependents(&self, model: &Model<'v>) -> &Dependents {
        self.dependents.get_or_init(|| Dependents::new(model))
    }

    /// Runs transitions until the cluster settles.
    pub(super) fn settle(
        &self,
        model: &Model<'v>,
        from: &ClusterState,
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.settle_observed(model, from, &mut |_, _| {})
    }

    /// Like [`Self::settle`], and calls `observe` for each transition, with the state before it.
    pub(super) fn settle_observed(
        &self,
        model: &Model<'v>,
        from: &ClusterState,
        observe: &mut dyn FnMut(&ClusterState, &Transition),
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.run(model, from, Tracing::Off, observe)
    }

    /// Like [`Self::settle`], and keeps each transition with the causes of its scores.
    pub(super) fn settle_traced(
        &self,
        model: &Model<'v>,
        from: &ClusterState,
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.run(model, from, Tracing::On, &mut |_, _| {})
    }

    fn run(
        &self,
        model: &Model<'v>,
        from: &ClusterState,
        tracing: Tracing,
        observe: &mut dyn FnMut(&ClusterState, &Transition),
    ) -> Result<Settled<'v>, NotKnown<'v>> {
        self.runs.fetch_add(1, Ordering::Relaxed);
        transition::settle(model, self.assignment_cache(model), from, tracing, observe)
            .map_err(|error| explain_unsettled(model, error))
    }
}

/// Returns the number of times that a drill has let its cluster settle.
pub fn count_runs(drill: &Drill<'_, '_>) -> usize {
    drill.runs.load(Ordering::Relaxed)
}

fn explain_unsettled<'v>(model: &Model<'v>, error: SettleError) -> NotKnown<'v> {
    match error {
        SettleError::Schedule(ScheduleError::TooLarge) => {
            NotKnown::new("the cluster is too large for a drill")
        }
        SettleError::Schedule(ScheduleError::ReleaseUnsure(unit)) => {
            let id = model.display_name(unit);
            let version = model.release.version;
            NotKnown::new(format!(
                    "the releases before and after Pacemaker {version} place `{id}` differently, and {version} has a part of that change"
                )).of(id)
        }
        SettleError::Endless(unit) => {
            let id = unit.map(|it| model.units[it].id);
            let how = id.map(|id| format!(": Pacemaker moves or restarts `{id}` again and again"));
            let reason = format!("the cluster never settles{}", how.unwrap_or_default());
            NotKnown {
                is_endless: true,
                ..NotKnown::new(reason).of(id)
            }
        }
    }
}
