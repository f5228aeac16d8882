//! Finds the settings file, and merges it into the command-line arguments.

pub(super) mod hidden;
pub(super) mod scope;

use std::fs;
use std::path::{Path, PathBuf};

use super::args::{LintArgs, SettingsArgs};
use crate::linter::checks::Check;
use crate::settings::files::shortest_path;
pub(super) use crate::settings::selector;
use crate::settings::{Settings, SettingsError};

/// The name of the settings file.
pub(super) const NAME: &str = "cib-lint.toml";

/// Returns the settings file for an input: the one from `--config`, else the nearest one in or above `origin`.
pub(super) fn find(args: &SettingsArgs, origin: &Path) -> Option<PathBuf> {
    if args.no_config {
        return None;
    }
    args.config.clone().or_else(|| find_nearest(origin))
}

pub(super) fn find_nearest(start: &Path) -> Option<PathBuf> {
    let start = fs::canonicalize(start).ok()?;
    let folders = start.ancestors();
    let mut files = folders.map(|folder| folder.join(NAME));
    Some(shortest_path(&files.find(|file| is_settings_file(file))?))
}

/// Returns whether a path is a file, or a broken link. That cannot be read, but skipping it would drop its checks.
fn is_settings_file(path: &Path) -> bool {
    path.is_file() || (path.is_symlink() && !path.exists())
}

/// Returns the path from a folder to the settings file in or above it, as `extend` takes it.
pub(super) fn relative_path(folder: &Path, file: &Path) -> String {
    let depth = |folder: &Path| {
        let folder = Path::new(".").join(folder).canonicalize();
        folder.map_or(0, |folder| folder.components().count())
    };
    let levels = depth(folder).saturating_sub(file.parent().map_or(0, depth));
    "../".repeat(levels) + NAME
}

/// Returns the checks for `explain` and `rules`, which have no cluster: those of `config`, or of the current folder.
pub(super) fn own_checks(config: Option<&Path>) -> Result<Vec<Check>, SettingsError> {
    let path = config
        .map(Path::to_owned)
        .or_else(|| find_nearest(Path::new(".")));
    path.map_or(Ok(Vec::new()), |path| {
        Ok(Settings::read(&path)?.config.checks)
    })
}

/// Adds the settings that are not part of a [`Config`](crate::linter::Config). A flag overrides the setting of its name.
fn apply(settings: &Settings, args: &mut LintArgs) {
    // --category and --target also select rules.
    if args.select.is_empty() && args.category.is_empty() && args.target.is_none() {
        args.never.clone_from(&args.ignore);
        args.select.clone_from(&settings.select);
    }
    if args.ignore.is_empty() {
        args.ignore.clone_from(&settings.ignore);
    }
    if args.settings.agents.folders.is_empty() {
        args.settings.agents.folders.clone_from(&settings.agents);
    }
    if args.baseline.is_none() {
        args.baseline.clone_from(&settings.baseline);
    }
    args.strict |= settings.strict;
    args.fail_on = args.fail_on.or(settings.fail_on.map(Into::into));
}
