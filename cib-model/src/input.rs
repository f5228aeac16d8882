//! Detects what a file is, and reads the formats other than CIB XML.
//!
//! A crm or pcs text is translated into an XML document, and a [`Translation`] maps each span of that document back to
//! the text.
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

pub(crate) mod companions;
pub(crate) mod damage;
pub(crate) mod decode;
pub(crate) mod detect;
pub(crate) mod host_files;

pub use companions::{Companions, FileId, InFile};
pub use decode::{DecodeError, EncodingError, SourceError, read_limited};
pub use detect::FileKind;
pub use host_files::{DrbdResource, HostFiles, OnHost, Unit};

#[cfg(feature = "readers")]
pub use crate::readers::{
    comments::comments_with, other_formats::OtherFormat, translation::Translation,
    translation::role::RoleVariables,
};
