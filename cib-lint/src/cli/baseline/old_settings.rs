//! Compares the settings of each cluster with those that a baseline has for it.

use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::internal::StableSort as _;

use crate::cli::settings::scope::SettingsScope;
use crate::cli::settings::{self, NAME};
use crate::cli::sides::RevisionFiles;
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::settings::files::is_same_file;
use crate::settings::{Settings, weakening};

/// The settings file of a cluster before and after a change. `None` if it has none.
pub(super) type Paths = [Option<PathBuf>; 2];

fn new_path(scope: &SettingsScope) -> Option<PathBuf> {
    scope.settings.as_ref().map(|file| file.name().into())
}

/// Returns the settings for a file, according to a revision. `None` if these are outside its repository.
pub(super) fn in_revision(
    files: &RevisionFiles,
    file: &Path,
    scope: &SettingsScope,
) -> Option<Paths> {
    let new = new_path(scope);
    let copy_of_new = new.as_deref().map(|path| files.copy_of(path));
    let old = match (&scope.args.settings.config, copy_of_new) {
        (_, Some(None)) => return None,
        (Some(_), copy) => copy.flatten().filter(|copy| copy.is_file()),
        (None, _) => {
            let copy = files.copy_of(file)?;
            let folders = copy.ancestors().take_while(|folder| files.contains(folder));
            folders
                .map(|folder| folder.join(NAME))
                .find(|path| path.is_file())
        }
    };
    Some([old, new])
}

/// Returns the settings for a file in a folder that is the baseline. `None` if it has none of its own.
pub(super) fn in_folder(old_file: &Path, scope: &SettingsScope) -> Option<Paths> {
    let folder = old_file.ancestors().find(|folder| folder.is_dir())?;
    let old = settings::find(&scope.args.settings, folder)?;
    let new = new_path(scope);
    let is_shared = new.as_ref().is_some_and(|new| is_same_file(&old, new));
    (!is_shared).then_some([Some(old), new])
}

/// Returns a caution for each pair whose new settings are weaker. What several files inherit is named once.
pub(super) fn cautions(mut pairs: Vec<Paths>) -> Vec<NotChecked> {
    // The outer files come first, because the others inherit from them.
    pairs.stable_sort_by_cached_key(|pair| {
        (
            pair[1].as_ref().map(|new| new.components().count()),
            pair.clone(),
        )
    });
    pairs.dedup();

    let read = |path: &Option<PathBuf>| match path {
        Some(path) => Settings::read(path).ok(),
        None => Some(Settings::empty(SourceFile::new(NAME, ""))),
    };
    let mut named = Vec::new();
    let mut cautions = Vec::new();
    for [old, new] in pairs {
        let mut clauses = match (read(&old), read(&new)) {
            (Some(old), Some(new)) => weakening::describe(&old, &new),
            _ => vec!["cannot be compared with the old settings, which are invalid".to_owned()],
        };
        clauses.retain(|clause| !named.contains(clause));
        if clauses.is_empty() {
            continue;
        }

        let file = new.as_deref().unwrap_or(Path::new(NAME)).to_string_lossy();
        let entry = NotChecked::new(Cause::Regression, file, clauses.join("; "));
        cautions.push(entry.about(Topic::WeakerSettings));
        named.append(&mut clauses);
    }
    cautions
}
