//! Lints texts that are not one configuration: guides with several examples, and scripts and templates with branches.

use std::collections::BTreeSet;

use cib_model::SourceFile;
use cib_model::input::{FileId, Translation};
use cib_model::internal::{is_description, omitted_changes};
use cib_model::text::truncated_list;
use cib_rules::Severity;
use cib_rules::internal::{Classification, CoreCheck, ids, traits};
use foldhash::HashSet;

use super::diagnostic::Diagnostic;
use super::options::LintOptions;
use super::related::RelatedFiles;
use super::survey::CibSurvey;
use super::{Diagnostics, Linter};
use crate::report::core_reason::Reason;
use crate::report::core_status::Status;
use crate::report::not_checked::plays;
use crate::report::suggestion::Document;

impl Linter {
    /// Adds the findings of the alternatives in a text, except those that repeat the location or message of another.
    pub(super) fn add_alternative_findings(
        &self,
        source: &SourceFile,
        translation: &Translation,
        found: &mut Diagnostics,
        options: LintOptions,
        survey: &mut CibSurvey,
    ) {
        let mut spans = HashSet::default();
        let mut messages = HashSet::default();
        let mut known = 0;
        let mut open_tasks = Vec::new();
        let related = RelatedFiles::of_alternatives(translation);

        for (index, alternative) in translation.alternatives().iter().enumerate() {
            for Diagnostic { rule, finding, .. } in &found[known..] {
                spans.insert((rule.id, finding.primary.span));
                messages.insert((rule.id, finding.message.clone()));
            }

            known = found.len();
            let Ok(parsed) = alternative.parse() else {
                continue;
            };

            let options = LintOptions {
                links_causes: false,
                ..options
            };
            let own = self.with_analysis(&parsed, &related, |analysis| {
                self.lint_derived(
                    analysis,
                    Document::Alternative(index),
                    options,
                    &mut CibSurvey::default(),
                    |span| alternative.original(span),
                )
            });
            let new = own.into_iter().filter(|Diagnostic { rule, finding, .. }| {
                !spans.contains(&(rule.id, finding.primary.span))
                    && !messages.contains(&(rule.id, finding.message.clone()))
            });
            let mut lowered = Vec::new();
            for mut diagnostic in new {
                let tasks = omitted_changes(alternative, &diagnostic.finding.subject.id);
                if !tasks.is_empty() {
                    // The next alternative has the same message without the assumption.
                    lowered.push((diagnostic.rule.id, diagnostic.finding.message.clone()));
                    leave_checks_open(&diagnostic, survey);
                    lower(&mut diagnostic, &plays::places(source, &tasks));
                    open_tasks.extend(tasks);
                }
                found.push(diagnostic);
            }
            messages.extend(lowered);
        }
        survey
            .unjudged
            .extend(plays::run_time_entry(source, &open_tasks));
    }
}

/// Turns a finding into an info, because the task at one of these places may undo its cause.
fn lower(Diagnostic { finding, core, .. }: &mut Diagnostic, places: &BTreeSet<String>) {
    const MAX_PLACES: usize = 3;
    let list = truncated_list(places.iter().cloned(), MAX_PLACES);
    let assumption = if places.len() == 1 {
        format!("the task at {list} does not run")
    } else {
        format!("the tasks at {list} do not run")
    };
    finding.message = format!("{} (if {assumption})", finding.message);
    finding.severity = Some(Severity::Info);
    core.classification = Classification::NOT_CORE;
    core.node_harm = None;
}

/// Takes the pass from each core check that a finding would decide.
fn leave_checks_open(found: &Diagnostic, survey: &mut CibSurvey) {
    let outcomes = survey.core.iter_mut().flat_map(|outcomes| &mut outcomes.0);
    for (check, outcome) in CoreCheck::ALL.into_iter().zip(outcomes) {
        // No node is fenced in maintenance mode.
        let is_concerned = found.core.classification.concerns(check)
            || (check == CoreCheck::Fencing && found.rule.id == ids::MAINTENANCE_MODE_LEFT_ON);
        let seems_sound = matches!(outcome.status, Status::Passed | Status::NotApplicable)
            || outcome.lacks_only_votes();
        if is_concerned && seems_sound {
            *outcome = Reason::TaskMayNotRun.into();
        }
    }
}

/// Returns whether a finding reports a conflict between commands that may never both run.
pub(super) fn is_between_branches(found: &Diagnostic, translation: &Translation) -> bool {
    let finding = &found.finding;
    let related = finding
        .related
        .iter()
        .filter(|it| it.file == FileId::Cib)
        .map(|it| it.span);
    let mut spans = related.clone().chain([finding.primary.span]);
    let may_exclude = |one, other| {
        // Bans often have a guard each, such as "unless it exists", and then all of them run.
        if found.rule.id == ids::RESOURCE_WITHOUT_NODE {
            translation.differ_by_variables(one, other)
        } else {
            translation.may_exclude(one, other)
        }
    };
    traits(found.rule).reports_conflict
        && spans.any(|one| related.clone().any(|other| may_exclude(one, other)))
}

/// Returns whether a finding takes two placeholders of one line for the same object, as in `colocation c inf: <rsc> <rsc>`.
pub(super) fn equates_descriptions(found: &Diagnostic, source: &SourceFile) -> bool {
    let primary = &found.finding.primary;
    if primary.file != FileId::Cib || !source.slice(primary.span).split(',').all(is_description) {
        return false;
    }

    let line = source.position(primary.span.start()).line;
    found.finding.related.iter().any(|other| {
        other.file == FileId::Cib
            && source.slice(other.span) == source.slice(primary.span)
            && source.position(other.span.start()).line == line
    })
}
