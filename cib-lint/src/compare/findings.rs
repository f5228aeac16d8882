//! Finds the findings that only one side of a comparison has.

use cib_rules::Category;
use foldhash::HashMap;

use crate::linter::review::Review;
use crate::report::ReportedFinding;
use crate::report::objects::{
    FencingGaps, KnownObjects, affected, has_arbitrary_id, with_open_objects,
};
use crate::report::record::Record;

/// A finding without a counterpart.
pub(super) struct Unmatched<'r> {
    pub(super) finding: &'r ReportedFinding,
    /// The message, with the objects that the other side lacks if it has the rest.
    pub(super) message: String,
    /// Those objects, if the finding lists its own.
    pub(super) objects: Option<Vec<String>>,
}

/// Returns the findings of `review` that the `other` one lacks, or has only with a lower severity or for other objects.
/// `renames` leads from the ids of the other side to those of this one. `gaps` are those of the other side, if its
/// nodes are known.
pub(super) fn only_in<'r>(
    review: &'r Review,
    other: &'r Review,
    renames: &HashMap<&'r str, &'r str>,
    gaps: Option<FencingGaps>,
) -> Vec<Unmatched<'r>> {
    let own_id = |id: &'r str| renames.get(id).copied().unwrap_or(id);
    let mut known = KnownObjects::default();
    let mut counterparts = Vec::new();
    for (finding, record) in findings(other) {
        let objects = affected(finding, record)
            .into_iter()
            .map(|(object, degree)| (own_id(&object.id), degree));
        known.add(
            finding.rule.id,
            own_id(&finding.subject.id),
            finding.severity,
            objects,
        );
        counterparts.push(Some(finding));
    }

    let gaps = gaps.unwrap_or_else(|| known.estimate_gaps());
    let mut only = Vec::new();
    for (finding, record) in findings(review) {
        let objects = record.and_then(|record| known.new_objects(finding, record, &gaps));
        let message = match &objects {
            Some(new) if new.is_empty() => continue,
            Some(new) if new.len() < affected(finding, record).len() => {
                let own = record.and_then(|record| record.location_of(&new[0]));
                let message = own.map_or(&finding.message, |location| &location.text);
                with_open_objects(message, "changed for", new)
            }
            _ => finding.message.clone(),
        };
        only.push(Unmatched {
            finding,
            message,
            objects,
        });
    }

    // Identical findings are paired first, so that the one that is reported is the one that is new.
    for pairing in [Pairing::Identical, Pairing::SameSubject] {
        let mut open: HashMap<_, Vec<_>> = HashMap::default();
        for slot in &mut counterparts {
            if let Some(finding) = *slot {
                open.entry(pairing.key(finding, own_id(&finding.subject.id)))
                    .or_default()
                    .push(slot);
            }
        }
        only.retain(
            |Unmatched {
                 finding, objects, ..
             }| {
                let may_be_renamed = pairing == Pairing::Identical
                    && has_arbitrary_id(finding.subject.kind)
                    && !known.contains(finding.rule.id, None, &finding.subject.id);
                if objects.is_some() && !may_be_renamed {
                    return true;
                }
                let mut slots = open
                    .get_mut(&pairing.key(finding, &finding.subject.id))
                    .into_iter()
                    .flatten();
                !slots.any(|slot| {
                    slot.take_if(|other| other.severity >= finding.severity)
                        .is_some()
                })
            },
        );
    }
    only
}

#[derive(Clone, Copy, PartialEq)]
enum Pairing {
    Identical,
    SameSubject,
}

impl Pairing {
    /// Returns what two findings must share: the rule, the kind and id of the subject, and the message.
    fn key<'r>(self, finding: &'r ReportedFinding, id: &'r str) -> [&'r str; 4] {
        let (rule, kind) = (finding.rule.id, finding.subject.kind);
        match self {
            Self::Identical if has_arbitrary_id(kind) => [rule, kind, "", &finding.message],
            Self::Identical => [rule, kind, id, &finding.message],
            Self::SameSubject => [rule, kind, id, ""],
        }
    }
}

/// Returns the findings with their records, except those about the state: a change does not replace the status section.
fn findings(review: &Review) -> impl Iterator<Item = (&ReportedFinding, Option<&Record>)> {
    let files = review.report.files.iter().zip(&review.file_infos);
    files
        .flat_map(|(file, file_info)| {
            file.findings
                .iter()
                .map(|finding| (finding, file_info.records.of(finding)))
        })
        .filter(|(finding, _)| finding.rule.category != Category::State)
}
