//! Finds a `corosync.conf` among other lines.

use crate::corosync;
use crate::facts;
use crate::readers::draft::SpannedText;
use crate::text::Span;

/// Removes the top-level sections of `corosync.conf` from the lines, and returns the spans of their lines.
pub(super) fn take_sections(lines: &mut Vec<SpannedText>) -> Vec<Span> {
    if !lines
        .iter()
        .any(|line| line.text().contains('{') && corosync::recognises(line.text()))
    {
        return Vec::new();
    }

    let mut spans = Vec::new();
    let mut depth = 0_usize;
    lines.retain(|line| {
        let text = line.text().trim();
        let opened = text.strip_suffix('{').filter(|_| !text.starts_with('#'));
        let is_section =
            |name: &str| facts::corosync_section(name.trim_end_matches([' ', '\t', ':'])).is_some();
        if depth == 0 && !opened.is_some_and(|name| !name.is_empty() && is_section(name)) {
            return true;
        }

        depth = depth + usize::from(opened.is_some()) - usize::from(text.starts_with('}'));
        spans.extend((!text.is_empty()).then_some(line.trimmed().span()));
        false
    });
    spans
}
