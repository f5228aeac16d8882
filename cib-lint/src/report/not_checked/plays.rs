//! Creates `not_checked` entries for the tasks and variables of an Ansible play.

use std::collections::BTreeSet;

use cib_model::input::Translation;
use cib_model::internal::{Doubt, DoubtCause, Play, operations};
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

    let doubts = play
        .doubts
        .iter()
        .filter(|doubt| !play.invalid_files.contains(&doubt.source));
    let (assumed, unknown): (Vec<_>, Vec<_>) =
        doubts.partition(|doubt| doubt.cause.is_assumption());
    if !unknown.is_empty() {
        let message = format!("the variables that depend on {}", sources(&unknown));
        entries
            .push(NotChecked::new(Cause::Excerpt, source.name(), message).about(Topic::Variables));
    }
    if !assumed.is_empty() {
        let message = format!("no variable is overridden by {}", sources(&assumed));
        entries
            .push(NotChecked::new(Cause::Assumed, source.name(), message).about(Topic::Variables));
    }
    // A new cluster has no services to disturb.
    let calls = if play.has_setup {
        &[]
    } else {
        operations(translation)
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
        entries.extend(task_entry(source, play, tasks, topic, lead));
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

fn task_entry(
    source: &SourceFile,
    play: &Play,
    tasks: &[Span],
    topic: Topic,
    lead: &str,
) -> Option<NotChecked> {
    let mut places = BTreeSet::new();
    for task in tasks {
        let (name, file) = play.file_at(task.start());
        places.insert(format!(
            "{name}:{}",
            source.position(task.start()).line - source.position(file.start()).line + 1
        ));
    }

    (!tasks.is_empty()).then(|| {
        NotChecked::new(
            Cause::Excerpt,
            source.name(),
            format!("{lead} {}", truncated_list(places.into_iter(), MAX_NAMES)),
        )
        .about(topic)
    })
}
