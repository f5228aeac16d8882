//! Decides whether two findings of one rule about one object are the same.

use cib_rules::Severity;

use super::wording::Wording;
use crate::report::mistake::{Mistake, Renames};
use crate::report::{FileReport, ReportedFinding};

/// The data by which a finding is recognized after a change.
#[derive(Debug, Clone)]
pub(crate) struct KnownFinding {
    pub(crate) rule: String,
    /// The kind of the subject.
    pub(crate) kind: String,
    /// The id of the subject.
    pub(crate) id: String,
    /// The fingerprint of the wrong value. The oldest reports have none.
    pub(crate) fingerprint: Option<String>,
    /// `None` in a report of a version that did not list the affected objects, which matches as it did then.
    pub(crate) extent: Option<Extent>,
    pub(crate) content: Content,
}

/// What the known findings have recorded. A current finding is reduced to the same.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Form {
    #[default]
    Values,
    /// The hashed values of a saved report.
    Hashes,
    /// The messages of a saved report without values. They may have been reworded since.
    OldMessages,
}

#[derive(Debug, Clone)]
pub(crate) enum Content {
    Values(Mistake),
    Message(Wording),
}

/// How bad a finding is, and for which objects.
#[derive(Debug, Clone)]
pub(crate) struct Extent {
    pub(crate) severity: Severity,
    /// The id and the degree of each.
    pub(crate) objects: Vec<(String, u64)>,
}

impl Extent {
    fn total_degree(&self) -> u128 {
        self.objects
            .iter()
            .map(|(_, degree)| u128::from(*degree))
            .sum()
    }
}

impl KnownFinding {
    pub(super) fn new(finding: &ReportedFinding, file: &FileReport, form: Form) -> Self {
        Self {
            rule: finding.rule.id.to_owned(),
            kind: finding.subject.kind.to_owned(),
            id: finding.subject.id.clone(),
            fingerprint: file.fingerprints.at(finding.primary.span),
            content: match form {
                Form::Values => Content::Values(finding.mistake.clone()),
                Form::Hashes => Content::Values(finding.mistake.clone().hashed()),
                Form::OldMessages => Content::Message(Wording::of_current(finding)),
            },
            extent: Some(Extent {
                severity: finding.severity,
                objects: finding
                    .affected_with_degrees()
                    .into_iter()
                    .map(|(object, degree)| (object.id.clone(), degree))
                    .collect(),
            }),
        }
    }

    /// Returns the id that the rule had before it was renamed or split.
    pub(crate) fn original_rule(&self) -> &str {
        cib_rules::find(&self.rule).map_or(&self.rule, |rule| rule.original_id())
    }

    /// Returns what two findings must share to be compared: the rule, and the kind and name of the subject.
    pub(super) fn key(&self) -> [String; 3] {
        let name = match &self.content {
            Content::Values(Mistake {
                element: Some(name),
                ..
            }) => name.clone(),
            _ => self.id.clone(),
        };
        [self.original_rule().to_owned(), self.kind.clone(), name]
    }

    pub(super) fn rename(&mut self, renames: &Renames) {
        if let Some(id) = renames.get(&self.id) {
            self.id.clone_from(id);
            // The text at the span can be the id itself.
            self.fingerprint = None;
        }
        if let Content::Values(mistake) = &mut self.content {
            mistake.rename(renames);
        }
    }

    /// Returns whether a current finding is more severe than this one, or has more objects.
    fn is_milder_than(&self, current: &Self) -> bool {
        self.extent
            .as_ref()
            .zip(current.extent.as_ref())
            .is_some_and(|(known, current)| {
                known.severity < current.severity
                    || known.total_degree() < current.total_degree()
                    || known.objects.len() < current.objects.len()
            })
    }

    pub(super) fn is_identical(&self, current: &Self) -> bool {
        self.covers(current)
            && match (&self.content, &current.content) {
                (Content::Message(known), Content::Message(new)) => known.is_same(new),
                _ => current.covers(self),
            }
    }

    /// Returns whether a current finding is this mistake, or a part of it.
    pub(super) fn covers(&self, current: &Self) -> bool {
        let same_text = self.has_same_text(current);
        let is_same_mistake = match (&self.content, &current.content) {
            (Content::Values(known), Content::Values(new)) => {
                known.covers(new) && (new.is_complete || same_text != Some(false))
            }
            (Content::Message(known), Content::Message(new)) => known.covers(new, same_text),
            _ => false,
        };
        is_same_mistake && !self.is_milder_than(current)
    }

    /// Compares the fingerprints. Returns `None` if one is missing, or if they come from files with different syntax.
    fn has_same_text(&self, current: &Self) -> Option<bool> {
        let (syntax, hash) = self.fingerprint.as_ref()?.split_once(':')?;
        let (current_syntax, current_hash) = current.fingerprint.as_ref()?.split_once(':')?;
        (syntax == current_syntax).then_some(hash == current_hash)
    }
}
