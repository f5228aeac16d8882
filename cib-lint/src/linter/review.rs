//! The result of a lint: the files with their findings, and the clusters with their verdicts.
//!
//! ```text
//! Review
//! |- report.files: FileReport     its name, its cluster, its gate, and its findings
//! |    `- ReportedFinding         its message, id, state, severities, cause, mistake and suggestion
//! |- clusters: ClusterResult      its main file, identity, verdicts, and what these say about the core checks
//! `- not_checked: NotChecked      what could not be read or decided, and the predictions that were skipped
//! ```
//!
//! Allows and baselines remove no finding, but set its state. `findings()` yields the open ones. [`Review::core_checks`] reads them
//! all, and combines them with the verdicts into four answers, such as "`fence-node2` cannot connect".
//! The outcome gives both the exit status and the last line of a report.

mod cluster;
mod excuse;
pub(crate) mod machines;
mod order;
mod outcome;
pub(crate) mod plays;
mod repeated;

use std::cell::OnceCell;
use std::collections::BTreeSet;

use cib_model::Span;
use cib_model::internal::RollingUpgrade;
use cib_model::value::DateTime;
use cib_rules::{Rule, Severity, reading};
pub(crate) use cluster::{ClusterResult, Past};
pub(crate) use excuse::Excuse;
use foldhash::HashSet;

use super::core_checks::verdict::NodeVerdict;
use crate::report::ids::ClusterId;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::report::state::State;
use crate::report::{Counts, FileReport, Report, ReportedFinding};

/// The result of a lint: the findings, the verdicts on each cluster, and the record of what was not checked.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Review {
    /// The files, with their findings.
    pub report: Report,
    /// The indexes in [`Config::allows`](crate::Config::allows) of the entries that matched nothing, although
    /// their rules ran.
    pub(crate) unused_allows: Vec<usize>,
    /// The number of findings that a baseline has, and that no longer occur.
    pub solved: usize,
    /// The parts of the input that were not checked, whichever rules ran and whichever findings are accepted.
    pub not_checked: Vec<NotChecked>,
    /// The clusters, each at the position of its [`ClusterId`].
    pub(crate) clusters: Vec<ClusterResult>,
    /// Whether no finding fails the run, as with `--exit-zero`.
    pub(crate) is_tolerated: bool,
    /// The phrase for the CIB of `--live`, such as "the running cluster", if that is among the files.
    pub(crate) live_name: Option<String>,
    /// Whether the user has [no flags and no settings](crate::linter::Config::lacks_options).
    pub(crate) lacks_options: bool,
    /// The [time](crate::linter::Config::now) of the lint.
    pub(crate) now: Option<DateTime>,
    /// The upgrades that were checked, such as "from Pacemaker 2.1.5 to Pacemaker 3.0.0".
    pub(crate) upgrades: BTreeSet<String>,
    /// Whether the clusters can be upgraded node by node, the worst answer first.
    pub(crate) rolling_upgrades: BTreeSet<RollingUpgrade>,
}

impl Review {
    /// Returns whether all input could be read. If not, a report without findings does not mean that there are no problems.
    /// [`outcome`](Self::outcome) is the complete answer.
    pub fn is_complete(&self) -> bool {
        !self.not_checked.iter().any(|it| it.cause.is_unread())
    }

    /// Returns the verdict on each node of the cluster that a file of the report belongs to. Empty if the files neither list
    /// nor name the nodes.
    pub fn verdicts(&self, file: usize) -> &[NodeVerdict] {
        let cluster = self.report.files.get(file).and_then(|file| file.cluster);
        cluster.map_or(&[], |id| &self.cluster(id).verdicts)
    }

    /// Returns the warnings about what has become worse or unknown since a baseline, although no open finding reports it.
    /// They are among the entries of [`not_checked`](Self::not_checked), and do not fail the run.
    pub fn regressions(&self) -> impl Iterator<Item = &NotChecked> {
        let entries = self.not_checked.iter();
        entries.filter(|entry| entry.cause == Cause::Regression)
    }

    /// Returns the entries about the predictions and files that were left out.
    pub(crate) fn omissions(&self) -> impl Iterator<Item = (&NotChecked, Omission)> {
        let entries = self.not_checked.iter();
        entries.filter_map(|entry| Some((entry, entry.omission()?)))
    }

    /// Returns the setting or comment because of which the finding that a rule has made at `span` does not fail the run.
    pub(crate) fn excuse(&self, rule: &Rule, span: Span) -> Option<Excuse> {
        let mut findings = self.report.all_findings();
        match findings.find(|finding| finding.rule == rule && finding.primary.span == span) {
            Some(finding) => Excuse::of(finding),
            None => Some(Excuse::Ignore),
        }
    }

    /// Returns the open finding whose correction also removes this one.
    pub fn cause_of(&self, finding: &ReportedFinding) -> Option<&ReportedFinding> {
        let cause = finding.cause?;
        self.report.findings().find(|other| other.id == cause)
    }

    /// Returns the crm or pcs command that removes a finding; see [`Config::commands`](crate::linter::Config::commands).
    pub fn command_of<'f>(&self, finding: &'f ReportedFinding) -> Option<&'f str> {
        finding.suggestion.as_ref()?.command.as_deref()
    }

    /// Returns what the suggestion for a finding does to the running cluster, such as "restarts `vip`". `None` if no
    /// effect is known.
    pub fn effect_of<'f>(&self, finding: &'f ReportedFinding) -> Option<&'f str> {
        finding.suggestion.as_ref()?.effect_summary()
    }

    /// Returns each open finding with its [effective severity](ReportedFinding::effective_severity).
    pub fn effective_severities(&self) -> Vec<(&ReportedFinding, Severity)> {
        let findings = self.report.findings();
        findings
            .map(|finding| (finding, finding.effective_severity))
            .collect()
    }

    /// Counts the open findings by their [effective severity](ReportedFinding::effective_severity).
    pub fn effective_counts(&self) -> Counts {
        Counts::of(
            self.report
                .findings()
                .map(ReportedFinding::effective_severity),
        )
    }

    /// Counts the findings that a [baseline](crate::Baseline) has set aside.
    pub fn known(&self) -> usize {
        let findings = self.report.all_findings();
        findings
            .filter(|finding| finding.state == State::Known)
            .count()
    }

    /// Takes the infos off the list that neither fail the run nor cause a worse finding.
    pub(crate) fn hide_infos(&mut self) {
        for file in &mut self.report.files {
            let gate = file.gate;
            for finding in file.findings_mut() {
                if finding.effective_severity == Severity::Info
                    && gate.fail_on != Some(Severity::Info)
                {
                    finding.state = State::Unlisted;
                }
            }
        }
    }

    pub(crate) fn cluster(&self, id: ClusterId) -> &ClusterResult {
        &self.clusters[id.0]
    }

    pub(crate) fn cluster_mut(&mut self, id: ClusterId) -> &mut ClusterResult {
        &mut self.clusters[id.0]
    }

    pub(crate) fn clusters_with_ids(&self) -> impl Iterator<Item = (ClusterId, &ClusterResult)> {
        // A caller can take the files out of the public report.
        let clusters = (0..).map(ClusterId).zip(&self.clusters);
        clusters.filter(|(_, cluster)| cluster.main_file < self.report.files.len())
    }

    /// Returns the file that stands for a cluster: its CIB, if it has one.
    pub(crate) fn main_file(&self, id: ClusterId) -> &FileReport {
        &self.report.files[self.cluster(id).main_file]
    }

    /// Returns the name of a cluster for people, such as `cib.xml` or `site.yml with staging`.
    pub(crate) fn cluster_title(&self, id: ClusterId) -> String {
        self.cluster(id).identity.title(&self.main_file(id).name)
    }

    /// Returns the `not_checked` entries that the report does not already show as a finding.
    pub(crate) fn unreported(&self) -> Vec<&NotChecked> {
        let lines = OnceCell::new();
        let is_reported = |entry: &NotChecked| {
            let lines = lines.get_or_init(|| self.lines_about_reading());
            entry
                .position
                .is_some_and(|it| lines.contains(&(&*entry.file, it.line)))
        };
        let entries = self.not_checked.iter();
        entries
            .filter(|entry| {
                let is_always_shown =
                    entry.cause == Cause::Regression || entry.omission().is_some();
                entry.position.is_none() || is_always_shown || !is_reported(entry)
            })
            .collect()
    }

    /// Returns the file and line of each error, and of each finding about a command that was not read.
    fn lines_about_reading(&self) -> HashSet<(&str, u32)> {
        let lines = self.report.files.iter().flat_map(|file| {
            let findings = file.findings().filter(|finding| {
                finding.severity == Severity::Error || reading::LINE_UNREADABLE.covers(finding.rule)
            });
            findings.map(|finding| (&*file.name, finding.primary.start.line))
        });
        lines.collect()
    }

    /// Keeps an unreadable command from making the review incomplete, if an allow or a baseline has set its finding aside.
    pub(crate) fn accept_unread_commands(&mut self) {
        // Two rules report such commands. Unless both ran, a missing finding does not mean that the user has accepted it.
        let rules = self.report.rules.iter();
        let have_both_run = rules
            .filter(|rule| reading::LINE_UNREADABLE.covers(rule))
            .count()
            >= 2;
        if !have_both_run || self.is_complete() {
            return;
        }

        let files = self.report.files.iter();
        let open: HashSet<_> = files
            .flat_map(|file| {
                let findings = file
                    .findings()
                    .filter(|it| reading::LINE_UNREADABLE.covers(it.rule));
                findings.map(|it| (&*file.name, Some(it.primary.start.line)))
            })
            .collect();

        for entry in self
            .not_checked
            .iter_mut()
            .filter(|it| it.cause == Cause::Command)
        {
            if !open.contains(&(&*entry.file, entry.position.map(|it| it.line))) {
                (entry.cause, entry.topic) = (Cause::Partial, Topic::Accepted);
            }
        }
    }

    /// Adds the files and clusters of another review, to which no baseline is applied yet.
    pub(crate) fn append(&mut self, mut other: Self) {
        let (files, clusters) = (self.report.files.len(), self.clusters.len());
        let of_files = other.report.files.iter_mut().map(|file| &mut file.cluster);
        let of_entries = other.not_checked.iter_mut().map(|entry| &mut entry.cluster);
        for id in of_files.chain(of_entries).flatten() {
            id.0 += clusters;
        }
        for cluster in &mut other.clusters {
            cluster.main_file += files;
        }

        self.now = self.now.or(other.now);
        self.lacks_options |= other.lacks_options;
        self.clusters.extend(other.clusters);
        self.not_checked.extend(other.not_checked);
        self.upgrades.extend(other.upgrades);
        self.rolling_upgrades.extend(other.rolling_upgrades);
        self.report.append(other.report);
    }
}
