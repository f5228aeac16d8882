//! Reads the input files of clusters. All reading happens here; `crate::input` only classifies the bytes.

mod archive;
mod clusters;
mod copies;
pub(super) mod fencing_history;
mod folder;
mod found;
pub(super) mod live_corosync;
pub(super) mod logs;
mod long_logs;
mod named;
mod node_folders;
pub(super) mod plays;
pub(super) mod record;
mod repository;
mod search;
mod search_settings;
pub(super) mod series;
pub(super) mod this_node;
mod whole;

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

use archive::Archive;
use cib_model::SourceFile;
use cib_model::internal::Play;
pub(super) use clusters::{
    Extent, Inputs, read, read_all, read_bytes, read_paths, read_piped_change,
};
pub(super) use copies::SkippedCopy;
use found::FoundFile;
pub(super) use node_folders::identity;
pub(super) use repository::is_playbook_or_yaml;
pub(super) use search_settings::SearchSettings;

use crate::input::archive::Role;
use crate::input::{self, EXPECTED, InputRejection, Note};
use crate::names;
use crate::system::cibadmin::{self, LiveError};
use crate::system::live_cib::LiveCib;
use crate::system::privacy;
use crate::text::sanitize::plain;

/// The origin of one file to lint.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Input {
    File(PathBuf),
    /// A file found in a folder, which may be unrelated to the cluster.
    Found(PathBuf),
    Stdin,
    Live,
    /// A member of an archive, or a section of a text that contains several files. The path is `None` for standard
    /// input.
    Part(Option<PathBuf>),
}

/// An input and its text.
#[derive(Debug)]
pub(super) struct InputFile {
    pub(super) input: Input,
    pub(super) source: SourceFile,
    /// The file, folder or archive where the search for `cib-lint.toml` starts.
    pub(super) origin: PathBuf,
}

impl InputFile {
    /// Returns the play if the source joins the files of a playbook or role, or the crm files of a folder.
    pub(super) fn play(&self) -> Option<&Play> {
        Play::of(&self.source)
    }
}

/// The reason why an input cannot be linted.
#[derive(Debug, thiserror::Error)]
pub(super) enum InputError {
    #[error("cannot read {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("found nothing to check{EXPECTED}")]
    Nothing,
    #[error(transparent)]
    InputRejection(#[from] InputRejection),
    #[error(transparent)]
    Live(#[from] LiveError),
}

/// Reads a file, or standard input for `-`, up to the size limit.
pub(super) fn bytes(path: &Path) -> io::Result<Vec<u8>> {
    let input = Input::from_path(path);
    input.record_privacy();
    match input {
        Input::Stdin => cib_model::input::read_limited(io::stdin().lock()),
        _ => File::open(path).and_then(cib_model::input::read_limited),
    }
}

/// Returns whether a path is `-`, or a pipe such as that of `<(command)`. Both can be read only once.
pub(super) fn is_pipe(path: &Path) -> bool {
    Input::from_path(path) == Input::Stdin || (path.exists() && !path.is_file() && !path.is_dir())
}

pub(super) fn is_folder_or_archive(path: &Path) -> bool {
    path.is_dir() || Archive::from_file(path).is_some()
}

/// Returns whether a file in an input folder can belong to a cluster, even if it is not checked or cannot be read.
pub(super) fn is_relevant(path: &Path) -> bool {
    if !path.is_file() {
        return false;
    }

    let role = Role::from_path(&path.to_string_lossy());
    let is_named_so = role
        .is_some_and(|it| !matches!(it, Role::Xml | Role::Packages | Role::Monitor))
        || names::is_named_like_configuration(path);
    match Input::Found(path.to_owned())
        .bytes()
        .and_then(|bytes| FoundFile::new(path, bytes))
    {
        Ok(FoundFile::Report) => false,
        Ok(FoundFile::Other | FoundFile::Program | FoundFile::Status) => {
            is_named_so || Archive::from_file(path).is_some()
        }
        Ok(
            FoundFile::Cluster(_)
            | FoundFile::Output(_)
            | FoundFile::Document(_)
            | FoundFile::Agent,
        )
        | Err(_) => true,
    }
}

impl Input {
    fn from_path(path: &Path) -> Self {
        if path == Path::new("-") {
            Self::Stdin
        } else {
            Self::File(path.to_owned())
        }
    }

    /// Reads an input that the user named explicitly. Fails unless it is a cluster file.
    fn read_named(self) -> Result<InputFile, InputError> {
        let bytes = self.bytes()?;
        self.decode_named(bytes)
    }

    fn decode_named(self, bytes: Vec<u8>) -> Result<InputFile, InputError> {
        let source = input::decode(&self.name(), bytes).and_then(input::validate)?;
        Ok(self.with_source(source))
    }

    fn with_source(self, source: SourceFile) -> InputFile {
        InputFile {
            // Standard input and the running cluster belong to the current folder.
            origin: self.path().unwrap_or(Path::new(".")).to_owned(),
            input: self,
            source,
        }
    }

    fn bytes(&self) -> Result<Vec<u8>, InputError> {
        // A found file counts only once it turns out to belong to a cluster.
        if !matches!(self, Self::Found(_)) {
            self.record_privacy();
        }
        let bytes = match self {
            Self::Live => return Ok(cibadmin::query()?),
            Self::Stdin | Self::Part(None) => cib_model::input::read_limited(io::stdin().lock()),
            Self::File(path) | Self::Found(path) | Self::Part(Some(path)) => {
                File::open(path).and_then(cib_model::input::read_limited)
            }
        };
        bytes.map_err(|error| unreadable(&self.name(), error))
    }

    fn record_privacy(&self) {
        match self.path() {
            Some(path) => privacy::record_file(path),
            None => privacy::record_other_input(),
        }
    }

    /// Returns the path of the file, if the input has one.
    fn path(&self) -> Option<&Path> {
        match self {
            Self::File(path) | Self::Found(path) | Self::Part(Some(path)) => Some(path),
            Self::Stdin | Self::Live | Self::Part(None) => None,
        }
    }

    /// Returns the note that `--live` does not read the cluster of this machine, if that is so.
    fn other_cib_note() -> Option<Note> {
        let note = LiveCib::from_environment().note()?;
        Some(Note::skipped(&Self::Live.name(), note))
    }

    fn name(&self) -> String {
        match self {
            Self::File(path) | Self::Found(path) | Self::Part(Some(path)) => {
                path.to_string_lossy().into_owned()
            }
            Self::Stdin | Self::Part(None) => "<stdin>".to_owned(),
            Self::Live => "<live>".to_owned(),
        }
    }
}

fn unreadable(name: &str, reason: io::Error) -> InputError {
    let name = plain(name).into_owned();
    InputError::Unreadable { name, reason }
}
