//! Finds the secrets in host files: DRBD's `shared-secret`, passwords in `fstab`, and whatever a unit passes to its programs.

use std::ops::Range;

use super::{keywords, merge_ranges};
use crate::host::{HostFileKind, UnitState};
use crate::text::{SourceFile, Span};

/// Returns the byte ranges of the secrets that are specific to this kind of file, including commented-out ones.
pub(super) fn secrets(kind: HostFileKind, text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut start = 0;
    let mut continues = false;
    for line in text.split_inclusive('\n') {
        let content = line.trim_end();
        let secret = match kind {
            _ if continues => Some(content.len() - content.trim_start().len()),
            HostFileKind::Drbd => after_drbd_keyword(content),
            HostFileKind::Fstab => mount_secret(content),
            HostFileKind::Unit => program_input(content),
            _ => None,
        };
        if let Some(at) = secret {
            found.push(start + at..start + content.len());
            // DRBD's value can be on a later line, and a backslash continues a line of a unit.
            let is_comment = content.trim_start().starts_with('#');
            continues = match kind {
                HostFileKind::Drbd => !content[at..].contains(';') && (continues || !is_comment),
                _ => content.ends_with('\\') || (continues && is_comment),
            };
        }
        start += line.len();
    }
    found
}

/// Returns the byte ranges that no rule reads, and that can therefore contain anything: comments, shell commands, and the
/// other lines in the output of `systemctl`.
pub(super) fn withheld(kind: HostFileKind, source: &SourceFile) -> Vec<Range<usize>> {
    let states = (kind == HostFileKind::UnitStates).then(|| {
        let states = UnitState::parse_all(source);
        let lines = states
            .iter()
            .map(|it| source.line_span(it.state.span.start()));
        merge_ranges(lines.map(Span::range).collect())
    });

    let mut found = Vec::new();
    let mut end = 0;
    for line in source.text().split_inclusive('\n') {
        let content = line.trim_start_matches('\u{feff}').trim();
        let last = end + line.trim_end().len();
        end += line.len();
        let is_read = states.as_ref().is_none_or(|read| {
            let next = read.get(read.partition_point(|it| it.end < last));
            next.is_some_and(|it| it.start < last)
        });
        let start = if !is_read || content.starts_with(['#', ';']) || content.contains("]# ") {
            Some(0)
        } else {
            content
                .find(" #")
                .or_else(|| content.find("\t#"))
                .map(|at| at + 1)
        };
        found.extend(start.map(|at| last - content.len() + at..last));
    }
    merge_ranges(found)
}

/// Returns the offset after `shared-secret`, or after a misspelling of it.
fn after_drbd_keyword(line: &str) -> Option<usize> {
    let end = line.to_ascii_lowercase().find("secret")? + "secret".len();
    Some(line.len() - line[end..].trim_start().len())
}

/// Returns the offset of a password in the options (`password=`, `user=name%password`) or the source (`name:password@host`).
fn mount_secret(line: &str) -> Option<usize> {
    const KEYS: [&str; 7] = [
        "pass=",
        "passwd=",
        "password=",
        "password2=",
        "secret=",
        "key=",
        "token=",
    ];
    let lower = line.to_ascii_lowercase();
    let options = KEYS
        .iter()
        .filter_map(|key| Some(lower.find(key)? + key.len()));
    let user = keywords::password_after_user(&lower);
    let source = lower.split_once('@').and_then(|(before, _)| {
        let colon = before.rfind(':')?;
        (!before[colon..].contains(char::is_whitespace) && !before[colon..].starts_with("://"))
            .then_some(colon + 1)
    });
    options.chain(user).chain(source).min()
}

/// Returns the offset of the variables, credentials or arguments that a line of a unit passes to a program.
fn program_input(line: &str) -> Option<usize> {
    let (key, value) = line.split_once('=')?;
    let start = key.len() + 1;
    let key = key.trim_matches(|c: char| c.is_whitespace() || matches!(c, '#' | ';'));
    if key.starts_with("Exec") {
        let arguments = value
            .trim_start()
            .trim_start_matches(|c: char| !c.is_whitespace());
        return Some(line.len() - arguments.trim_start().len());
    }
    (key.ends_with("Environment") || key.starts_with("SetCredential") || key == "Options")
        .then_some(start)
}
