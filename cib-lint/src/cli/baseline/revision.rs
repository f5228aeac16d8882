//! `--baseline REVISION`: lints the named files and folders as a git revision has them.

use std::path::{Path, PathBuf};

use cib_model::SourceFile;

use super::UnusableBaseline;
use crate::cli::input::{self, InputFile};
use crate::cli::output;
use crate::cli::results::LintResults;
use crate::cli::settings::scope::SettingsScope;
use crate::linter::review::Review;
use crate::linter::suppress::baseline::Baseline;
use crate::system::git::{GitError, Revision};
use crate::text::sanitize::plain;

/// Returns the revision that the argument of `--baseline` means, unless it is a file, standard input or `REVISION:PATH`.
pub(super) fn named_by(argument: &Path) -> Option<&str> {
    let name = argument.to_str()?;
    let is_file = argument.exists()
        || argument.is_absolute()
        || argument
            .extension()
            .is_some_and(|extension| extension == "json");
    (!is_file && name != "-" && !name.contains(':')).then_some(name)
}

pub(super) fn read(
    name: &str,
    scopes: &[SettingsScope],
    checked: &LintResults,
) -> Result<Baseline, UnusableBaseline> {
    let mut args = scopes[0].args.clone();
    let shown = plain(name).into_owned();
    if args.live || args.paths.iter().any(|path| path == Path::new("-")) {
        return Err(UnusableBaseline::Incomplete(format!(
            "there is no file {shown}, and for --live or standard input, a git revision needs its file: write REVISION:PATH"
        )));
    }
    let failed = |reason| UnusableBaseline::Revision {
        name: shown.clone(),
        reason,
    };

    let revision = Revision::find(name, &args.paths).map_err(failed)?;
    let (named, tracked): (Vec<_>, Vec<_>) = args
        .paths
        .iter()
        .filter_map(|path| Some((path.clone(), revision.path_of(path)?)))
        .unzip();

    // A folder, a link or a playbook can lead to any other file of the repository.
    let stands_alone =
        |path: &PathBuf| path.is_file() && !path.is_symlink() && !input::is_yaml(path);
    let wanted = if named.iter().all(stands_alone) {
        &tracked[..]
    } else {
        &[]
    };
    if revision.is_checked_out(wanted).map_err(failed)? {
        output::print_message(&format_args!(
            "the baseline {shown} is the checked-out commit, and no file differs, so no finding can be new; \
             to review a committed change, name the branch that it is for"
        ));
    }

    let folder = tempfile::tempdir().map_err(|error| failed(GitError::NotRun(error)))?;
    let root = revision.extract(wanted, folder.path()).map_err(failed)?;

    let copies: Vec<_> = tracked.iter().map(|path| root.join(path)).collect();
    let current_name = |name: &str| {
        let mut pairs = copies.iter().zip(&named);
        let renamed = pairs.find_map(|(copy, named)| rename(name, copy, named));
        renamed.unwrap_or_else(|| name.to_owned())
    };

    // A file that is new, or that was unreadable then, has no known findings.
    args.paths = copies
        .iter()
        .filter(|copy| copy.exists())
        .cloned()
        .collect();
    let mut all = Review::default();
    for cluster in input::read_all(&args).clusters {
        all.append(lint(cluster, &current_name, scopes, checked));
    }
    Ok(Baseline::from_review(&all))
}

/// Returns the name that a file has in this run, if it is the `copy` of the `named` path, or is inside it.
fn rename(name: &str, copy: &Path, named: &Path) -> Option<String> {
    let copy = copy.to_string_lossy();
    let rest = name.strip_prefix(copy.trim_end_matches('/'))?;
    // `!` follows the name of an archive.
    (rest.is_empty() || rest.starts_with(['/', '!']))
        .then(|| format!("{}{rest}", named.to_string_lossy().trim_end_matches('/')))
}

/// Lints the old files of a cluster under their current names, and with their current settings.
fn lint(
    mut files: Vec<InputFile>,
    current_name: &dyn Fn(&str) -> String,
    scopes: &[SettingsScope],
    checked: &LintResults,
) -> Review {
    let play = files.first_mut().and_then(|file| file.play.take());
    let sources: Vec<_> = files
        .iter()
        .map(|file| SourceFile::new(current_name(file.source.name()), file.source.text()))
        .collect();
    if let (Some(play), [source]) = (&play, &sources[..]) {
        input::plays::hide_secrets(source, play);
    }

    let current = checked
        .sources
        .iter()
        .position(|current| sources.iter().any(|old| old.name() == current.name()));
    let scope = &scopes[current.map_or(0, |file| checked.scope_of_file[file])];
    scope
        .linter
        .without_previews()
        .review_before_previews(&sources, play.as_ref())
}
