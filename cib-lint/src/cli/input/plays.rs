//! Finds the Ansible playbooks and roles in a folder.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::internal::{Play, may_be_playbook};
use cib_model::secrets::has_secret;

use super::repository::{self, is_yaml};
use super::{Input, InputFile, search};

#[derive(Default)]
pub(super) struct Plays {
    /// The joined text of each play.
    pub(super) files: Vec<InputFile>,
    /// The files that were read for them, and for the playbooks that turned out to be ordinary files.
    pub(super) paths: BTreeSet<PathBuf>,
}

/// Reads a named playbook with the files of its project. One that stands alone is an ordinary file.
pub(super) fn read_named(path: &Path) -> Plays {
    let is_playbook =
        |bytes| SourceFile::from_bytes("", bytes).is_ok_and(|source| may_be_playbook(&source));
    if !is_yaml(path) || !path.is_file() || !super::bytes(path).is_ok_and(is_playbook) {
        return Plays::default();
    }
    let top = project_folder(path.parent().unwrap_or(path));
    let mut plays = read(top, &search::nearby_files(top), Some(path));
    plays.files.retain(|file| {
        file.source.text().contains("vars:")
            || file.play().is_some_and(|play| {
                play.files.len() > 1 || play.has_unread_sources() || !play.unfollowed.is_empty()
            })
    });
    plays
}

/// Returns the folder of a playbook, or a near one above it that has `ansible.cfg` or the roles.
fn project_folder(folder: &Path) -> &Path {
    const MAX_LEVELS: usize = 3;
    let is_project =
        |folder: &&Path| folder.join("ansible.cfg").is_file() || folder.join("roles").is_dir();
    folder
        .ancestors()
        .take(MAX_LEVELS)
        .find(is_project)
        .unwrap_or(folder)
}

/// Reads the plays among these files below `top`, or just the playbook `only`.
pub(super) fn read(top: &Path, paths: &[PathBuf], only: Option<&Path>) -> Plays {
    let Some(repository) = repository::read(top, paths) else {
        return Plays::default();
    };

    let input = if only.is_some() {
        Input::File
    } else {
        Input::Found
    };

    let mut files = Vec::new();
    for source in Play::find_all(&repository, only, |value| has_secret("", value)) {
        files.push(InputFile {
            input: input(source.name().into()),
            origin: source.name().into(),
            source,
        });
    }

    Plays {
        files,
        paths: repository.into_used_paths(),
    }
}

/// Returns the names of the files that an input consists of.
pub(in crate::cli) fn file_names(file: &InputFile) -> Vec<&str> {
    match file.play() {
        Some(play) => play.files.iter().map(|(name, _)| name.as_str()).collect(),
        None => vec![file.source.name()],
    }
}
