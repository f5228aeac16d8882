//! Which files of an archive tell of a cluster, by their names. Nothing else is kept, and keys never are.

use std::path::Path;

use crate::input::names;

/// A file of an archive that tells of the cluster.
#[derive(Debug)]
pub(crate) struct Member {
    /// Where it is in the archive, as findings show it.
    pub(crate) path: String,
    pub(crate) role: Role,
    pub(crate) bytes: Vec<u8>,
}

/// What a file tells.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    /// The CIB that `cibadmin --query` printed, beside that of the disk.
    LiveCib,
    /// A CIB: that of the running cluster, or of the disk. The files beside it tell.
    Cib,
    /// A CIB with the name of a copy, or one from an earlier report.
    Copy,
    /// An XML file whose name does not tell whether it is a CIB.
    Xml,
    /// What the scheduler worked with, a CIB as well.
    SchedulerInput,
    /// What crm or pcs print of the configuration.
    Text,
    /// `corosync.conf`.
    Corosync,
    /// All that supportconfig collects of a cluster: `ha.txt`.
    Supportconfig,
    /// The cluster ran on the node whose folder this is in.
    Running,
    /// The cluster did not run on that node.
    Stopped,
    /// It was the designated controller.
    Controller,
    /// An archive in the archive.
    Archive,
}

impl Role {
    /// What the file at this path tells. None for all that is of no use here.
    pub(crate) fn of(path: &str) -> Option<Self> {
        let name = path.rsplit(['/', '!']).next().unwrap_or_default();
        let path = Path::new(name);
        let extension = name.rsplit_once('.').map_or("", |(_, it)| it);
        Some(match name {
            _ if names::is_leftover(path) => return None,
            "cib.xml.live" => Self::LiveCib,
            "cib.txt" | "configure_show.txt" => Self::Text,
            "ha.txt" => Self::Supportconfig,
            "RUNNING" => Self::Running,
            "STOPPED" => Self::Stopped,
            "DC" => Self::Controller,
            _ if name.starts_with("pcs_config") || name.starts_with("crm_configure_show") => {
                Self::Text
            }
            _ if extension == "crm" => Self::Text,
            _ if names::is_archive(path) => Self::Archive,
            _ if !names::promises_configuration(path) => {
                return extension.eq_ignore_ascii_case("xml").then_some(Self::Xml);
            }
            _ if names::is_scheduler_input(path) => Self::SchedulerInput,
            _ if name.starts_with("corosync") && !names::is_spare(path) => Self::Corosync,
            // Pacemaker keeps a hundred earlier versions of the CIB.
            _ if name.starts_with("corosync") || extension == "raw" => return None,
            _ if names::is_spare(path) => Self::Copy,
            _ => Self::Cib,
        })
    }
}

/// The folder that a file is in. That of a file at the top of an archive is the archive.
pub(crate) fn folder(path: &str) -> &str {
    path.rsplit_once(['/', '!'])
        .map_or("", |(folder, _)| folder)
}

/// A path without the steps that lead nowhere. None for one that leads out of its archive.
pub(crate) fn within(path: &str) -> Option<String> {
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
    fn a_file_is_wanted_by_its_name() {
        for (path, role) in [
            ("node1/cib.xml", Role::Cib),
            ("cib.xml", Role::Cib),
            ("node1/cib.xml.live", Role::LiveCib),
            ("node1/pengine/pe-input-7.bz2", Role::SchedulerInput),
            ("node1/configure_show.txt", Role::Text),
            ("sos_commands/pacemaker/pcs_config", Role::Text),
            ("sos_commands/pacemaker/crm_configure_show", Role::Text),
            ("etc/corosync/corosync.conf", Role::Corosync),
            ("ha.txt", Role::Supportconfig),
            ("cib.xml.bak", Role::Copy),
            ("prod.xml", Role::Xml),
            ("report.zip", Role::Archive),
            ("sosreport-a-2026-01-01-abcdefg.tar.xz", Role::Archive),
        ] {
            assert_eq!(Role::of(path), Some(role), "{path}");
        }
    }

    #[test]
    fn keys_earlier_versions_and_defaults_are_not_wanted() {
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
            assert_eq!(Role::of(path), None, "{path}");
        }
    }

    #[test]
    fn a_path_that_leaves_its_archive_is_none() {
        assert_eq!(within("./a//b/../c").as_deref(), Some("a/c"));
        assert_eq!(within("/etc/x").as_deref(), Some("etc/x"));
        assert_eq!(within("a/../../etc/x"), None);
    }
}
