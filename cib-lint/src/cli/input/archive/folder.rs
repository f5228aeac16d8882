//! The files of an archive that somebody has unpacked.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::input::archive::{self, Contents, Form, Gap, Role, Room};

/// How deep the files are at most: `sos_commands/pacemaker/crm_report/NODE/pengine`.
const DEEPEST: usize = 6;

/// What only folders of such archives have: the commands of sos, the text of supportconfig.
const SIGNS: [&str; 2] = ["sos_commands", "ha.txt"];
/// What is beside the folders of nodes.
const SIGNS_OF_NODES: [&str; 3] = ["analysis.txt", "report.summary", "description.txt"];
/// What is in the folder of a node.
const SIGNS_OF_NODE: [&str; 2] = ["RUNNING", "STOPPED"];

/// Whether a folder is an unpacked archive, or the part of one about a node.
pub(super) fn is_unpacked(folder: &Path) -> bool {
    has(folder, &SIGNS)
        || has(folder, &SIGNS_OF_NODE)
        || has(folder, &SIGNS_OF_NODES) && has_nodes(folder)
}

/// Whether there are folders of nodes in a folder. Somebody may have put them beside a configuration.
pub(super) fn has_nodes(folder: &Path) -> bool {
    folders_in(folder).any(|inner| has(&inner, &SIGNS_OF_NODE))
}

fn has(folder: &Path, signs: &[&str]) -> bool {
    signs.iter().any(|sign| folder.join(sign).exists())
}

fn folders_in(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
        .map(|entry| entry.path())
}

/// Reads the files that tell of a cluster, whichever folder they are in.
pub(super) fn read(folder: &Path, room: &mut Room) -> io::Result<Contents> {
    let mut walk = Walk {
        top: folder.canonicalize()?,
        room,
        contents: Contents::default(),
    };
    walk.folder(folder, "")?;
    Ok(walk.contents)
}

struct Walk<'r> {
    /// The folder of the archive.
    top: PathBuf,
    room: &'r mut Room,
    contents: Contents,
}

impl Walk<'_> {
    fn folder(&mut self, folder: &Path, path: &str) -> io::Result<()> {
        let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            let name = entry.file_name();
            let path = format!("{path}/{}", name.to_string_lossy());
            let path = path.trim_start_matches('/');
            // This does not follow links.
            let read = if entry.file_type()?.is_dir() {
                if path.split('/').count() >= DEEPEST {
                    continue;
                }
                self.folder(&entry.path(), path)
            } else if let Some(role) = Role::of(path) {
                // Most links to XML files have nothing to do with a cluster.
                if role == Role::Xml && !entry.file_type()?.is_file() {
                    continue;
                }
                self.file(&entry.path(), path, role)
            } else {
                continue;
            };
            if read.is_err() {
                self.contents.add_gap(Gap::Unreadable(path.to_owned()));
            }
        }
        Ok(())
    }

    fn file(&mut self, file: &Path, path: &str, role: Role) -> io::Result<()> {
        // A link may lead to a file of this machine, whose cluster is another one.
        let target = file.canonicalize()?;
        if !target.starts_with(&self.top) {
            self.contents.add_gap(Gap::Outside(path.to_owned()));
            return Ok(());
        }
        // Reading a pipe would wait for its other end.
        if !target.is_file() {
            return Err(io::ErrorKind::InvalidInput.into());
        }
        let mut file = File::open(target)?;
        if role == Role::Archive {
            let inner = archive::contents(Form::Packed, file, self.room)?;
            self.contents.add_below(path, inner);
            return Ok(());
        }
        let metadata = file.metadata()?;
        let changed = metadata.modified()?.duration_since(SystemTime::UNIX_EPOCH);
        let changed = changed.map_or(0, |since| since.as_secs());
        let path = path.to_owned();
        self.contents
            .read(path, role, (metadata.len(), changed), &mut file, self.room)
    }
}
