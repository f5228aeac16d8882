//! Finds the problems that a broken fence device hides, such as a fence race behind a wrong host map.
//!
//! Without this, repairing the device would bring new findings, and look like a regression.

use cib_model::change::{Change, ChangeTarget};
use cib_model::input::FileId;
use cib_model::text::{Edit, quote_value};
use cib_model::{Cluster, Span};
use cib_rules::finding::Finding;
use cib_rules::internal::{FencingEffect, traits};

use super::Diagnostics;
use super::analysis::{Analysis, disjoint};
use super::diagnostic::Diagnostic;

impl Analysis<'_> {
    /// Corrects the broken devices in a copy, and adds what the rules that need working devices find there. `found` has the
    /// findings of each enabled rule, and `ignored` those of the other core rules.
    pub(super) fn add_hidden_findings(self, found: &mut [Diagnostics], ignored: &[Diagnostic]) {
        let mut edits = Vec::new();
        for broken in found.iter().flatten().chain(ignored) {
            let effect = broken.core.classification.effect;
            if matches!(
                effect,
                FencingEffect::DeviceFails | FencingEffect::FalseSuccess
            ) && broken.finding.primary.file == FileId::Cib
            {
                edits.extend_from_slice(broken.correction());
            }
        }

        let enabled = &self.linter.config.rules;
        let mut rules = enabled.clone();
        rules.retain(|rule| traits(rule).needs_working_devices);
        if edits.is_empty() || rules.is_empty() {
            return;
        }

        let edits = disjoint(&edits);
        let revealed = self.try_edits(&edits, |trial| Some(trial.copy.findings(&rules)));
        let mut revealed = revealed.unwrap_or_default();
        for new in &mut revealed {
            mention_disabled_device(self.cluster, &mut new.finding);
        }
        for (rule, own) in enabled.iter().zip(found) {
            let new: Vec<_> = revealed
                .extract_if(.., |new| new.rule.id == rule.id)
                .collect();
            let worst = |all: &[Diagnostic]| all.iter().map(Diagnostic::severity).max();
            if worst(&new) > worst(own) {
                *own = new.into_iter().map(|new| moved_back(new, &edits)).collect();
            }
        }
    }
}

/// Adds a condition to a help that edits a device which only the copy has enabled. It may be disabled on purpose.
fn mention_disabled_device(cluster: &Cluster<'_>, finding: &mut Finding) {
    let disabled = finding.changes.iter().find_map(|change| {
        let Change::Value {
            among: ChangeTarget::Parameters(id),
            ..
        } = change
        else {
            return None;
        };
        cluster.is_stopped(&cluster.fence_device(id)?.resource)?;
        Some(quote_value(id))
    });
    if let Some(device) = disabled {
        let condition = format!("if you enable {device},");
        finding.help = finding
            .help
            .take()
            .map(|help| help.introduced_by(&condition));
    }
}

/// Moves a finding from the edited copy to the original text.
fn moved_back(mut found: Diagnostic, edits: &[Edit]) -> Diagnostic {
    let finding = &mut found.finding;
    (finding.fix, finding.correction) = (None, Vec::new());
    for label in finding.related.iter_mut().chain([&mut finding.primary]) {
        if label.file == FileId::Cib {
            label.span = span_before(edits, label.span);
        }
    }
    found
}

/// Returns the span that a span of the edited text had before. A part of a replacement gives all that was replaced.
fn span_before(edits: &[Edit], span: Span) -> Span {
    let mut start = span.start();
    let mut end = span.end();
    // Undoing the edits from the first to the last keeps the start of each where it was in the original.
    for edit in edits {
        let old_end = edit.span.end();
        let length = edit.text.len();
        let new_end = edit
            .span
            .start()
            .saturating_add(u32::try_from(length).unwrap_or(u32::MAX));
        if start >= new_end {
            start = start - new_end + old_end;
        } else {
            start = start.min(edit.span.start());
        }
        if end >= new_end {
            end = end - new_end + old_end;
        } else if end > edit.span.start() {
            end = old_end;
        }
    }
    Span::new(start, end.max(start))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn maps_spans_back_across_edits() {
        // `a b c` becomes `xxx b yy`.
        let edit = |start, text: &str| Edit {
            span: Span::new(start, start + 1),
            text: text.to_owned(),
        };
        let edits = [edit(0, "xxx"), edit(4, "yy")];
        assert_eq!(span_before(&edits, Span::new(4, 5)), Span::new(2, 3));
        assert_eq!(span_before(&edits, Span::new(1, 2)), Span::new(0, 1));
        assert_eq!(span_before(&edits, Span::new(4, 8)), Span::new(2, 5));
    }
}
