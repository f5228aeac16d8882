//! The setting `whole-cluster`: the crm files of a folder are read as one configuration.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::path::{Component, Path};

use cib_model::SourceFile;
use cib_model::input::{OtherFormat, Translation};
use cib_model::internal::{Play, StableSort as _};

use super::Config;
use crate::names;

/// Returns whether a source is crm text, and not a script that contains some.
pub(crate) fn is_crm(source: &SourceFile) -> bool {
    OtherFormat::of(source) == Some(OtherFormat::Crm)
        && Translation::reads(source)
        && !source.text().starts_with("#!")
}

/// Splits the crm files of a folder into the parts of the cluster, and the others, such as `fencing.crm.disabled`.
pub(crate) fn partition_parts<F>(files: Vec<F>, name: impl Fn(&F) -> &str) -> (Vec<F>, Vec<F>) {
    let has_extension = |file: &F| {
        let extension = Path::new(name(file)).extension();
        extension.is_some_and(|extension| extension == "crm")
    };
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

    let mut folders: BTreeMap<Vec<Component<'_>>, Vec<(usize, &SourceFile)>> = BTreeMap::new();
    for (index, source) in sources.iter().enumerate() {
        if is_crm(source) && Play::of(source).is_none() {
            folders
                .entry(folder(source))
                .or_default()
                .push((index, source));
        }
    }

    let mut replaced = BTreeMap::new();
    for files in folders.into_values() {
        let (parts, _) = partition_parts(files, |(_, source)| source.name());
        // Two sources with one name are not the files of a folder, and their findings could not be told apart.
        let mut names: Vec<_> = parts.iter().map(|(_, part)| file_name(part)).collect();
        names.sort_unstable();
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

fn folder(source: &SourceFile) -> Vec<Component<'_>> {
    let parent = Path::new(source.name()).parent();
    let components = parent.into_iter().flat_map(Path::components);
    components.filter(|it| *it != Component::CurDir).collect()
}
