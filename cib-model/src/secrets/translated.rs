//! Finds the secrets in a crm or pcs text, which may contain raw XML.

use std::ops::Range;

use super::{lines, merge_ranges, role, settings, statements, withheld};
use crate::input::Translation;
use crate::text::source::HiddenRanges;
use crate::text::{SourceFile, Span};

pub(super) fn hidden_ranges(source: &SourceFile, translation: &Translation) -> HiddenRanges {
    if let Some(variables) = translation.role() {
        let mut hidden = role::hidden_ranges(source.text(), translation, variables);
        // The alternatives are the tasks beside the role.
        if !translation.alternatives().is_empty() {
            hidden.secrets = merge_ranges([hidden.secrets, secrets(source, translation)].concat());
        }
        return hidden;
    }
    HiddenRanges {
        secrets: secrets(source, translation),
        withheld: withheld::ranges(source.text(), translation),
    }
}

/// Returns the byte ranges of the secrets in the translated configuration, in commands that were not applied, and after
/// a secret name on any line.
fn secrets(source: &SourceFile, translation: &Translation) -> Vec<Range<usize>> {
    let text = source.text();
    // Map secrets back from the translation, because only the reader knows where a terminal wrapped a line inside one.
    let mut found = Vec::new();
    for translation in std::iter::once(translation).chain(translation.alternatives()) {
        let secrets = translation.source().secrets().iter();
        let spans = secrets.filter_map(|it| translation.original(Span::from_range(it)));
        found.extend(spans.map(Span::range));
    }

    found.extend(
        translation
            .secret_values()
            .iter()
            .filter(|it| !it.is_none())
            .map(|it| it.range()),
    );

    let mut settings_lines = Vec::new();
    for line in translation.corosync().iter().flat_map(|it| &it.lines) {
        let start = line.range().start;
        let secrets = settings::secrets(source.slice(*line)).into_iter();
        found.extend(secrets.map(|it| start + it.start..start + it.end));
        settings_lines.push(line.range());
    }

    // In `corosync.conf`, `token` is a timeout.
    let mut harmless = text.to_owned();
    for line in settings_lines {
        let blanked = settings::blank_harmless_lines(&text[line.clone()]);
        harmless.replace_range(line, &blanked);
    }

    found.extend(statements::secrets(text, translation));
    let mut start = 0;
    while start < text.len() {
        let rest = &text[start..];
        let is_xml = has_tag(rest.split('\n').next().unwrap_or_default());
        let same = rest
            .split_inclusive('\n')
            .take_while(|line| has_tag(line) == is_xml);
        let end = start + same.map(str::len).sum::<usize>();
        let part = harmless.get(start..end).unwrap_or_default();
        let secrets = if is_xml {
            super::xml_secrets(part)
        } else {
            lines::named_secrets(part)
        };
        let moved = secrets
            .into_iter()
            .map(|it| start + it.start..start + it.end);
        found.extend(moved);
        start = end;
    }
    merge_ranges(found)
}

fn has_tag(line: &str) -> bool {
    line.match_indices('<')
        .any(|(at, _)| opens_tag(&line[..at], &line[at + 1..]))
        || line.contains("/>")
        || line.contains("nvpair ")
}

/// Returns whether a `<` between these texts is neither an operator, a here-document nor a placeholder for a value.
fn opens_tag(before: &str, after: &str) -> bool {
    let is_value = before.trim_end_matches(['"', '\'']).ends_with('=');
    let is_placeholder = || {
        let inside = after.split_once(['>', '<', '=']);
        inside.is_some_and(|(name, _)| after[name.len()..].starts_with('>'))
    };
    after.starts_with(|c: char| c.is_alphabetic() || "/!?_".contains(c))
        && !before.ends_with('<')
        && !(is_value && is_placeholder())
}
