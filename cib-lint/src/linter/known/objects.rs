//! Decides for which objects a finding is new, if it stands for several.

use std::collections::BTreeMap;

use cib_rules::Severity;
use cib_rules::finding::Affected;
use cib_rules::internal::{ids, traits};
use foldhash::HashMap;

use crate::report::ReportedFinding;
use crate::report::mistake::Renames;
use crate::report::objects::FencingGaps;

/// The objects that the findings of one cluster affect, by rule and id.
#[derive(Debug, Clone, Default)]
pub(super) struct KnownObjects(BTreeMap<String, HashMap<String, Mentions>>);

/// The worst severity and degree with which a rule has reported an object, for each subject of its findings.
type Mentions = HashMap<String, (Severity, u64)>;

impl KnownObjects {
    /// Records the objects of a finding.
    pub(super) fn add<'o>(
        &mut self,
        rule: &str,
        subject: &str,
        severity: Severity,
        objects: impl IntoIterator<Item = (&'o str, u64)>,
    ) {
        let of_rule = self.0.entry(rule.to_owned()).or_default();
        for (id, degree) in objects {
            let mentions = of_rule.entry(id.to_owned()).or_default();
            let worst = mentions
                .entry(subject.to_owned())
                .or_insert((severity, degree));
            *worst = (severity, degree).max(*worst);
        }
    }

    /// Gives objects their new ids.
    pub(super) fn rename(&mut self, renames: &Renames) {
        let new_id = |id: String| renames.get(&id).cloned().unwrap_or(id);
        for objects in self.0.values_mut() {
            let entries = std::mem::take(objects).into_iter().map(|(id, mentions)| {
                let mentions = mentions
                    .into_iter()
                    .map(|(subject, worst)| (new_id(subject), worst));
                (new_id(id), mentions.collect())
            });
            *objects = entries.collect();
        }
    }

    /// Infers the gaps from the findings, if there are no verdicts on the nodes.
    pub(super) fn estimate_gaps(&self) -> FencingGaps {
        let mut gaps = FencingGaps::default();
        for (id, objects) in &self.0 {
            let is_gap = matches!(&**id, ids::NODE_WITHOUT_FENCING | ids::NO_FENCE_DEVICE)
                || cib_rules::find(id).is_some_and(|rule| traits(rule).effect.disputes_fencing());
            let mut mentions = objects.values().flat_map(HashMap::values);
            if is_gap
                && (objects.is_empty() || mentions.any(|(severity, _)| *severity > Severity::Info))
            {
                gaps.exist = true;
                gaps.are_everywhere |= id == ids::NO_FENCE_DEVICE;
                gaps.objects.extend(objects.keys().cloned());
            }
        }
        gaps
    }

    fn severity(&self, rule: &str, owner: Option<&str>, id: &str) -> Option<(Severity, u64)> {
        let mentions = self.0.get(rule)?.get(id)?;
        match owner {
            Some(owner) => mentions.get(owner).copied(),
            None => mentions.values().copied().max(),
        }
    }

    /// Returns the ids of the objects that a finding affects for the first time, or more severely. `None` if it has no list.
    pub(super) fn new_objects(
        &self,
        finding: &ReportedFinding,
        gaps: &FencingGaps,
    ) -> Option<Vec<String>> {
        // The first fence device is an improvement, even if it covers only some nodes.
        if self.0.contains_key(ids::NO_FENCE_DEVICE) && finding.rule.id == ids::NODE_WITHOUT_FENCING
        {
            return Some(Vec::new());
        }
        if finding.objects.affected.is_empty() {
            return None;
        }
        let owner = finding
            .objects
            .belong_to_subject
            .then_some(&*finding.subject.id);
        // Weak fencing is better than none, and its severity is only an estimate until every device works.
        let is_weak_point = traits(finding.rule).needs_working_devices;
        // A race can take both nodes down, which is worse than a missing device.
        let is_race = matches!(finding.rule.id, ids::FENCE_RACE | ids::FENCE_DELAYS_EQUAL);
        let is_better_than_gap = (is_weak_point && !is_race) || finding.severity == Severity::Info;
        let had_gap = |id: &String| gaps.are_everywhere || gaps.objects.contains(id);

        let is_known = |affected: &Affected| {
            let id = &affected.object.id;
            match self.severity(finding.rule.id, owner, id) {
                Some(known) if known >= (finding.severity, affected.degree) => true,
                Some(_) => is_weak_point && (gaps.exist || gaps.unknown_nodes.contains(id)),
                None => is_better_than_gap && (had_gap(id) || affected.aliases.iter().any(had_gap)),
            }
        };
        let new = finding
            .objects
            .affected
            .iter()
            .filter(|affected| !is_known(affected));
        Some(new.map(|affected| affected.object.id.clone()).collect())
    }
}
