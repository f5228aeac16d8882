//! Records a line that belongs to no command, and decides whether it may have been meant as configuration.

use crate::readers::calls::crm_keywords::{LineKind, begins_with_pair};
use crate::readers::calls::is_sentence;
use crate::readers::crmsh::{Trust, has_agent_or_score, has_crm_syntax, is_definition};
use crate::readers::draft::{Alteration, Repair, Repairs, SpannedText};
use crate::readers::shell::words;

pub(super) fn note_skipped(line: &SpannedText, trust: Trust, repairs: &mut Repairs) {
    // crm has no such comments, and the commands between their marks are read as if they were in force.
    let starts_comment = ["<!--", "/*"]
        .iter()
        .any(|mark| line.text().starts_with(mark));
    let is_file = matches!(trust, Trust::File | Trust::Input);
    // The rest of a setting that was broken before its `=`.
    let is_value = line
        .text()
        .strip_prefix('=')
        .is_some_and(|rest| rest.starts_with(|c: char| c.is_alphanumeric() || c == '"'));
    if ((starts_comment || is_value) && is_file)
        || (trust != Trust::Prose && is_configuration(line.text()))
    {
        repairs.note_alteration(Some((line.span(), Alteration::SkippedLine)));
    } else {
        repairs.note(Repair::Skipped, line.span());
    }
}

/// Returns whether a line looks like a command or a part of one, as opposed to prose, a log message or a status.
fn is_configuration(line: &str) -> bool {
    // Ignore the marks of a diff, or of another kind of comment: `+`, `//`.
    let line = line.trim_start_matches(|c: char| !c.is_alphanumeric());
    if is_definition(line) || has_only_settings(line) {
        return true;
    }

    let first = line.split_whitespace().next().unwrap_or_default();
    let is_word = first
        .chars()
        .all(|c| c.is_ascii_lowercase() || "-_".contains(c));
    if !is_word || matches!(first, "and" | "or" | "to") || is_sentence(line) {
        return false;
    }
    match LineKind::classify(line) {
        // `op monitor interval=10s`
        LineKind::Defining | LineKind::Continuing => has_crm_syntax(line),
        // `resorce vip ocf:heartbeat:IPaddr2`, but not the status `vip (ocf::heartbeat:IPaddr2): Started`.
        _ => has_agent_or_score(line),
    }
}

/// Returns whether a line has only words such as `stonith-enabled=false`. Shell variables are in upper case, and the
/// status of a failed action has commas: `queued=0ms, exec=0ms`.
pub(in crate::readers) fn has_only_settings(line: &str) -> bool {
    let words = words::split(&SpannedText::synthetic(line)).unwrap_or_default();
    line.starts_with(|c: char| c.is_ascii_lowercase())
        && !words.is_empty()
        && words
            .iter()
            .all(|word| begins_with_pair(word.text()) && !word.text().ends_with(','))
}
