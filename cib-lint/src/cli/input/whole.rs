//! Finds the crm files of a folder that the setting `whole-cluster` joins.

use std::path::Path;

use super::folder::{self, Discovery, Folder};
use super::search_settings::SearchSettings;
use super::{Input, InputFile};
use crate::input::Note;
use crate::linter::whole;
use crate::text::sanitize::plain;

/// Replaces the crm files of a folder by their joined text, if the settings say so.
pub(super) fn join_in(folder: &mut Folder, settings: &SearchSettings<'_>) {
    let all = folder.files.iter().chain(&folder.documents);
    let mut crm_files = all.filter(|file| is_crm(file));
    let first = crm_files.next().and_then(|file| file.input.path());
    if crm_files.next().is_none() || !first.is_some_and(|path| settings.is_whole_cluster(path)) {
        return;
    }

    let (parts, others) = take_parts(folder);
    for other in others {
        let name = other.source.name();
        let message = format!(
            "not checked: `{}` is not among the `*.crm` files of its cluster",
            plain(name)
        );
        folder.notes.push(Note::skipped(name, message));
    }
    let joined = join(parts);
    // Beside an exported CIB, the related files belong to that.
    if folder.has_cib() {
        folder.documents.extend(joined);
    } else {
        folder.files.splice(..0, joined);
    }
}

/// Returns the joined text that a named file is a part of. A hook passes only the files that have changed.
pub(super) fn around(file: &InputFile, settings: &SearchSettings<'_>) -> Option<InputFile> {
    let path = file.input.path()?;
    if !is_crm(file) || !settings.is_whole_cluster(path) {
        return None;
    }

    let parent = path.parent()?;
    let siblings = folder::files_in(&Path::new(".").join(parent)).ok()?;
    let siblings = siblings
        .iter()
        .filter_map(|sibling| Some(parent.join(sibling.file_name()?)))
        .filter(|sibling| sibling == path || !settings.excludes(parent, sibling));
    let (parts, _) = take_parts(&mut folder::read(siblings.collect(), Discovery::Named));
    if parts.len() < 2 || !parts.iter().any(|part| part.input.path() == Some(path)) {
        return None;
    }
    let mut joined = join(parts)?;
    joined.input = Input::File(joined.source.name().into());
    Some(joined)
}

fn is_crm(file: &InputFile) -> bool {
    whole::is_crm(&file.source)
}

/// Takes the crm files out of a folder. Returns the parts of the cluster, and the others, such as `fencing.crm.disabled`.
fn take_parts(folder: &mut Folder) -> (Vec<InputFile>, Vec<InputFile>) {
    let mut files: Vec<_> = folder.files.extract_if(.., |file| is_crm(file)).collect();
    files.extend(folder.documents.extract_if(.., |file| is_crm(file)));
    whole::partition_parts(files, |file| file.source.name())
}

/// Joins files in the order of their names.
fn join(mut parts: Vec<InputFile>) -> Option<InputFile> {
    if parts.len() < 2 {
        return parts.pop();
    }

    let source = whole::join_parts(parts.into_iter().map(|file| file.source).collect())?;
    Some(InputFile {
        input: Input::Found(source.name().into()),
        origin: source.name().into(),
        source,
    })
}
