//! Simulates what a cluster does when a node or a resource fails, with the decisions of Pacemaker's scheduler.
//!
//! [`Drill::play`] returns where every instance runs after one [`Event`], or why that is not known. Every known answer is meant to
//! agree with `crm_simulate`. An event goes through these modules:
//!
//! | module | step |
//! |---|---|
//! | `model` | numbers the nodes and instances, and finds the features that the drill does not cover |
//! | `state` | has the nodes that are up and the instances that run, after a cold start or from the status section |
//! | `scheduler` | chooses a node and a role for each instance, and traces the scores |
//! | `transition` | applies the actions that the order constraints allow, until the cluster settles |
//! | `what_if` | repeats the event with other promotion scores, or with stickiness |
//! | `explain` | finds the reasons why a resource runs where it does |
//!
//! ```
//! use cib_model::drill::{Drill, Event};
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new(
//!     "cib.xml",
//!     r#"<configuration><constraints/>
//!          <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
//!          <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
//!          <resources><primitive id="web" class="systemd" type="nginx"/></resources>
//!        </configuration>"#,
//! );
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! let drill = Drill::new(&cluster);
//! let placement = drill.placement_after(&Event::Start).unwrap();
//! assert_eq!(placement.instances[0].node, Some("a"));
//! # Ok::<(), cib_model::XmlError>(())
//! ```

mod events;
mod explain;
mod model;
mod on_fail;
mod outcome;
mod play;
mod scheduler;
mod state;
mod transition;
mod what_if;

use std::sync::OnceLock;

use model::Plan;
pub use outcome::{
    Alternative, Event, Instance, InstanceRole, NodeScore, NotKnown, Outcome, Placement,
    Possibility, Restart, ScorePart,
};
use state::Situation;
use what_if::promotion_scores::Opinions;

use crate::cluster::Cluster;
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
