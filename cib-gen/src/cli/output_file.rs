//! Writes the file of `--output`, without losing or publishing anything.

use std::path::Path;

use cib_lint::system::atomic_write::{self, WriteError};
use cib_lint::system::{backups, privacy};
use cib_model::SourceFile;

use super::arguments::GenerateArguments;
use super::message::Failure;
use super::output::OVERWRITES_INPUT;
use super::overwrite;
use crate::base::read_base;
use crate::diagnostic::message::{Kind, Message};
use crate::emit::Format;

/// Writes `bytes`, which are the resulting CIB `document` in the output format. Returns the notes about the old file.
pub(super) fn write(
    path: &Path,
    bytes: &[u8],
    document: &str,
    base: Option<&SourceFile>,
    arguments: &GenerateArguments,
) -> Result<Vec<Message>, Failure> {
    let name = path.to_string_lossy();
    let failure = |reason| Failure::File {
        name: name.to_string(),
        reason,
    };
    let Some(old) = atomic_write::read_existing(path).map_err(failure)? else {
        atomic_write::create_private(path, bytes).map_err(failure)?;
        return Ok(Vec::new());
    };
    let old_file = SourceFile::decode(&*name, old.clone()).ok();

    let has_base = base.is_some_and(|base| {
        old_file
            .as_ref()
            .is_some_and(|old| old.text() == base.text())
    });
    // In `cat cib.xml | cib-gen --base -`, only the content shows which file the base is.
    if has_base && arguments.output.format != Format::Xml {
        return Err(OVERWRITES_INPUT);
    }
    if arguments.edits_base() {
        if !has_base {
            return Err(failure(WriteError::Changed));
        }
        atomic_write::replace_bytes(path, &old, bytes).map_err(failure)?;
        return Ok(Vec::new());
    }

    let result = SourceFile::new("the result", document);
    if !arguments.new && !old.is_empty() {
        let format = arguments.output.format;
        overwrite::check(&name, old_file.as_ref(), base, &result, format)?;
    }
    let is_redundant = old.is_empty()
        || old == bytes
        || old_file
            .is_some_and(|old| has_configuration_of(&old, base.into_iter().chain([&result])));
    let base = arguments.cluster.base_path();
    let notes = replace(path, &old, bytes, is_redundant, base).map_err(failure)?;
    let notes = notes.into_iter();
    Ok(notes.map(|it| Message::new(Kind::Note, it, None)).collect())
}

/// Replaces a file, with a backup unless it is redundant. Returns the texts of the notes.
fn replace(
    path: &Path,
    old: &[u8],
    new: &[u8],
    is_redundant: bool,
    base: Option<&Path>,
) -> Result<Vec<String>, WriteError> {
    let privacy = privacy::of_inputs();
    let mut notes = Vec::new();
    let narrowed = if is_redundant {
        atomic_write::replace_output(path, Some(old), new, privacy)?
    } else {
        let (backup, narrowed) = backups::replace(path, old, new, privacy, base)?;
        let [path, backup] = [path, &backup].map(Path::display);
        notes.push(format!("the old {path} was kept as {backup}"));
        narrowed
    };
    notes.extend(narrowed.map(|narrowed| narrowed.to_string()));
    Ok(notes)
}

/// Returns whether a file has the same `<configuration>` as one of the others, including its comments.
fn has_configuration_of<'s>(
    file: &SourceFile,
    mut others: impl Iterator<Item = &'s SourceFile>,
) -> bool {
    configuration_text(file)
        .is_some_and(|own| others.any(|other| configuration_text(other) == Some(own)))
}

fn configuration_text(file: &SourceFile) -> Option<&str> {
    let parsed = read_base(file).ok()?;
    Some(file.slice(parsed.cib.configuration.as_ref()?.place.whole))
}
