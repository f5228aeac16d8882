//! The findings of one cluster that can explain why a node or a check is worse, and whether the report shows each.

use std::collections::BTreeMap;

use cib_model::text::Position;
use cib_rules::Severity;
use cib_rules::internal::{CoreCheck, Impact, ids};

use crate::linter::core_checks::verdict::NodeVerdict;
use crate::linter::review::{Excuse, Review};
use crate::report::ids::ClusterId;
use crate::report::state::State;
use crate::report::{FileReport, ReportedFinding};

/// A finding of the cluster, whether or not the report shows it.
pub(super) struct Candidate<'r> {
    pub(super) finding: &'r ReportedFinding,
    file: &'r FileReport,
    pub(super) standing: Standing,
}

#[derive(PartialEq)]
pub(super) enum Standing {
    New,
    Known,
    Excused(Excuse),
}

/// The entry because of which a regression does not fail the run, and where its finding is.
pub(super) struct Cover<'r> {
    pub(super) rule: &'static str,
    pub(super) excuse: Excuse,
    pub(super) place: Option<(&'r FileReport, Position)>,
}

/// The warnings and errors of a cluster about the present, by rule.
pub(super) struct Candidates<'r>(BTreeMap<&'static str, Vec<Candidate<'r>>>);

impl<'r> Candidates<'r> {
    pub(super) fn new(review: &'r Review, cluster: ClusterId) -> Self {
        let mut candidates: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for file in review.report.files_of(cluster) {
            for finding in &file.all_findings {
                if finding.original_severity == Severity::Info
                    || finding.core.is_later
                    || finding.state == State::Unlisted
                {
                    continue;
                }
                let standing = match Excuse::of(finding) {
                    Some(excuse) => Standing::Excused(excuse),
                    None if finding.state == State::Known => Standing::Known,
                    None => Standing::New,
                };
                candidates
                    .entry(finding.rule.id)
                    .or_default()
                    .push(Candidate {
                        finding,
                        file,
                        standing,
                    });
            }
        }
        Self(candidates)
    }

    /// Returns the findings that have this impact on a check.
    pub(super) fn about(
        &self,
        check: CoreCheck,
        impact: Impact,
    ) -> impl Iterator<Item = &Candidate<'r>> {
        let all = self.0.values().flatten();
        all.filter(move |candidate| candidate.finding.impact_on(check) == Some(impact))
    }

    /// Returns the findings that explain the verdict on a node.
    pub(super) fn causes(&self, node: &NodeVerdict) -> Vec<&Candidate<'r>> {
        let of_rule = |rule: &&str| self.0.get(*rule).into_iter().flatten();
        let mut causes = Vec::new();
        for rule in &node.rules {
            // A rule can have findings about the devices of other nodes too. One about a template names no device.
            let own: Vec<_> = of_rule(rule)
                .filter(|candidate| candidate.concerns(node))
                .collect();
            if own.is_empty() {
                causes.extend(of_rule(rule));
            } else {
                causes.extend(own);
            }
        }

        // The model finds these itself, so the verdict does not list them.
        causes.extend(
            [ids::FENCING_DISABLED, ids::NO_FENCE_DEVICE]
                .iter()
                .flat_map(of_rule),
        );
        causes.extend(
            of_rule(&ids::NODE_WITHOUT_FENCING).filter(|candidate| candidate.concerns(node)),
        );
        causes
    }
}

impl<'r> Candidate<'r> {
    fn concerns(&self, node: &NodeVerdict) -> bool {
        let finding = self.finding;
        finding.state == State::Ignored
            || node.involves(&finding.subject.id)
            || finding
                .affected()
                .iter()
                .any(|object| node.involves(&object.id))
    }

    pub(super) fn cover(&self) -> Option<Cover<'r>> {
        let Standing::Excused(excuse) = &self.standing else {
            return None;
        };
        Some(Cover {
            rule: self.finding.rule.id,
            excuse: excuse.clone(),
            place: (*excuse != Excuse::Ignore).then_some((self.file, self.finding.primary.start)),
        })
    }
}
