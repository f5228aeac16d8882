//! Reads the files of a cluster's nodes from the subfolders of its folder, such as `node1/etc/fstab` or `drbd.d/r0.res`.

use std::fs;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::{FileKind, Translation};
use cib_model::internal::StableSort as _;
use cib_model::parse;

use super::folder::{self, Discovery, Folder};
use crate::input::host;
use crate::report::identity::Identity;

/// The depth of `nodes/node1/usr/lib/systemd/system/sbd.service.d`.
const MAX_DEPTH: usize = 7;
/// The folders on the way to the host files. The folders of nodes and of drop-ins are also read.
const SYSTEM_FOLDERS: [&str; 12] = [
    "corosync",
    "default",
    "drbd.d",
    "etc",
    "hosts",
    "lib",
    "lvm",
    "nodes",
    "sysconfig",
    "system",
    "systemd",
    "usr",
];

/// Adds the host files and `corosync.conf` files below `path` to its cluster.
pub(super) fn add_to(cluster: &mut Folder, path: &Path) {
    let mut cibs = cluster
        .files
        .iter()
        .filter(|it| FileKind::is_read_as_cib(&it.source));
    let (Some(cib), None) = (cibs.next(), cibs.next()) else {
        return;
    };

    let identity = std::cell::LazyCell::new(|| identity(&cib.source));
    let mut open = vec![(path.to_owned(), 0)];
    let mut files = Vec::new();
    let mut notes = Vec::new();
    while let Some((parent, depth)) = open.pop() {
        for inner in subfolders(&parent) {
            let name = inner.file_name().unwrap_or_default().to_string_lossy();
            let is_drop_ins = name.ends_with(".service.d") || name.ends_with(".target.d");
            let is_node = depth <= 1 && identity.has_node(&name);
            if !(SYSTEM_FOLDERS.contains(&&*name) || is_drop_ins || is_node) {
                continue;
            }

            let mut paths = folder::files_in(&inner).unwrap_or_default();
            paths.retain(|file| {
                is_drop_ins
                    || file.ends_with("corosync.conf")
                    || host::is_usual_path(&file.to_string_lossy())
            });
            // A link in a copy of `/etc` can point to the file of this machine.
            paths.retain(|it| !it.is_symlink());
            let found = folder::read(paths, Discovery::Searched);
            files.extend(
                found
                    .files
                    .into_iter()
                    .filter(|it| !FileKind::is_read_as_cib(&it.source)),
            );
            notes.extend(found.notes);
            open.extend((depth + 1 < MAX_DEPTH).then(|| (inner.clone(), depth + 1)));
        }
    }

    files.stable_sort_by(|one, other| one.source.name().cmp(other.source.name()));
    for mut file in files {
        path.clone_into(&mut file.origin);
        cluster.files.push(file);
    }
    cluster.notes.extend(notes);
}

fn subfolders(path: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(path).into_iter().flatten().flatten();
    let mut folders: Vec<_> = entries
        .filter(|it| it.file_type().is_ok_and(|it| it.is_dir()))
        .map(|it| it.path())
        .collect();
    folders.sort();
    folders
}

pub(in crate::cli) fn identity(source: &SourceFile) -> Identity {
    let translation = Translation::of(source);
    let parsed = translation
        .as_ref()
        .map_or_else(|| parse(source), Translation::parse);
    source.free_xml_tree();
    parsed.map_or_default(|it| Identity::from_cib(&it.cib).with_inventory_of(source))
}
