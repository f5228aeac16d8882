//! Finds what gets worse or better: fencing of nodes, outcomes of failures, and findings.

use std::collections::BTreeMap;
use std::iter::successors;

use cib_model::cluster::ClusterResource;
use cib_model::diff::{ChangeKind, Diff, DiffOptions, Fragment};
use cib_model::host::HostFileKind;
use cib_model::input::FileKind;
use cib_model::internal::{Quorum, changed_cluster, with_votes};
use cib_model::{Cluster, SourceFile};
use cib_rules::internal::traits;
use cib_rules::{Area, Severity};
use foldhash::{HashMap, HashSet};

use super::Consequence;
use super::failures::failures;
use super::fencing::{fencing_gaps, lost_fallbacks};
use super::findings::{Unmatched, only_in};
use super::harms::{self, consequence};
use super::quorum::QuorumChange;
use crate::fencing::{Coverage, FencedNode, FencingReport, ListDetail};
use crate::linter::Linter;
use crate::linter::core_checks::verdict::FencingFindings;
use crate::linter::project::Project;
use crate::linter::review::Review;
use crate::report::ReportedFinding;

/// One of the two configurations.
pub(crate) struct Side<'s, 'p> {
    pub(crate) project: &'s Project<'p>,
    related: Vec<&'s SourceFile>,
    /// The file to lint. For a script, this is the configuration that results from it.
    cib: &'s SourceFile,
    /// Whether `cib` is crm or pcs text, in which the rules see less than in XML.
    is_text: bool,
}

impl<'s, 'p> Side<'s, 'p> {
    pub(super) fn new(
        project: &'s Project<'p>,
        sources: &'s [SourceFile],
        is_script: bool,
    ) -> Self {
        let related = sources.iter().filter(|it| !FileKind::is_read_as_cib(it));
        let result = project.cluster.parsed().source;
        Self {
            project,
            related: related.collect(),
            cib: if is_script { result } else { project.source },
            is_text: project.translation.is_some() && !is_script,
        }
    }

    /// Returns each related file, by its path from the folder of the CIB.
    pub(super) fn related_files(&self) -> BTreeMap<&'s str, &'s SourceFile> {
        // `!` follows the name of an archive, or of a folder in git.
        let name = self.project.source.name();
        let folder = name.trim_end_matches(|c| c != '!' && !std::path::is_separator(c));
        // The running votes are a state, and no part of a configuration.
        let is_state =
            |file: &SourceFile| HostFileKind::of(file) == Some(HostFileKind::RunningVotes);
        let files = self
            .related
            .iter()
            .filter(|file| !is_state(file))
            .map(|file| {
                let path = file.name().strip_prefix(folder).unwrap_or(file.name());
                (path, *file)
            });
        files.collect()
    }

    /// Passes on what the related files add to this side and the `new` one.
    pub(crate) fn with_files(&self, new: &Side<'_, '_>, mut options: DiffOptions) -> DiffOptions {
        let before = self.project.cluster;
        let after = new.project.cluster;
        match (self.related.is_empty(), new.related.is_empty()) {
            (true, _) => options.use_files_of(after, after),
            (_, true) => options.use_files_of(before, before),
            _ => options.use_files_of(before, after),
        }
        options
    }

    /// Compares this side with the `new` one, and simulates the steps if that is a script.
    pub(crate) fn compare(
        &self,
        new: &Side<'_, '_>,
        options: &DiffOptions,
    ) -> Result<Diff, Fragment> {
        Diff::with_steps(
            self.project.cluster.parsed(),
            new.project.cluster.parsed(),
            new.project.translation,
            options,
        )
    }

    /// Returns the votes. A side without related files has those of the other.
    fn quorum(&self, other: &Side<'s, '_>) -> Quorum<'s, 'p> {
        if self.related.is_empty() {
            Quorum::with_files_of(
                self.project.cluster,
                other.project.cluster,
                other.project.companions,
            )
        } else {
            Quorum::new(self.project.cluster, self.project.companions)
        }
    }

    /// Returns the fencing and the findings. A side without related files, such as a script, keeps those of the other.
    fn check(
        &self,
        other: &Side<'_, '_>,
        old: &Cluster<'_>,
        linter: &Linter,
    ) -> (Option<FencingReport>, Review) {
        let (related, companions, hosts) = if self.related.is_empty() {
            (
                &other.related,
                other.project.companions,
                other.project.hosts,
            )
        } else {
            (&self.related, self.project.companions, self.project.hosts)
        };
        let cluster = changed_cluster(old, self.project.cluster.parsed(), &linter.config().agents)
            .with_platform(linter.config().current_platform)
            .with_hosts(hosts);
        let cluster = with_votes(cluster, companions);

        let fencing = cluster.nodes().and_then(|_| {
            let found = FencingFindings::new(&cluster, companions, hosts, linter.config());
            FencingReport::build(&cluster, companions, &found, ListDetail::Whole)
        });
        let sources: Vec<_> = [&self.cib]
            .into_iter()
            .chain(related)
            .map(|file| file.with_text(file.text()))
            .collect();
        (fencing, linter.without_previews().open_findings(&sources))
    }
}

/// What gets worse and better, and the fencing from which that follows.
#[derive(Default)]
pub(super) struct Regressions {
    pub(super) worse: Vec<Consequence>,
    pub(super) better: Vec<Consequence>,
    /// The old and the new fencing, if both are known.
    pub(super) fencing: Option<(FencingReport, FencingReport)>,
    pub(super) quorum: Option<QuorumChange>,
    pub(super) advice_for_votes: Option<String>,
}

/// Returns what gets worse and what gets better.
pub(super) fn find(
    old: &Side<'_, '_>,
    new: &Side<'_, '_>,
    diff: &Diff,
    linter: &Linter,
) -> Regressions {
    // A misspelt element or a repeated id changes no object, so only the findings show it. Between XML and text, a
    // difference without a change comes from the form.
    let shares_files = old.related.is_empty() || new.related.is_empty();
    if diff.changes.is_empty() && old.is_text != new.is_text && shares_files {
        return Regressions {
            worse: harms::immediate(diff, old.project, new.project),
            ..Regressions::default()
        };
    }

    let (old_fencing, old_findings) = old.check(new, old.project.cluster, linter);
    let (new_fencing, new_findings) = new.check(old, old.project.cluster, linter);
    let removed = gone_resources(diff, old.project.cluster);

    let id_pairs = diff
        .changes
        .iter()
        .filter_map(|it| Some((it.old_id.as_deref()?, it.id.as_str())));
    let new_ids: HashMap<_, _> = id_pairs.clone().collect();
    let old_ids: HashMap<_, _> = id_pairs.map(|(old, new)| (new, old)).collect();
    let changed: HashSet<_> = diff
        .changes
        .iter()
        .flat_map(|it| it.properties.iter().map(|it| &it.name).chain([&it.id]))
        .collect();
    // Rules see less in crm and pcs text than in XML. Between these forms, a finding on an unchanged object comes from the form.
    let is_comparable = |Unmatched {
                             finding, objects, ..
                         }: &Unmatched<'_>| {
        old.is_text == new.is_text
            || objects.iter().flatten().any(|id| changed.contains(id))
            || changed.contains(&finding.subject.id)
            || matches!(finding.rule.area, Area::Fencing | Area::Quorum)
    };
    // Until every node has a working device, the severity of a weak point is only an estimate.
    let old_nodes = || old_fencing.iter().flat_map(|report| &report.nodes);
    let is_open =
        |node: &FencedNode| node.coverage.is_gap() || node.coverage == Coverage::Undecided;
    let had_gaps = old_nodes().any(is_open);
    let is_regraded = |unmatched: &Unmatched<'_>| {
        let finding = unmatched.finding;
        let has_rule = |side: &Review| {
            side.report
                .findings()
                .any(|other| other.rule.id == finding.rule.id)
        };
        had_gaps
            && unmatched
                .objects
                .iter()
                .flatten()
                .all(|name| old_nodes().any(|node| node.name == *name && is_open(node)))
            && traits(finding.rule).needs_working_devices
            && has_rule(&old_findings)
            && has_rule(&new_findings)
    };

    let [appeared, mut solved] = [
        only_in(&new_findings, &old_findings, &new_ids),
        only_in(&old_findings, &new_findings, &old_ids),
    ]
    .map(|mut only| {
        only.retain(|finding| is_comparable(finding) && !is_regraded(finding));
        only
    });
    // A finding is not solved if its resource is gone or down, or if another finding takes its place.
    solved.retain(|Unmatched { finding, .. }| {
        !removed.contains(finding.subject.id.as_str())
            && !appeared.iter().any(|new| may_hide(new.finding, finding))
    });

    let mut worse = harms::immediate(diff, old.project, new.project);
    worse.extend(fencing_gaps([&new_fencing, &old_fencing], true));
    if let (Some(before), Some(after)) = (&old_fencing, &new_fencing) {
        worse.extend(lost_fallbacks(before, after));
    }
    let quorum = QuorumChange::between(&old.quorum(new), &new.quorum(old), old.project.cluster);
    if let Some(lost @ QuorumChange::Lost { .. }) = &quorum {
        worse.push(consequence("quorum", lost.to_string()));
    }
    worse.extend(failures(diff, true));
    worse.extend(appeared.into_iter().map(describe_finding));

    let mut better = Vec::from_iter(fencing_gaps([&old_fencing, &new_fencing], false));
    better.extend(failures(diff, false));
    better.extend(solved.into_iter().map(describe_finding));

    Regressions {
        worse,
        better,
        fencing: old_fencing.zip(new_fencing),
        quorum,
        advice_for_votes: advice_for_votes(&new_findings),
    }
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

/// Returns whether a new finding may be the reason why another has disappeared, as disabled fencing ends a fence race.
fn may_hide(new: &ReportedFinding, gone: &ReportedFinding) -> bool {
    let is_core =
        |finding: &ReportedFinding| matches!(finding.rule.area, Area::Fencing | Area::Quorum);
    let is_same_object = !new.subject.id.is_empty() && new.subject.id == gone.subject.id;
    let is_same_area = new.rule.area == gone.rule.area || (is_core(new) && is_core(gone));

    match new.severity {
        Severity::Error => is_same_object || is_same_area,
        Severity::Warning => is_same_object && gone.severity <= Severity::Warning,
        Severity::Info => false,
    }
}

fn describe_finding(
    Unmatched {
        finding, message, ..
    }: Unmatched<'_>,
) -> Consequence {
    Consequence {
        kind: "finding",
        message,
        rule: Some(finding.rule.id),
        severity: Some(finding.severity.name()),
    }
}
