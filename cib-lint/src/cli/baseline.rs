//! `--baseline`: an earlier JSON report, an earlier configuration in any form that cib-lint checks, or a git revision.

mod revision;

use std::io;
use std::path::Path;

use cib_model::SourceFile;
use cib_model::input::{FileKind, SourceError};

use super::input::{self, Inputs};
use super::output;
use super::results::LintResults;
use super::settings::scope::SettingsScope;
use crate::linter::review::Review;
use crate::linter::suppress::baseline::{Baseline, InvalidBaseline};
use crate::system::git;
use crate::text::sanitize::plain;

/// The reason why a baseline cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum UnusableBaseline {
    #[error("cannot read the baseline {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("the baseline {name} {reason}")]
    NotText { name: String, reason: SourceError },
    #[error(transparent)]
    Invalid(#[from] InvalidBaseline),
    #[error("cannot read the baseline {name}: there is no such file, and {reason}")]
    Revision { name: String, reason: git::GitError },
    #[error("cannot use the baseline: {0}")]
    Incomplete(String),
}

/// Removes the findings that are in a baseline from the review. A baseline that several scopes share is applied to all
/// their clusters at once, so that each of its findings matches in one cluster only.
pub(super) fn apply_all(
    scopes: &[SettingsScope],
    checked: &mut LintResults,
) -> Result<(), UnusableBaseline> {
    let mut done = Vec::new();
    for scope in scopes {
        let Some(path) = scope.args.baseline.as_deref() else {
            continue;
        };
        if !done.contains(&canonical_path(path)) {
            done.push(canonical_path(path));
            apply(path, scope, scopes, checked)?;
        }
    }
    Ok(())
}

fn canonical_path(path: &Path) -> std::path::PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}

fn apply(
    path: &Path,
    scope: &SettingsScope,
    scopes: &[SettingsScope],
    checked: &mut LintResults,
) -> Result<(), UnusableBaseline> {
    let own = Some(canonical_path(path));
    let uses: Vec<_> = scopes
        .iter()
        .map(|it| it.args.baseline.as_deref().map(canonical_path) == own)
        .collect();
    let wanted = |file: usize| {
        checked
            .scope_of_file
            .get(file)
            .is_some_and(|scope| uses[*scope])
    };
    // Settings files come last in the report, and have no origin.
    let sources = checked
        .sources
        .iter()
        .take(checked.review.origins.len())
        .enumerate();
    let sources: Vec<_> = sources
        .filter(|(at, _)| wanted(*at))
        .map(|(_, it)| it)
        .collect();
    let baseline = match revision::named_by(path) {
        Some(revision) => revision::read(revision, scopes, checked)?,
        None => read(path, scope, &sources)?,
    };
    let unpaired = baseline.apply_to(&mut checked.review, &wanted, &|name| {
        name_in_baseline(name, path, scope)
    });
    let review = &checked.review;
    let unpaired = unpaired
        .into_iter()
        .filter(|at| {
            review
                .origins
                .get(*at)
                .is_some_and(|it| it.main_file == *at)
        })
        .filter_map(|at| review.report.files.get(at));

    for file in unpaired.filter(|file| !file.findings.is_empty()) {
        output::print_message(&format_args!(
            "the baseline {} does not have the cluster of {}: all its findings are new",
            plain(&path.to_string_lossy()),
            plain(&file.name)
        ));
    }
    Ok(())
}

/// Returns the name that a checked file has in a baseline that was recorded in another working directory.
fn name_in_baseline(name: &str, baseline: &Path, scope: &SettingsScope) -> Option<String> {
    let path = if baseline.is_dir() {
        let mut inputs = scope.args.paths.iter();
        baseline.join(inputs.find_map(|input| Path::new(name).strip_prefix(input).ok())?)
    } else {
        let (file, member) = name.split_at(name.find('!').unwrap_or(name.len()));
        let file = Path::new(file).canonicalize().ok()?;
        let baseline = baseline.canonicalize().ok()?;
        let relative = file.strip_prefix(baseline.parent()?).ok()?;
        return Some(format!("{}{member}", relative.to_string_lossy()));
    };
    Some(path.to_string_lossy().into_owned())
}

/// Reads the baseline, and lints it if it is a configuration. `current` has the files that it is compared with.
fn read(
    path: &Path,
    scope: &SettingsScope,
    current: &[&SourceFile],
) -> Result<Baseline, UnusableBaseline> {
    let limit_gib = scope.args.settings.archive.unpack_limit;
    let name = plain(&path.to_string_lossy()).into_owned();
    if input::is_folder_or_archive(path) {
        let inputs = input::read_all(&super::args::LintArgs::for_paths(
            &[path.to_owned()],
            limit_gib,
        ));
        return from_configuration(inputs, name, scope, current);
    }

    let bytes = match read_bytes(path) {
        Ok(bytes) => bytes,
        Err(reason) => return Err(UnusableBaseline::Unreadable { name, reason }),
    };
    let text = SourceFile::from_bytes(&*name, bytes.clone());
    if let Some(saved) = text.as_ref().ok().and_then(Baseline::if_saved) {
        return Ok(saved?);
    }

    let inputs = input::read_bytes(path, bytes, limit_gib);
    match text {
        Ok(_) if inputs.clusters.is_empty() => Err(InvalidBaseline::OtherFile(name).into()),
        Err(reason) if inputs.clusters.is_empty() => {
            Err(UnusableBaseline::NotText { name, reason })
        }
        _ => from_configuration(inputs, name, scope, current),
    }
}

/// Reads a file. A name with a colon that is no file means `REVISION:PATH` in git, as it does for `diff`.
fn read_bytes(path: &Path) -> io::Result<Vec<u8>> {
    match path.to_str().and_then(|name| name.split_once(':')) {
        Some((revision, file)) if !path.exists() => git::show(revision, file)
            .map_err(|error| io::Error::other(format!("there is no such file, and {error}"))),
        _ => input::bytes(path),
    }
}

fn from_configuration(
    inputs: Inputs,
    name: String,
    scope: &SettingsScope,
    current: &[&SourceFile],
) -> Result<Baseline, UnusableBaseline> {
    if let Some(note) = inputs.notes.iter().find(|it| it.is_unread()) {
        return Err(UnusableBaseline::Incomplete(note.to_string()));
    }
    if inputs.clusters.is_empty() {
        return Err(InvalidBaseline::OtherFile(name).into());
    }

    let (cibs, related): (Vec<&SourceFile>, Vec<_>) =
        current.iter().partition(|it| FileKind::is_read_as_cib(it));
    let is_one_cluster = cibs.len() == 1 && inputs.clusters.len() == 1;
    let mut all = Review::default();
    let linter = scope.linter.without_previews();

    for mut cluster in inputs.clusters {
        let play = cluster.first_mut().and_then(|read| read.play.take());
        let mut sources: Vec<_> = cluster.into_iter().map(|read| read.source).collect();
        let own = sources.len();
        // If the baseline is a lone CIB, lint it together with the current related files. Findings in those files may
        // be new, so they are left out of the baseline.
        if is_one_cluster && own == 1 && play.is_none() {
            sources.extend(related.iter().map(|it| it.with_text(it.text())));
        }
        let mut review = linter.review_before_previews(&sources, play.as_ref());
        review.report.files.truncate(own);
        review.origins.truncate(own);
        all.append(review);
    }
    Ok(Baseline::from_review(&all))
}
