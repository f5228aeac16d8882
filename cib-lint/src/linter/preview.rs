//! Adds the command of each suggestion to its help, with what it does to the running cluster.
//!
//! Previews come last, so that accepted and known findings do not use up their budget. A preview applies the suggestion to a copy of the document. The engine of `cib-lint diff` predicts the actions, and the
//! rules check the copy. A harmful command is withheld, and a safe fix that acts on a service becomes unsafe.

mod previewer;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use cib_model::SourceFile;
use cib_model::input::FileKind;
use cib_model::internal::StableSort as _;
use cib_model::secrets::Secrets;
use cib_rules::finding::{Finding, Help};
use cib_rules::{Category, Safety};
use foldhash::{HashMap, HashSet};
use previewer::Previewer;

use super::analysis::LoadedFile;
use super::project::cibs;
use super::review::Review;
use super::{Detail, Diagnostics, Linter};
use crate::report::ReportedFinding;
use crate::report::ids::{ClusterId, FindingId};
use crate::report::suggestion::{Document, Proposal, Suggestion};

/// The result of a preview for one finding.
pub(crate) struct Preview {
    /// `None` if the finding has no help.
    suggestion: Option<Suggestion>,
    /// Whether a fix that its rule calls safe acts on a service.
    is_unsafe: bool,
    /// The part of the budget that this has used.
    work: usize,
    /// Whether that work was for an edit that the user has to make by hand.
    is_manual: bool,
}

/// Records the changes that the rules propose, while their spans still refer to the document that the rules saw.
pub(super) fn add_proposals(found: &mut [Diagnostics], document: Document) {
    for (rule, own) in found.iter_mut().enumerate() {
        for (position, found) in own.iter_mut().enumerate() {
            let finding = &mut found.finding;
            if finding.fix.is_some() || !finding.changes.is_empty() {
                found.proposal = Some(Box::new(Proposal {
                    document,
                    turn: (position, rule),
                    advice: finding.help.clone(),
                    disturbance: finding.known_disturbance().map(str::to_owned),
                    changes: std::mem::take(&mut finding.changes),
                    fix: finding.fix.clone(),
                    has_first_step: finding.has_first_step,
                    is_rejected: found.rule.category == Category::Schema,
                }));
            }
        }
    }
}

/// Adds the effect that a rule knows without a simulation to its help.
pub(super) fn add_disturbance(finding: &mut Finding) {
    if let Some(advice) = finding.help.take() {
        finding.help = Some(with_disturbance(advice, finding.known_disturbance()));
    }
}

fn with_disturbance(mut advice: Help, disturbance: Option<&str>) -> Help {
    if let Some(effect) = disturbance {
        advice.push_str(&format!(" ({effect})"));
    }
    advice
}

impl Review {
    /// Completes the help of the findings that have a preview, and corrects the safety of their fixes.
    pub(crate) fn add_previews(&mut self, mut previews: HashMap<FindingId, Preview>) {
        for file in &mut self.report.files {
            for finding in &mut file.all_findings {
                finding.proposal = None;
                let Some(preview) = previews.remove(&finding.id) else {
                    continue;
                };

                if let Some(cluster) = file.cluster {
                    let cluster = &mut self.clusters[cluster.0];
                    cluster.work += preview.work;
                    if preview.is_manual {
                        cluster.work_for_manual_edits += preview.work;
                    }
                }
                if let Some(fix) = &mut finding.fix
                    && preview.is_unsafe
                {
                    fix.safety = Safety::Unsafe;
                }
                if let Some(suggestion) = preview.suggestion {
                    finding.set_help(Some(suggestion.help()));
                    let has_parts = suggestion.command.is_some() || suggestion.effect.is_some();
                    finding.suggestion = has_parts.then(|| Box::new(suggestion));
                }
            }
        }
    }
}

impl Linter {
    /// Previews the open findings that were found in `sources`, whose files start at this index of the review.
    /// `loaded` is their CIB, if an earlier step has kept it.
    pub(crate) fn previews(
        &self,
        review: &Review,
        first_file: usize,
        sources: &[SourceFile],
        loaded: Option<&LoadedFile>,
        detail: Detail,
    ) -> HashMap<FindingId, Preview> {
        let mut previews = HashMap::default();
        if !detail.keeps_proposals() {
            return previews;
        }

        let own_files = first_file..first_file + sources.len();
        let mut by_cluster: BTreeMap<ClusterId, Vec<&ReportedFinding>> = BTreeMap::new();
        for file in &review.report.files {
            if let Some(id) = file.cluster
                && own_files.contains(&review.cluster(id).main_file)
            {
                by_cluster.entry(id).or_default().extend(file.findings());
            }
        }

        for open in by_cluster.values_mut() {
            retain_shown_proposals(open, detail);
        }
        by_cluster.retain(|_, open| !open.is_empty());
        if by_cluster.is_empty() {
            return previews;
        }

        let secrets = Secrets::of(sources);
        let has_several_cibs = cibs(sources).nth(1).is_some();

        for (cluster, open) in by_cluster {
            let cluster = review.cluster(cluster);
            let source = &sources[cluster.main_file - first_file];
            let is_alone = has_several_cibs && FileKind::is_read_as_cib(source);
            let related = if is_alone { &[] } else { sources };
            let file = loaded
                .cloned()
                .unwrap_or_else(|| LoadedFile::new(source, related, &self.config));
            for (id, mut preview) in self.preview_cluster(&file, &open, cluster.work) {
                preview.suggestion = preview
                    .suggestion
                    .map(|suggestion| suggestion.redacted(&secrets));
                previews.insert(id, preview);
            }
        }
        previews
    }

    /// Previews the proposals of one cluster, whose earlier trials have done this `work`.
    fn preview_cluster(
        &self,
        file: &LoadedFile,
        open: &[&ReportedFinding],
        mut work: usize,
    ) -> Vec<(FindingId, Preview)> {
        let mut proposals: Vec<_> = open
            .iter()
            .filter_map(|finding| Some((*finding, finding.proposal.as_deref()?)))
            .collect();
        // The rules take turns, the worst finding first, so that one rule cannot use up the budget.
        proposals.stable_sort_by_cached_key(|(finding, Proposal { document, turn, .. })| {
            (*document, turn.0, Reverse(finding.severity), turn.1)
        });

        let mut previews = Vec::new();
        for own in proposals.chunk_by(|one, other| one.1.document == other.1.document) {
            self.with_document(own[0].1.document, file, |original, language| {
                let language = self.config.commands.unwrap_or(language);
                let budget = self.budget(original.cluster, work);
                let mut previewer = Previewer::new(original, own, language, budget);
                for (finding, proposal) in own {
                    let preview = previewer.suggest(finding, proposal);
                    work += preview.work;
                    previews.push((finding.id, preview));
                }
            });
        }
        previews
    }
}

/// Keeps those of the open findings of a cluster whose proposal the output shows.
fn retain_shown_proposals(open: &mut Vec<&ReportedFinding>, detail: Detail) {
    let causes = open
        .iter()
        .filter(|finding| detail == Detail::Terminal && !finding.has_configured_severity);
    let causes: HashSet<_> = causes.map(|finding| finding.id).collect();
    open.retain(|finding| {
        finding.proposal.is_some()
            && detail.shows_suggestion(finding.severity)
            && !finding.cause.is_some_and(|cause| causes.contains(&cause))
    });
}
