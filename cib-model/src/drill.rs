//! The fire drill: what a cluster does when a node or a resource fails, decided as its scheduler decides.
//!
//! [`Drill::play`] answers for one [`Event`]: where every instance runs afterwards, or why that is not known.

mod choices;
mod events;
mod history;
mod log;
mod opinion;
mod outcome;
mod plan;
mod play;
mod recovery;
mod scheduler;
mod scores;
mod situation;
mod transition;
mod trigger;
mod unforced;
mod watched;
mod why;

pub use outcome::{
    Alternative, Event, Instance, InstanceRole, NodeScore, NotKnown, Outcome, Placement,
    Possibility, Restart, ScorePart,
};

use std::sync::OnceLock;

use opinion::Opinions;
use plan::Plan;
use situation::Situation;

use crate::Cluster;
use crate::value::DateTime;

/// The fire drill of a cluster.
///
/// Fencing works, there is quorum, and every start succeeds but that of the resource that is to fail.
#[derive(Debug)]
pub struct Drill<'v, 'c> {
    cluster: &'v Cluster<'c>,
    plan: Result<Plan<'v>, NotKnown<'v>>,
    started: OnceLock<Result<Situation, NotKnown<'v>>>,
    opinions: Opinions,
}

/// What the clocks of the nodes say.
#[derive(Debug, Clone, Copy)]
struct Clock {
    now: DateTime,
    zone: i64,
}

impl<'v, 'c> Drill<'v, 'c> {
    /// The drill of a cluster. It begins with what runs by the status section, else with everything stopped. What depends on
    /// the time is not known.
    pub fn new(cluster: &'v Cluster<'c>) -> Self {
        Self::with_clock(cluster, None)
    }

    /// The same at a time, where the local time of the nodes is so many seconds ahead of UTC.
    pub fn at(cluster: &'v Cluster<'c>, now: DateTime, zone: i64) -> Self {
        Self::with_clock(cluster, Some(Clock { now, zone }))
    }

    fn with_clock(cluster: &'v Cluster<'c>, clock: Option<Clock>) -> Self {
        let plan = Plan::new(cluster, clock);
        Self {
            cluster,
            opinions: Opinions::new(plan.as_ref().map_or(0, |it| it.nodes.len())),
            plan,
            started: OnceLock::new(),
        }
    }
}
