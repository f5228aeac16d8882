//! Reads all scheduler inputs of folders and archives, for `cib-lint status --history`.

use std::path::PathBuf;

use cib_model::SourceFile;

use super::archive::Archive;
use super::{Input, Inputs, record};
use crate::input::Note;
use crate::status::history::series::SavedCib;
use crate::system::{cibadmin, live_cib};

/// Returns the name and content of each scheduler input and CIB, and the notes on what could not be read.
pub(in crate::cli) fn read(
    paths: &[PathBuf],
    is_live: bool,
    limit_gib: u64,
) -> (Vec<SavedCib>, Inputs) {
    record::named_inputs(paths, is_live);

    let mut files = Vec::new();
    let mut inputs = Inputs::default();
    let local =
        (is_live && !live_cib::is_other()).then(|| PathBuf::from("/var/lib/pacemaker/pengine"));
    match is_live.then(|| Input::Live.bytes()) {
        Some(Ok(bytes)) => {
            let name = Input::Live.name();
            inputs.notes.extend(Input::other_cib_note());
            if cibadmin::may_be_filtered(&SourceFile::new(&*name, String::from_utf8_lossy(&bytes)))
            {
                inputs.filtered_cib = Some(name.clone());
            }
            files.push(SavedCib {
                name,
                bytes,
                modified: None,
            });
        }
        Some(Err(error)) => inputs
            .notes
            .push(Note::unreadable(&Input::Live.name(), error)),
        None => {}
    }

    for path in paths.iter().chain(&local) {
        let input = Input::from_path(path);
        let archive = if path.is_dir() {
            Ok(Archive::Folder(path.clone()))
        } else if let Some(archive) = Archive::from_file(path) {
            Ok(archive)
        } else {
            match input.bytes() {
                Ok(bytes) => Archive::from_bytes(input.name(), bytes),
                Err(error) => {
                    inputs.notes.push(Note::unreadable(&input.name(), error));
                    continue;
                }
            }
        };
        match archive {
            Ok(archive) => files.extend(archive.read_series(limit_gib, &mut inputs.notes)),
            Err(bytes) => files.push(SavedCib {
                name: input.name(),
                bytes,
                modified: None,
            }),
        }
    }
    (files, inputs)
}
