//! Archives that support tools make of clusters: `crm_report`, `crm report`, `hb_report`, sosreport, supportconfig. Also what
//! they unpack to.
//!
//! Each is a cluster of its own, unless it has the same configuration as another: then they are of its nodes. Nothing is
//! written to disk.

mod folder;

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use super::{Input, Read};
use crate::input::archive::{self, Cluster, Contents, Form, Room, Text};

/// An archive that was named.
#[derive(Debug)]
pub(super) enum Archive {
    File(PathBuf),
    /// What came from standard input or another pipe.
    Bytes {
        name: String,
        bytes: Vec<u8>,
    },
    /// An unpacked one.
    Folder(PathBuf),
}

impl Archive {
    /// None for a file that is no archive.
    pub(super) fn of_file(path: &Path) -> Option<Self> {
        // A pipe can be read only once.
        let is_file = path.is_file();
        let is_archive = || File::open(path).is_ok_and(|file| Form::of(file).is_some());
        (is_file && is_archive()).then(|| Self::File(path.to_owned()))
    }

    /// Gives bytes back that are no archive.
    pub(super) fn of_bytes(name: String, bytes: Vec<u8>) -> Result<Self, Vec<u8>> {
        if Form::of(&*bytes).is_some() {
            Ok(Self::Bytes { name, bytes })
        } else {
            Err(bytes)
        }
    }

    /// None for a folder of other files.
    pub(super) fn of_folder(path: &Path) -> Option<Self> {
        folder::is_unpacked(path).then(|| Self::Folder(path.to_owned()))
    }

    /// The archives in a folder without other files of a cluster, packed or not.
    #[cold]
    pub(super) fn in_folder(folder: &Path) -> Vec<Self> {
        if folder::has_nodes(folder) {
            return vec![Self::Folder(folder.to_owned())];
        }
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        let mut paths: Vec<_> = entries.map(|entry| entry.path()).collect();
        paths.sort();
        let archives = paths.iter().filter_map(|path| {
            if path.is_dir() {
                Self::of_folder(path)
            } else {
                Self::of_file(path)
            }
        });
        archives.collect()
    }

    /// The files of its cluster, if it unpacks to so many GiB at most.
    pub(super) fn read(&self, most_gib: u64) -> Cluster {
        match self.contents(Room::new(most_gib.saturating_mul(1 << 30))) {
            Ok(contents) => archive::cluster(contents, most_gib, &|path| self.name(path)),
            Err(error) => archive::unreadable(&self.name(""), &error),
        }
    }

    /// The files of its cluster with where they come from.
    pub(super) fn inputs(&self, files: Vec<Text>) -> Vec<Read> {
        let files = files.into_iter().map(|file| Read {
            input: self.input(&file.path, file.is_part),
            source: file.source,
        });
        files.collect()
    }

    fn contents(&self, mut room: Room) -> io::Result<Contents> {
        if let Self::Folder(path) = self {
            return folder::read(path, &mut room);
        }
        let form = Form::of(self.open()?).unwrap_or(Form::Supportconfig);
        archive::contents(form, self.open()?, &mut room)
    }

    fn open(&self) -> io::Result<Box<dyn io::Read + '_>> {
        Ok(match self {
            Self::File(path) | Self::Folder(path) => Box::new(File::open(path)?),
            Self::Bytes { bytes, .. } => Box::new(&**bytes),
        })
    }

    /// What findings call the file at this path.
    fn name(&self, path: &str) -> String {
        match self {
            Self::Folder(folder) if !path.is_empty() => {
                folder.join(path).to_string_lossy().into_owned()
            }
            Self::File(file) | Self::Folder(file) => archive::name(&file.to_string_lossy(), path),
            Self::Bytes { name, .. } => archive::name(name, path),
        }
    }

    /// Where the file at this path comes from.
    fn input(&self, path: &str, is_part: bool) -> Input {
        match self {
            Self::Folder(folder) if !is_part && !path.contains('!') => {
                Input::Found(folder.join(path))
            }
            Self::File(file) | Self::Folder(file) => Input::Part(Some(file.clone())),
            Self::Bytes { .. } => Input::Part(None),
        }
    }
}
