//! Which files of a folder are linted.

use std::path::{Path, PathBuf};
use std::{fs, io};

use cib_model::SourceFile;
use cib_model::input::{FileKind, Translation};
use cib_model::text::limits;

use super::archive::Archive;
use super::copies::{self, Copies};
use super::foreign::ForeignSyntax;
use super::found::Found;
use super::{Input, InputError, Read, unreadable};
use crate::input::{Note, names};
use crate::text::sanitize::plain;

/// How many inputs of the scheduler are read to tell clusters apart. It keeps thousands.
const FEW: usize = 20;

/// Whether the user has named a folder or an archive, or cib-lint has found it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Depth {
    Named,
    Below,
}

/// What was found in a folder.
#[derive(Default)]
pub(super) struct Folder {
    pub(super) files: Vec<Read>,
    /// The archives that are to be read.
    pub(super) archives: Vec<Archive>,
    pub(super) notes: Vec<Note>,
}

impl Folder {
    pub(super) fn has_cib(&self) -> bool {
        self.files
            .iter()
            .any(|it| FileKind::is_read_as_cib(&it.source))
    }

    fn skip(&mut self, path: &Path, reason: &str) {
        let name = path_name(path);
        let message = format!(
            "not checked: `{}` {reason}; name the file to check it",
            plain(&name)
        );
        self.notes.push(Note::skipped(&name, message));
    }

    /// Adds an archive. One beside a CIB is left out, unless it has the name of a CIB.
    fn add_archive(&mut self, path: &Path) {
        if self.has_cib() && !names::promises_configuration(path) {
            return self.skip(path, "is an archive");
        }
        match Archive::of_file(path) {
            Some(archive) => self.archives.push(archive),
            None => match Input::Found(path.to_owned()).named() {
                Ok(read) => self.files.push(read),
                Err(error) => self.notes.push(Note::unread(&path_name(path), error)),
            },
        }
    }
}

/// Reads these files of one folder. What is plainly something else is skipped.
pub(super) fn read(mut paths: Vec<PathBuf>, depth: Depth) -> Folder {
    let older = take_older_inputs(&mut paths);
    let mut folder = Folder::default();
    let (mut texts, mut translated, mut archives) = (Vec::new(), Vec::new(), Vec::new());
    for path in paths {
        if is_archive(&path) {
            archives.push(path);
            continue;
        }
        let input = Input::Found(path.clone());
        match input.bytes().and_then(|bytes| Found::new(&path, bytes)) {
            Ok(Found::Ours(source)) if depth == Depth::Named || is_surely_ours(&path, &source) => {
                texts.push((path, source));
            }
            Ok(Found::Ours(source)) if source.text().contains("<cib") => {
                folder.skip(&path, "quotes a CIB");
            }
            Ok(Found::Other(source)) => match ForeignSyntax::of(&source) {
                Some(syntax) => translated.push((path, source, syntax)),
                None if Translation::reads(&source) => {
                    folder.skip(&path, "has crm or pcs commands");
                }
                None => {}
            },
            Ok(Found::Ours(_) | Found::Report | Found::Unknown) => {}
            Err(error) => folder.notes.push(Note::unread(&path_name(&path), error)),
        }
    }
    // Beside a CIB, a configuration in other words says the same again.
    let has_cib = texts.iter().any(|(_, text)| FileKind::is_read_as_cib(text));
    for (path, source, syntax) in translated {
        if has_cib {
            folder.notes.push(Note::skipped(source.name(), syntax));
        } else {
            texts.push((path, source));
        }
    }
    let (files, mut copies) = without_copies(texts);
    folder.files = files;
    if let Some((newest, names)) = older {
        match copies
            .iter_mut()
            .find(|copies| copies.names.contains(&newest))
        {
            Some(copies) => copies.names.extend(names),
            None => copies.push(Copies { of: newest, names }),
        }
    }
    let first = |copies: &Copies| copies.names.first().cloned().unwrap_or_default();
    folder
        .notes
        .extend(copies.iter().map(|it| Note::skipped(&first(it), it)));
    for path in &archives {
        folder.add_archive(path);
    }
    folder
}

/// Returns whether a file is an archive, or has the name of one. Documents and Java libraries are zip files too, and are left out.
fn is_archive(path: &Path) -> bool {
    const ZIPPED: [&str; 9] = [
        "docx", "xlsx", "pptx", "odt", "ods", "odp", "jar", "war", "whl",
    ];
    let is_zipped = path
        .extension()
        .is_some_and(|it| ZIPPED.iter().any(|zipped| it == *zipped));
    names::is_archive(path) || !is_zipped && Archive::of_file(path).is_some()
}

/// Returns whether a file that a search has found belongs to a cluster. Repositories have source code that quotes a CIB, and other
/// programs have XML that starts with `<configuration>` or `<resources>`.
fn is_surely_ours(path: &Path, source: &SourceFile) -> bool {
    const SIGNS: [&str; 7] = [
        "<cib",
        "<crm_config",
        "<primitive ",
        "<nvpair ",
        "<rsc_",
        "<fencing-",
        " uname=",
    ];
    names::promises_configuration(path)
        || match FileKind::of(source) {
            Some(FileKind::Cib) => SIGNS.iter().any(|sign| source.text().contains(sign)),
            Some(_) => true,
            None => path.extension().is_some_and(|it| it == "xml"),
        }
}

fn without_copies(files: Vec<(PathBuf, SourceFile)>) -> (Vec<Read>, Vec<Copies>) {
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
    let rest = rest.map(|(_, (path, source))| Read {
        origin: path.parent().unwrap_or(&path).to_owned(),
        input: Input::Found(path),
        source,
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

/// Lists the files of a folder, sorted by name.
pub(super) fn files_in(folder: &Path) -> Result<Vec<PathBuf>, InputError> {
    let name = folder.to_string_lossy();
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let entries = entries.map_err(|error| unreadable(&name, error))?;
    let paths = entries.into_iter().map(|entry| entry.path());
    let mut files: Vec<_> = paths.filter(|path| is_file(path)).collect();
    files.sort();
    Ok(files)
}

/// Whether this is a file, or a link that leads nowhere and is called like one that would have to be read.
pub(super) fn is_file(path: &Path) -> bool {
    match path.metadata() {
        // A disk image beside the files of a cluster is none of them.
        Ok(it) if it.len() > limits::TEXT as u64 => {
            it.is_file() && (names::promises_configuration(path) || is_archive(path))
        }
        Ok(it) => it.is_file(),
        Err(_) => names::may_be_configuration(path),
    }
}
