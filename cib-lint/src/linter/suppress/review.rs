//! Separates open findings from those that the user accepts.

mod core_checks;
mod gate;
mod index;
mod origin;
#[cfg(feature = "cli")]
mod plays;

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ops::Range;

use cib_model::SourceFile;
use cib_model::internal::{Play, RollingUpgrade};
use cib_model::secrets::Secrets;
use cib_rules::finding::Finding;
use cib_rules::{Rule, Severity, Subject, reading};
pub use core_checks::CoreResult;
use foldhash::{HashMap, HashSet};
pub use gate::Gate;
use index::{CommentSweep, SettingsIndex};
pub(crate) use origin::Origin;
#[cfg(feature = "cli")]
pub(crate) use plays::SplitPlay;

use crate::linter::Linter;
use crate::linter::allow::{Allow, Directives};
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::report::record::{Record, Records, State};
use crate::report::suggestion::Suggestion;
use crate::report::{FileReport, Report, ReportedFinding, objects};
use crate::text::mask::MaskedText;

/// The result of a lint: the open findings, the accepted ones, and the record of what was not checked.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Review {
    /// The open findings.
    pub report: Report,
    /// The accepted findings, in report order.
    pub allowed: Vec<Allowed>,
    /// The indexes in [`Config::allows`](crate::linter::Config::allows) of the entries that matched nothing, although
    /// their rules ran.
    pub unused: Vec<usize>,
    /// The number of findings that a [baseline](crate::linter::suppress::baseline::Baseline) has removed.
    pub known: usize,
    /// The number of findings that a baseline has, and that no longer occur.
    pub solved: usize,
    /// The parts of the input that were not checked, whichever rules ran and whichever findings are accepted.
    pub not_checked: Vec<NotChecked>,
    /// The origin of each file of the report, except for settings files.
    pub(crate) origins: Vec<Origin>,
    /// The upgrades that were checked, such as "from Pacemaker 2.1.5 to Pacemaker 3.0.0".
    pub(crate) upgrades: BTreeSet<String>,
    /// Whether the clusters can be upgraded node by node, the worst answer first.
    pub(crate) rolling_upgrades: BTreeSet<RollingUpgrade>,
}

/// A finding that an allow accepts.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Allowed {
    /// The index of its file in the report.
    pub file: usize,
    /// The accepted finding.
    pub finding: ReportedFinding,
    /// The reason for accepting the finding, with secrets redacted.
    pub reason: String,
}

impl Review {
    /// Returns whether all input could be read. If not, a report without findings does not mean that there are no problems.
    /// [`outcome`](Self::outcome) is the complete answer.
    pub fn is_complete(&self) -> bool {
        !self.not_checked.iter().any(|it| it.cause.is_unread())
    }

    /// Returns every object that a finding affects. That is usually its subject, and nothing for the cluster as a whole.
    pub fn affected_by<'r>(&'r self, finding: &'r ReportedFinding) -> Vec<&'r Subject> {
        let objects = objects::affected(finding, self.record_of(finding));
        objects.into_iter().map(|(object, _)| object).collect()
    }

    /// Returns the open finding whose correction also removes this one.
    pub fn cause_of(&self, finding: &ReportedFinding) -> Option<&ReportedFinding> {
        let cause = self.record_of(finding)?.cause?;
        let mut files = self.report.files.iter().zip(&self.origins);
        files.find_map(|(file, origin)| {
            let is_cause = |other: &&_| {
                origin
                    .records
                    .of(other)
                    .is_some_and(|record| record.id == cause)
            };
            file.findings.iter().find(is_cause)
        })
    }

    /// Returns the crm or pcs command that removes a finding; see [`Config::commands`](crate::linter::Config::commands).
    pub fn command_of<'f>(&self, finding: &'f ReportedFinding) -> Option<&'f str> {
        let command = self.suggestion_of(finding)?.command.as_deref()?;
        // The result borrows from the finding, whose help has the command too.
        finding.help.as_deref()?.rmatches(command).next()
    }

    /// Returns what the suggestion for a finding does to the running cluster, such as "restarts `vip`". `None` if no
    /// effect is known.
    pub fn effect_of(&self, finding: &ReportedFinding) -> Option<&str> {
        self.suggestion_of(finding)?.effect_summary()
    }

    /// Returns whether [`Linter::verify_fixes`] has left out the fix of a finding, because its budget was used up.
    pub fn is_fix_unverified(&self, finding: &ReportedFinding) -> bool {
        self.record_of(finding)
            .is_some_and(|record| record.is_fix_unverified)
    }

    fn suggestion_of(&self, finding: &ReportedFinding) -> Option<&Suggestion> {
        self.record_of(finding)?.suggestion.as_deref()
    }

    /// Returns the record of a finding. Identical files have identical findings, so the address decides first.
    fn record_of(&self, finding: &ReportedFinding) -> Option<&Record> {
        let has_it = |file: &FileReport| {
            file.findings
                .as_ptr_range()
                .contains(&std::ptr::from_ref(finding))
        };
        let own = self
            .report
            .files
            .iter()
            .position(has_it)
            .and_then(|file| self.origins.get(file));
        own.into_iter()
            .chain(&self.origins)
            .find_map(|origin| origin.records.of(finding))
    }

    /// Returns the origins of all files whose cluster has its main file in this range.
    pub(crate) fn origins_of(&self, main_files: Range<usize>) -> impl Iterator<Item = &Origin> {
        self.origins
            .iter()
            .filter(move |origin| main_files.contains(&origin.main_file))
    }

    /// Returns the part of a cluster's budget that trials have used.
    pub(crate) fn work_in(&self, main_file: usize) -> usize {
        self.origins_of(main_file..main_file + 1)
            .map(|origin| origin.work)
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
            .filter(|entry| entry.position.is_none() || !is_reported(entry))
            .collect()
    }

    /// Returns the file and line of each error, and of each finding about a command that was not read.
    fn lines_about_reading(&self) -> HashSet<(&str, u32)> {
        let lines = self.report.files.iter().flat_map(|file| {
            let findings = file.findings.iter().filter(|finding| {
                finding.severity == Severity::Error || reading::LINE_UNREADABLE.covers(finding.rule)
            });
            findings.map(|finding| (&*file.name, finding.primary.start.line))
        });
        lines.collect()
    }

    /// Lets the unread commands pass whose findings an allow or a baseline has removed.
    pub(crate) fn pass_accepted_commands(&mut self) {
        let mut rules = self
            .report
            .rules
            .iter()
            .filter(|it| reading::LINE_UNREADABLE.covers(it));
        if rules.nth(1).is_none() || self.is_complete() {
            return;
        }

        let files = self.report.files.iter();
        let open: HashSet<_> = files
            .flat_map(|file| {
                let findings = file
                    .findings
                    .iter()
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
    pub fn append(&mut self, other: Self) {
        let files = self.report.files.len();
        self.allowed
            .extend(other.allowed.into_iter().map(|allowed| Allowed {
                file: allowed.file + files,
                ..allowed
            }));
        let unused: HashSet<_> = other.unused.into_iter().collect();
        self.unused.retain(|at| unused.contains(at));

        for mut entry in other.not_checked {
            entry.main_file = entry.main_file.map(|file| file + files);
            self.not_checked.push(entry);
        }

        self.origins
            .extend((self.origins.len()..files).map(Origin::new));
        for mut origin in other.origins {
            origin.main_file += files;
            self.origins.push(origin);
        }

        self.upgrades.extend(other.upgrades);
        self.rolling_upgrades.extend(other.rolling_upgrades);
        self.known += other.known;
        self.solved += other.solved;
        self.report.append(other.report);
    }

    /// Reports the unused allows as findings in the settings file, which is added as the last file of the report.
    pub fn report_unused(&mut self, linter: &Linter, settings: &SourceFile) {
        let rule = reading::ALLOW_WITHOUT_EFFECT;
        let secrets = Secrets::of(std::slice::from_ref(settings));
        let mut subjects: HashMap<_, BTreeSet<_>> = HashMap::default();
        for finding in self.report.findings().filter(|_| !self.unused.is_empty()) {
            let objects = self.affected_by(finding).into_iter();
            subjects
                .entry(finding.rule.id)
                .or_default()
                .extend(objects.map(|object| &*object.id));
        }

        let allows = self.unused.iter();
        let allows = allows.filter_map(|at| linter.config().allows.get(*at));
        let findings: Vec<_> = allows
            .filter_map(|allow| {
                let finding = allow.unused_finding(subjects.get(allow.rule.id))?;
                let mut finding = ReportedFinding::new(rule, finding, &secrets, settings, |_| None);
                linter.override_severity(&mut finding);
                Some(finding)
            })
            .filter(|_| linter.is_enabled(rule.id))
            .collect();
        if !findings.is_empty() {
            self.report.files.push(FileReport {
                name: settings.name().to_owned(),
                findings,
            });
        }
    }
}

impl Linter {
    /// Applies the severity overrides and the allows to all findings for these sources.
    pub(in crate::linter) fn apply_allows(
        &self,
        mut review: Review,
        sources: &[SourceFile],
        play: Option<&Play>,
    ) -> Review {
        let report = &mut review.report;
        for finding in report.files.iter_mut().flat_map(|file| &mut file.findings) {
            self.override_severity(finding);
        }

        let mut filter = AllowFilter::new(&self.config().allows, Secrets::of(sources));
        for (at, (source, origin)) in sources.iter().zip(&mut review.origins).enumerate() {
            if let Some(file) = report.files.get(at).filter(|_| !self.is_brief()) {
                origin.hash_values(&file.findings, source, &filter.secrets);
            }
            for record in origin.records.iter_mut() {
                record.has_own_severity = self.configured_severity(record.rule).is_some();
            }
            let before = filter.allowed.len();
            filter.filter_file(at, source, play, report, &mut origin.records, self);
            for allowed in &filter.allowed[before..] {
                origin.records.close(&allowed.finding, State::Accepted);
            }
        }

        let runs = |allow: &Allow| self.is_enabled(allow.rule.id);
        let unused = self
            .config()
            .allows
            .iter()
            .zip(&filter.used)
            .enumerate()
            .filter(|(_, (allow, used))| !**used && runs(allow));
        review.unused = unused.map(|(at, _)| at).collect();
        review.allowed = filter.allowed;
        review.pass_accepted_commands();
        review
    }

    /// Applies the configured severity override to a finding.
    fn override_severity(&self, finding: &mut ReportedFinding) {
        finding.severity = self
            .configured_severity(finding.rule)
            .unwrap_or(finding.severity);
    }

    /// Returns the severity that the settings give to all findings of a rule.
    pub(in crate::linter) fn configured_severity(&self, rule: &Rule) -> Option<Severity> {
        let mut overrides = self.config().severities.iter().rev();
        Some(overrides.find(|(choice, _)| choice.covers(rule))?.1)
    }
}

/// Moves accepted findings out of a report.
struct AllowFilter<'c> {
    allows: &'c [Allow],
    index: SettingsIndex<'c>,
    /// Whether each of `allows` has matched a finding.
    used: Vec<bool>,
    allowed: Vec<Allowed>,
    /// The secrets of all files.
    secrets: Secrets<'c>,
}

impl<'c> AllowFilter<'c> {
    fn new(allows: &'c [Allow], secrets: Secrets<'c>) -> Self {
        Self {
            allows,
            index: SettingsIndex::new(allows),
            used: vec![false; allows.len()],
            allowed: Vec::new(),
            secrets,
        }
    }

    fn filter_file(
        &mut self,
        file: usize,
        source: &SourceFile,
        play: Option<&Play>,
        report: &mut Report,
        records: &mut Records,
        linter: &Linter,
    ) {
        let Directives { allows, mistakes } =
            Directives::parse(source, play, &linter.config().known_rules());
        let Some(report) = report.files.get_mut(file) else {
            return;
        };

        let mut used = vec![false; allows.len()];
        if !allows.is_empty() || !self.allows.is_empty() {
            let found = std::mem::take(&mut report.findings).into_iter();
            let mut comments = CommentSweep::new(&allows);
            let to_do = found.filter_map(|mut finding| {
                let comment = mark_used(comments.covering(&finding), &mut used);
                let setting = self.reason(&finding, records);
                let reason = comment.map(|at| &*allows[at].reason).or(setting);
                let reason = reason.or_else(|| self.accept_objects(&mut finding, records));
                self.accept_or_return(file, finding, reason)
            });
            report.findings = to_do.collect();
        }
        let unused = allows
            .iter()
            .zip(used)
            .filter(|(allow, used)| !used && linter.is_enabled(allow.rule.id));
        let mistakes: Vec<Finding> = mistakes
            .into_iter()
            .chain(unused.map(|(allow, _)| allow.unused_finding()))
            .collect();
        let rule = reading::ALLOW_WITHOUT_EFFECT;
        if mistakes.is_empty() || !linter.is_enabled(rule.id) {
            return;
        }

        for mistake in mistakes {
            let mut finding = ReportedFinding::new(rule, mistake, &self.secrets, source, |_| None);
            linter.override_severity(&mut finding);
            let reason = self.reason(&finding, records);
            let to_do = self.accept_or_return(file, finding, reason);
            report.findings.extend(to_do);
        }

        report
            .findings
            .sort_by_key(|finding| (finding.primary.span, finding.rule.id));
    }

    /// Records the finding as accepted if there is a reason. Otherwise returns it.
    fn accept_or_return(
        &mut self,
        file: usize,
        finding: ReportedFinding,
        reason: Option<&str>,
    ) -> Option<ReportedFinding> {
        let Some(reason) = reason else {
            return Some(finding);
        };

        // A handwritten reason may contain a password, including one from the file.
        let mut reason = MaskedText::of(&SourceFile::new("", reason))
            .text()
            .to_owned();
        self.secrets.hide_in_value(&mut reason);
        self.allowed.push(Allowed {
            file,
            finding,
            reason,
        });
        None
    }

    /// Accepts single objects of a finding that stands for several. Returns a reason if none of them remains.
    fn accept_objects(
        &mut self,
        finding: &mut ReportedFinding,
        records: &mut Records,
    ) -> Option<&'c str> {
        let record = records.of_mut(finding)?;
        let mut covering = Vec::new();
        let mut open = record.affected.clone();
        open.retain(|affected| {
            let before = covering.len();
            for name in affected.aliases.iter().chain([&affected.object.id]) {
                covering.extend(
                    self.index
                        .covering(finding.rule, &Subject::new(affected.object.kind, name)),
                );
            }
            covering.len() == before
        });

        let first = mark_used(covering, &mut self.used)?;
        if open.is_empty() {
            return Some(&self.allows.get(first)?.reason);
        }
        let ids: Vec<_> = open
            .iter()
            .map(|affected| affected.object.id.clone())
            .collect();
        record.affected = open;
        records.name_open_objects(finding, "not accepted for", &ids);
        None
    }

    /// Returns the reason for which the settings accept a finding.
    fn reason(&mut self, finding: &ReportedFinding, records: &Records) -> Option<&'c str> {
        let mut covering = self.index.covering(finding.rule, &finding.subject);
        if let Some(owner) = records
            .of(finding)
            .and_then(|record| record.owner.as_deref())
        {
            covering.extend(
                self.index
                    .covering(finding.rule, &Subject::new("primitive", owner)),
            );
        }

        let first = mark_used(covering, &mut self.used)?;
        Some(&self.allows.get(first)?.reason)
    }
}

/// Marks all allows that cover a finding as used, because none of them is superfluous alone. Returns the first one.
fn mark_used(covering: Vec<usize>, used: &mut [bool]) -> Option<usize> {
    for at in &covering {
        used[*at] = true;
    }
    covering.into_iter().min()
}
