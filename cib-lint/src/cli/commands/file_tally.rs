//! Records how much of each file a run has checked.

use std::collections::BTreeSet;

use cib_model::text::truncated_list;
use cib_rules::reading;
use foldhash::HashSet;

use crate::cli::input::plays::file_names;
use crate::cli::input::{Input, InputFile, Inputs};
use crate::cli::parallel::Parallel;
use crate::cli::settings::scope::SettingsScope;
use crate::input::Note;
use crate::linter::review::Review;
use crate::linter::selector::RuleSelector;
use crate::report::not_checked::{Cause, Topic};
use crate::run::Run;
use crate::text::phrases::count;
use crate::text::sanitize::plain;

/// The maximum number of files that the summary names.
const MAX_NAMES: usize = 10;

/// The files of a run.
pub(super) struct FileTally {
    /// The names of the files that were found in a folder.
    found: HashSet<String>,
    /// The names of the files with tasks for the cluster that do not run, or were not followed.
    idle: BTreeSet<String>,
    read: usize,
    unread: usize,
    clusters: usize,
}

impl FileTally {
    pub(super) fn new(inputs: &Inputs) -> Self {
        let files = inputs.clusters.iter().flatten();
        let found = files
            .clone()
            .filter(|it| matches!(it.input, Input::Found(_)));
        let plays = files.clone().filter_map(InputFile::play);
        let idle = plays.flat_map(|play| {
            play.idle_tasks
                .iter()
                .chain(&play.unfollowed)
                .map(|task| play.file_at(task.start()).0.clone())
        });
        Self {
            idle: idle.collect(),
            found: found.flat_map(file_names).map(str::to_owned).collect(),
            read: files.flat_map(file_names).collect::<HashSet<_>>().len(),
            unread: inputs.notes.iter().map(Note::unchecked_files).sum(),
            clusters: inputs.clusters.len(),
        }
    }

    /// Lets unread commands pass if nobody has asked for their file, or if their rule is ignored by name.
    pub(super) fn excuse_unread_commands(
        &self,
        scopes: &[SettingsScope],
        run: &mut Run<'_, Parallel>,
    ) {
        let is_ignored = |scope: &SettingsScope| {
            let mut ignored = scope.args.ignore.iter().chain(&scope.args.never);
            ignored.any(|it| matches!(it, RuleSelector::Rule(rule) if rule.covers(reading::COMMAND_NOT_CHECKED)))
        };
        let ignoring: HashSet<_> = run
            .files()
            .list()
            .iter()
            .filter(|file| is_ignored(&scopes[file.scope]))
            .map(|file| file.source.name().to_owned())
            .collect();

        for entry in run.not_checked_mut() {
            if entry.cause != Cause::Command {
                continue;
            }
            if ignoring.contains(&entry.file) {
                (entry.cause, entry.topic) = (Cause::Partial, Topic::Accepted);
            } else if self.found.contains(&entry.file) {
                entry.cause = Cause::Partial;
            }
        }
    }

    /// Returns the numbers of files that were checked fully, in part and not at all. Named files, and one cluster that
    /// was read completely, need no summary.
    pub(super) fn summary(&self, review: &Review) -> Option<String> {
        let entries = review
            .not_checked
            .iter()
            .filter(|it| matches!(it.cause, Cause::Syntax | Cause::Command | Cause::Partial));
        let has_passed = entries.clone().any(|it| it.cause == Cause::Partial);
        if self.found.is_empty() || (self.clusters < 2 && !has_passed) {
            return None;
        }

        let partial: BTreeSet<_> = entries.map(|it| &it.file).chain(&self.idle).collect();
        let names = truncated_list(
            partial.iter().map(|it| format!("`{}`", plain(it))),
            MAX_NAMES,
        );
        let mut parts = vec![format!(
            "checked {} fully",
            count(self.read.saturating_sub(partial.len()), "file")
        )];
        if !partial.is_empty() {
            parts.push(format!("{} in part ({names})", partial.len()));
        }
        if self.unread > 0 {
            parts.push(format!("could not check {}", self.unread));
        }
        Some(parts.join("; "))
    }
}
