//! Simulates how a cluster reacts when a node or a resource fails, by reproducing the decisions of Pacemaker's
//! scheduler.
//!
//! [`Drill::simulate`] returns where every instance runs after one [`Event`], or why that cannot be predicted. Every
//! prediction is meant to agree with `crm_simulate`. The modules are layers, and each imports only from those before it:
//!
//! | module | contents |
//! |---|---|
//! | `index`, `scores` | the indexes of units and nodes; the node scores of a resource |
//! | `assumptions`, `outcome` | what a simulation can assume about agents and stickiness; the public events and results |
//! | `release` | how the schedulers of Pacemaker's releases differ |
//! | `model` | the nodes, instances and constraints; detects unsupported features |
//! | `on_fail`, `definitions` | the reaction to a failed operation, and to a changed definition |
//! | `state` | online nodes and running instances, after a cold start or from the status section |
//! | `scheduler` | assigns a node and a role to each instance, and traces the scores |
//! | `transition` | applies the actions that the order constraints allow, until the cluster settles |
//! | `steps` | combines the operations of all transitions into actions |
//! | `simulator` | [`Drill`]: applies an event, and lets the cluster settle |
//! | `execution_order` | ranks actions in the order in which they complete |
//! | `what_if` | repeats an event with other promotion scores, with stickiness, or without the present conditions |
//! | `explain` | finds the reasons why a resource runs where it does |
//! | `judgement` | decides whether each service runs as configured, now and after the loss of a node |
//! | `harm` | lists what an event makes worse, and finds the line that causes each harm |
//! | `simulate`, `plan` | assemble an [`Outcome`], and a [`Plan`] |
//! | `reconfigure` | carries a state over to a new configuration, for [`diff`](crate::diff) |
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

mod assumptions;
pub(crate) mod budget;
mod definitions;
pub(crate) mod execution_order;
mod explain;
mod harm;
mod index;
pub(crate) mod judgement;
pub(crate) mod model;
mod on_fail;
mod outcome;
mod plan;
pub(crate) mod reconfigure;
mod release;
mod scheduler;
mod scores;
mod simulate;
pub(crate) mod simulator;
mod state;
pub(crate) mod steps;
mod transition;
pub(crate) mod what_if;

pub use explain::Explainer;
pub use outcome::{
    Alternative, Event, FailingOperation, Harm, HarmCause, HarmKind, Instance, InstanceRole,
    NodeScore, NotKnown, Outcome, Placement, Possibility, Restart, ScorePart,
};
pub use plan::{FencedNode, FencingReason, Plan, PlanAction};
pub use simulator::Drill;
pub use simulator::hypervisors::LostGuest;
