//! Archives from support tools (`crm_report`, `crm report`, `hb_report`, sosreport, supportconfig), packed or unpacked.
//!
//! Each archive is a separate cluster. Archives with the same configuration count as nodes of one cluster. Nothing is
//! written to disk.

mod folder;

use std::fs::File;
use std::io::{self, Cursor};
use std::path::{Path, PathBuf};

use super::{Input, InputFile};
use crate::input::Note;
use crate::input::archive::{self, ArchiveKind, Budget, Contents, DecodedFile, Role, Unpacked};
use crate::status::history::series::SavedCib;
use crate::system::privacy;

/// A support archive to read.
#[derive(Debug)]
pub(super) enum Archive {
    File(PathBuf),
    /// An archive read from standard input or another pipe.
    Bytes {
        name: String,
        bytes: Vec<u8>,
    },
    /// An unpacked archive.
    Folder(PathBuf),
}

impl Archive {
    /// Returns `None` if the file is not an archive.
    pub(super) fn from_file(path: &Path) -> Option<Self> {
        // A pipe can be read only once.
        let is_file = path.is_file();
        let is_archive = || File::open(path).is_ok_and(|file| ArchiveKind::detect(file).is_some());
        (is_file && is_archive()).then(|| Self::File(path.to_owned()))
    }

    /// Returns the bytes as the error if they are not an archive.
    pub(super) fn from_bytes(name: String, bytes: Vec<u8>) -> Result<Self, Vec<u8>> {
        if ArchiveKind::detect(&*bytes).is_some() {
            Ok(Self::Bytes { name, bytes })
        } else {
            Err(bytes)
        }
    }

    /// Returns `None` if the folder is not an unpacked archive.
    pub(super) fn from_folder(path: &Path) -> Option<Self> {
        folder::is_unpacked(path).then(|| Self::Folder(path.to_owned()))
    }

    /// Returns the folder as an archive if it contains per-node folders.
    pub(super) fn from_node_folders(path: &Path) -> Option<Self> {
        folder::has_node_folders(path).then(|| Self::Folder(path.to_owned()))
    }

    /// Reads the clusters in the archive, unpacking at most `limit_gib` GiB.
    pub(super) fn read(&self, limit_gib: u64) -> Unpacked {
        match self.contents(&mut Budget::from_gib(limit_gib)) {
            Ok(contents) => archive::clusters(contents, limit_gib, &|path| self.name(path)),
            Err(error) => archive::unreadable(&self.name(""), &error),
        }
    }

    /// Returns the name and content of each scheduler input and CIB. Adds a note for each part that cannot be read.
    pub(super) fn read_series(&self, limit_gib: u64, notes: &mut Vec<Note>) -> Vec<SavedCib> {
        let mut budget = Budget::from_gib(limit_gib);
        budget.keeps_series = true;
        let (members, omissions) = match self.contents(&mut budget) {
            Ok(contents) => contents.into_members(),
            Err(error) => {
                notes.extend(archive::unreadable(&self.name(""), &error).notes);
                return Vec::new();
            }
        };
        let note = |it| archive::omission_note(it, limit_gib, &|path| self.name(path));
        notes.extend(omissions.iter().map(note));
        let is_cib = |role| {
            matches!(
                role,
                Role::SchedulerInput | Role::LiveCib | Role::Cib | Role::Xml
            )
        };
        let cibs = members.into_iter().filter(|it| is_cib(it.role));
        cibs.map(|member| SavedCib {
            name: self.name(&member.path),
            bytes: member.bytes,
            // The times of a zip archive have no zone, and are larger numbers.
            modified: u32::try_from(member.changed)
                .ok()
                .filter(|time| *time > 0 && member.role == Role::SchedulerInput)
                .map(i64::from),
        })
        .collect()
    }

    /// Converts files of this archive to inputs that record their origin.
    pub(super) fn inputs(&self, files: Vec<DecodedFile>) -> Vec<InputFile> {
        let files = files.into_iter().map(|file| InputFile {
            input: self.input(&file.path, file.is_part),
            source: file.source,
            origin: match self {
                Self::File(path) | Self::Folder(path) => path.clone(),
                Self::Bytes { .. } => PathBuf::from("."),
            },
        });
        files.collect()
    }

    fn contents(&self, budget: &mut Budget) -> io::Result<Contents> {
        match self {
            Self::Folder(path) => folder::read(path, budget),
            Self::File(path) => {
                privacy::record_file(path);
                let form = ArchiveKind::detect(File::open(path)?).unwrap_or(ArchiveKind::Packed);
                archive::contents(form, File::open(path)?, budget)
            }
            Self::Bytes { bytes, .. } => {
                let form = ArchiveKind::detect(&**bytes).unwrap_or(ArchiveKind::Packed);
                archive::contents(form, Cursor::new(&**bytes), budget)
            }
        }
    }

    /// Returns the name that findings use for the member at `path`.
    fn name(&self, path: &str) -> String {
        match self {
            Self::Folder(folder) if !path.is_empty() => {
                folder.join(path).to_string_lossy().into_owned()
            }
            Self::File(file) | Self::Folder(file) => archive::name(&file.to_string_lossy(), path),
            Self::Bytes { name, .. } => archive::name(name, path),
        }
    }

    /// Returns the origin of the member at `path`.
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
