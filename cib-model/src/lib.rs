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
//! | [`corosync`], [`libvirt`] | related files, and libvirt URIs |
//! | [`host`] | the files of a node: SBD, DRBD, LVM, `fstab` and systemd units |
//! | [`connection`] | checks of the connection parameters of fence agents |
//! | [`input`] | file detection, and readers for crm and pcs |
//! | [`secrets`] | masking of passwords |
//! | [`cluster`] | Pacemaker's semantics: effective values, constraints and fencing |
//! | [`drill`] | simulation of failures |
//! | [`change`] | suggested changes, and the crm and pcs commands for them |

pub mod change;
pub mod cib;
pub mod cluster;
mod compat;
pub mod connection;
pub mod corosync;
pub mod diff;
pub mod drill;
pub mod facts;
pub mod host;
pub mod input;
pub mod libvirt;
pub mod resolved;
pub mod schema;
pub mod secrets;
pub mod text;
pub mod value;
pub mod xml;

pub use cib::{Cib, Parsed, parse};
pub use cluster::Cluster;
pub use compat::*;
pub use text::{SourceFile, Span};
pub use value::Version;
pub use xml::XmlError;
