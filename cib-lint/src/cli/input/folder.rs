//! Which files of a folder are linted.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use cib_model::{FileKind, SourceFile, limits};

use super::copies::{self, Copies};
use super::foreign::ForeignSyntax;
use super::found::Found;
use super::{Input, InputError, Read, unreadable};
use crate::input::names;

/// How many inputs of the scheduler are read to tell clusters apart. It keeps thousands.
const FEW: usize = 20;

/// What was found in a folder: texts, and why others are none.
pub(super) struct Folder {
    pub(super) files: Vec<Result<Read, InputError>>,
    pub(super) copies: Vec<Copies>,
    /// Configurations that only crm or pcs read.
    pub(super) foreign: Vec<ForeignSyntax>,
}

/// Reads the files of a folder, by their names; not what is in folders within it. What is plainly something else is
/// skipped.
#[cold]
pub(super) fn read(folder: &Path) -> Result<Folder, InputError> {
    let mut paths = files_in(folder)?;
    let older = take_older_inputs(&mut paths);
    let (mut texts, mut errors, mut foreign) = (Vec::new(), Vec::new(), Vec::new());
    let mut translated = Vec::new();
    for path in paths {
        let input = Input::Found(path.clone());
        match input.bytes().and_then(|bytes| Found::new(&path, bytes)) {
            Ok(Found::Ours(source)) => texts.push((path, source)),
            Ok(Found::Other(source)) => {
                if let Some(syntax) = ForeignSyntax::of(&source) {
                    translated.push((path, source, syntax));
                }
            }
            Ok(Found::Unknown) => {}
            Err(error) => errors.push(Err(error)),
        }
    }
    // Beside a CIB, a configuration in other words says the same again.
    let has_cib = texts.iter().any(|(_, text)| FileKind::is_read_as_cib(text));
    for (path, source, syntax) in translated {
        if has_cib {
            foreign.push(syntax);
        } else {
            texts.push((path, source));
        }
    }
    let (mut files, mut copies) = without_copies(texts);
    files.extend(errors);
    if let Some((newest, names)) = older {
        match copies
            .iter_mut()
            .find(|copies| copies.names.contains(&newest))
        {
            Some(copies) => copies.names.extend(names),
            None => copies.push(Copies { of: newest, names }),
        }
    }
    Ok(Folder {
        files,
        copies,
        foreign,
    })
}

fn without_copies(
    files: Vec<(PathBuf, SourceFile)>,
) -> (Vec<Result<Read, InputError>>, Vec<Copies>) {
    let found = copies::find(&files);
    let mut all: Vec<Copies> = Vec::new();
    for (copy, original) in &found {
        let name = |at: &usize| {
            files
                .get(*at)
                .map(|(path, _)| path_name(path))
                .unwrap_or_default()
        };
        let (copy, of) = (name(copy), name(original));
        match all.iter_mut().find(|copies| copies.of == of) {
            Some(copies) => copies.names.push(copy),
            None => all.push(Copies {
                of,
                names: vec![copy],
            }),
        }
    }
    let is_copy = |at| found.iter().any(|(copy, _)| *copy == at);
    let rest = files
        .into_iter()
        .enumerate()
        .filter(|(at, _)| !is_copy(*at));
    let rest = rest.map(|(_, (path, source))| {
        Ok(Read {
            input: Input::Found(path),
            source,
        })
    });
    (rest.collect(), all)
}

/// Of the many inputs that the scheduler keeps, takes out all but the newest: its name, and theirs.
fn take_older_inputs(paths: &mut Vec<PathBuf>) -> Option<(String, Vec<String>)> {
    let is_input =
        |path: &&PathBuf| names::is_scheduler_input(path) && names::promises_configuration(path);
    let inputs = paths.iter().filter(is_input);
    if inputs.clone().count() <= FEW {
        return None;
    }
    let changed = |path: &&PathBuf| path.metadata().and_then(|it| it.modified()).ok();
    let newest = inputs.max_by_key(changed)?.clone();
    let older = paths.extract_if(.., |path| is_input(&&*path) && *path != newest);
    let older = older.map(|path| path_name(&path)).collect();
    Some((path_name(&newest), older))
}

fn path_name(path: &Path) -> String {
    path.to_string_lossy().into_owned()
}

fn files_in(folder: &Path) -> Result<Vec<PathBuf>, InputError> {
    let name = folder.to_string_lossy();
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let entries = entries.map_err(|error| unreadable(&name, error))?;
    let paths = entries.into_iter().map(|entry| entry.path());
    let mut files: Vec<_> = paths.filter(|path| is_file(path)).collect();
    files.sort();
    Ok(files)
}

/// Whether this is a file, or a link that leads nowhere and is called like one that would have to be read.
fn is_file(path: &Path) -> bool {
    match path.metadata() {
        // A disk image beside the files of a cluster is none of them.
        Ok(it) if it.len() > limits::TEXT as u64 => {
            it.is_file() && names::promises_configuration(path)
        }
        Ok(it) => it.is_file(),
        Err(_) => names::may_be_configuration(path) && !names::is_lock(path),
    }
}
