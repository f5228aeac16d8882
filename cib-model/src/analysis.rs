//! Analyses of a whole configuration. Each is a function of a [`Cluster`](crate::Cluster), and caches nothing.
//!
//! ```
//! use cib_model::{Cluster, SourceFile, analysis, parse};
//!
//! let source = SourceFile::new("cib.xml", r#"<configuration>
//!   <resources>
//!     <primitive id="db" class="systemd" type="mariadb"/>
//!     <primitive id="web" class="systemd" type="nginx"/>
//!   </resources>
//!   <constraints>
//!     <rsc_order id="db-first" first="db" then="web"/>
//!     <rsc_order id="web-first" first="web" then="db"/>
//!   </constraints>
//! </configuration>"#);
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! assert_eq!(analysis::ordering_loops(&cluster).len(), 1);
//! # Ok::<(), cib_model::XmlError>(())
//! ```
//!
//! | question | functions |
//! |---|---|
//! | Do the constraints keep a resource with what it needs? | [`needs`], [`uncolocated`], [`unordered`] |
//! | Do the constraints contradict each other? | [`colocation_conflicts`], [`ordering_loops`] |
//! | Can each service move to another node? | [`confined_services`] |
//! | Do the timeouts fit together, and how long can a failover take? | [`timeout_chain`], [`worst_failover`] |
//! | What does an [`Upgrade`] change? | [`retired_options`], [`dropped_with_resources`] |
//!
//! # Dependencies
//!
//! [`needs`] matches what resources need, such as a device or a mount, with what other resources provide. It then checks
//! that chains of colocations and orders, including groups and clones, guarantee it. A need whose provider is unknown, remote or
//! ambiguous counts as met.
//!
//! # Order loops
//!
//! Order constraints, with their sets, tags and templates, become a graph of actions. Each strongly connected component gives one
//! [`OrderingLoop`], the shortest cycle in it.

mod colocation_conflicts;
pub(crate) mod dependencies;
mod ordering_loops;
pub(crate) mod timeouts;
pub(crate) mod upgrade;

pub use colocation_conflicts::{
    AntiColocationConflict, ColocationConflict, ColocationLink, colocation_conflicts,
};
pub use dependencies::{
    AddressApart, ApartReason, Confined, MountedTwice, Need, NeedOrder, NeedPlace, Partners,
    Uncolocated, Unordered, addresses_apart, confined_services, devices_mounted_twice, needs,
    partners, sources_mounted_twice, uncolocated, unordered, unordered_mentions, unordered_stops,
};
pub use ordering_loops::{OrderingCause, OrderingLoop, OrderingStep, ordering_loops};
pub use timeouts::{
    Failover, TimeoutChain, TimeoutLink, TimerOrigin, TimerValue, timeout_chain, worst_failover,
};
pub use upgrade::Upgrade;
pub use upgrade::dropped::{DropReason, DroppedWith, dropped_with_resources};
pub use upgrade::retired::{RetiredOption, UpgradeEffect, current_effect, retired_options};
