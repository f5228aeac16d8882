//! Fixes in a report, with resolved positions and a check for secrets.

use std::fmt;

use cib_model::secrets::{Secrets, masked_text};
use cib_model::text::{Edit, apply_edits};
use cib_model::{SourceFile, Span};
use cib_rules::{Fix, Safety};

use super::location::Location;

/// A fix for a finding.
#[derive(Clone, PartialEq, Eq)]
pub struct ReportedFix {
    /// A short description of the fix.
    pub title: String,
    /// Whether the fix can change the behaviour of the cluster.
    pub safety: Safety,
    /// The text edits, sorted and without overlap.
    pub edits: Vec<Edit>,
    /// The location of each edit.
    pub places: Vec<Location>,
    /// Whether an edit writes a secret, so that no report may show the edits.
    pub has_secret: bool,
}

/// Leaves out edits that contain a secret.
impl fmt::Debug for ReportedFix {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ReportedFix")
            .field("title", &self.title)
            .field("safety", &self.safety)
            .field("edits", &self.shown_edits().collect::<Vec<_>>())
            .field("has_secret", &self.has_secret)
            .finish_non_exhaustive()
    }
}

impl ReportedFix {
    pub(crate) fn new(fix: Fix, source: &SourceFile, secrets: &Secrets<'_>) -> Self {
        let place = |edit: &Edit| Location::new(edit.span, String::new(), source);
        Self {
            places: fix.edits.iter().map(place).collect(),
            has_secret: writes_secret(&fix.edits, source.text())
                || copies_secret(&fix.edits, secrets),
            title: fix.title,
            safety: fix.safety,
            edits: fix.edits,
        }
    }

    /// Returns the location and new text of each edit, or nothing if the fix contains a secret.
    pub(crate) fn shown_edits(&self) -> impl Iterator<Item = (&Location, &str)> {
        let texts = self.edits.iter().map(|edit| &*edit.text);
        self.places.iter().zip(texts).filter(|_| !self.has_secret)
    }
}

/// Returns whether an edit copies a known secret, possibly under another name.
fn copies_secret(edits: &[Edit], secrets: &Secrets<'_>) -> bool {
    edits.iter().any(|edit| {
        let mut text = edit.text.clone();
        secrets.hide_in_value(&mut text);
        text != edit.text
    })
}

/// Returns whether any text that the edits insert would be masked as a secret. That depends on the whole tag, so this
/// inspects everything from the `<` before the first edit to the one after the last.
fn writes_secret(edits: &[Edit], text: &str) -> bool {
    let (Some(first), Some(last)) = (edits.first(), edits.last()) else {
        return false;
    };

    let before = text.get(..first.span.range().start).unwrap_or(text);
    let start = before.rfind('<').unwrap_or(0);
    let following = text.get(last.span.range().end..).unwrap_or_default();
    let end = text.len() - following.len() + following.find('<').unwrap_or(following.len());
    let shifted = |at: u32| at.saturating_sub(u32::try_from(start).unwrap_or(u32::MAX));
    let within: Vec<_> = edits
        .iter()
        .map(|edit| Edit {
            span: Span::new(shifted(edit.span.start()), shifted(edit.span.end())),
            text: edit.text.clone(),
        })
        .collect();
    let part = text.get(start..end).unwrap_or_default();
    let after = SourceFile::new("", apply_edits(part, &within));
    let masked = masked_text(&after);
    let mut shift = 0;
    within.iter().any(|edit| {
        let start = edit.span.range().start.saturating_add_signed(shift);
        shift += edit.text.len().cast_signed() - edit.span.range().len().cast_signed();
        masked.get(start..start + edit.text.len()) != Some(&edit.text)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        r#"<r><nvpair name="passwd" value="hunter2"/><nvpair name="user" value="root"/></r>"#;

    fn edit(old: &str, new: &str) -> Edit {
        let start = u32::try_from(TEXT.find(old).unwrap()).unwrap();
        let end = start + u32::try_from(old.len()).unwrap();
        Edit {
            span: Span::new(start, end),
            text: new.to_owned(),
        }
    }

    #[test]
    fn detects_secret_from_the_edited_tag() {
        for (secret, edits) in [
            (true, vec![edit("hunter2", "other")]),
            (
                true,
                vec![edit("\"user\"", "\"password\""), edit("root", "x")],
            ),
            (
                true,
                vec![edit(
                    "<nvpair name=\"user\" value=\"root\"/>",
                    "<nvpair name=\"passwd\" value=\"x\"/>",
                )],
            ),
            (
                true,
                vec![
                    edit("<r>", "<R>"),
                    edit("root", "lxc+ssh://root:hunter2@h/"),
                ],
            ),
            (false, vec![edit("passwd", "user")]),
            (
                false,
                vec![edit("<nvpair name=\"passwd\" value=\"hunter2\"/>", "")],
            ),
            (false, vec![edit("passwd", "password")]),
            (
                false,
                vec![
                    edit("<r>", "<resources>"),
                    edit("root", "admin"),
                    edit("</r>", "</resources>"),
                ],
            ),
            (false, vec![]),
        ] {
            assert_eq!(writes_secret(&edits, TEXT), secret, "{edits:?}");
        }
    }
}
