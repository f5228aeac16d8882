//! Finds the custom checks and `strict` that a settings file switches off, because it lies below theirs and does not extend it.

use std::path::{Path, PathBuf};

use super::{NAME, is_settings_file, relative_path};
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::settings::files::ChainedFile;
use crate::settings::files::{is_same_file, shortest_path};
use crate::settings::{Settings, SettingsCache};
use crate::text::sanitize::plain;

/// Returns the entry for the nearest file that these settings hide. `is_strict` tells whether it fails the run.
pub(super) fn entry(
    settings: &Settings,
    cache: &SettingsCache,
    is_strict: bool,
) -> Option<NotChecked> {
    let mut files = settings.chain.iter();
    let (own, (outer, lost)) =
        files.find_map(|own| Some((own, hidden_by(own, settings, cache)?)))?;
    let message = format!(
        "{lost} in `{}`, which this file hides",
        plain(&outer.to_string_lossy())
    );
    let path = relative_path(own.path.parent()?, &outer);
    let help = match own.extends {
        None => format!(
            "to inherit them, write `extend = \"{path}\"` in the first line; to go without them, write `extend = false`"
        ),
        Some(_) => format!(
            "to inherit them, write `extend = \"{path}\"` instead; to go without them, add `skip = [\"{path}\"]` below it"
        ),
    };
    let entry = NotChecked {
        help: Some(help),
        ..NotChecked::new(Cause::Check, own.path.to_string_lossy(), message)
    };
    Some(entry.about(Topic::Omitted(Omission::HiddenSettings { is_strict })))
}

/// Returns the nearest file above `own` that demands more than the settings do, and names what that is.
fn hidden_by(
    own: &ChainedFile,
    settings: &Settings,
    cache: &SettingsCache,
) -> Option<(PathBuf, &'static str)> {
    let stands_alone = |file: &ChainedFile| file.extends == Some(false);
    let mut inner = own.path.clone();
    if stands_alone(own) {
        return None;
    }

    // A file that demands nothing itself can lie below one that has checks.
    loop {
        inner = file_above(&inner)?;
        if settings
            .chain
            .iter()
            .any(|file| is_same_file(&file.path, &inner))
        {
            return None;
        }
        if own.skipped.iter().any(|path| is_same_file(path, &inner)) {
            continue;
        }
        let Ok(outer) = Settings::read_cached(&inner, cache) else {
            return Some((inner, "the invalid settings"));
        };
        if let Some(lost) = lost_settings(settings, &outer) {
            return Some((inner, lost));
        }
        if outer.chain.iter().any(stands_alone) {
            return None;
        }
    }
}

/// Returns the settings file that would apply without this one, unless it is outside the repository.
fn file_above(file: &Path) -> Option<PathBuf> {
    // A shared file with another name is never found by its folder.
    if !file.ends_with(NAME) {
        return None;
    }

    let mut folder = Path::new(".").join(file.parent()?).canonicalize().ok()?;
    while !folder.join(".git").exists() && folder.pop() {
        let above = folder.join(NAME);
        if is_settings_file(&above) {
            return Some(shortest_path(&above));
        }
    }
    None
}

/// Names what the outer settings demand, and the inner ones do not.
fn lost_settings(inner: &Settings, outer: &Settings) -> Option<&'static str> {
    // Both can name the same file in `checks`, or have copies of the same checks.
    let mut checks = outer.check_hashes.iter();
    let loses_checks = checks.any(|check| !inner.check_hashes.contains(check));
    let loses_strict = outer.strict && !inner.strict;
    match (loses_checks, loses_strict) {
        (true, true) => Some("the custom checks and `strict`"),
        (true, false) => Some("the custom checks"),
        (false, true) => Some("the `strict` settings"),
        (false, false) => None,
    }
}
