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

mod ansible;
mod calls;
pub(crate) mod comments;
pub(crate) mod companions;
mod crmsh;
pub(crate) mod decode;
pub(crate) mod detect;
mod document;
mod draft;
mod embedded;
mod host_files;
mod paste;
mod pcs;
mod script;
mod shell;
mod skipped;
mod store;
pub(crate) mod translation;
mod yaml;

pub(crate) use calls::is_introduction;
pub use comments::comments_with;
pub use companions::{Companions, FileId, InFile};
pub use decode::{EncodingError, SourceError, read_limited};
pub use detect::FileKind;
pub use detect::other_formats::OtherFormat;
pub use host_files::{DrbdResource, HostFiles, OnHost, Unit};
pub(crate) use script::{Cleanup, MAX_STEPS, Operation, Places, Step};
pub use translation::Translation;
pub use translation::role::RoleVariables;
