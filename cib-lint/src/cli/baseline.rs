//! `--baseline FILE`: an earlier JSON report, or an earlier configuration in any form that cib-lint checks.

use std::io;
use std::path::Path;

use cib_model::SourceFile;
use cib_model::input::{FileKind, SourceError, Translation};

use super::commands::check::Checked;
use super::input::{self, Inputs};
use super::output;
use super::settings::scope::Scope;
use crate::input::reports::is_report;
use crate::linter::suppress::baseline::{Baseline, BaselineError};
use crate::linter::suppress::review::Review;
use crate::text::sanitize::plain;

/// Why there is nothing to compare with.
#[derive(Debug, thiserror::Error)]
pub(super) enum UnusableBaseline {
    #[error("cannot read the baseline {name}: {reason}")]
    Unreadable { name: String, reason: io::Error },
    #[error("the baseline {name} {reason}")]
    NoText { name: String, reason: SourceError },
    #[error("the baseline {0} is neither a JSON report of cib-lint nor a cluster configuration")]
    Other(String),
    #[error("the baseline {name} {reason}")]
    NoReport { name: String, reason: BaselineError },
    #[error("cannot use the baseline: {0}")]
    Incomplete(String),
}

/// Takes the known findings out of the review. A baseline that several scopes share is applied to all their clusters at once, so
/// that each of its findings counts for one cluster only.
pub(super) fn apply_all(scopes: &[Scope], checked: &mut Checked) -> Result<(), UnusableBaseline> {
    let mut done = Vec::new();
    for scope in scopes {
        let Some(path) = scope.args.baseline.as_deref() else {
            continue;
        };
        if !done.contains(&identity(path)) {
            done.push(identity(path));
            apply(path, scope, scopes, checked)?;
        }
    }
    Ok(())
}

fn identity(path: &Path) -> std::path::PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}

fn apply(
    path: &Path,
    scope: &Scope,
    scopes: &[Scope],
    checked: &mut Checked,
) -> Result<(), UnusableBaseline> {
    let own = Some(identity(path));
    let uses: Vec<_> = scopes
        .iter()
        .map(|it| it.args.baseline.as_deref().map(identity) == own)
        .collect();
    let wanted = |file: usize| checked.scopes.get(file).is_some_and(|scope| uses[*scope]);
    // Files of settings are at the end, and have no origin.
    let sources = checked
        .sources
        .iter()
        .take(checked.review.origins.len())
        .enumerate();
    let sources: Vec<_> = sources
        .filter(|(at, _)| wanted(*at))
        .map(|(_, it)| it)
        .collect();
    let baseline = read(path, scope, &sources)?;
    let unpaired = baseline.apply_to(&mut checked.review, &wanted, &|name| {
        alias(name, path, scope)
    });
    let review = &checked.review;
    let unpaired = unpaired
        .into_iter()
        .filter(|at| review.origins.get(*at).is_some_and(|it| it.lead == *at));
    let unpaired = unpaired.filter_map(|at| review.report.files.get(at));
    for file in unpaired.filter(|file| !file.findings.is_empty()) {
        output::complain(&format_args!(
            "the baseline {} does not have the cluster of {}: all its findings are new",
            plain(&path.to_string_lossy()),
            plain(&file.name)
        ));
    }
    Ok(())
}

/// Returns the name that a checked file has in the baseline, if cib-lint ran in another folder then.
fn alias(name: &str, baseline: &Path, scope: &Scope) -> Option<String> {
    let path = if baseline.is_dir() {
        let mut inputs = scope.args.paths.iter();
        baseline.join(inputs.find_map(|input| Path::new(name).strip_prefix(input).ok())?)
    } else {
        let (file, member) = name.split_at(name.find('!').unwrap_or(name.len()));
        let (file, baseline) = (
            Path::new(file).canonicalize().ok()?,
            baseline.canonicalize().ok()?,
        );
        let relative = file.strip_prefix(baseline.parent()?).ok()?;
        return Some(format!("{}{member}", relative.to_string_lossy()));
    };
    Some(path.to_string_lossy().into_owned())
}

/// Reads the baseline, and checks it if it is a configuration. `current` are the files that it is compared with.
fn read(path: &Path, scope: &Scope, current: &[&SourceFile]) -> Result<Baseline, UnusableBaseline> {
    let most_gib = scope.args.archive.unpack_limit;
    let name = plain(&path.to_string_lossy()).into_owned();
    if input::is_folder_or_archive(path) {
        let inputs = input::read(&[path.to_owned()], false, most_gib);
        return of_configuration(inputs, name, scope, current);
    }
    let bytes = match input::bytes(path) {
        Ok(bytes) => bytes,
        Err(reason) => return Err(UnusableBaseline::Unreadable { name, reason }),
    };
    let text = SourceFile::from_bytes("", bytes.clone());
    // pcs prints configurations as JSON, too.
    if let Ok(text) = &text
        && text.content().starts_with('{')
        && (is_report(text)
            || !Translation::reads(text)
            || Baseline::from_json(text.content()).is_ok())
    {
        let baseline = Baseline::from_json(text.content());
        return baseline.map_err(|reason| UnusableBaseline::NoReport { name, reason });
    }
    let inputs = input::read_bytes(path, bytes, most_gib);
    match text {
        Ok(_) if inputs.clusters.is_empty() => Err(UnusableBaseline::Other(name)),
        Err(reason) if inputs.clusters.is_empty() => Err(UnusableBaseline::NoText { name, reason }),
        _ => of_configuration(inputs, name, scope, current),
    }
}

fn of_configuration(
    inputs: Inputs,
    name: String,
    scope: &Scope,
    current: &[&SourceFile],
) -> Result<Baseline, UnusableBaseline> {
    if let Some(note) = inputs.notes.iter().find(|it| it.is_unread()) {
        return Err(UnusableBaseline::Incomplete(note.to_string()));
    }
    if inputs.clusters.is_empty() {
        return Err(UnusableBaseline::Other(name));
    }
    let (cibs, related): (Vec<&SourceFile>, Vec<_>) =
        current.iter().partition(|it| FileKind::is_read_as_cib(it));
    let is_one_cluster = cibs.len() == 1 && inputs.clusters.len() == 1;
    let mut all = Review::default();
    for cluster in inputs.clusters {
        let mut sources: Vec<_> = cluster.into_iter().map(|read| read.source).collect();
        let own = sources.len();
        // An earlier CIB alone is compared with the current related files. What is wrong with these may be new.
        if is_one_cluster && own == 1 {
            sources.extend(related.iter().map(|it| it.with_text(it.text())));
        }
        let mut review = scope.linter.review(&sources);
        review.report.files.truncate(own);
        review.origins.truncate(own);
        all.append(review);
    }
    Ok(Baseline::from_review(&all))
}
