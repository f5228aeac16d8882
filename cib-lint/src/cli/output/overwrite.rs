//! Keeps `--output` from overwriting an input, whether or not that input could be read, or any other configuration or archive.

use std::fs::File;
use std::path::{Path, PathBuf};

use cib_model::SourceFile;
use cib_model::input::{FileKind, SourceError, Translation, read_limited};
use cib_model::internal::without_surrounding_text;
use cib_model::text::limits;
use foldhash::HashSet;

use super::OutputError;
use crate::cli::args::{LintArgs, SettingsArgs};
use crate::cli::input;
use crate::compare::plan::PLAN_TITLE;
use crate::input::{host, is_document, reports};
use crate::system::output_stream::OutputStream;
use crate::text::sanitize::plain;

/// Fails if an `--output` path would overwrite an input, the baseline or the settings file.
pub(in crate::cli) fn check(args: &LintArgs, settings: Option<&Path>) -> Result<(), OutputError> {
    check_distinct(&args.report.output)?;
    let named = args
        .paths
        .iter()
        .chain(&args.baseline)
        .map(PathBuf::as_path)
        .chain(settings);
    let mut reports = args.report.output.iter();
    reports.try_for_each(|(_, path)| check_file(path, named.clone(), &args.settings))
}

/// Fails if a report would overwrite one of the files that were read, wherever they are.
pub(in crate::cli) fn check_read_files<F>(
    reports: &[(F, PathBuf)],
    read: &[&Path],
) -> Result<(), OutputError> {
    for (_, report) in reports {
        if let Ok(file) = report.canonicalize()
            && read
                .iter()
                .any(|path| path.canonicalize().is_ok_and(|path| path == file))
        {
            let name = plain(&report.to_string_lossy()).into_owned();
            return Err(OutputError::OverwritesInput(name));
        }
    }
    Ok(())
}

/// Fails if one report would overwrite another.
pub(in crate::cli) fn check_distinct<F>(reports: &[(F, PathBuf)]) -> Result<(), OutputError> {
    let mut seen = HashSet::default();
    for (_, path) in reports {
        // A stream such as `/dev/stdout` takes any number of reports.
        if OutputStream::named(path).is_none() && !seen.insert(std::path::absolute(path).ok()) {
            return Err(OutputError::SameFile(
                plain(&path.to_string_lossy()).into_owned(),
            ));
        }
    }
    Ok(())
}

/// Fails if a report would overwrite one of the `named` inputs, a file in them, the metadata of an agent, a configuration, or a
/// file that is no plain text.
pub(in crate::cli) fn check_file<'p>(
    report: &Path,
    named: impl Iterator<Item = &'p Path>,
    settings: &SettingsArgs,
) -> Result<(), OutputError> {
    let name = plain(&report.to_string_lossy()).into_owned();
    if is_input(report, named, settings) {
        return Err(OutputError::OverwritesInput(name));
    }
    if !report.is_file() || OutputStream::named(report).is_some() {
        return Ok(());
    }
    match read_plain_text(report) {
        None => Err(OutputError::OverwritesOtherFile(name)),
        Some(text) if is_configuration(report, &text) => {
            Err(OutputError::OverwritesConfiguration(name))
        }
        Some(_) => Ok(()),
    }
}

/// Returns the text of a file, or its start. `None` if it is compressed or cannot be decoded, as no report is.
fn read_plain_text(path: &Path) -> Option<SourceFile> {
    let name = path.to_string_lossy();
    let bytes = File::open(path).and_then(read_limited).ok()?;
    match SourceFile::from_bytes(&*name, bytes.clone()) {
        Ok(source) => {
            (source.compression().is_none() && source.invalid_bytes().is_none()).then_some(source)
        }
        Err(SourceError::Empty) => Some(SourceFile::new(name, "")),
        // A long report or plan can have commands too.
        Err(SourceError::TooManyCommands) => {
            let text = str::from_utf8(&bytes).ok()?;
            let end = text[..text.floor_char_boundary(limits::COMMANDS / 8)].rfind('\n')?;
            Some(SourceFile::new(name, &text[..end]))
        }
        Err(_) => None,
    }
}

/// Returns whether a file configures a cluster, as in `cib-lint --live -o cib.xml`.
fn is_configuration(path: &Path, source: &SourceFile) -> bool {
    let text = source.content();
    if text.is_empty() || reports::is_report(source) || text.contains(PLAN_TITLE) {
        return false;
    }

    // A report for people can quote settings and commands, so these count only in a file that is named like a configuration.
    let is_named_so = path.extension().is_some_and(|extension| {
        ["crm", "pcs", "sh", "yaml", "yml"]
            .iter()
            .any(|known| extension == *known)
    });
    FileKind::of(source).is_some()
        || without_surrounding_text(source).is_some_and(|xml| FileKind::of(&xml).is_some())
        || host::kind(source).is_some()
        || path
            .extension()
            .is_some_and(|extension| extension == "toml")
        || (Translation::reads(source) && (is_named_so || !is_document(source)))
}

fn is_input<'p>(
    report: &Path,
    mut named: impl Iterator<Item = &'p Path>,
    settings: &SettingsArgs,
) -> bool {
    let Ok(file) = report.canonicalize() else {
        return false;
    };

    // A link in an input folder is an input, wherever it points.
    let folder = std::path::absolute(report).ok();
    let folder = folder.and_then(|it| it.parent()?.canonicalize().ok());
    let is_below =
        |top: &Path| file.starts_with(top) || folder.as_ref().is_some_and(|it| it.starts_with(top));
    let is_named = named.any(|path| match path.canonicalize() {
        _ if path == Path::new("-") => is_standard_input(&file),
        Ok(path) => {
            path == file
                || (is_below(&path)
                    && (input::is_relevant(report) || input::logs::is_log_file(report)))
        }
        Err(_) => false,
    });
    let mut agents = settings
        .agents
        .folders
        .iter()
        .filter_map(|it| it.canonicalize().ok());
    // `--live` reads the files of this node without naming them.
    let is_of_node = input::this_node::may_read(&file) && input::is_relevant(report);
    is_named
        || is_of_node
        || (file.extension().is_some_and(|it| it == "xml") && agents.any(|it| is_below(&it)))
}

#[cfg(unix)]
fn is_standard_input(file: &Path) -> bool {
    use std::fs::{File, Metadata};
    use std::os::fd::AsFd as _;
    use std::os::unix::fs::MetadataExt as _;

    let inode = |metadata: Metadata| (metadata.dev(), metadata.ino());
    let stdin = std::io::stdin().as_fd().try_clone_to_owned();
    let stdin = stdin.and_then(|it| File::from(it).metadata()).map(inode);
    stdin.is_ok_and(|stdin| file.metadata().is_ok_and(|it| inode(it) == stdin))
}

#[cfg(not(unix))]
fn is_standard_input(_: &Path) -> bool {
    false
}
