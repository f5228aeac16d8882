//! Parses the URIs of libvirt, the configuration files of its daemons, and the XML of its domains.
//!
//! ```
//! use cib_model::libvirt::LibvirtUri;
//!
//! let uri = LibvirtUri::parse("qemu://kvm1.example.net/system")?;
//! assert_eq!(uri.transport_name(), "tls");
//! # Ok::<(), cib_model::libvirt::UriError>(())
//! ```

pub(crate) mod daemon;
pub(crate) mod daemon_changes;
pub(crate) mod domain;
pub(crate) mod uri;

pub use daemon::{DaemonProblem, DaemonProblemKind, DaemonValue, LibvirtdConf, WrittenSetting};
pub use domain::{Domain, DomainText, is_readable_uuid, is_uuid, same_uuid};
pub use uri::{LibvirtUri, UriError, UriErrorKind, UriParameter, UriPart, is_loopback};
