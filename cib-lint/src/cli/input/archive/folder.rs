//! Reads an archive that has already been unpacked into a folder.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use cib_model::internal::StableSort as _;

use crate::input::archive::{self, ArchiveKind, Budget, Contents, Omission, Role};
use crate::system::privacy;

/// Entries that identify an unpacked sosreport or supportconfig.
const ARCHIVE_MARKERS: [&str; 2] = ["sos_commands", "ha.txt"];
/// Files that a cluster report has next to its per-node folders.
const REPORT_MARKERS: [&str; 3] = ["analysis.txt", "report.summary", "description.txt"];
/// Files that identify the folder of one node.
const NODE_MARKERS: [&str; 2] = ["RUNNING", "STOPPED"];

/// Returns whether a folder is an unpacked archive, or one node's folder from such an archive.
pub(super) fn is_unpacked(folder: &Path) -> bool {
    contains_any(folder, &ARCHIVE_MARKERS)
        || contains_any(folder, &NODE_MARKERS)
        || (contains_any(folder, &REPORT_MARKERS) && has_node_folders(folder))
}

/// Returns whether a folder contains per-node folders. The user may have copied them next to a configuration.
pub(super) fn has_node_folders(folder: &Path) -> bool {
    folders_in(folder).any(|inner| contains_any(&inner, &NODE_MARKERS))
}

fn contains_any(folder: &Path, markers: &[&str]) -> bool {
    markers.iter().any(|sign| folder.join(sign).exists())
}

fn folders_in(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
        .map(|entry| entry.path())
}

/// Reads the cluster files in the folder and its subfolders.
pub(super) fn read(folder: &Path, budget: &mut Budget) -> io::Result<Contents> {
    let mut walk = FolderWalker {
        top: folder.canonicalize()?,
        budget,
        contents: Contents::default(),
    };
    walk.folder(folder, "")?;
    Ok(walk.contents)
}

struct FolderWalker<'r> {
    /// The canonical path of the archive's root folder.
    top: PathBuf,
    budget: &'r mut Budget,
    contents: Contents,
}

impl FolderWalker<'_> {
    fn folder(&mut self, folder: &Path, path: &str) -> io::Result<()> {
        let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
        entries.stable_sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            let name = entry.file_name();
            let path = format!("{path}/{}", name.to_string_lossy());
            let path = path.trim_start_matches('/');
            // `file_type` does not follow symbolic links.
            let read = if entry.file_type()?.is_dir() {
                self.folder(&entry.path(), path)
            } else if let Some(role) = Role::from_path(path) {
                // Most links to XML files have nothing to do with a cluster, those to units are aliases, and package
                // lists are optional.
                if matches!(
                    role,
                    Role::Xml | Role::Host | Role::Packages | Role::Monitor
                ) && !entry.file_type()?.is_file()
                {
                    continue;
                }
                self.file(&entry.path(), path, role)
            } else {
                continue;
            };
            if read.is_err() {
                self.contents
                    .add_omission(Omission::Unreadable(path.to_owned()));
            }
        }
        Ok(())
    }

    fn file(&mut self, file: &Path, path: &str, role: Role) -> io::Result<()> {
        // A link may point outside the archive, to a file of this machine's own cluster.
        let target = file.canonicalize()?;
        if !target.starts_with(&self.top) {
            self.contents
                .add_omission(Omission::Outside(path.to_owned()));
            return Ok(());
        }
        // Reading a pipe would block.
        if !target.is_file() {
            return Err(io::ErrorKind::InvalidInput.into());
        }

        privacy::record_file(file);
        let mut file = File::open(target)?;
        if role == Role::Archive {
            let inner = archive::contents(ArchiveKind::Packed, file, self.budget)?;
            self.contents.add_nested(path, inner);
            return Ok(());
        }

        let metadata = file.metadata()?;
        let changed = metadata.modified()?.duration_since(SystemTime::UNIX_EPOCH);
        let changed = changed.map_or(0, |since| since.as_secs());
        let path = path.to_owned();
        self.contents.read(
            path,
            role,
            (metadata.len(), changed),
            &mut file,
            self.budget,
        )
    }
}
