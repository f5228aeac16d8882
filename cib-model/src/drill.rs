//! Simulates how a cluster reacts when a node or a resource fails, by reproducing the decisions of Pacemaker's
//! scheduler.
//!
//! [`Drill::play`] returns where every instance runs after one [`Event`], or why that cannot be predicted. Every
//! prediction is meant to agree with `crm_simulate`. An event goes through these modules:
//!
//! | module | step |
//! |---|---|
//! | `model` | indexes the nodes, instances and constraints, and detects unsupported features |
//! | `state` | tracks online nodes and running instances, after a cold start or from the status section |
//! | `release` | lists how the schedulers of Pacemaker's releases differ |
//! | `scheduler` | assigns a node and a role to each instance, and traces the scores |
//! | `transition` | applies the actions that the order constraints allow, until the cluster settles |
//! | `what_if` | repeats the event with other promotion scores, or with stickiness |
//! | `plan` | lists the fencing and the actions that the recorded state still requires |
//! | `reconfigure` | carries a state over to a new configuration, for [`diff`](crate::diff) |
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
mod hypervisors;
mod model;
mod on_fail;
mod outcome;
mod plan;
mod play;
pub(crate) mod reconfigure;
mod release;
mod scheduler;
mod state;
mod transition;
mod what_if;

use std::sync::OnceLock;

pub use hypervisors::LostGuest;
use model::Model;
pub use outcome::{
    Alternative, Event, Instance, InstanceRole, NodeScore, NotKnown, Outcome, Placement,
    Possibility, Restart, ScorePart,
};
pub use plan::{FencedNode, FencingReason, Plan, PlanAction};
use state::ClusterState;
use what_if::promotion_scores::AgentScoresCache;

use crate::cluster::{Cluster, Hypervisor};
use crate::value::DateTime;

/// A failure simulator for one cluster.
///
/// The simulation assumes that fencing works, that the cluster has quorum, and that every start succeeds except that of
/// the failing resource.
#[derive(Debug)]
pub struct Drill<'v, 'c> {
    cluster: &'v Cluster<'c>,
    model: Result<Model<'v>, NotKnown<'v>>,
    initial_state: OnceLock<Result<ClusterState, NotKnown<'v>>>,
    agent_scores_cache: AgentScoresCache,
    hypervisors: OnceLock<Vec<Hypervisor<'v>>>,
}

/// The current time and time zone of the nodes, for evaluating date rules.
#[derive(Debug, Clone, Copy)]
struct Clock {
    now: DateTime,
    zone: i64,
}

impl<'v, 'c> Drill<'v, 'c> {
    /// Creates a drill that starts from the state in the status section or, without one, with all resources stopped.
    ///
    /// Results that depend on the current time are reported as [`NotKnown`]; see [`Drill::at`].
    pub fn new(cluster: &'v Cluster<'c>) -> Self {
        Self::with_clock(cluster, None)
    }

    /// Creates a drill that evaluates date rules at the time `now`. `zone` is the UTC offset of the nodes in seconds,
    /// positive east of Greenwich.
    pub fn at(cluster: &'v Cluster<'c>, now: DateTime, zone: i64) -> Self {
        Self::with_clock(cluster, Some(Clock { now, zone }))
    }

    fn with_clock(cluster: &'v Cluster<'c>, clock: Option<Clock>) -> Self {
        let model = Model::new(cluster, clock);
        Self {
            cluster,
            agent_scores_cache: AgentScoresCache::new(
                model.as_ref().map_or(0, |it| it.nodes.len()),
            ),
            model,
            initial_state: OnceLock::new(),
            hypervisors: OnceLock::new(),
        }
    }
}
