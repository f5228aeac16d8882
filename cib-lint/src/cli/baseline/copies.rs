//! Compares the files that were skipped as copies, on both sides of a change.

use cib_model::SourceFile;
use cib_model::text::shell_word;
use foldhash::HashSet;

use crate::cli::input::{InputFile, Inputs, SkippedCopy};
use crate::linter::pairing::normalized;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::text::sanitize::plain;

/// Returns the copies of the `current` files with a configuration that is not checked now, and that no old file has.
pub(super) fn changed<'c>(
    copies: &'c [SkippedCopy],
    current: &[&SourceFile],
    old: &Inputs,
) -> Vec<&'c SkippedCopy> {
    let old_copies = old.copies.iter().map(|copy| &copy.file);
    let old_files = old.clusters.iter().flatten().chain(old_copies);
    let old_texts: Vec<_> = old_files.map(|file| file.source.content()).collect();

    // A checkout can have other line endings than the revision.
    let is_old = |text: &str| old_texts.iter().any(|old| old.lines().eq(text.lines()));
    let is_current = |name: &str| current.iter().any(|file| file.name() == name);
    let is_changed = |copy: &&SkippedCopy| {
        let SkippedCopy { file, original } = copy;
        !original.is_equal && is_current(&original.name) && !is_old(file.source.content())
    };
    copies.iter().filter(is_changed).collect()
}

/// Returns the name of the first of these files that the old side has.
pub(super) fn find_old(old: &Inputs, mut names: impl Iterator<Item = String>) -> Option<&str> {
    names.find_map(|name| {
        let mut files = old.clusters.iter().flatten().map(|file| file.source.name());
        files.find(|own| normalized(own) == normalized(&name))
    })
}

/// Records that a changed copy is not checked. The entry replaces a note that is only about this copy. `baseline`
/// is the argument that names the old version of its original, if there is one.
pub(super) fn record(
    copy: &SkippedCopy,
    baseline: Option<&str>,
    all: &[SkippedCopy],
    entries: &mut Vec<NotChecked>,
) {
    let name = copy.file.source.name();
    let siblings = all
        .iter()
        .filter(|other| other.original.name == copy.original.name);
    if siblings.count() == 1 {
        entries.retain(|entry| entry.cause != Cause::Skipped || entry.file != name);
    }

    let message = format!(
        "`{}`, which this change adds or edits, is skipped as another version of `{}`",
        plain(name),
        plain(&copy.original.name)
    );
    let mut entry = NotChecked::new(Cause::Skipped, name, message);
    entry.help = Some(match baseline {
        Some(old) => format!(
            "to review it, run `cib-lint --baseline {} {}`",
            shell_word(old),
            shell_word(name)
        ),
        None => "name the file to check it".to_owned(),
    });
    entries.push(entry.about(Topic::Omitted(Omission::ChangedCopy)));
}

/// Lets the old side check the equal copies that are checked now, so that each finds its old version. `checked` has the old
/// names of the files that are checked now.
///
/// Of two equal files, either can count as the copy. Once the change edits one of them, both are checked.
pub(super) fn restore(old: &mut Inputs, checked: impl Iterator<Item = String>) {
    let checked: HashSet<_> = checked.map(|name| normalized(&name)).collect();
    let is_checked = |name: &str| checked.contains(&normalized(name));
    let mut replaced = HashSet::default();
    let is_wanted =
        |copy: &mut SkippedCopy| copy.original.is_equal && is_checked(copy.file.source.name());

    for SkippedCopy { file, original } in old.copies.extract_if(.., is_wanted) {
        let has_original = |cluster: &&mut Vec<InputFile>| {
            cluster.iter().any(|own| own.source.name() == original.name)
        };
        if let Some(cluster) = old.clusters.iter_mut().find(has_original) {
            cluster.push(file);
            if !is_checked(&original.name) {
                replaced.insert(original.name);
            }
        }
    }
    for cluster in &mut old.clusters {
        cluster.retain(|file| !replaced.contains(file.source.name()));
    }
}
