//! Archives that support tools make of clusters: `crm_report`, `crm report`, `hb_report`, sosreport, supportconfig. Also what
//! they unpack to.
//!
//! Each is a cluster of its own, unless it has the same configuration as another: then they are of its nodes. Nothing is
//! written to disk.

mod folder;

use std::fs::File;
use std::io::{self, Cursor};
use std::path::{Path, PathBuf};

use super::{Input, Read};
use crate::input::archive::{self, Contents, Form, Room, Text, Unpacked};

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

    /// Returns the archive for a folder that has the folders of nodes in it.
    pub(super) fn of_nodes(path: &Path) -> Option<Self> {
        folder::has_nodes(path).then(|| Self::Folder(path.to_owned()))
    }

    /// Reads its clusters, if it unpacks to so many GiB at most.
    pub(super) fn read(&self, most_gib: u64) -> Unpacked {
        match self.contents(&mut Room::of_gib(most_gib)) {
            Ok(contents) => archive::clusters(contents, most_gib, &|path| self.name(path)),
            Err(error) => archive::unreadable(&self.name(""), &error),
        }
    }

    /// The files of its cluster with where they come from.
    pub(super) fn inputs(&self, files: Vec<Text>) -> Vec<Read> {
        let files = files.into_iter().map(|file| Read {
            input: self.input(&file.path, file.is_part),
            source: file.source,
            origin: match self {
                Self::File(path) | Self::Folder(path) => path.clone(),
                Self::Bytes { .. } => PathBuf::from("."),
            },
        });
        files.collect()
    }

    fn contents(&self, room: &mut Room) -> io::Result<Contents> {
        match self {
            Self::Folder(path) => folder::read(path, room),
            Self::File(path) => {
                let form = Form::of(File::open(path)?).unwrap_or(Form::Packed);
                archive::contents(form, File::open(path)?, room)
            }
            Self::Bytes { bytes, .. } => {
                let form = Form::of(&**bytes).unwrap_or(Form::Packed);
                archive::contents(form, Cursor::new(&**bytes), room)
            }
        }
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
