//! Reads input from files and stdin.

use std::ffi::OsStr;
use std::fs::File;
use std::io;
use std::path::Path;

use cib_lint::system::{crash, privacy};
use cib_model::SourceFile;
use cib_model::input::SourceError;

use super::message::Failure;
use crate::base::context::ClusterContext;
use crate::spec::{Encryption, Spec};

/// Reads and parses a specification file. An empty file is reported as naming no guests.
pub(super) fn read_spec(
    path: &OsStr,
    encryption: Encryption,
) -> Result<(Spec, SourceFile), Failure> {
    let (name, bytes) = read_bytes(path)?;
    let file = match SourceFile::decode(name, bytes) {
        Err(error) if error.reason == SourceError::Empty => SourceFile::new(error.name, ""),
        decoded => decoded?,
    };
    if let Some(error) = file.invalid_bytes() {
        return Err(error.into());
    }

    log::debug!("{}: read as the specification", file.name());
    match Spec::from_toml(file.text(), encryption) {
        Ok(spec) => Ok((spec, file)),
        Err(error) => {
            let nothing = ClusterContext::default();
            Err(Failure::from_input_error(error, Some(&file), &nothing))
        }
    }
}

/// Returns the path of an input, which is `/dev/stdin` for `-`.
pub(super) fn path_of(name: &OsStr) -> &Path {
    if name == "-" {
        Path::new("/dev/stdin")
    } else {
        Path::new(name)
    }
}

/// Reads a file, which must not be empty.
pub(super) fn read_nonempty_file(path: &OsStr) -> Result<SourceFile, Failure> {
    let (name, bytes) = read_bytes(path)?;
    decode_text(&name, bytes)
}

pub(super) fn decode_text(name: &str, bytes: Vec<u8>) -> Result<SourceFile, Failure> {
    Ok(SourceFile::decode(name, bytes)?)
}

fn read_bytes(path: &OsStr) -> Result<(String, Vec<u8>), Failure> {
    crash::add_input(&path.to_string_lossy());
    let (name, bytes) = if path == "-" {
        privacy::record_other_input();
        (
            "<stdin>".to_owned(),
            cib_model::input::read_limited(io::stdin().lock()),
        )
    } else {
        privacy::record_file(path.as_ref());
        let name = path.to_string_lossy().into_owned();
        (
            name,
            File::open(path).and_then(cib_model::input::read_limited),
        )
    };
    match bytes {
        Ok(bytes) => Ok((name, bytes)),
        Err(source) => Err(Failure::Read { name, source }),
    }
}
