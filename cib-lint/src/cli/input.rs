//! Where the files of a cluster come from. Nothing else in this crate reads; what their bytes are, `crate::input` knows.

mod archive;
mod clusters;
mod copies;
mod folder;
mod foreign;
mod found;
pub(super) mod one_cib;
mod search;

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};

use archive::Archive;
use cib_model::SourceFile;
pub(super) use clusters::{Inputs, read, read_bytes};
use found::Found;

use crate::input::archive::Role;
use crate::input::{self, EXPECTED, Unfit, names};
use crate::system::cibadmin::{self, LiveError};
use crate::text::sanitize::plain;

/// One thing to lint.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Input {
    File(PathBuf),
    /// A file of a folder, which may be something else.
    Found(PathBuf),
    Stdin,
    Live,
    /// A part of a file: of an archive, or of a text that holds others. None for one of standard input.
    Part(Option<PathBuf>),
}

/// An input and its text.
#[derive(Debug)]
pub(super) struct Read {
    pub(super) input: Input,
    pub(super) source: SourceFile,
    /// The file, folder or archive where the search for its settings starts.
    pub(super) origin: PathBuf,
}

/// Why there is nothing to lint in an input.
#[derive(Debug, thiserror::Error)]
pub(super) enum InputError {
    #[error("cannot read {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("found nothing to check{EXPECTED}")]
    Nothing,
    #[error(transparent)]
    Unfit(#[from] Unfit),
    #[error(transparent)]
    Live(#[from] LiveError),
}

/// Reads a file, or standard input for `-`, up to the limits.
pub(super) fn bytes(path: &Path) -> io::Result<Vec<u8>> {
    match Input::of(path) {
        Input::Stdin => cib_model::input::read_limited(io::stdin().lock()),
        _ => File::open(path).and_then(cib_model::input::read_limited),
    }
}

pub(super) fn is_folder_or_archive(path: &Path) -> bool {
    path.is_dir() || Archive::of_file(path).is_some()
}

/// Returns whether a file in an input folder can belong to a cluster, even if it is not checked or cannot be read.
pub(super) fn is_relevant(path: &Path) -> bool {
    if !path.is_file() {
        return false;
    }
    let role = Role::of(&path.to_string_lossy());
    let is_named_so = role.is_some_and(|it| it != Role::Xml) || names::promises_configuration(path);
    match Input::Found(path.to_owned())
        .bytes()
        .and_then(|bytes| Found::new(path, bytes))
    {
        Ok(Found::Report) => false,
        Ok(Found::Other(source)) => is_named_so || cib_model::input::Translation::reads(&source),
        Ok(Found::Unknown) => is_named_so || Archive::of_file(path).is_some(),
        Ok(Found::Ours(_)) | Err(_) => true,
    }
}

impl Input {
    fn of(path: &Path) -> Self {
        if path == Path::new("-") {
            Self::Stdin
        } else {
            Self::File(path.to_owned())
        }
    }

    /// An input that was named, so that it has to be one of the files of a cluster.
    fn named(self) -> Result<Read, InputError> {
        let bytes = self.bytes()?;
        self.named_with(bytes)
    }

    fn named_with(self, bytes: Vec<u8>) -> Result<Read, InputError> {
        let source = input::text(&self.name(), bytes).and_then(input::fit)?;
        Ok(Read {
            // Standard input and the running cluster belong to the current folder.
            origin: self.path().unwrap_or(Path::new(".")).to_owned(),
            input: self,
            source,
        })
    }

    fn bytes(&self) -> Result<Vec<u8>, InputError> {
        let bytes = match self {
            Self::Live => return Ok(cibadmin::query()?),
            Self::Stdin | Self::Part(None) => cib_model::input::read_limited(io::stdin().lock()),
            Self::File(path) | Self::Found(path) | Self::Part(Some(path)) => {
                File::open(path).and_then(cib_model::input::read_limited)
            }
        };
        bytes.map_err(|error| unreadable(&self.name(), error))
    }

    /// The file that it is, if it is one.
    fn path(&self) -> Option<&Path> {
        match self {
            Self::File(path) | Self::Found(path) | Self::Part(Some(path)) => Some(path),
            Self::Stdin | Self::Live | Self::Part(None) => None,
        }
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
