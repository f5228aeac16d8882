//! The result of a lint.

mod file_info;
mod gate;
mod order;
pub(crate) mod plays;
mod repeated;

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ops::Range;

use cib_model::Span;
use cib_model::internal::RollingUpgrade;
use cib_rules::{Rule, Severity, reading};
pub(crate) use file_info::{Excuse, FileInfo, Past};
use foldhash::HashSet;
pub use gate::Gate;

use super::core_checks::verdict::NodeVerdict;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::report::state::State;
use crate::report::{Counts, Report, ReportedFinding};

/// The result of a lint: the open findings, the accepted ones, and the record of what was not checked.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Review {
    /// The files, with their findings.
    pub report: Report,
    /// The indexes in [`Config::allows`](crate::linter::Config::allows) of the entries that matched nothing, although
    /// their rules ran.
    pub(crate) unused: Vec<usize>,
    /// The number of findings that a baseline has, and that no longer occur.
    pub solved: usize,
    /// The parts of the input that were not checked, whichever rules ran and whichever findings are accepted.
    pub not_checked: Vec<NotChecked>,
    /// The private data of each file, at the index that it has in `report.files`. Settings files come last there, and have none.
    pub(crate) file_infos: Vec<FileInfo>,
    /// The gate of each file, from its settings.
    pub(crate) gates: Vec<Gate>,
    /// Whether no finding fails the run, as with `--exit-zero`.
    pub(crate) is_tolerated: bool,
    /// Whether the CIB of the running cluster is among the files.
    pub(crate) is_live: bool,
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
        let file_info = self.file_infos.get(file);
        let main = file_info.and_then(|file_info| self.file_infos.get(file_info.main_file));
        main.map_or(&[], |file_info| &file_info.verdicts)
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
    #[cfg(feature = "cli")]
    pub(crate) fn hide_infos(&mut self) {
        for (file, gate) in self.report.files.iter_mut().zip(&self.gates) {
            for finding in file.findings_mut() {
                if finding.effective_severity == Severity::Info
                    && gate.fail_on != Some(Severity::Info)
                {
                    finding.state = State::Unlisted;
                }
            }
        }
    }

    /// Returns the name of the cluster with this main file, such as `cib.xml` or `site.yml with staging`.
    pub(crate) fn cluster_title(&self, main_file: usize) -> String {
        self.file_infos[main_file]
            .identity
            .title(&self.report.files[main_file].name)
    }

    /// Returns the data of all files whose cluster has its main file in this range.
    pub(crate) fn file_infos_of(
        &self,
        main_files: Range<usize>,
    ) -> impl Iterator<Item = &FileInfo> {
        self.file_infos
            .iter()
            .filter(move |file_info| main_files.contains(&file_info.main_file))
    }

    /// Returns the part of a cluster's budget that trials have used.
    pub(crate) fn work_in(&self, main_file: usize) -> usize {
        self.file_infos_of(main_file..main_file + 1)
            .map(|file_info| file_info.work)
            .sum()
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

    /// Keeps an unreadable command from making the review incomplete, if an allow or a baseline has removed its finding.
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

    /// Adds the review of another cluster. An allow stays unused only if it is unused in both.
    pub(crate) fn append(&mut self, other: Self) {
        let files = self.report.files.len();
        let unused: HashSet<_> = other.unused.into_iter().collect();
        self.unused.retain(|at| unused.contains(at));

        for mut entry in other.not_checked {
            entry.main_file = entry.main_file.map(|file| file + files);
            self.not_checked.push(entry);
        }

        self.file_infos
            .extend((self.file_infos.len()..files).map(FileInfo::new));
        for mut file_info in other.file_infos {
            file_info.main_file += files;
            self.file_infos.push(file_info);
        }

        self.upgrades.extend(other.upgrades);
        self.rolling_upgrades.extend(other.rolling_upgrades);
        self.solved += other.solved;
        self.report.append(other.report);
    }
}
