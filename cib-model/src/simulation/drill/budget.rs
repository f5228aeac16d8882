//! Limits the simulations and trials of one report. It counts work instead of time, so the same input gives the same report.
//!
//! The unit is one node score for one primitive. The rules have their share first. The rest goes to the causes of findings, then
//! to their commands, and last to their fixes.

use crate::cluster::Cluster;
use crate::value::{Integer, Scalar as _};

/// The work of one report, which takes about a second.
const TOTAL: usize = 128_000;
/// The prediction of a change may take as long as this many reports.
const REPORTS_PER_CHANGE: usize = 10;
/// In a cluster with this work for one run, a rule may simulate any number of events.
const SMALL_RUN: usize = 2_000;
/// The work of a trial in the smallest cluster.
const MIN_TRIAL: usize = 1_000;
/// The number of bytes that are parsed and checked in one unit.
const BYTES_PER_UNIT: usize = 60;
/// The number of remote nodes that cost as much as one cluster node.
const REMOTES_PER_MEMBER: usize = 8;
/// An event reuses the model and most assignments, so this many cost as much as one run.
const EVENTS_PER_RUN: usize = 8;
/// A fix is also reviewed for each failure, which costs as much as this many trials.
const TRIALS_PER_FIX: usize = 5;

/// The work that is left for one cluster.
#[derive(Debug, Clone, Copy)]
pub struct Budget {
    left: usize,
    /// The work of checking and simulating one edited copy.
    per_trial: usize,
    spent: usize,
}

impl Budget {
    /// A budget without a limit.
    pub const UNLIMITED: Self = Self {
        left: usize::MAX,
        per_trial: 0,
        spent: 0,
    };

    /// Returns whether a rule may simulate the first placement and this many events.
    pub fn admits_rule(cluster: &Cluster<'_>, events: usize) -> bool {
        let run = run_work(cluster);
        run <= SMALL_RUN
            || (!has_too_many_instances(cluster) && drill_work(run, events) <= TOTAL / 2)
    }

    /// Returns the work of the runs that the rules have made. It takes at most half of the budget.
    pub fn used_by_rules(cluster: &Cluster<'_>, runs: usize) -> usize {
        drill_work(run_work(cluster), runs).min(TOTAL / 2)
    }

    /// Returns whether a report may have a drill with this many events.
    pub fn admits_events(cluster: &Cluster<'_>, events: usize) -> bool {
        run_work(cluster).saturating_mul(events) / EVENTS_PER_RUN <= TOTAL
    }

    /// Returns whether the review of a change may predict this many events.
    pub fn admits_change(cluster: &Cluster<'_>, events: usize) -> bool {
        run_work(cluster).saturating_mul(events) / EVENTS_PER_RUN <= TOTAL * REPORTS_PER_CHANGE
    }

    /// Returns what is left after some work.
    pub fn after(cluster: &Cluster<'_>, work: usize) -> Self {
        let run = run_work(cluster);
        Self {
            left: TOTAL.saturating_sub(work),
            per_trial: run.max(cluster.parsed().source.text().len() / BYTES_PER_UNIT),
            spent: 0,
        }
    }

    /// Returns a share that leaves as much for later steps.
    #[must_use]
    pub fn half(self) -> Self {
        Self {
            left: self.left / 2,
            ..self
        }
    }

    /// Pays for trying `count` edits. Returns `false`, and pays nothing, if too little is left.
    pub fn pay_trials(&mut self, count: usize) -> bool {
        self.pay(self.per_trial.max(MIN_TRIAL).saturating_mul(count))
    }

    /// Like [`Self::pay_trials`], for one batch of fixes.
    pub fn pay_fixes(&mut self) -> bool {
        self.pay(self.per_trial.saturating_mul(TRIALS_PER_FIX).max(MIN_TRIAL))
    }

    /// Returns the work that was paid since the last call.
    pub fn take_spent(&mut self) -> usize {
        std::mem::take(&mut self.spent)
    }

    fn pay(&mut self, work: usize) -> bool {
        let Some(left) = self.left.checked_sub(work) else {
            log::debug!("limit: the budget of the report leaves out a trial");
            return false;
        };
        self.left = left;
        self.spent += work;
        true
    }
}

fn drill_work(run: usize, events: usize) -> usize {
    run.saturating_mul(events + EVENTS_PER_RUN) / EVENTS_PER_RUN
}

/// Estimates the work of one scheduler run, without creating an instance.
fn run_work(cluster: &Cluster<'_>) -> usize {
    let members = cluster.members().map_or(0, |members| members.len());
    let remotes = cluster
        .nodes()
        .map_or(0, <[_]>::len)
        .saturating_sub(members);
    let primitives = cluster
        .primitives()
        .len()
        .saturating_add(surplus_instances(cluster));
    primitives.saturating_mul(members + remotes / REMOTES_PER_MEMBER)
}

/// Returns whether `clone-max` asks for more instances than any simulation creates.
pub fn has_too_many_instances(cluster: &Cluster<'_>) -> bool {
    const MAX_SURPLUS: usize = 2_000;
    surplus_instances(cluster) > MAX_SURPLUS
}

/// Counts the instances of primitives beyond one for each node. The size of a file does not bound them.
fn surplus_instances(cluster: &Cluster<'_>) -> usize {
    let nodes = cluster.nodes().map_or(0, <[_]>::len);
    let clones = cluster
        .resources()
        .iter()
        .filter(|resource| resource.is_clone());
    clones
        .filter_map(|clone| {
            let count = Integer::read(cluster.meta_of(clone, "clone-max")?.value.as_str()).ok()?;
            let surplus = usize::try_from(count).ok()?.checked_sub(nodes)?;
            Some(surplus.saturating_mul(cluster.primitives_within(clone).len()))
        })
        .fold(0, usize::saturating_add)
}
