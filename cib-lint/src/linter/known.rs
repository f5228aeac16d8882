//! Decides which findings an earlier state of a cluster already had. A baseline and `cib-lint diff` both ask here.
//! That compares the `Mistake` of each finding: the value that it points at, and the faults that its rule declares.
//!
//! | module | compares |
//! |---|---|
//! | `finding` | two findings of one rule about one object |
//! | `objects` | the objects of findings that stand for several |
//! | `wording` | messages, for reports that lack the values |

mod finding;
mod objects;
mod wording;

use std::collections::{BTreeMap, VecDeque};

use cib_model::internal::has_arbitrary_id;
pub(crate) use finding::{Content, Extent, Form, KnownFinding};
use foldhash::HashMap;
use objects::KnownObjects;
pub(crate) use wording::Wording;

use crate::report::mistake::Renames;
use crate::report::objects::FencingGaps;
use crate::report::period::Period;
use crate::report::{FileReport, ReportedFinding};

/// How a finding relates to the known ones.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Novelty {
    Known,
    /// It takes the place of a known finding about the same object, but is another mistake or a worse one.
    Changed,
    New,
    /// It lists its objects, and is new for these.
    NewFor(Vec<String>),
}

/// The findings of one cluster before a change.
#[derive(Debug, Clone, Default)]
pub(crate) struct KnownFindings {
    form: Form,
    /// The findings that no current one has matched yet, by their [key](KnownFinding::key).
    unmatched: BTreeMap<[String; 3], VecDeque<KnownFinding>>,
    /// `None` if the findings do not list their objects.
    objects: Option<KnownObjects>,
    /// The periods of the findings of each rule.
    periods: HashMap<String, Vec<Period>>,
    gaps: FencingGaps,
}

impl KnownFindings {
    pub(crate) fn new(form: Form) -> Self {
        let objects = (form == Form::Values).then(KnownObjects::default);
        Self {
            form,
            objects,
            ..Self::default()
        }
    }

    /// Adds the findings of a file that this run has linted.
    pub(crate) fn add_file(&mut self, file: &FileReport) {
        for finding in file.findings() {
            self.add(KnownFinding::new(finding, file, self.form));
        }
    }

    pub(crate) fn add(&mut self, finding: KnownFinding) {
        if let Some(extent) = &finding.extent {
            let objects = extent.objects.iter().map(|(id, degree)| (&**id, *degree));
            self.objects.get_or_insert_default().add(
                &finding.rule,
                &finding.id,
                extent.severity,
                objects,
            );
        }
        if let Content::Values(mistake) = &finding.content {
            let periods = self.periods.entry(finding.rule.clone()).or_default();
            if !periods.contains(&mistake.period) {
                periods.push(mistake.period.clone());
            }
        }
        self.insert(finding);
    }

    fn insert(&mut self, finding: KnownFinding) {
        self.unmatched
            .entry(finding.key())
            .or_default()
            .push_back(finding);
    }

    pub(crate) fn unmatched(&self) -> impl Iterator<Item = &KnownFinding> {
        self.unmatched.values().flatten()
    }

    /// Gives objects their new ids.
    pub(crate) fn rename(&mut self, renames: &Renames) {
        if renames.is_empty() {
            return;
        }
        if let Some(objects) = &mut self.objects {
            objects.rename(renames);
        }
        for mut finding in std::mem::take(&mut self.unmatched).into_values().flatten() {
            finding.rename(renames);
            self.insert(finding);
        }
    }

    /// Records where the fencing did not work. If the verdicts do not show that, it is inferred from the findings.
    pub(crate) fn set_gaps(&mut self, gaps: Option<FencingGaps>) {
        let estimate = || self.objects.as_ref().map(KnownObjects::estimate_gaps);
        self.gaps = gaps.or_else(estimate).unwrap_or_default();
    }

    /// Compares the findings of one file. Each known finding matches only once: a second mistake of the same kind is new.
    pub(crate) fn compare(&mut self, file: &FileReport) -> Vec<Novelty> {
        let mut results = Vec::new();
        let mut open = Vec::new();
        for (index, finding) in file.findings().enumerate() {
            let result = self.compare_objects(finding).unwrap_or(Novelty::New);
            // An operation can seem to be a new object only because it has another id.
            if result == Novelty::New
                || (result != Novelty::Known && has_arbitrary_id(finding.subject.kind))
            {
                let current = KnownFinding::new(finding, file, self.form);
                open.push((index, current.key(), current));
            }
            results.push(result);
        }

        // Identical findings come first: a similar one must not use up their entry.
        for matches in [KnownFinding::is_identical, KnownFinding::covers] {
            open.retain(|(index, key, current)| {
                let is_known = self.take(key, |known| matches(known, current));
                if is_known {
                    results[*index] = Novelty::Known;
                }
                !is_known
            });
        }

        for alike in open.chunk_by(|(_, key, _), (_, next, _)| key == next) {
            let left = self.unmatched.get(&alike[0].1).map_or(0, VecDeque::len);
            for (index, ..) in alike.iter().take(left) {
                if results[*index] == Novelty::New {
                    results[*index] = Novelty::Changed;
                }
            }
        }
        results
    }

    /// Returns `None` unless both the finding and the known ones list their objects.
    fn compare_objects(&self, finding: &ReportedFinding) -> Option<Novelty> {
        let new = self.objects.as_ref()?.new_objects(finding, &self.gaps)?;
        if !new.is_empty() {
            return Some(Novelty::NewFor(new));
        }

        let periods = self.periods.get(finding.rule.id);
        let is_covered = periods.is_none_or(|known| {
            known
                .iter()
                .any(|period| period.covers(&finding.mistake.period))
        });
        Some(if is_covered {
            Novelty::Known
        } else {
            Novelty::Changed
        })
    }

    /// Removes the first finding with this key that matches, and returns whether there was one.
    fn take(&mut self, key: &[String; 3], matches: impl Fn(&KnownFinding) -> bool) -> bool {
        let Some(candidates) = self.unmatched.get_mut(key) else {
            return false;
        };
        let index = candidates.iter().position(matches);
        index.and_then(|index| candidates.remove(index)).is_some()
    }
}
