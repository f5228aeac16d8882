//! Selects the files of a folder to lint.

use std::path::{Path, PathBuf};
use std::{fs, io};

use cib_model::SourceFile;
use cib_model::input::FileKind;
use cib_model::text::limits;
use foldhash::HashSet;

use super::archive::Archive;
use super::copies::{self, Copies, SkippedCopy};
use super::found::{self, FoundFile};
use super::long_logs::LongLog;
use super::{Input, InputError, InputFile, unreadable};
use crate::input::{InputRejection, Note, host};
use crate::names;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::system::crash;
use crate::text::sanitize::plain;

/// The maximum number of scheduler inputs that are all read, to distinguish clusters. The scheduler keeps thousands.
const MAX_SCHEDULER_INPUTS: usize = 20;

/// Whether the user named a folder or archive, or cib-lint found it by searching.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Discovery {
    Named,
    Searched,
}

/// The cluster files and archives found in a folder.
#[derive(Default)]
pub(super) struct Folder {
    pub(super) files: Vec<InputFile>,
    /// The files that are checked on their own, such as scripts.
    pub(super) documents: Vec<InputFile>,
    /// Archives that still have to be read.
    pub(super) archives: Vec<Archive>,
    /// The names of the agents, without an extension such as `.j2`.
    pub(super) agents: Vec<String>,
    pub(super) notes: Vec<Note>,
    pub(super) copies: Vec<SkippedCopy>,
}

impl Folder {
    pub(super) fn has_cib(&self) -> bool {
        self.files
            .iter()
            .any(|it| FileKind::is_read_as_cib(&it.source))
    }

    /// Returns the paths of the cluster's files, and of those that have a note.
    pub(super) fn paths(&self) -> impl Iterator<Item = PathBuf> {
        let files = self.files.iter().filter_map(|it| it.input.path());
        let noted = self
            .notes
            .iter()
            .filter_map(|it| Some(Path::new(&it.entry()?.file)));
        files.chain(noted).map(Path::to_owned)
    }

    /// Removes the files at these paths, and their notes.
    pub(super) fn remove(&mut self, paths: &HashSet<PathBuf>) {
        self.files
            .retain(|file| file.input.path().is_none_or(|it| !paths.contains(it)));
        self.notes.retain(|note| {
            note.entry()
                .is_none_or(|it| !paths.contains(Path::new(&it.file)))
        });
    }

    fn skip(&mut self, path: &Path, reason: &str) {
        self.note(path, &format!("{reason}; name the file to check it"));
    }

    fn note(&mut self, path: &Path, reason: &str) {
        let name = path_name(path);
        let message = format!("not checked: `{}` {reason}", plain(&name));
        self.notes.push(Note::skipped(&name, message));
    }

    /// Removes the long logs from `paths`, and notes those that were not read to the end.
    fn remove_logs(&mut self, paths: &mut Vec<PathBuf>) {
        paths.retain(|path| {
            let Some(extent) = LongLog::of(path) else {
                return true;
            };
            log::debug!("{}: skipped as a log", path.display());
            if extent == LongLog::Part {
                self.skip(
                    path,
                    "is a long log, which is not searched for configuration",
                );
            }
            false
        });
    }

    /// Adds an archive. It is skipped if the folder has a CIB, unless its name suggests a CIB.
    fn add_archive(&mut self, path: &Path) {
        if self.has_cib() && !names::is_named_like_configuration(path) {
            return self.skip(path, "is an archive");
        }
        match Archive::from_file(path) {
            Some(archive) => self.archives.push(archive),
            None => match Input::Found(path.to_owned()).read_named() {
                Ok(read) => self.files.push(read),
                Err(_)
                    if !is_named_like_report(path) && !names::is_named_like_configuration(path) =>
                {
                    self.skip(path, "is a damaged archive");
                }
                Err(error) => self.notes.push(Note::unreadable(&path_name(path), error)),
            },
        }
    }
}

/// Reads these files of one folder, and skips those that are clearly unrelated.
pub(super) fn read(mut paths: Vec<PathBuf>, depth: Discovery) -> Folder {
    let older = take_older_inputs(&mut paths);
    let mut folder = Folder::default();
    let mut texts = Vec::new();
    let mut outputs = Vec::new();
    let has_cib_name = paths.iter().any(|it| names::is_named_like_cib(it));
    let archives: Vec<_> = paths.extract_if(.., |path| is_archive(path)).collect();
    folder.remove_logs(&mut paths);

    for path in paths {
        let bytes = Input::Found(path.clone()).bytes();
        let omission = bytes
            .as_ref()
            .ok()
            .and_then(|bytes| found::omission(&path, bytes));
        let classify = |bytes| {
            crash::with_files([&*path.to_string_lossy()].into_iter(), || {
                FoundFile::new(&path, bytes)
            })
        };
        match bytes.and_then(classify) {
            Ok(FoundFile::Cluster(source))
                if depth == Discovery::Named || is_certainly_cluster_file(&path, &source) =>
            {
                texts.push((path, source));
            }
            Ok(
                FoundFile::Cluster(_) | FoundFile::Program | FoundFile::Status | FoundFile::Other,
            ) if omission.is_some() => {
                folder.notes.extend(omission.map(|it| omitted(&path, it)));
            }
            Ok(FoundFile::Cluster(source)) if source.text().contains("<cib") => {
                folder.skip(&path, "quotes a CIB");
            }
            Ok(FoundFile::Output(source)) => outputs.push((path, source)),
            Ok(FoundFile::Document(source)) => folder.documents.push(found(path, source)),
            Ok(FoundFile::Agent) => folder.agents.extend(
                path.file_stem()
                    .map(|name| name.to_string_lossy().into_owned()),
            ),
            Ok(FoundFile::Program) => folder.note(
                &path,
                "configures a cluster in a form that cib-lint does not read",
            ),
            Ok(FoundFile::Status) => folder.note(
                &path,
                "shows the status of a cluster as text, which cib-lint does not read",
            ),
            Ok(FoundFile::Cluster(_) | FoundFile::Report | FoundFile::Other) => {}
            // Other programs use these names too.
            Err(InputError::InputRejection(InputRejection::UnknownKind { name }))
                if depth == Discovery::Searched && !has_cib_name =>
            {
                let message = format!(
                    "not checked: `{name}` has the name of a cluster file, but other content"
                );
                folder.notes.push(Note::skipped(&path_name(&path), message));
            }
            Err(error) => folder
                .notes
                .push(Note::unreadable(&path_name(&path), error)),
        }
    }

    // crm or pcs output belongs to the other files of the folder only if there is no better choice.
    if outputs.len() == 1 && !texts.iter().any(|(_, text)| FileKind::is_read_as_cib(text)) {
        texts.append(&mut outputs);
    }
    folder.documents.extend(
        outputs
            .into_iter()
            .map(|(path, source)| found(path, source)),
    );
    (folder.files, folder.copies) = without_copies(texts);
    let mut copies = Copies::by_original(&folder.copies);
    if let Some((newest, names)) = older {
        match copies
            .iter_mut()
            .find(|copies| copies.names.contains(&newest))
        {
            Some(copies) => copies.names.extend(names),
            None => copies.push(Copies {
                original_name: newest,
                names,
            }),
        }
    }
    let first = |copies: &Copies| copies.names.first().cloned().unwrap_or_default();
    folder.notes.extend(copies.iter().map(|group| {
        Note::Copies(
            NotChecked::new(Cause::Skipped, first(group), group),
            group.names.len(),
        )
    }));

    for path in &archives {
        folder.add_archive(path);
    }
    folder
}

fn omitted(path: &Path, omission: Omission) -> Note {
    let name = path_name(path);
    let problem = if omission == Omission::EmptyFile {
        "is empty; export the configuration again, or delete the file"
    } else {
        "is not a configuration that cib-lint can read; name the file to see why, or add it to `exclude`"
    };
    let message = format!("`{}` {problem}", plain(&name));
    Note::NotChecked(NotChecked::new(Cause::Skipped, name, message).about(Topic::Omitted(omission)))
}

/// Returns whether a file is an archive, or has the name of one. Documents and Java libraries are zip files too, and are left out.
fn is_archive(path: &Path) -> bool {
    const ZIPPED: [&str; 9] = [
        "docx", "xlsx", "pptx", "odt", "ods", "odp", "jar", "war", "whl",
    ];
    let is_zipped = path
        .extension()
        .is_some_and(|it| ZIPPED.iter().any(|zipped| it == *zipped));
    names::is_archive(path) || (!is_zipped && Archive::from_file(path).is_some())
}

/// Returns whether a file that a search has found belongs to a cluster. Repositories have source code that quotes a CIB, and other
/// programs have XML that starts with `<configuration>` or `<resources>`.
fn is_certainly_cluster_file(path: &Path, source: &SourceFile) -> bool {
    const CIB_MARKERS: [&str; 7] = [
        "<cib",
        "<crm_config",
        "<primitive ",
        "<nvpair ",
        "<rsc_",
        "<fencing-",
        " uname=",
    ];
    names::is_named_like_configuration(path)
        || match FileKind::of(source) {
            Some(FileKind::Cib) => CIB_MARKERS.iter().any(|sign| source.text().contains(sign)),
            Some(_) => true,
            None => host::kind(source).is_some() || path.extension().is_some_and(|it| it == "xml"),
        }
}

fn without_copies(files: Vec<(PathBuf, SourceFile)>) -> (Vec<InputFile>, Vec<SkippedCopy>) {
    let mut originals = copies::find(&files);
    let (mut kept, mut skipped) = (Vec::new(), Vec::new());
    for (index, (path, source)) in files.into_iter().enumerate() {
        let file = found(path, source);
        match originals.remove(&index) {
            Some(original) => skipped.push(SkippedCopy { file, original }),
            None => kept.push(file),
        }
    }
    (kept, skipped)
}

fn found(path: PathBuf, source: SourceFile) -> InputFile {
    InputFile {
        origin: path.parent().unwrap_or(&path).to_owned(),
        input: Input::Found(path),
        source,
    }
}

/// If there are many scheduler inputs, removes all but the newest from `paths`. Returns the name of the newest, and the
/// removed names.
fn take_older_inputs(paths: &mut Vec<PathBuf>) -> Option<(String, Vec<String>)> {
    let is_input = |path: &&PathBuf| {
        names::is_scheduler_input(path) && names::is_named_like_configuration(path)
    };
    let inputs = paths.iter().filter(is_input);
    if inputs.clone().count() <= MAX_SCHEDULER_INPUTS {
        return None;
    }

    log::debug!(
        "limit: of more than {MAX_SCHEDULER_INPUTS} scheduler inputs, only the newest is read"
    );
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

/// Returns whether the path is a regular file, or a dangling link whose name suggests a configuration.
pub(super) fn is_file(path: &Path) -> bool {
    match path.metadata() {
        // Skip oversized files, such as disk images, unless they look like a configuration or an archive.
        Ok(metadata) if metadata.len() > limits::TEXT as u64 => {
            metadata.is_file() && (names::is_named_like_configuration(path) || is_archive(path))
        }
        Ok(metadata) => metadata.is_file(),
        Err(_) => names::may_be_configuration(path) || names::has_cluster_extension(path),
    }
}

/// Returns whether the name of an archive promises a cluster, so that it is an error if none can be read.
pub(super) fn is_named_like_report(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    ["report", "supportconfig", "scc_", "nts_", "pcmk-", "cib"]
        .iter()
        .any(|word| name.contains(word))
}
