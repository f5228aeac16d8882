//! Marks the findings that an allow accepts, and reports the allows that accept nothing.

mod index;

use std::collections::BTreeSet;

use cib_model::SourceFile;
use cib_model::secrets::Secrets;
use cib_model::text::quote_value;
use cib_model::value::DateTime;
use cib_rules::finding::Finding;
use cib_rules::internal::ids;
use cib_rules::{Rule, Severity, Subject, reading};
use foldhash::HashMap;
use index::{CommentSweep, SettingsIndex};

use crate::linter::allow::{Allow, Directives, Expiry};
use crate::linter::core_checks::verdict::{Fenceability, NodeVerdict};
use crate::linter::diagnostic::Diagnostic;
use crate::linter::review::{Excuse, Review};
use crate::linter::shared_machines::compares_clusters;
use crate::linter::{Config, Linter};
use crate::report::not_checked::{Cause, NotChecked, Topic};
use crate::report::objects::quoted_names;
use crate::report::state::State;
use crate::report::{FileReport, ReportedFinding, is_about_change};
use crate::text::mask::MaskedText;

impl Review {
    /// Reports the unused allows as findings in the settings file, which is added as the last file of the report.
    pub fn report_unused(&mut self, linter: &Linter, settings: &SourceFile) {
        let rule = reading::ALLOW_WITHOUT_EFFECT;
        let secrets = Secrets::of(std::slice::from_ref(settings));
        let allows = &linter.config().allows;
        let unused = self.unused_allows.iter().filter_map(|at| allows.get(*at));
        // An inherited entry is not reported.
        let unused: Vec<_> = unused.filter(|allow| allow.place.is_some()).collect();
        if unused.is_empty() {
            return;
        }

        let mut subjects: HashMap<_, BTreeSet<_>> = HashMap::default();
        for finding in self.report.findings() {
            let objects = finding.affected().into_iter();
            subjects
                .entry(finding.rule.id)
                .or_default()
                .extend(objects.map(|object| &*object.id));
        }

        let findings: Vec<_> = unused
            .into_iter()
            .filter_map(|allow| {
                let finding = allow.unused_finding(subjects.get(allow.rule.id))?;
                Some(linter.report_ineffective_allow(finding, settings, &secrets))
            })
            .filter(|_| linter.is_enabled(rule.id))
            .collect();
        if !findings.is_empty() {
            self.report.files.push(FileReport {
                all_findings: findings,
                ..FileReport::new(settings.name(), None)
            });
        }
    }
}

impl Linter {
    /// Gives the findings in these sources their severities, and marks those that an allow accepts.
    pub(in crate::linter) fn apply_settings(&self, review: &mut Review, sources: &[SourceFile]) {
        let mut matcher = AllowMatcher::new(self.config(), Secrets::of(sources));
        for (source, file) in sources.iter().zip(&mut review.report.files) {
            for finding in &mut file.all_findings {
                self.override_severity(finding);
            }
            matcher.mark_accepted(file, source, self);
        }
        for cluster in &mut review.clusters {
            cluster.excused_nodes = matcher.excuse_nodes(&cluster.verdicts, self);
        }
        review.not_checked.append(&mut matcher.notes);

        let allows = self.config().allows.iter().enumerate();
        let unused =
            allows.filter(|(at, allow)| !matcher.used[*at] && self.can_tell_unused(allow.rule));
        review.unused_allows = unused.map(|(at, _)| at).collect();
        review.report.update_effective_severities();
        review.accept_unread_commands();
    }

    /// Returns whether an allow of a rule is unused if it matches nothing.
    fn can_tell_unused(&self, rule: &Rule) -> bool {
        // These rules need further files, which this run may lack.
        let compares_files = is_about_change(rule) || compares_clusters(rule);
        self.reports_all_of(rule) && !compares_files
    }

    /// Applies the configured severity override to a finding.
    fn override_severity(&self, finding: &mut ReportedFinding) {
        if let Some(severity) = self.config().configured_severity(finding.rule) {
            finding.severity = severity;
            finding.effective_severity = severity;
            finding.has_configured_severity = true;
        }
    }

    /// Completes the finding about an allow in `source` that is malformed, or accepts nothing.
    fn report_ineffective_allow(
        &self,
        finding: Finding,
        source: &SourceFile,
        secrets: &Secrets<'_>,
    ) -> ReportedFinding {
        let found = Diagnostic::new(reading::ALLOW_WITHOUT_EFFECT, finding);
        let mut finding = found.into_reported(secrets, source, |_| None);
        self.override_severity(&mut finding);
        finding
    }
}

/// Matches the findings of one cluster with the allows.
struct AllowMatcher<'c> {
    allows: &'c [Allow],
    /// The allows that are valid now.
    index: SettingsIndex<'c>,
    /// The other allows.
    expired: SettingsIndex<'c>,
    now: Option<DateTime>,
    /// Whether each of `allows` has matched a finding.
    used: Vec<bool>,
    /// The number of accepted findings.
    accepted: usize,
    /// The entries about allows that accept more objects than they name.
    notes: Vec<NotChecked>,
    /// The secrets of all files.
    secrets: Secrets<'c>,
}

impl<'c> AllowMatcher<'c> {
    fn new(config: &'c Config, secrets: Secrets<'c>) -> Self {
        let allows = &config.allows;
        let [index, expired] = [false, true].map(|is_expired| {
            let all = allows.iter().enumerate();
            SettingsIndex::new(
                all.filter(|(_, allow)| allow.passed_expiry(config.now).is_some() == is_expired),
            )
        });
        Self {
            used: vec![false; allows.len()],
            allows,
            index,
            expired,
            now: config.now,
            accepted: 0,
            notes: Vec::new(),
            secrets,
        }
    }

    /// Marks the findings that a comment or the settings accept, and adds a finding for each comment that has no effect.
    fn mark_accepted(&mut self, file: &mut FileReport, source: &SourceFile, linter: &Linter) {
        let Directives {
            allows: comment_allows,
            mistakes,
        } = Directives::parse(source, &linter.config().known_rules());

        let mut used_comments = vec![false; comment_allows.len()];
        if !comment_allows.is_empty() || !self.allows.is_empty() {
            let mut comments = CommentSweep::new(&comment_allows);
            for finding in file.findings_mut() {
                let comment = mark_used(comments.covering(finding), &mut used_comments);
                let setting = self.reason(finding);
                if setting.is_some() && comment.is_none() {
                    self.note_unnamed_objects(source, finding);
                }
                let expires = comment
                    .is_none()
                    .then(|| self.last_day(source, finding))
                    .flatten();
                let reason = comment.map(|at| &*comment_allows[at].reason).or(setting);
                if let Some(reason) = reason.or_else(|| self.accept_objects(finding)) {
                    self.accept(finding, reason, expires);
                }
                self.note_expiry(finding);
            }
        }
        let unused = comment_allows
            .iter()
            .zip(used_comments)
            .filter(|(allow, used)| {
                !used && !allow.accepts_program && linter.can_tell_unused(allow.rule)
            });
        let mut mistakes: Vec<Finding> = mistakes
            .into_iter()
            .chain(unused.map(|(allow, _)| allow.unused_finding()))
            .collect();
        if !linter.is_enabled(reading::ALLOW_WITHOUT_EFFECT.id) {
            mistakes.clear();
        }

        for mistake in mistakes {
            let mut finding = linter.report_ineffective_allow(mistake, source, &self.secrets);
            if let Some(reason) = self.reason(&finding) {
                let expires = self.last_day(source, &finding);
                self.accept(&mut finding, reason, expires);
            }
            self.note_expiry(&mut finding);
            file.all_findings.push(finding);
        }

        // A finding can have moved to the object that is not accepted.
        file.sort();
    }

    fn accept(&mut self, finding: &mut ReportedFinding, reason: &str, expires: Option<Expiry>) {
        finding.state = State::Accepted {
            reason: self.redact(reason),
            expires: expires.map(|expiry| expiry.to_string()),
            position: self.accepted,
        };
        self.accepted += 1;
    }

    /// Returns the last day on which the allows accept as much of a finding as today. Adds a note if that day is near.
    fn last_day(&mut self, source: &SourceFile, finding: &ReportedFinding) -> Option<Expiry> {
        let of_subject = self.index.covering_subject(finding);
        let mut groups = vec![of_subject];
        if groups[0].is_empty() {
            let objects = finding.objects.affected.iter();
            groups = objects
                .map(|object| self.index.covering_object(finding.rule, object))
                .collect();
        }
        // Of the allows for one object, the one that lasts longest counts. Of the objects, the first that is open again.
        let last_of = |allows: Vec<usize>| {
            let days = allows
                .into_iter()
                .map(|at| Some((self.allows[at].expires?, at)));
            days.collect::<Option<Vec<_>>>()?.into_iter().max()
        };
        let (expiry, at) = groups.into_iter().filter_map(last_of).min()?;

        if self.now.is_some_and(|now| expiry.is_near(now)) {
            let allow = &self.allows[at];
            let subject = quote_value(allow.subject.as_str());
            let message = format!(
                "the `[[allow]]` of `{}` for {subject} expires on {expiry}",
                allow.rule.id
            );
            let note = NotChecked {
                help: Some(
                    "correct the finding before it is reported again, or change `expires`"
                        .to_owned(),
                ),
                ..NotChecked::new(Cause::Assumed, source.name(), message).about(Topic::Expiry)
            };
            if !self.notes.contains(&note) {
                self.notes.push(note);
            }
        }
        Some(expiry)
    }

    /// A handwritten reason may contain a password, including one from the file.
    fn redact(&self, reason: &str) -> String {
        let mut reason = MaskedText::of(&SourceFile::new("", reason))
            .text()
            .to_owned();
        self.secrets.hide_in_value(&mut reason);
        reason
    }

    /// Returns the nodes of a fragment that have no device, if the user accepts that. Only a baseline would report them.
    fn excuse_nodes(&mut self, verdicts: &[NodeVerdict], linter: &Linter) -> Vec<(String, Excuse)> {
        let Some(rule) = cib_rules::find(ids::NODE_WITHOUT_FENCING) else {
            return Vec::new();
        };

        let mut excused = Vec::new();
        for node in verdicts {
            if node.verdict != Fenceability::Unknown || !node.devices.is_empty() {
                continue;
            }
            let covering = self.index.covering(rule, &Subject::new("node", &node.node));
            let excuse = match mark_used(covering, &mut self.used) {
                _ if !linter.is_enabled(rule.id) => Excuse::Ignore,
                Some(allow) => Excuse::Allow(self.redact(&self.allows[allow].reason)),
                None if linter.config().configured_severity(rule) == Some(Severity::Info) => {
                    Excuse::Severity
                }
                None => continue,
            };
            excused.push((node.node.clone(), excuse));
        }
        excused
    }

    /// An allow for the first object of a finding accepts all its objects. Records those that no allow names.
    fn note_unnamed_objects(&mut self, source: &SourceFile, finding: &ReportedFinding) {
        if !finding.has_arbitrary_subject() {
            return;
        }

        let mut unnamed = Vec::new();
        for affected in &finding.objects.affected {
            if mark_used(
                self.index.covering_object(finding.rule, affected),
                &mut self.used,
            )
            .is_none()
            {
                unnamed.push(affected.object.id.clone());
            }
        }
        if !unnamed.is_empty() && finding.severity > Severity::Info {
            let message = format!(
                "the allow of `{}` for {} also accepts {}",
                finding.rule.id,
                quote_value(&finding.subject.id),
                quoted_names(&unnamed)
            );
            self.notes.push(NotChecked {
                help: Some("add an `[[allow]]` for each, or correct them".to_owned()),
                ..NotChecked::new(Cause::Assumed, source.name(), message).about(Topic::WiderAllow)
            });
        }
    }

    /// Accepts single objects of a finding that stands for several. Returns a reason if none of them remains.
    fn accept_objects(&mut self, finding: &mut ReportedFinding) -> Option<&'c str> {
        let mut covering = Vec::new();
        let mut open = finding.objects.affected.clone();
        open.retain(|affected| {
            let before = covering.len();
            covering.extend(self.index.covering_object(finding.rule, affected));
            covering.len() == before
        });

        let first = mark_used(covering, &mut self.used)?;
        if open.is_empty() {
            return Some(&self.allows[first].reason);
        }
        let ids: Vec<_> = open
            .iter()
            .map(|affected| affected.object.id.clone())
            .collect();
        finding.objects.affected = open;
        finding.name_open_objects("not accepted for", &ids);
        None
    }

    /// Returns the reason for which the settings accept a finding.
    fn reason(&mut self, finding: &ReportedFinding) -> Option<&'c str> {
        let first = mark_used(self.index.covering_subject(finding), &mut self.used)?;
        Some(&self.allows[first].reason)
    }

    /// Says in an open finding that its allow has expired.
    fn note_expiry(&mut self, finding: &mut ReportedFinding) {
        let mut covering = self.expired.covering_subject(finding);
        for affected in &finding.objects.affected {
            covering.extend(self.expired.covering_object(finding.rule, affected));
        }
        let latest = covering
            .iter()
            .filter_map(|at| self.allows[*at].expires)
            .max();
        mark_used(covering, &mut self.used);

        if let Some(expiry) = latest
            && finding.is_open()
        {
            let remark = if self.now.is_some() {
                format!("its `[[allow]]` expired on {expiry}")
            } else {
                format!("its `[[allow]]` is valid until {expiry}, but the current date is unknown")
            };
            finding.message = format!("{} ({remark})", finding.message);
            finding.has_expired_allow = true;
            // The message for several findings would lack the remark.
            finding.plural = None;
        }
    }
}

/// Marks all allows that cover a finding as used, because none of them is superfluous alone. Returns the first one.
fn mark_used(covering: Vec<usize>, used: &mut [bool]) -> Option<usize> {
    for at in &covering {
        used[*at] = true;
    }
    covering.into_iter().min()
}
