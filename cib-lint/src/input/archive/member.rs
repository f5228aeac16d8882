//! Selects the relevant files of an archive by name. Nothing else is kept, and keys never are.

use std::path::Path;

use super::packages;
use crate::input::host;
use crate::names;

/// A file in an archive that describes the cluster.
#[derive(Debug)]
pub(crate) struct Member {
    /// The path inside the archive, as findings show it.
    pub(crate) path: String,
    pub(crate) role: Role,
    pub(crate) bytes: Vec<u8>,
    /// The time of the last change, comparable within one archive. 0 if it is not known.
    pub(crate) changed: u64,
}

/// The role of a file in an archive, derived from its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    /// The output of `cibadmin --query`, saved next to the CIB from the disk.
    LiveCib,
    /// A CIB from the running cluster or from the disk. The marker files next to it determine which.
    Cib,
    /// A CIB with the name of a backup, or one from an earlier report.
    Copy,
    /// An XML file that may or may not be a CIB.
    Xml,
    /// An input of the scheduler, which is also a CIB.
    SchedulerInput,
    /// The configuration as printed by crm or pcs.
    CrmOrPcs,
    /// A `corosync.conf`.
    Corosync,
    /// A file of a node, such as `fstab`, if its content agrees.
    Host,
    /// A file in which supportconfig collects files and the output of commands, such as `ha.txt`.
    Supportconfig,
    /// A list of the installed packages.
    Packages,
    /// The output of `crm_mon`, which can have the fencing history.
    Monitor,
    /// The marker `RUNNING`: the cluster was running on this folder's node.
    Running,
    /// The marker `STOPPED`: the cluster was not running on this folder's node.
    Stopped,
    /// The marker `DC`: this folder's node was the designated controller.
    Controller,
    /// A nested archive.
    Archive,
}

impl Role {
    /// Returns the role of the file at this path, or `None` if it is irrelevant.
    pub(crate) fn from_path(path: &str) -> Option<Self> {
        let name = path.rsplit(['/', '!']).next().unwrap_or_default();
        let is_host_file = host::is_usual_path(path);
        let path = Path::new(name);
        let extension = name.rsplit_once('.').map_or("", |(_, it)| it);
        Some(match name {
            _ if names::is_sidecar(path) => return None,
            "cib.xml.live" => Self::LiveCib,
            "cib.txt" | "configure_show.txt" => Self::CrmOrPcs,
            "ha.txt" | "drbd.txt" | "fs-diskio.txt" | "lvm.txt" | "systemd.txt" => {
                Self::Supportconfig
            }
            _ if is_host_file => Self::Host,
            "crm_mon.txt" | "crm_mon.xml" => Self::Monitor,
            "RUNNING" => Self::Running,
            "STOPPED" => Self::Stopped,
            "DC" => Self::Controller,
            _ if name.starts_with("pcs_config") || name.starts_with("crm_configure_show") => {
                Self::CrmOrPcs
            }
            _ if packages::is_list(name) => Self::Packages,
            _ if extension == "crm" => Self::CrmOrPcs,
            _ if names::is_archive(path) => Self::Archive,
            _ if !names::is_named_like_configuration(path) => {
                return extension.eq_ignore_ascii_case("xml").then_some(Self::Xml);
            }
            _ if names::is_scheduler_input(path) => Self::SchedulerInput,
            _ if name.starts_with("corosync") && !names::is_backup(path) => Self::Corosync,
            // Pacemaker keeps a hundred earlier versions of the CIB.
            _ if name.starts_with("corosync") || extension == "raw" => return None,
            _ if names::is_backup(path) => Self::Copy,
            _ => Self::Cib,
        })
    }
}

/// Returns whether a file without a [`Role`] has a name under which a folder would be checked. The files that a support
/// tool has copied from the system do not count.
pub(crate) fn may_be_document(path: &str) -> bool {
    const EXTENSIONS: [&str; 10] = [
        "adoc", "bash", "erb", "j2", "md", "rst", "sh", "sls", "yaml", "yml",
    ];
    const SYSTEM_FOLDERS: [&str; 8] = ["boot", "etc", "lib", "opt", "root", "run", "usr", "var"];
    let name = path.rsplit('/').next().unwrap_or_default();
    let (stem, extension) = name.rsplit_once('.').unwrap_or_default();
    let is_system = |step: &str| SYSTEM_FOLDERS.contains(&step) || step.starts_with("sos_");
    (EXTENSIONS.contains(&extension) || stem == "fstab")
        && !path.split('/').any(is_system)
        && !names::is_sidecar(Path::new(name))
}

/// Returns the folder of a path. For a file at the top of a nested archive, that is the archive.
pub(crate) fn folder(path: &str) -> &str {
    path.rsplit_once(['/', '!'])
        .map_or("", |(folder, _)| folder)
}

/// Resolves `.`, `..` and repeated slashes. Returns `None` if the path leaves its archive.
pub(crate) fn normalize_path(path: &str) -> Option<String> {
    let mut steps: Vec<&str> = Vec::new();
    for step in path.split('/') {
        match step {
            "" | "." => {}
            ".." => {
                steps.pop()?;
            }
            _ => steps.push(step),
        }
    }
    Some(steps.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn derives_role_from_file_name() {
        for (path, role) in [
            ("node1/cib.xml", Role::Cib),
            ("cib.xml", Role::Cib),
            ("node1/cib.xml.live", Role::LiveCib),
            ("node1/pengine/pe-input-7.bz2", Role::SchedulerInput),
            ("node1/configure_show.txt", Role::CrmOrPcs),
            ("sos_commands/pacemaker/pcs_config", Role::CrmOrPcs),
            ("sos_commands/pacemaker/crm_configure_show", Role::CrmOrPcs),
            ("etc/corosync/corosync.conf", Role::Corosync),
            ("ha.txt", Role::Supportconfig),
            ("cib.xml.bak", Role::Copy),
            ("prod.xml", Role::Xml),
            ("report.zip", Role::Archive),
            ("sosreport-a-2026-01-01-abcdefg.tar.xz", Role::Archive),
        ] {
            assert_eq!(Role::from_path(path), Some(role), "{path}");
        }
    }

    #[test]
    fn ignores_keys_old_versions_and_defaults() {
        for path in [
            "corosync_authkey",
            "pacemaker_authkey",
            "etc/corosync/authkey",
            "etc/pacemaker/authkey",
            "var/lib/pacemaker/cib/cib-7.raw",
            "var/lib/pacemaker/cib/cib.xml.sig",
            "var/lib/pacemaker/cib/shadow.test",
            "pengine/pe-input.last",
            "etc/corosync/corosync.conf.example",
            "sos_commands/pacemaker/pcs_property_config_--all",
            "sosreport-a-2026-01-01-abcdefg.tar.xz.sha256",
            "var/log/messages",
            "node1/._cib.xml",
        ] {
            assert_eq!(Role::from_path(path), None, "{path}");
        }
    }

    #[test]
    fn rejects_path_outside_archive() {
        assert_eq!(normalize_path("./a//b/../c").as_deref(), Some("a/c"));
        assert_eq!(normalize_path("/etc/x").as_deref(), Some("etc/x"));
        assert_eq!(normalize_path("a/../../etc/x"), None);
    }
}
