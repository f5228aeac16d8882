//! Describes the effect of resource failures.

use super::change::{Change, EventContext};
use super::changes::{Changes, PROMOTED};
use super::node_event::{Description, MAX_NAMES, describe_unfenceable};
use super::placement_index::{Locations, split_service};
use super::restart_nodes::RestartNodes;
use crate::drill::{DrillReport, PlayedEvent, Reaction, Service};
use crate::text::phrases::{name, short_list};

/// Describes the failure of services on one node, each of which takes the others along. `names` are the names in the
/// first column.
pub(in crate::drill) fn describe_failure(
    report: &DrillReport,
    event: &PlayedEvent,
    failing: &[&Service],
    names: &[&str],
) -> Description {
    let are_many = names.len() > 1;
    if event.reaction == Reaction::NothingInMaintenance {
        return Description {
            words: "NOT NOTICED: in maintenance, Pacemaker neither monitors nor restarts"
                .to_owned(),
            is_bad: true,
        };
    }
    // Requested scores assume that the failure is noticed, so describe the recovery too.
    let is_asked = !report.scores.is_empty();
    let unnoticed = unnoticed_message(event, are_many);
    if let Some(words) = unnoticed.filter(|_| !is_asked) {
        return Description {
            words: words.to_owned(),
            is_bad: true,
        };
    }
    if event.reaction == Reaction::LeftAlone {
        let is = if are_many {
            "them as they are"
        } else {
            "it as it is"
        };
        return Description {
            words: format!("Pacemaker leaves {is} (`on-fail`)"),
            is_bad: false,
        };
    }
    let mut description = describe_recovery(report, event, failing, names);
    if let Some(unnoticed) = unnoticed {
        description.words = format!("{unnoticed}. With one: {}", description.words);
    }
    description
}

/// Returns the explanation if Pacemaker does not notice the failure.
fn unnoticed_message(event: &PlayedEvent, are_many: bool) -> Option<&'static str> {
    let subject = event.subject.as_deref().unwrap_or_default();
    match (event.reaction, are_many) {
        (Reaction::Nothing, false) => Some("NOT NOTICED: it has no monitor"),
        (Reaction::Nothing, true) => Some("NOT NOTICED: they have no monitor"),
        (Reaction::NothingInRole, _) if event.was_promoted(subject, event.affected_node()) => {
            Some("NOT NOTICED: its promoted instance has no monitor")
        }
        (Reaction::NothingInRole, _) => {
            Some("NOT NOTICED: only its promoted instance has a monitor")
        }
        _ => None,
    }
}

/// Describes how Pacemaker recovers once it notices the failure.
fn describe_recovery(
    report: &DrillReport,
    event: &PlayedEvent,
    failing: &[&Service],
    names: &[&str],
) -> Description {
    let (before, after) = (
        Locations::new(&event.before),
        Locations::new(&event.placement),
    );
    let (mut own, mut others) = changes(report, event, failing, (&before, &after));
    let is_move = |(_, change): &(bool, Change<'_>)| matches!(change, Change::Moves(_));
    if failing.iter().all(|it| it.is_fence_device) && others.by_kind.is_empty() {
        // A fence device can fence from any node, so its move does not matter.
        own.by_kind.retain(|key, _| !is_move(key));
    }
    // List the services that stop with the failing one in the same clause.
    for (key, names) in &mut own.by_kind {
        let stops = matches!(
            key.1,
            Change::Nowhere | Change::StopsEverywhere(_) | Change::Stops(_)
        );
        if stops {
            names.extend(others.by_kind.remove(key).into_iter().flatten());
        }
    }
    let reaction_prefix = reaction_prefix(event);
    // After a clause about the node, "it" would refer to the node.
    if reaction_prefix.is_empty() {
        own.use_pronouns(names);
    }
    // The first column names the node only for clones.
    let is_placed = failing.iter().any(|it| it.is_clone);
    let here = if is_placed { event.affected_node() } else { "" };
    let own_description = describe_failing_services(&mut own, &mut others, here, failing.len() > 1);
    let mut changes = own.by_kind.keys();
    let only_stops = changes.all(|(_, it)| matches!(it, Change::Stops(_)));
    let others_description = others.describe(here, 0);
    let words = match (own.by_kind.is_empty(), others.by_kind.is_empty()) {
        (true, _) => others_description.words,
        (false, true) if !only_stops => own_description.words,
        (false, _) => format!("{}; {}", own_description.words, others_description.words),
    };
    let words = match node_of_remaining_group(event, failing, &after) {
        Some(node) => format!(
            "{words}; the rest of the group stays on {} (`--event` shows why)",
            name(node)
        ),
        None => words,
    };
    let words = match event.not_fenced {
        Some(_) => describe_unfenceable(&words),
        None => words,
    };
    Description {
        words: format!("{}{reaction_prefix}{words}", immediacy_prefix(event)),
        is_bad: own_description.is_bad
            || others_description.is_bad
            || event.not_fenced.is_some()
            || event.reaction == Reaction::Unmanaged,
    }
}

/// Returns the node on which a group keeps running without its failed member.
fn node_of_remaining_group<'r>(
    event: &'r PlayedEvent,
    failing: &[&Service],
    after: &Locations<'_>,
) -> Option<&'r str> {
    let [group] = failing else { return None };
    let is_stopped = after.get(event.subject.as_deref()?).is_empty();
    let stays = after.runs_on(group.resources.first()?, event.affected_node());
    (!group.is_clone && is_stopped && stays).then(|| event.affected_node())
}

/// Returns a prefix if Pacemaker reacts to the first failure, without trying a restart.
fn immediacy_prefix(event: &PlayedEvent) -> &'static str {
    if event.is_at_once && event.reaction != Reaction::Unmanaged {
        "one failure is enough, no restart is tried: "
    } else {
        ""
    }
}

/// Returns a prefix for the special reactions: fencing or standby of the node (`on-fail`), or no restart.
fn reaction_prefix(event: &PlayedEvent) -> &'static str {
    match event.reaction {
        _ if event.not_fenced.is_some() => "its node has to be fenced, and ",
        _ if !event.fenced_by.is_empty() => "its node IS FENCED; ",
        Reaction::Standby => "its node GOES INTO STANDBY; ",
        Reaction::Unmanaged => "NOT RESTARTED: `is-managed` is `false`; ",
        _ => "",
    }
}

/// Describes the changes of the failing services, and of those that they take along.
fn describe_failing_services<'r>(
    own: &mut Changes<'r>,
    others: &mut Changes<'r>,
    here: &str,
    are_many: bool,
) -> Description {
    let goal = own.by_kind.keys().find_map(|(_, change)| match change {
        Change::Moves(way) => Some(way.to),
        Change::Promoted(node) | Change::RestartsPromoted(node) => Some(*node),
        _ => None,
    });
    let along = goal.map_or_else(Vec::new, |node| others.take_followers(node));
    // Move the restart clause to the end, so that "and takes ... along" follows the right verb.
    let is_restart = |change: &Change<'_>| matches!(change, Change::OthersRestart(_));
    let restart = own.by_kind.keys().find(|(_, it)| is_restart(it)).copied();
    let restart = restart.filter(|_| !along.is_empty());
    let restart = restart.and_then(|key| Some((key.1, own.by_kind.remove(&key)?)));
    let mut description = own.describe(here, 0);
    if !along.is_empty() {
        let takes = if are_many { "take" } else { "takes" };
        let is_takeover = along.iter().any(|it| it.ends_with(PROMOTED));
        let takeover = if is_takeover { ": a takeover" } else { "" };
        let along = short_list(&along, MAX_NAMES);
        // The clause already has two verbs joined by "and".
        let comma = if description.words.ends_with("promoted there") {
            ","
        } else {
            ""
        };
        description.words = format!(
            "{}{comma} and {takes} {along} along{takeover}",
            description.words
        );
    }
    if let Some((change, names)) = restart {
        let words = change.describe(&short_list(&names, MAX_NAMES), false, here);
        description.words = format!("{}; {words}", description.words);
    }
    description
}

/// Returns the changes of the failing services, and those of all other services.
fn changes<'r>(
    report: &'r DrillReport,
    event: &'r PlayedEvent,
    failing: &[&Service],
    (before, after): (&'r Locations<'r>, &'r Locations<'r>),
) -> (Changes<'r>, Changes<'r>) {
    let context = EventContext {
        event,
        origin: None,
        nodes: report.nodes.len(),
    };
    let (mut own, mut others) = (Changes::default(), Changes::default());
    for service in &report.services {
        let fails = failing.iter().any(|it| std::ptr::eq(*it, service));
        for part in split_service(service, before, after) {
            let changes = context.changes(&part);
            let known = if fails { &mut own } else { &mut others };
            known.add(event, &part, &changes);
            let restarts: fn(_) -> _ = match (fails, service.is_clone) {
                (true, true) => Change::OthersRestart,
                (true, false) => |_| Change::StaysDown,
                (false, _) => Change::Restarts,
            };
            known.add_restarts(&context, &part, restarts);
        }
    }
    if own.by_kind.keys().any(|(_, it)| *it == Change::StaysDown)
        && let Some(names) = others
            .by_kind
            .remove(&(false, Change::Restarts(RestartNodes::Alone)))
    {
        others.by_kind.insert((false, Change::Waits), names);
    }
    (own, others)
}
