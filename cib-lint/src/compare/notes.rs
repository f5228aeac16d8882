//! What a comparison assumes, and what it leaves out.

use cib_model::diff::{ActionKind, Diff};
use cib_model::internal::{Phase, predictions, unchecked_times, unknown_failures};
use cib_model::secrets::Secrets;

use super::consequences::fencing::describe_unknown;
use super::consequences::quorum::QuorumChange;
use super::consequences::regressions::Regressions;
use super::{Change, DiffReport, unmodelled};
use crate::linter::project::Project;
use crate::report::not_checked::{Cause, NotChecked, Omission, Topic};
use crate::text::phrases::{count, line, short_list};

/// The topic of a gap that makes the outcome unknown.
const PARTIAL: Topic = Topic::Omitted(Omission::PartOfPrediction);

/// The notes of a report. Each is a remark or a gap.
pub(super) struct Notes<'n, 's> {
    /// The name of the new file.
    file: &'n str,
    secrets: &'n Secrets<'s>,
    /// All notes in their order, as `diff` lists them.
    pub(super) all: Vec<String>,
    /// The notes that a review does not show as a warning or a gap.
    pub(super) remarks: Vec<String>,
    pub(super) not_checked: Vec<NotChecked>,
}

impl<'n, 's> Notes<'n, 's> {
    /// `files` are the related files that have changed, and `damage` has the warnings about damaged text.
    pub(super) fn new(
        new: &'n Project<'s>,
        diff: &Diff,
        regressions: &Regressions,
        files: &[Change],
        damage: &[String],
    ) -> Self {
        let mut notes = Self {
            file: new.source.name(),
            secrets: &new.secrets,
            all: Vec::new(),
            remarks: Vec::new(),
            not_checked: Vec::new(),
        };
        if let Some(warning) = describe_unknown(&regressions.unknown_nodes) {
            notes.list(&warning);
        }
        notes.add_prediction(diff);
        for retarget in &regressions.retargets {
            notes.list(&retarget.message);
        }
        if let Some(assumption @ QuorumChange::Unknown) = &regressions.quorum {
            notes.remark(&assumption.to_string());
        }
        notes.add_files(files);
        notes.add_damage(damage);
        notes
    }

    fn remark(&mut self, text: &str) {
        self.remarks.push(self.redact(text));
        self.list(text);
    }

    /// Adds a note that a review shows in another way.
    fn list(&mut self, text: &str) {
        self.all.push(self.redact(text));
    }

    fn redact(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.secrets.hide_in_message(&mut text);
        text
    }

    /// Records a gap. `subject` follows the words "not checked".
    fn record(&mut self, topic: Topic, subject: &str, help: Option<&str>) {
        let entry = NotChecked::new(Cause::Rule, self.file, self.redact(subject));
        self.not_checked.push(NotChecked {
            help: help.map(str::to_owned),
            ..entry.about(topic)
        });
    }

    fn gap(&mut self, subject: &str) {
        self.list(&format!("not checked: {subject}"));
        self.record(PARTIAL, subject, None);
    }

    fn add_prediction(&mut self, diff: &Diff) {
        self.add_assumptions(diff);
        for prediction in predictions(diff) {
            if let (Phase::WithAllNodes, Err(reason), Ok(_)) =
                (prediction.phase, prediction.effects, &diff.effects)
            {
                self.gap(&format!(
                    "the failover with all nodes back, because {reason}"
                ));
            }
        }
        if let Some(reason) = unknown_failures(diff) {
            self.gap(&format!("the outcome of some failures, because {reason}"));
        }
        if let Some(subject) = unmodelled::unknown_effects(diff) {
            self.gap(&subject);
        }
        if diff.changes.iter().any(|change| change.is_state) {
            self.remark("replacing the whole CIB overwrites the state; a plan (--format pcs, crm or patch) keeps it");
        }

        let values = match &diff.not_compared[..] {
            [] => return,
            [only] => only.clone(),
            [first, rest @ ..] => format!("{first}, and {}", count(rest.len(), "other")),
        };
        self.list(&format!("not compared: {values}"));
        let assumption = self.redact(&format!("no change in {values}"));
        let entry = NotChecked::new(Cause::Assumed, self.file, assumption).about(Topic::Uncompared);
        self.remarks.push(entry.text());
        self.not_checked.push(entry);
    }

    fn add_assumptions(&mut self, diff: &Diff) {
        for assumption in &diff.assumptions {
            if unchecked_times(diff) == Some(assumption) {
                self.list(assumption);
                let help = "try those times with --now";
                self.record(
                    PARTIAL,
                    "what rules with dates do at other times",
                    Some(help),
                );
            } else {
                self.remark(assumption);
            }
        }

        let Ok(effects) = &diff.effects else {
            return;
        };
        if let Some(number) = effects.disruptions_at_once
            && !diff.changes.is_empty()
        {
            self.remark(&format!(
                "applied in one step, the same changes cause {}: use `pcs -f FILE` and `pcs cluster cib-push FILE`, or one `commit` in `crm configure`",
                count(number, "disruptive action")
            ));
        }
        if !effects.unknown_agents.is_empty() {
            let agents = short_list(&effects.unknown_agents, 5);
            self.remark(&format!("no metadata for {agents}: a changed parameter is assumed to cause a restart, not a reload"));
        }
        let mut actions = effects.actions.iter();
        if !effects.is_from_status && actions.any(|action| action.kind == ActionKind::Promote) {
            self.remark("the agent ranks the instances for promotion, so it can choose another node than the one shown");
        }
    }

    /// Adds the changed related files, such as `corosync.conf`.
    fn add_files(&mut self, files: &[Change]) {
        if files.is_empty() {
            return;
        }
        let names: Vec<_> = files.iter().map(|file| file.id.clone()).collect();
        let subject = format!("the effects of changing {}", short_list(&names, 3));
        self.list(&format!("{subject} are not predicted"));
        self.record(Topic::Unpredicted, &subject, None);
    }

    /// Records the warnings about damaged text, which `diff` shows before the changes.
    fn add_damage(&mut self, warnings: &[String]) {
        for warning in warnings {
            self.record(
                PARTIAL,
                &format!("the intended change, because of {warning}"),
                None,
            );
        }
    }
}

impl DiffReport {
    /// Adds an entry to `not_checked` if the actions are not predicted.
    pub(super) fn record_missing_prediction(&mut self) {
        let later = self.after_maintenance.as_ref();
        let (time, reason) = match (&self.reason, later.and_then(|later| later.reason.as_ref())) {
            (Some(reason), _) => ("", reason),
            (None, Some(reason)) => (" when the maintenance ends", reason),
            (None, None) => return,
        };
        let message = format!("the effect of this change{time}, because {}", line(reason));
        let entry = NotChecked::new(Cause::Rule, &self.new, message);
        self.not_checked
            .push(entry.about(Topic::Omitted(Omission::Prediction)));
    }

    /// Records that the settings hide the checks of another file, so that new findings can be missing.
    #[cfg(feature = "cli")]
    pub(crate) fn add_hidden_settings(&mut self, entry: Option<&NotChecked>) {
        self.notes.extend(entry.map(NotChecked::to_string));
        self.not_checked.extend(entry.cloned());
    }

    pub(crate) fn hidden_settings(&self) -> Option<&NotChecked> {
        let mut entries = self.not_checked.iter();
        entries.find(|entry| matches!(entry.omission(), Some(Omission::HiddenSettings { .. })))
    }

    /// Returns the entries of `not_checked` about the comparison itself, and not about its input.
    pub(crate) fn gaps(&self) -> impl Iterator<Item = &NotChecked> {
        let entries = self.not_checked.iter();
        entries.filter(|entry| entry.is_about_prediction() || entry.topic == Topic::Uncompared)
    }

    /// Returns whether the actions are known, but something that could be worse was not checked.
    pub(super) fn is_partly_checked(&self) -> bool {
        self.gaps().any(|entry| entry.topic == PARTIAL)
    }
}
