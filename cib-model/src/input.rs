//! Detects what a file is, and reads the formats other than CIB XML.
//!
//! A crm or pcs text is translated into an XML document, and a [`Translation`] maps each span of that document back to
//! the text. Rules therefore see only a CIB, and a new input language needs only a reader. Three conventions make this
//! work:
//!
//! - What the text only implies has no span, and a finding there is dropped.
//! - A section that the text does not have is absent from the document. If a section may be incomplete, the reader records that, and
//!   the rules that need all of it stay silent.
//! - A reader lists the lines that it has read. Every other call of crm or pcs that could change the configuration is reported.
//!
//! | module | job |
//! |---|---|
//! | `document` | splits guides, playbooks and templates into blocks, and records their conditions |
//! | `document/play` | joins the files of a playbook, and fills in its variables unless it has a `doubt` about them |
//! | `shell` | reads commands in the order in which they run |
//! | `calls` | finds the cluster tools behind their wrappers, for the lint and `diff` alike |
//! | `crmsh`, `pcs`, `ansible` | apply the commands or the role to one `store`, and quorum settings to one `corosync_setup` |
//! | `translation` | decides what each result may lack |
//! | `script`, `paste` | for `diff`: apply a script to a CIB in steps, refuse its hazards, and repair pasted text |
//!
//! [`Companions`] contains the related files of a cluster: `corosync.conf` and the libvirt files. [`HostFiles`] contains
//! those of its nodes.
//!
//! ```
//! use cib_model::SourceFile;
//! use cib_model::input::Translation;
//!
//! let source = SourceFile::new("cluster.crm", "primitive vip IPaddr2 params ip=192.0.2.10\n");
//! let translation = Translation::of(&source).unwrap();
//! assert_eq!(translation.parse()?.cib.primitives().count(), 1);
//! # Ok::<(), cib_model::XmlError>(())
//! ```

#[cfg(feature = "readers")]
mod ansible;
#[cfg(feature = "readers")]
mod calls;
#[cfg(feature = "readers")]
pub(crate) mod comments;
pub(crate) mod companions;
#[cfg(feature = "readers")]
mod corosync_setup;
#[cfg(feature = "readers")]
mod crmsh;
pub(crate) mod decode;
pub(crate) mod detect;
#[cfg(feature = "readers")]
pub(crate) mod document;
#[cfg(feature = "readers")]
mod draft;
#[cfg(feature = "readers")]
mod embedded;
mod host_files;
#[cfg(feature = "readers")]
mod paste;
#[cfg(feature = "readers")]
mod pcs;
#[cfg(feature = "readers")]
pub(crate) mod script;
#[cfg(feature = "readers")]
pub(crate) mod shell;
#[cfg(feature = "readers")]
mod skipped;
#[cfg(feature = "readers")]
mod store;
#[cfg(feature = "readers")]
pub(crate) mod translation;
#[cfg(feature = "readers")]
mod yaml;

#[cfg(feature = "readers")]
pub(crate) use calls::is_introduction;
#[cfg(feature = "readers")]
pub use comments::comments_with;
pub use companions::{Companions, FileId, InFile};
pub use decode::{DecodeError, EncodingError, SourceError, read_limited};
pub use detect::FileKind;
#[cfg(feature = "readers")]
pub use detect::other_formats::OtherFormat;
pub use host_files::{DrbdResource, HostFiles, OnHost, Unit};
#[cfg(feature = "readers")]
pub(crate) use script::{Cleanup, Environment, MAX_STEPS, Operation, Places, Step};
#[cfg(feature = "readers")]
pub use translation::Translation;
#[cfg(feature = "readers")]
pub use translation::role::RoleVariables;
