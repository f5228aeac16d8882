//! Creates `not_checked` entries for the tasks and variables of an Ansible play.

use std::collections::BTreeSet;

use cib_model::input::Translation;
use cib_model::internal::{Doubt, DoubtCause, Play};
use cib_model::text::{quote_value, truncated_list};
use cib_model::{SourceFile, Span};

use super::unjudged::MAX_NAMES;
use super::{Cause, NotChecked, Topic};

/// Returns the entries for a play, whose joined text is `source`.
pub(crate) fn entries(
    source: &SourceFile,
    play: &Play,
    translation: &Translation,
) -> Vec<NotChecked> {
    let mut entries = Vec::new();
    for file in &play.invalid_files {
        let message = "invalid YAML: the variables that it can set are unknown";
        entries.push(NotChecked {
            help: Some("correct the file: Ansible stops at it too".to_owned()),
            ..NotChecked::new(Cause::Syntax, file, message)
        });
    }

    entries.extend(doubt_entries(source.name(), play));

    // A new cluster has no services to disturb.
    let calls = if play.has_setup {
        &[]
    } else {
        translation.operations()
    };

    for (tasks, topic, lead) in [
        (
            &play.unfollowed[..],
            Topic::UnfollowedTasks,
            "the cluster as a whole, because cib-lint cannot follow",
        ),
        (
            &play.idle_tasks,
            Topic::IdleTasks,
            "the tasks that do not run with these variables:",
        ),
        (
            calls,
            Topic::Operations,
            "the effect on the running cluster of",
        ),
    ] {
        entries.extend(task_entry(source, tasks, topic, lead));
    }
    entries
}

/// Returns the entries for the variables that are unknown or assumed, and for the limits that were reached.
fn doubt_entries(file: &str, play: &Play) -> Vec<NotChecked> {
    let mut entries = Vec::new();
    let (mut assumed, mut unknown, mut unset) = (Vec::new(), Vec::new(), Vec::new());
    for doubt in &play.doubts {
        match doubt.cause {
            _ if play.invalid_files.contains(&doubt.source) => {}
            DoubtCause::Limit => {
                let message = format!(
                    "the variables of some tasks, because of the limit of {}",
                    doubt.source
                );
                entries.push(NotChecked::new(Cause::Rule, file, message).about(Topic::Limit));
            }
            DoubtCause::Unset => unset.push(quote_value(&doubt.source)),
            cause if cause.is_assumption() => assumed.push(doubt),
            _ => unknown.push(doubt),
        }
    }

    if !unset.is_empty() {
        let message = format!(
            "which tasks run, because no file sets {}",
            truncated_list(unset.into_iter(), MAX_NAMES)
        );
        entries.push(NotChecked {
            help: Some("add the inventory, or define each switch in `group_vars`".to_owned()),
            ..NotChecked::new(Cause::Excerpt, file, message).about(Topic::Switches)
        });
    }
    for (doubts, cause, lead) in [
        (unknown, Cause::Excerpt, "the variables that depend on"),
        (assumed, Cause::Assumed, "no variable is overridden by"),
    ] {
        if !doubts.is_empty() {
            let message = format!("{lead} {}", sources(&doubts));
            entries.push(NotChecked::new(cause, file, message).about(Topic::Variables));
        }
    }
    entries
}

/// Formats "`group_vars/all/vault.yml` (encrypted), ...".
fn sources(doubts: &[&Doubt]) -> String {
    let items = doubts.iter().map(|Doubt { source, cause }| match cause {
        DoubtCause::NoInventory => format!("an inventory ({})", cause.description()),
        DoubtCause::NotFollowed => format!("{} ({})", quote_value(source), cause.description()),
        // A path is useless without its end.
        _ => format!("`{source}` ({})", cause.description()),
    });
    truncated_list(items, MAX_NAMES)
}

/// Returns the entry for the tasks that undo a value on a condition about the host or a registered result.
pub(crate) fn run_time_entry(source: &SourceFile, tasks: &[Span]) -> Option<NotChecked> {
    let lead = "the conditions of the tasks that undo a setting:";
    task_entry(source, tasks, Topic::RunTimeTasks, lead)
}

/// Returns the file and line of each task, such as `site.yml:12`.
pub(crate) fn places(source: &SourceFile, tasks: &[Span]) -> BTreeSet<String> {
    let mut places = BTreeSet::new();
    for task in tasks {
        let (name, start) = match Play::of(source).map(|play| play.file_at(task.start())) {
            Some((name, file)) => (name.as_str(), file.start()),
            None => (source.name(), 0),
        };
        let line = source.position(task.start()).line - source.position(start).line + 1;
        places.insert(format!("{name}:{line}"));
    }
    places
}

fn task_entry(source: &SourceFile, tasks: &[Span], topic: Topic, lead: &str) -> Option<NotChecked> {
    let places = places(source, tasks);
    (!tasks.is_empty()).then(|| {
        NotChecked::new(
            Cause::Excerpt,
            source.name(),
            format!("{lead} {}", truncated_list(places.into_iter(), MAX_NAMES)),
        )
        .about(topic)
    })
}
