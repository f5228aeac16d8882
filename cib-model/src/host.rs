//! Parses the files of a cluster node: the settings of SBD, DRBD and LVM, `fstab`, and systemd units.
//!
//! Each reader also accepts a copy from a terminal, with shell prompts. [`HostFiles`](crate::input::HostFiles) collects the
//! files of all nodes.
//!
//! ```
//! use cib_model::SourceFile;
//! use cib_model::host::{HostFileKind, SbdConfig};
//!
//! let source = SourceFile::new("sbd", "SBD_DEVICE=\"/dev/sdb;/dev/sdc\"\n");
//! assert_eq!(HostFileKind::of(&source), Some(HostFileKind::SbdConfig));
//! assert_eq!(SbdConfig::parse(&source).devices().len(), 2);
//! ```

mod detect;
pub(crate) mod disk_name;
mod drbd;
mod fstab;
mod lvm;
pub(crate) mod sbd;
mod sbd_dump;
mod unit;
mod unit_states;
mod word;

pub use detect::HostFileKind;
pub use drbd::{DrbdConf, DrbdVolume, Statement, is_same_host};
pub use fstab::Mount;
pub use lvm::{LvmConf, LvmSetting};
pub use sbd::{SbdConfig, StartDelay};
pub use sbd_dump::SbdHeader;
pub(crate) use unit::template_of;
pub(crate) use unit::unit_name;
pub use unit::{UnitFile, UnitSetting, UnitTimeout};
pub use unit_states::UnitState;
pub use word::Word;
