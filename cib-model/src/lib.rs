//! A typed model of Pacemaker's configuration, the CIB, in which every value has its span in the source.
//!
//! [`parse`] reads a document and drops nothing. [`Cluster`] interprets it as Pacemaker does. This crate does no I/O and reports
//! no findings: those come from the crate `cib-rules`.
//!
//! ```
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", r#"<nodes><node id="1" uname="node1"/></nodes>"#);
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! assert_eq!(source.slice(cluster.node("NODE1").unwrap().span), "node1");
//! # Ok::<(), cib_model::XmlError>(())
//! ```
//!
//! # Query effective values
//!
//! [`Cluster`] resolves defaults, templates and inheritance:
//!
//! ```
//! use cib_model::{Cluster, SourceFile, parse};
//!
//! let source = SourceFile::new("cib.xml", r#"<configuration>
//!   <resources><primitive id="web" class="systemd" type="nginx"/></resources>
//!   <rsc_defaults><meta_attributes id="defaults">
//!     <nvpair id="sticky" name="resource-stickiness" value="100"/>
//!   </meta_attributes></rsc_defaults>
//! </configuration>"#);
//! let parsed = parse(&source)?;
//! let cluster = Cluster::new(&parsed, None);
//! let web = &cluster.primitives()[0];
//! let stickiness = cluster.meta(web, "resource-stickiness").unwrap();
//! assert_eq!(stickiness.value.as_str(), "100");
//! assert_eq!(source.position(stickiness.value.span().start()).line, 4);
//! # Ok::<(), cib_model::XmlError>(())
//! ```
//!
//! # The types to start with
//!
//! | type | what it is |
//! |---|---|
//! | [`SourceFile`], [`Span`] | a text with its name, and a place in it |
//! | [`Parsed`], [`Cib`] | the document as it is written |
//! | [`Cluster`] | what Pacemaker makes of it |
//! | [`cluster::ClusterNode`], [`cluster::ClusterResource`] | a node; a primitive, group, clone or bundle |
//! | [`cluster::ResolvedPrimitive`], [`cluster::FenceDevice`] | a primitive with its template applied; one that fences |
//! | [`cluster::ClusterConstraint`] | a location, colocation, order or ticket constraint |
//! | [`cib::Setting`] | an effective value, and where it is written |
//! | [`Version`] | a release of Pacemaker |
//!
//! # Features
//!
//! All are on by default. To read only XML, turn them off with `default-features = false`.
//!
//! | feature | adds |
//! |---|---|
//! | `compression` | files compressed with bzip2, gzip, xz or zstd |
//! | `readers` | crm and pcs text, scripts, playbooks and guides, and the masking of what was not read in them |
//! | `simulation` | the modules `drill`, `diff`, `change` and `plan`; includes `readers` |
//!
//! # Modules
//!
//! The modules are layers, and each uses only those before it:
//!
//! | module | subject |
//! |---|---|
//! | [`text`] | source files, spans, encodings and edits |
//! | [`value`] | scores, durations, dates and versions |
//! | [`xml`] | XML syntax and error recovery |
//! | [`facts`] | the options, agents and releases that exist |
//! | [`cib`] | the elements of a CIB: reading, writing and editing |
//! | [`schema`] | validation against Pacemaker's schemas |
//! | [`libvirt`] | the URIs and files of libvirt |
//! | [`connection`] | checks of the connection parameters of fence agents |
//! | [`corosync`] | `corosync.conf` and its votes |
//! | [`host`] | the files of a node: SBD, DRBD, LVM, `fstab` and systemd units |
//! | [`input`] | file detection, and readers for crm and pcs |
//! | [`secrets`] | masking of passwords |
//! | [`cluster`] | Pacemaker's semantics: effective values, constraints and fencing |
//! | [`analysis`] | dependencies, conflicts, loops, timeouts and upgrades |
//! | [`resolved`] | every effective value as plain data |
//! | [`drill`] | simulation of failures |
//! | [`diff`] | comparison of two configurations, and what the cluster does about the change |
//! | [`change`] | suggested changes, and the crm and pcs commands for them |
//! | [`plan`] | the script that turns one configuration into another |
//!
//! Most of these modules serve the built-in rules. What this page and the manual show stays compatible; the other items, and the
//! hidden module `internal`, may change in any release.

pub mod analysis;
pub mod cib;
pub mod cluster;
pub mod connection;
pub mod corosync;
pub mod facts;
pub mod host;
pub mod input;
#[doc(hidden)]
pub mod internal;
pub mod libvirt;
#[cfg(feature = "readers")]
mod readers;
pub mod resolved;
pub mod schema;
pub mod secrets;
#[cfg(feature = "simulation")]
mod simulation;
pub mod text;
pub mod value;
pub mod xml;

pub use cib::{Cib, Parsed, parse};
pub use cluster::Cluster;
#[cfg(feature = "simulation")]
pub use simulation::{change, diff, drill, plan};
pub use text::{SourceFile, Span};
pub use value::Version;
pub use xml::XmlError;
