//! The findings of one cluster that can explain why a node or a check is worse, and whether the report shows each.

use std::collections::BTreeMap;

use cib_model::text::Position;
use cib_rules::Severity;
use cib_rules::internal::{CoreCheck, Impact, ids};

use crate::linter::core_checks::verdict::NodeVerdict;
use crate::linter::review::{Excuse, Review};
use crate::report::record::{Record, State};
use crate::report::{ReportedFinding, objects};

/// The findings that match the baseline, by the index of their file.
pub(super) type Known = BTreeMap<usize, Vec<ReportedFinding>>;

/// A finding of the cluster, whether or not the report shows it.
pub(super) struct Candidate<'r> {
    pub(super) record: &'r Record,
    /// The index of its file, and the finding. `None` if its rule is ignored.
    finding: Option<(usize, &'r ReportedFinding)>,
    pub(super) standing: Standing,
}

#[derive(PartialEq)]
pub(super) enum Standing {
    New,
    Known,
    Excused(Excuse),
}

/// The entry because of which a regression does not fail the run, and where its finding is.
pub(super) struct Cover {
    pub(super) rule: &'static str,
    pub(super) excuse: Excuse,
    pub(super) place: Option<(usize, Position)>,
}

/// The warnings and errors of a cluster about the present, by rule.
pub(super) struct Candidates<'r>(BTreeMap<&'static str, Vec<Candidate<'r>>>);

impl<'r> Candidates<'r> {
    pub(super) fn new(review: &'r Review, main_file: usize, known: &'r Known) -> Self {
        let mut candidates: BTreeMap<_, Vec<_>> = BTreeMap::new();
        let mut add = |record: Option<&'r Record>, finding, standing| {
            if let Some(record) =
                record.filter(|record| record.severity > Severity::Info && !record.is_later)
            {
                let own = candidates.entry(record.rule.id).or_default();
                own.push(Candidate {
                    record,
                    finding,
                    standing,
                });
            }
        };

        let file_infos = review.file_infos.iter().enumerate();
        for (file, file_info) in
            file_infos.filter(|(_, file_info)| file_info.main_file == main_file)
        {
            let records = &file_info.records;
            let open = review.report.files[file]
                .findings
                .iter()
                .map(|finding| (finding, Standing::New));
            let known = known
                .get(&file)
                .into_iter()
                .flatten()
                .map(|finding| (finding, Standing::Known));
            for (finding, mut standing) in open.chain(known) {
                if finding.severity == Severity::Info {
                    standing = Standing::Excused(Excuse::Severity);
                }
                add(records.of(finding), Some((file, finding)), standing);
            }
            for allowed in review.allowed.iter().filter(|allowed| allowed.file == file) {
                let standing = Standing::Excused(Excuse::Allow(allowed.reason.clone()));
                add(
                    records.of(&allowed.finding),
                    Some((file, &allowed.finding)),
                    standing,
                );
            }
            for record in records
                .iter()
                .filter(|record| record.state == State::Ignored)
            {
                add(Some(record), None, Standing::Excused(Excuse::Ignore));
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
        all.filter(move |candidate| candidate.record.impact_on(check) == Some(impact))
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

impl Candidate<'_> {
    fn concerns(&self, node: &NodeVerdict) -> bool {
        let Some((_, finding)) = self.finding else {
            return true;
        };
        let objects = objects::affected(finding, Some(self.record));
        node.involves(&finding.subject.id)
            || objects.iter().any(|(object, _)| node.involves(&object.id))
    }

    pub(super) fn cover(&self) -> Option<Cover> {
        let Standing::Excused(excuse) = &self.standing else {
            return None;
        };
        Some(Cover {
            rule: self.record.rule.id,
            excuse: excuse.clone(),
            place: self
                .finding
                .map(|(file, finding)| (file, finding.primary.start)),
        })
    }
}
