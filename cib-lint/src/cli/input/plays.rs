//! Finds the Ansible playbooks and roles in a folder.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::SourceError;
use cib_model::internal::Play;
use cib_model::secrets::has_secret;

use super::{Input, InputFile};

const MAX_FILE_BYTES: u64 = 1 << 20;

pub(super) fn is_yaml(path: &Path) -> bool {
    path.extension()
        .is_some_and(|extension| extension == "yml" || extension == "yaml")
}

/// Reads the plays among these files below `top`, or just the playbook `only`. Links out of `top` are not followed.
pub(super) fn read(top: &Path, paths: &[PathBuf], only: Option<&Path>) -> Vec<InputFile> {
    let (Ok(whole), true) = (
        Path::new(".").join(top).canonicalize(),
        paths.iter().any(|path| is_yaml(path)),
    ) else {
        return Vec::new();
    };
    let mut repository = BTreeMap::new();
    for path in paths {
        let may_be_used = is_yaml(path)
            || path.extension().is_none_or(|extension| extension == "ini")
            || path.to_string_lossy().contains("_vars/");
        if !may_be_used {
            continue;
        }
        let name = path.to_string_lossy();
        let can_read = path
            .canonicalize()
            .is_ok_and(|file| file.starts_with(&whole))
            && path
                .metadata()
                .is_ok_and(|file| file.len() <= MAX_FILE_BYTES);
        let bytes = if can_read {
            super::bytes(path).ok()
        } else {
            None
        };
        let source = match bytes.map(|bytes| SourceFile::from_bytes(&*name, bytes)) {
            Some(Ok(source)) if !source.text().starts_with("#!") || is_yaml(path) => source,
            Some(Err(SourceError::Empty)) => SourceFile::new(name, ""),
            // Like a vault, this is no valid file of tasks or variables.
            _ => SourceFile::new(name, "<unreadable>"),
        };
        repository.insert(path.clone(), source);
    }
    let input = if only.is_some() {
        Input::File
    } else {
        Input::Found
    };
    Play::find_all(&repository, only, |value| has_secret("", value))
        .into_iter()
        .map(|source| InputFile {
            input: input(source.name().into()),
            origin: source.name().into(),
            source,
        })
        .collect()
}

/// Returns the names of the files that a source consists of.
pub(in crate::cli) fn file_names(source: &SourceFile) -> Vec<&str> {
    match Play::of(source) {
        Some(play) => play.files.iter().map(|(name, _)| name.as_str()).collect(),
        None => vec![source.name()],
    }
}
