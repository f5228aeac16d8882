//! Describes the configuration changes between two scheduler inputs.

use cib_model::Cluster;
use cib_model::diff::{Change, ChangeKind, ObjectKind, PropertyChange, changes_between};
use cib_model::secrets::Secrets;
use cib_model::text::{quote_value, truncated_list};

use super::event::{Event, EventKind};

/// The maximum number of properties that are listed for one object.
const MAX_PROPERTIES: usize = 4;
/// The options that Pacemaker and its tools set for their own use.
const BOOKKEEPING: [&str; 5] = [
    "cluster-infrastructure",
    "cluster-name",
    "dc-version",
    "have-watchdog",
    "last-lrm-refresh",
];

/// Returns an event at `time` for each object that differs. The CIB names the author of only its last change, so it matters
/// whether there was a single one.
pub(super) fn between(
    old: &Cluster<'_>,
    new: &Cluster<'_>,
    time: Option<i64>,
    is_single: bool,
) -> Vec<Event> {
    let secrets = Secrets::of([old.parsed().source, new.parsed().source]);
    let author = [
        ("by", &new.cib.update_user),
        ("with", &new.cib.update_client),
        ("on", &new.cib.update_origin),
    ];
    let author: Vec<_> = author
        .iter()
        .filter_map(|(word, name)| Some(format!("{word} {}", quote_value(name.as_ref()?.as_str()))))
        .collect();
    let author = match author.join(" ") {
        author if author.is_empty() => author,
        author if is_single => format!(" ({author})"),
        author => format!(" (the last of several changes was made {author})"),
    };
    let mut changes = changes_between(old, new);
    // Agents change their attributes all the time, but DRBD's constraint explains a lot.
    changes.retain(|change| !change.is_state || change.object == ObjectKind::Location);
    changes
        .iter()
        .filter_map(describe)
        .map(|mut message| {
            secrets.hide_in_value(&mut message);
            Event::new(EventKind::Configuration, time, message + &author)
        })
        .collect()
}

fn describe(change: &Change) -> Option<String> {
    let mut object = change.object.name().to_owned();
    if !change.id.is_empty() {
        object = format!("{object} {}", quote_value(&change.id));
    }
    let summary = Some(&change.summary)
        .filter(|it| !it.is_empty())
        .map_or_default(|it| format!(": {it}"));
    let properties: Vec<_> = change
        .properties
        .iter()
        .filter(|it| !BOOKKEEPING.contains(&&*it.name))
        .map(describe_property)
        .collect();
    Some(match (change.kind, &change.old_id) {
        (ChangeKind::Added, _) if !change.id.is_empty() => format!("{object} was added{summary}"),
        (ChangeKind::Removed, _) if !change.id.is_empty() => format!("{object} was removed"),
        (_, Some(old_id)) => format!("{object} replaces {}", quote_value(old_id)),
        _ if change.properties.is_empty() => format!("{object} has changed{summary}"),
        _ if properties.is_empty() => return None,
        _ => format!(
            "{object}: {}",
            truncated_list(properties.iter(), MAX_PROPERTIES)
        ),
    })
}

fn describe_property(property: &PropertyChange) -> String {
    let name = quote_value(&property.name);
    match (&property.old, &property.new) {
        (_, None) => format!("{name} was removed"),
        _ if property.is_secret => format!("{name} was changed"),
        (None, Some(new)) => format!("{name} was set to {}", quote_value(new)),
        (Some(old), Some(new)) => format!(
            "{name} was changed from {} to {}",
            quote_value(old),
            quote_value(new)
        ),
    }
}
