//! Generates Pacemaker fencing configuration for cluster nodes that are libvirt virtual machines or containers.
//!
//! A [`Spec`] lists the nodes and their hypervisors. [`generate_reviewed`] turns it into a new configuration, or merges it into
//! an existing one and leaves all other bytes unchanged. Its result has all that the command prints. The library does no I/O.
//!
//! ```
//! use cib_gen::{ClusterContext, Encryption, ReviewOptions, Spec, generate_reviewed};
//!
//! let spec = Spec::new("lxc+ssh://root@192.168.122.1/", ["a", "b"], Encryption::Required)?;
//! // For an existing cluster, pass `ClusterContext::of(&base)`.
//! let reviewed = generate_reviewed(&spec, &ClusterContext::default(), ReviewOptions::default())?;
//! for warning in reviewed.warnings() {
//!     eprintln!("warning: {warning}");
//! }
//! assert_eq!(reviewed.changes()[0], "adds 2 fence devices (`fence-a`, `fence-b`) and 2 bans");
//! assert!(reviewed.emit()?.starts_with(b"<cib "));
//! # Ok::<(), cib_gen::Error>(())
//! ```
//!
//! # The items to start with
//!
//! | item | what it is |
//! |---|---|
//! | [`Spec`], [`SpecBuilder`], [`Hypervisor`], [`Guest`] | the nodes to fence, and where they run |
//! | [`ClusterContext`] | the existing configuration, if there is one |
//! | [`generate_reviewed`], [`Reviewed`] | the command's answer: the result, and its [`Safety`] |
//! | [`Reviewed::warnings`], [`Reviewed::changes`] | what the user should read before applying it |
//! | [`Reviewed::emit`], [`Format`] | its bytes as XML, as a patch, or as crm or pcs commands |
//! | [`Generated`] | the new configuration, with its edits and [`Note`]s |
//! | [`plan()`], [`Plan`] | the devices, levels and options that must exist, as data |
//! | [`recover()`] | derives a specification from a configuration |
//! | [`Error`] | an invalid specification or configuration, with its location |

mod agent;
mod base;
mod checklist;
#[cfg(feature = "cli")]
mod cli;
mod diagnostic;
mod emit;
mod generate;
#[doc(hidden)]
pub mod internal;
mod inventory;
mod plan;
mod probe;
mod recover;
mod review;
mod spec;

pub use agent::{Agent, Layout, UnknownName};
pub use base::context::ClusterContext;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub use cli::main;
pub use diagnostic::error::{Error, Input, InventoryProblem, Place, Problem};
pub use diagnostic::message::Message;
pub use diagnostic::note::Note;
pub use diagnostic::safety::Safety;
pub use emit::Format;
pub use generate::output::Generated;
pub use generate::plan;
pub use plan::{ClusterOption, Device, Level, Parameter, Plan, Target};
pub use recover::{Recovered, recover};
pub use review::{ForcedIds, LintMessage, ReviewOptions, Reviewed, generate_reviewed};
pub use spec::{
    DELAY, Encryption, Guest, GuestBuilder, Hypervisor, Monitor, Sbd, SecondLevel, Spec,
    SpecBuilder,
};
