//! The files that a fix is judged with. The fixed file always comes first, because findings refer to files by position.

use cib_model::SourceFile;
use cib_model::input::FileKind;

use crate::linter::Linter;
use crate::linter::analysis::LoadedFile;

/// Returns those of the `files` of a cluster that belong to the CIB in `source`.
pub(super) fn related_files<'f>(
    source: &SourceFile,
    files: impl IntoIterator<Item = &'f SourceFile>,
) -> Vec<SourceFile> {
    let (cibs, others): (Vec<_>, Vec<_>) = files
        .into_iter()
        .partition(|file| FileKind::is_read_as_cib(file));
    // Nothing tells to which of several CIBs the other files belong.
    if !FileKind::is_read_as_cib(source) || cibs.len() > 1 {
        return Vec::new();
    }
    others.into_iter().cloned().collect()
}

/// Returns a text, followed by its related files.
pub(super) fn with_related(text: &SourceFile, related: &[SourceFile]) -> Vec<SourceFile> {
    std::iter::once(text).chain(related).cloned().collect()
}

/// Loads a text as the first file.
pub(super) fn load(text: &SourceFile, related: &[SourceFile], linter: &Linter) -> LoadedFile {
    LoadedFile::new(text, &with_related(text, related), linter.config())
}
