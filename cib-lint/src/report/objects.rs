//! Decides for which objects a finding is new, if it stands for several. A baseline and `cib-lint diff` both ask here.

use std::collections::BTreeMap;

use cib_model::text::{prose_list, quote_value, truncated_list};
use cib_rules::finding::Affected;
use cib_rules::internal::{ids, traits};
use cib_rules::{Severity, Subject};
use foldhash::{HashMap, HashSet};

use super::ReportedFinding;
use super::record::Record;

const MAX_NAMES: usize = 6;

/// Returns all objects that a finding affects, each with its degree. One about the whole cluster or file has none.
pub(crate) fn affected<'f>(
    finding: &'f ReportedFinding,
    record: Option<&'f Record>,
) -> Vec<(&'f Subject, u64)> {
    match record {
        Some(record) if !record.affected.is_empty() => record
            .affected
            .iter()
            .map(|affected| (&affected.object, affected.degree))
            .collect(),
        _ if finding.subject.id.is_empty() => Vec::new(),
        _ => vec![(&finding.subject, 0)],
    }
}

/// Returns whether the ids of a kind of element mean nothing to Pacemaker, so that each tool invents its own.
pub(crate) fn has_arbitrary_id(kind: &str) -> bool {
    matches!(
        kind,
        "op" | "nvpair"
            | "rule"
            | "expression"
            | "date_expression"
            | "resource_set"
            | "fencing-level"
            | "instance_attributes"
            | "meta_attributes"
            | "cluster_property_set"
            | "utilization"
    )
}

/// Appends the objects to a message, as in "... (new for `b` and `c`)".
pub(crate) fn with_open_objects(message: &str, label: &str, ids: &[String]) -> String {
    format!("{message} ({label} {})", quoted_names(ids))
}

/// Lists the first few names, in backticks.
pub(crate) fn quoted_names(ids: &[String]) -> String {
    let names = ids.iter().map(|id| quote_value(id));
    if ids.len() <= MAX_NAMES {
        return prose_list(names, "and");
    }
    truncated_list(names, MAX_NAMES)
}

/// Where the fencing did not work before a change.
#[derive(Debug, Clone, Default)]
pub(crate) struct FencingGaps {
    /// Whether any node lacked a working device.
    pub(crate) exist: bool,
    /// Whether all did.
    pub(crate) are_everywhere: bool,
    /// The names of these nodes, and the ids of their devices.
    pub(crate) objects: HashSet<String>,
    /// The nodes for which the files did not show it.
    pub(crate) unknown_nodes: HashSet<String>,
}

/// The objects that the findings of one cluster affect, by rule and id.
#[derive(Debug, Clone, Default)]
pub(crate) struct KnownObjects(BTreeMap<String, HashMap<String, Mentions>>);

/// The worst severity and degree with which a rule has reported an object, for each subject of its findings.
type Mentions = HashMap<String, (Severity, u64)>;

impl KnownObjects {
    /// Records the objects of a finding.
    pub(crate) fn add<'o>(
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
    pub(crate) fn rename(&mut self, renames: &HashMap<String, String>) {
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

    /// Returns whether a rule has reported an object. With an `owner`, only findings about that subject count.
    pub(crate) fn contains(&self, rule: &str, owner: Option<&str>, id: &str) -> bool {
        self.severity(rule, owner, id).is_some()
    }

    /// Infers the gaps from the findings, if there are no verdicts on the nodes.
    pub(crate) fn estimate_gaps(&self) -> FencingGaps {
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
    pub(crate) fn new_objects(
        &self,
        finding: &ReportedFinding,
        record: &Record,
        gaps: &FencingGaps,
    ) -> Option<Vec<String>> {
        // The first fence device is an improvement, even if it covers only some nodes.
        if self.0.contains_key(ids::NO_FENCE_DEVICE) && finding.rule.id == ids::NODE_WITHOUT_FENCING
        {
            return Some(Vec::new());
        }
        if record.affected.is_empty() {
            return None;
        }
        let owner = record.subject_owns_affected.then_some(&*finding.subject.id);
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
        let new = record
            .affected
            .iter()
            .filter(|affected| !is_known(affected));
        Some(new.map(|affected| affected.object.id.clone()).collect())
    }
}
