//! Shows a finding once if several plays have it in a file that they share, and records which ones do.
//!
//! This comes after the baselines, which judge each cluster on its own.

use std::collections::BTreeMap;
use std::iter;

use cib_model::internal::{Play, StableSort as _, values_in_key_order};
use cib_model::text::truncated_list;
use foldhash::{HashMap, HashSet};

use super::Review;
use crate::report::ReportedFinding;
use crate::report::finding::SharedBy;
use crate::report::state::State;

/// The maximum number of clusters that a finding names.
const MAX_TITLES: usize = 3;

/// The index of a file in the report, and that of a finding in the file.
type Place = (usize, usize);

impl Review {
    /// Lists only the first of the findings that are the same in several plays.
    pub(crate) fn merge_repeated_findings<'p>(&mut self, plays: impl Iterator<Item = &'p Play>) {
        let mut seen = HashSet::default();
        let names = plays.flat_map(|play| &play.files).map(|(name, _)| name);
        let shared: HashSet<_> = names.filter(|name| !seen.insert(*name)).collect();

        for copies in self.equal_findings() {
            let (file, index) = copies[0];
            if !shared.contains(&self.report.files[file].name) {
                continue;
            }
            let clusters: Vec<_> = copies
                .iter()
                .filter_map(|(file, _)| self.report.files[*file].cluster)
                .collect();
            let titles = truncated_list(
                clusters.iter().map(|id| self.cluster_title(*id)),
                MAX_TITLES,
            );
            // Each cluster can define the variable elsewhere.
            let related: Vec<_> = copies[1..]
                .iter()
                .flat_map(|copy| self.finding_at(*copy).related.clone())
                .collect();

            let finding = &mut self.report.files[file].all_findings[index];
            for location in related {
                if !finding.related.contains(&location) {
                    finding.related.push(location);
                }
            }
            finding.shared = Some(Box::new(SharedBy { clusters, titles }));
            for &(file, index) in &copies[1..] {
                self.report.files[file].all_findings[index].state = State::Unlisted;
            }
        }
    }

    /// Returns the places of each distinct finding of the plays. Findings are equal only if their causes and consequences are.
    fn equal_findings(&self) -> Vec<Vec<Place>> {
        let content = |place: &Place| {
            let (file, finding) = (place.0, self.finding_at(*place));
            (
                (&self.report.files[file].name, finding.primary.span),
                (finding.rule.id, &finding.message, &finding.help),
                (
                    finding.direct_severity(),
                    self.report.files[file].gate.fail_on,
                ),
            )
        };
        let mut equal: HashMap<Vec<_>, Vec<Vec<Place>>> = HashMap::default();
        for mut group in self.findings_by_cause().into_values() {
            group.stable_sort_by_key(content);
            let all = equal
                .entry(group.iter().map(content).collect())
                .or_default();
            all.resize(group.len(), Vec::new());
            for (copies, place) in all.iter_mut().zip(group) {
                copies.push(place);
            }
        }
        values_in_key_order(equal).flatten().collect()
    }

    /// Groups the open findings of the plays by the one from which they follow.
    fn findings_by_cause(&self) -> BTreeMap<Place, Vec<Place>> {
        let mut places = HashMap::default();
        let mut causes = BTreeMap::new();
        let files = self.report.files.iter().enumerate();
        for (file, report) in files.filter(|(_, report)| report.is_of_play) {
            for (index, finding) in report.all_findings.iter().enumerate() {
                if finding.is_open() {
                    places.insert(finding.id, (file, index));
                    causes.insert((file, index), finding.cause);
                }
            }
        }

        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for &place in causes.keys() {
            let chain = iter::successors(Some(place), |place| places.get(&causes[place]?).copied());
            groups
                .entry(chain.last().unwrap_or(place))
                .or_default()
                .push(place);
        }
        groups
    }

    fn finding_at(&self, (file, index): Place) -> &ReportedFinding {
        &self.report.files[file].all_findings[index]
    }
}
