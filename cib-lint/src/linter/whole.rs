//! The setting `whole-cluster`: the crm files of a folder are read as one configuration.

use std::borrow::Cow;
use std::ffi::OsStr;
use std::path::{self, Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::{OtherFormat, Translation};
use cib_model::internal::{Play, SortedGroups, StableSort as _};
use foldhash::HashMap;

use super::Config;
use crate::names;

/// Returns whether a source is crm text, and not a script that contains some.
pub(crate) fn is_crm(source: &SourceFile) -> bool {
    OtherFormat::of(source) == Some(OtherFormat::Crm)
        && Translation::reads(source)
        && !source.text().starts_with("#!")
}

/// Returns whether crm text has a comment, and no statement.
pub(crate) fn has_only_comments(text: &str) -> bool {
    let mut lines = text
        .lines()
        .map(str::trim_start)
        .filter(|line| !line.is_empty());
    lines.clone().next().is_some() && lines.all(|line| line.starts_with('#'))
}

/// Splits the crm files of a folder into the parts of the cluster, and the others, such as `fencing.crm.disabled`.
pub(crate) fn partition_parts<F>(files: Vec<F>, name: impl Fn(&F) -> &str) -> (Vec<F>, Vec<F>) {
    let has_extension = |file: &F| has_crm_extension(name(file));
    if files.iter().any(has_extension) {
        return files.into_iter().partition(has_extension);
    }
    files
        .into_iter()
        .partition(|file| !names::is_backup(Path::new(name(file))))
}

/// Joins the parts of a cluster in the order of their names. The result has the name of the first.
pub(crate) fn join_parts(mut parts: Vec<SourceFile>) -> Option<SourceFile> {
    parts.stable_sort_by(|one, other| file_name(one).cmp(&file_name(other)));
    Play::of_crm_files(&parts)
}

/// Returns the sources of a library call, in which the parts of each folder are replaced by their joined text if the settings
/// say so.
pub(crate) fn joined<'s>(sources: &'s [SourceFile], config: &Config) -> Cow<'s, [SourceFile]> {
    if !config.has_whole_crm_files {
        return Cow::Borrowed(sources);
    }

    let mut folders = SortedGroups::default();
    for (index, source) in sources.iter().enumerate() {
        // The command skips a file without statements. Alone, it would count as a broken CIB.
        let is_blank = has_crm_extension(source.name()) && has_only_comments(source.content());
        if (is_crm(source) || is_blank) && Play::of(source).is_none() {
            folders.push(folder(source), (index, source));
        }
    }

    let mut replaced = HashMap::default();
    for files in folders.into_values() {
        let (parts, _) = partition_parts(files, |(_, source)| source.name());
        // Two sources with one name are not the files of a folder, and their findings could not be told apart.
        let mut names: Vec<_> = parts.iter().map(|(_, part)| file_name(part)).collect();
        names.stable_sort();
        names.dedup();
        if parts.len() < 2 || names.len() < parts.len() {
            continue;
        }

        replaced.extend(parts.iter().map(|(index, _)| (*index, None)));
        let copies = parts.iter().map(|(_, part)| SourceFile::clone(part));
        replaced.insert(parts[0].0, join_parts(copies.collect()));
    }
    if replaced.is_empty() {
        return Cow::Borrowed(sources);
    }

    let sources = sources.iter().enumerate();
    sources
        .filter_map(|(index, source)| {
            replaced
                .remove(&index)
                .unwrap_or_else(|| Some(source.clone()))
        })
        .collect()
}

/// Returns for each of the given sources its index among `names`, or `None` if they lack it. Equal names keep their order.
pub(crate) fn positions<'n>(
    sources: &[SourceFile],
    names: impl Iterator<Item = &'n str>,
) -> Vec<Option<usize>> {
    let mut names: Vec<_> = names.map(Some).collect();
    let position = |source: &SourceFile| {
        let index = names.iter().position(|name| *name == Some(source.name()))?;
        names[index] = None;
        Some(index)
    };
    sources.iter().map(position).collect()
}

fn file_name(source: &SourceFile) -> Option<&OsStr> {
    Path::new(source.name()).file_name()
}

fn has_crm_extension(name: &str) -> bool {
    let extension = Path::new(name).extension();
    extension.is_some_and(|extension| extension == "crm")
}

/// Returns the same folder for a relative and an absolute name. WebAssembly has no working directory.
fn folder(source: &SourceFile) -> Option<PathBuf> {
    let path = path::absolute(source.name()).unwrap_or_else(|_| Path::new(".").join(source.name()));
    path.parent().map(Path::to_owned)
}
