//! Finds what gets worse or better: fencing of nodes, outcomes of failures, and findings.

use std::iter::successors;

use cib_model::cluster::ClusterResource;
use cib_model::diff::{ChangeKind, Diff};
use cib_model::internal::{are_interpreted_alike, changed_cluster, with_votes};
use cib_model::{Cluster, Span};
use cib_rules::internal::{ids, traits};
use cib_rules::{Area, Category, Severity};
use foldhash::{HashMap, HashSet};

use super::failures::failures;
use super::fencing::{advice_for_leftover, lost_fallbacks, repaired_nodes, worse_nodes};
use super::findings::{Unmatched, only_in};
use super::machines::{Fencing, Retarget, retargets};
use super::quorum::QuorumChange;
use super::{Consequence, Kind, Listing};
use crate::compare::side::Side;
use crate::fencing::{FencingReport, ListDetail};
use crate::linter::Linter;
use crate::linter::core_checks::changes::VerdictChanges;
use crate::linter::core_checks::verdict::{FencingFindings, NodeVerdict};
use crate::linter::known::Novelty;
use crate::linter::review::Review;
use crate::report::ReportedFinding;

impl Side<'_, '_> {
    /// Returns the fencing. A side without related files, such as a script, keeps those of the other.
    fn fencing(&self, other: &Side<'_, '_>, old: &Cluster<'_>, linter: &Linter) -> SideFencing {
        let (companions, hosts) = if self.has_own_files {
            (self.project.companions, self.project.hosts)
        } else {
            (other.project.companions, other.project.hosts)
        };
        let cluster = changed_cluster(old, self.project.cluster.parsed(), &linter.config().agents)
            .with_platform(linter.config().current_platform)
            .with_hosts(hosts);
        let cluster = with_votes(cluster, companions);

        let config = linter.config();
        // The lint can differ, because it takes the release from this side, and has the history of the fencer.
        let linted = self
            .project
            .loaded
            .and_then(|_| self.loaded(other, linter)?.owned_cluster());
        let found = match linted.filter(|cib| are_interpreted_alike(cib.cluster(), &cluster)) {
            Some(cib) => {
                FencingFindings::with_cache(cib.cluster(), companions, hosts, config, &cib.cache)
            }
            None => FencingFindings::new(&cluster, companions, hosts, config),
        };
        let report = cluster
            .nodes()
            .and_then(|_| FencingReport::build(&cluster, companions, &found, ListDetail::Whole));
        SideFencing {
            report,
            verdicts: found.verdicts,
        }
    }
}

/// The fencing of one side.
struct SideFencing {
    /// `None` if the nodes are not listed.
    report: Option<FencingReport>,
    verdicts: Vec<NodeVerdict>,
}

/// What gets worse and better, and the fencing from which that follows.
#[derive(Default)]
pub(crate) struct Regressions {
    pub(super) worse: Vec<Consequence>,
    pub(super) better: Vec<Consequence>,
    /// The nodes whose fencing is no longer known.
    pub(crate) unknown_nodes: Vec<String>,
    /// The old and the new fencing, if both are known.
    pub(super) fencing: Option<(FencingReport, FencingReport)>,
    pub(crate) retargets: Vec<Retarget>,
    pub(crate) quorum: Option<QuorumChange>,
}

/// Returns what gets worse and what gets better.
pub(crate) fn find(
    old: &Side<'_, '_>,
    new: &Side<'_, '_>,
    diff: &Diff,
    linter: &Linter,
) -> Regressions {
    // A misspelt element or a repeated id changes no object, so only the findings show it. Between XML and text, a
    // difference without a change comes from the form.
    let shares_files = old.related.is_empty() || new.related.is_empty();
    if diff.changes.is_empty() && old.is_translated != new.is_translated && shares_files {
        return Regressions::default();
    }

    let old_fencing = old.fencing(new, old.project.cluster, linter);
    let new_fencing = new.fencing(old, old.project.cluster, linter);
    let [old_review, new_review] = lint_both(old, new, diff, linter);
    let removed = gone_resources(diff, old.project.cluster);

    let id_pairs = diff
        .changes
        .iter()
        .filter_map(|it| Some((it.old_id.clone()?, it.id.clone())));
    let new_ids: HashMap<_, _> = id_pairs.clone().collect();
    let old_ids: HashMap<_, _> = id_pairs.map(|(old, new)| (new, old)).collect();
    let changed: HashSet<_> = diff
        .changes
        .iter()
        .flat_map(|it| it.properties.iter().map(|it| &it.name).chain([&it.id]))
        .collect();
    // Rules see less in crm and pcs text than in XML. Between these forms, a finding on an unchanged object comes from the form.
    let is_comparable = |unmatched: &Unmatched<'_>| {
        let finding = unmatched.finding;
        old.is_translated == new.is_translated
            || unmatched.objects().iter().any(|id| changed.contains(id))
            || changed.contains(&finding.subject.id)
            || is_core(finding)
    };

    let nodes = VerdictChanges::new(&old_fencing.verdicts, &new_fencing.verdicts);
    let gaps_afterwards = VerdictChanges::new(&new_fencing.verdicts, &old_fencing.verdicts).gaps();
    let [mut appeared, mut solved] = [
        only_in(&new_review, &old_review, &new_ids, nodes.gaps()),
        only_in(&old_review, &new_review, &old_ids, gaps_afterwards),
    ]
    .map(|mut only| {
        only.retain(is_comparable);
        only
    });
    let mistakes = corrected_places(&solved);
    let states = take_state_warnings(&mut appeared);
    let declining = nodes.worse();
    let unknown = nodes.unknown(new_fencing.report.is_some());
    let lacks_file = new.has_own_files && new.related_files().len() < old.related_files().len();
    // A finding is not solved if a file is missing, if its resource is gone or down, or if another finding or a worse node
    // takes its place.
    solved.retain(
        |Unmatched {
             finding, novelty, ..
         }| {
            !lacks_file
                && *novelty != Novelty::Changed
                && finding.rule.category != Category::State
                && !removed.contains(finding.subject.id.as_str())
                && ((declining.is_empty() && unknown.is_empty()) || !is_core(finding))
                && !appeared.iter().any(|new| may_hide(new.finding, finding))
        },
    );

    let mut worse = worse_nodes(&declining);
    let clusters = [old.project.cluster, new.project.cluster];
    let mut retargeted = Vec::new();
    if let (Some(before), Some(after)) = (&old_fencing.report, &new_fencing.report) {
        if let Some(lost) = worse.iter_mut().find(|it| it.kind == Kind::FencingLost) {
            lost.help = advice_for_leftover(clusters[0], after);
        }
        worse.extend(lost_fallbacks(before, after));
        retargeted = retargets(
            &Fencing {
                project: old.project,
                report: before,
                verdicts: &old_fencing.verdicts,
            },
            &Fencing {
                project: new.project,
                report: after,
                verdicts: &new_fencing.verdicts,
            },
            &mistakes,
        );
        for retarget in &mut retargeted {
            retarget.redact(&new.project.secrets);
        }
    }
    let quorum = QuorumChange::between(&old.quorum(new), &new.quorum(old), old.project.cluster);
    if let Some(change) = &quorum {
        worse.push(change.describe(clusters[0], advice_for_votes(&new_review)));
    }
    worse.extend(failures(diff, clusters, true, &old_fencing.verdicts));
    worse.extend(describe_new_findings(&appeared, &states));

    let mut better = Vec::from_iter(repaired_nodes(&nodes));
    better.extend(failures(diff, clusters, false, &new_fencing.verdicts));
    better.extend(solved.iter().map(Unmatched::describe));

    Regressions {
        worse,
        better,
        unknown_nodes: unknown,
        fencing: old_fencing.report.zip(new_fencing.report),
        retargets: retargeted,
        quorum,
    }
}

/// Returns the findings of the old and the new side. Equal sides need none, because no finding can be new or solved.
fn lint_both(old: &Side<'_, '_>, new: &Side<'_, '_>, diff: &Diff, linter: &Linter) -> [Review; 2] {
    if diff.changes.is_empty() && old.has_same_texts(new) {
        return Default::default();
    }
    [old.findings(new, linter), new.findings(old, linter)]
}

/// Returns the places in the old CIB that have an error or a warning which is gone, and has not only changed.
fn corrected_places(solved: &[Unmatched<'_>]) -> Vec<Span> {
    let corrected = solved.iter().filter(|it| {
        it.is_in_cib && it.novelty != Novelty::Changed && it.finding.severity > Severity::Info
    });
    corrected.map(|it| it.finding.primary.span).collect()
}

/// Removes the findings about a state, such as a standby: the prediction judges what that does. Returns those for which
/// the lint fails, except in the status section, which a change does not replace.
fn take_state_warnings<'r>(findings: &mut Vec<Unmatched<'r>>) -> Vec<Unmatched<'r>> {
    findings
        .extract_if(.., |new| new.finding.rule.category == Category::State)
        .filter(|new| {
            new.finding.severity > Severity::Info && new.finding.rule.area != Area::Status
        })
        .collect()
}

/// Describes the new findings, and the warnings about a state. A leftover ban that restricts a service to one node has one of
/// each, and both say that it cannot fail over.
fn describe_new_findings(findings: &[Unmatched<'_>], states: &[Unmatched<'_>]) -> Vec<Consequence> {
    let describe_state = |state: &Unmatched<'_>| Consequence {
        kind: match state.finding.severity {
            Severity::Error => Kind::StateError,
            _ => Kind::StateWarning,
        },
        ..state.describe()
    };
    let mut warnings: Vec<_> = states.iter().map(describe_state).collect();
    let mut consequences = Vec::new();
    for new in findings {
        let mut consequence = new.describe();
        let is_its_ban = |state: &Unmatched<'_>| {
            state.finding.rule.id == ids::LOCATION_LEFT_BY_MOVE
                && state.finding.primary.span == new.finding.primary.span
        };
        // A warning fails the comparison, so it needs its own line.
        if new.finding.rule.id == ids::SERVICE_WITHOUT_FAILOVER
            && new.finding.severity == Severity::Info
            && !new.is_partly_known()
            && let Some(ban) = states.iter().position(is_its_ban)
            && warnings[ban].listing == Listing::Alone
        {
            warnings[ban].listing = Listing::WithRule(new.finding.rule.id);
            consequence.listing = Listing::Covered;
        }
        consequences.push(consequence);
    }
    consequences.append(&mut warnings);
    consequences
}

/// Joins the help of the findings that can explain why the survivors of a failure lack quorum.
fn advice_for_votes(review: &Review) -> Option<String> {
    let mut helps = Vec::new();
    for finding in review.report.findings() {
        if traits(finding.rule).explains_lost_quorum
            && finding.severity > Severity::Info
            && let Some(help) = finding.help.as_deref()
            && !helps.contains(&help)
        {
            helps.push(help);
        }
    }
    (!helps.is_empty()).then(|| helps.join("; also "))
}

/// Returns the ids of the resources that are removed or down afterwards, with the groups and clones of the latter.
fn gone_resources<'c>(diff: &Diff, old: &Cluster<'c>) -> HashSet<&'c str> {
    let removed = diff
        .changes
        .iter()
        .filter(|change| change.kind == ChangeKind::Removed);
    let mut resources: Vec<_> = removed
        .filter_map(|change| old.resource(&change.id))
        .collect();
    for outage in diff.effects.iter().flat_map(|effects| &effects.outages) {
        resources.extend(successors(old.resource(&outage.resource), |inner| {
            old.container_of(inner)
        }));
    }
    resources.into_iter().map(ClusterResource::id).collect()
}

fn is_core(finding: &ReportedFinding) -> bool {
    matches!(finding.rule.area, Area::Fencing | Area::Quorum)
}

/// Returns whether a new finding may be the reason why another has disappeared, as disabled fencing ends a fence race.
fn may_hide(new: &ReportedFinding, gone: &ReportedFinding) -> bool {
    let is_same_object = !new.subject.id.is_empty() && new.subject.id == gone.subject.id;
    let is_same_area = new.rule.area == gone.rule.area || (is_core(new) && is_core(gone));

    match new.severity {
        Severity::Error => is_same_object || is_same_area,
        Severity::Warning => is_same_object && gone.severity <= Severity::Warning,
        Severity::Info => new.rule.area == gone.rule.area && gone.severity == Severity::Info,
    }
}
