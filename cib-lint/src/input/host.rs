//! Selects the host files among files that the user did not name.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::host::{HostFileKind, UnitFile};
use cib_model::input::FileKind;

use crate::names;

/// The extensions of templates and of documentation, which are not what a node has.
const NOT_INSTALLED: [&str; 14] = [
    "adoc", "dist", "epp", "erb", "example", "in", "j2", "jinja", "md", "rst", "sample",
    "template", "tmpl", "tpl",
];

/// Returns the kind of a host file, or `None` for any other file.
pub(crate) fn kind(source: &SourceFile) -> Option<HostFileKind> {
    HostFileKind::of(source).filter(|_| FileKind::of(source).is_none())
}

/// Returns whether a host file is as a node has it, and not a template, a backup, or a drop-in of an unknown unit.
pub(crate) fn is_installed(path: &Path, source: &SourceFile) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_identified = match kind(source) {
        Some(HostFileKind::Fstab) => name.contains("fstab"),
        Some(HostFileKind::Unit) => UnitFile::parse_all(source)
            .iter()
            .all(|it| it.unit().is_some()),
        kind => kind.is_some(),
    };
    // A unit can have any name, such as `backup.service`.
    let is_backup = names::is_backup(path) && !is_unit(&name);
    is_identified && !is_template(path, source) && !is_backup && !names::is_sidecar(path)
}

/// Returns whether a file is a template or an example, which says nothing about the files beside it.
pub(crate) fn is_template(path: &Path, source: &SourceFile) -> bool {
    let extension = path.extension().unwrap_or_default();
    let has_tags = || {
        ["{{", "{%", "<%"]
            .iter()
            .any(|it| source.content().contains(it))
    };
    NOT_INSTALLED.iter().any(|it| extension == *it) || has_tags()
}

/// Returns whether a path is where a node or a support tool keeps a host file.
pub(crate) fn is_usual_path(path: &str) -> bool {
    let mut steps = path.rsplit(['/', '!']);
    let name = steps.next().unwrap_or_default();
    let folder = steps.next().unwrap_or_default();
    let extension = name.rsplit_once('.').unwrap_or_default().1;
    // Targets have links to the units that they want. Other folders of units belong to users or to the initramfs.
    let has_units = !folder.contains('.') && folder != "user";
    match name {
        "sbd" => !folder.ends_with("bin") && folder != "init.d",
        "fstab"
        | "lvm.conf"
        | "lvmlocal.conf"
        | "drbd.conf"
        | "global_common.conf"
        | "sbd.txt"
        | "systemctl_list-unit-files" => true,
        "system.conf" => folder == "systemd",
        _ => {
            extension == "res"
                || (extension == "conf" && folder == "drbd.d")
                || (name.starts_with("sbd") && name.contains("dump"))
                || (is_unit(name) && has_units)
                || (extension == "conf" && folder.strip_suffix(".d").is_some_and(is_unit))
        }
    }
}

fn is_unit(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, kind)| matches!(kind, "service" | "target"))
}
