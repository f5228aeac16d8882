//! Finds the custom checks and `strict` that a settings file switches off, because it lies below theirs and lacks `extend`.

use std::path::{Path, PathBuf};

use super::{NAME, relative_path};
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::settings::Settings;
use crate::settings::files::shortest_path;
use crate::text::sanitize::plain;

/// Returns the entry for the nearest file that these settings hide. `is_strict` tells whether it fails the run.
pub(super) fn entry(settings: &Settings, is_strict: bool) -> Option<NotChecked> {
    let own = settings.file_without_extend.as_ref()?;
    let mut seen = Vec::new();
    let mut inner = own.clone();
    // A file that hides nothing itself can lie below one that has checks.
    let (outer, lost) = loop {
        let path = file_above(&inner).filter(|path| !seen.contains(path))?;
        let Ok(outer) = Settings::read(&path) else {
            break (path, "the invalid settings");
        };
        if let Some(lost) = lost_settings(settings, &outer) {
            break (path, lost);
        }
        inner = outer.file_without_extend?;
        seen.push(path);
    };

    let message = format!(
        "{lost} in `{}`, which this file hides",
        plain(&outer.to_string_lossy())
    );
    let help = format!(
        "to inherit them, write `extend = \"{}\"` in the first line; to go without them, write `extend = false`",
        relative_path(own.parent()?, &outer)
    );
    let entry = NotChecked {
        help: Some(help),
        ..NotChecked::new(Cause::Check, own.to_string_lossy(), message)
    };
    Some(entry.about(Topic::Omitted(Omission::HiddenSettings { is_strict })))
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
        if above.is_file() {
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
