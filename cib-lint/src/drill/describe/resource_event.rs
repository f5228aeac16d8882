//! What follows when services fail, in words.

use super::change::{Change, Telling};
use super::changes::{Changes, PROMOTED};
use super::node_event::{Course, MOST_NAMES, after_confirmation};
use super::places::{Places, parts};
use super::restart_nodes::Spot;
use crate::drill::{DrillReport, PlayedEvent, Reaction, Service};
use crate::text::phrases::{name, short_list};

/// What follows when services fail on one node, each of which takes the others along. `names` are those in the first column.
pub(in crate::drill) fn of_failure(
    report: &DrillReport,
    event: &PlayedEvent,
    failing: &[&Service],
    names: &[&str],
) -> Course {
    let are_many = names.len() > 1;
    if event.reaction == Reaction::NothingInMaintenance {
        return Course {
            words: "NOT NOTICED: in maintenance, Pacemaker neither monitors nor restarts"
                .to_owned(),
            is_bad: true,
        };
    }
    // The scores that somebody asks for are those after a failure that is noticed.
    let is_asked = !report.scores.is_empty();
    let unnoticed = unnoticed(event, are_many);
    if let Some(words) = unnoticed.filter(|_| !is_asked) {
        return Course {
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
        return Course {
            words: format!("Pacemaker leaves {is} (`on-fail`)"),
            is_bad: false,
        };
    }
    let mut course = recovery(report, event, failing, names);
    if let Some(unnoticed) = unnoticed {
        course.words = format!("{unnoticed}. With one: {}", course.words);
    }
    course
}

/// Why nobody notices the failure, if that is so.
fn unnoticed(event: &PlayedEvent, are_many: bool) -> Option<&'static str> {
    let subject = event.subject.as_deref().unwrap_or_default();
    match (event.reaction, are_many) {
        (Reaction::Nothing, false) => Some("NOT NOTICED: it has no monitor"),
        (Reaction::Nothing, true) => Some("NOT NOTICED: they have no monitor"),
        (Reaction::NothingInRole, _) if event.was_promoted(subject, event.at()) => {
            Some("NOT NOTICED: its promoted instance has no monitor")
        }
        (Reaction::NothingInRole, _) => {
            Some("NOT NOTICED: only its promoted instance has a monitor")
        }
        _ => None,
    }
}

/// What Pacemaker does when it notices the failure.
fn recovery(
    report: &DrillReport,
    event: &PlayedEvent,
    failing: &[&Service],
    names: &[&str],
) -> Course {
    let (before, after) = (Places::new(&event.before), Places::new(&event.placement));
    let (mut own, mut others) = changes(report, event, failing, (&before, &after));
    let is_move = |(_, change): &(bool, Change<'_>)| matches!(change, Change::Moves(_));
    if failing.iter().all(|it| it.is_fence_device) && others.by_kind.is_empty() {
        // It can fence from anywhere.
        own.by_kind.retain(|key, _| !is_move(key));
    }
    // What stops with it is told in one breath.
    for (key, names) in &mut own.by_kind {
        let stops = matches!(
            key.1,
            Change::Nowhere | Change::StopsEverywhere(_) | Change::Stops(_)
        );
        if stops {
            names.extend(others.by_kind.remove(key).into_iter().flatten());
        }
    }
    let fate = fate(event);
    // Behind the node, a pronoun would mean that.
    if fate.is_empty() {
        own.rename(names);
    }
    // Only of a clone, the first column names the node.
    let is_placed = failing.iter().any(|it| it.is_clone);
    let here = if is_placed { event.at() } else { "" };
    let own_course = of_failing(&mut own, &mut others, here, failing.len() > 1);
    let mut changes = own.by_kind.keys();
    let only_stops = changes.all(|(_, it)| matches!(it, Change::Stops(_)));
    let others_course = others.course(here, 0);
    let words = match (own.by_kind.is_empty(), others.by_kind.is_empty()) {
        (true, _) => others_course.words,
        (false, true) if !only_stops => own_course.words,
        (false, _) => format!("{}; {}", own_course.words, others_course.words),
    };
    let words = match left_behind(event, failing, &after) {
        Some(node) => format!(
            "{words}; the rest of the group stays on {} (`--event` shows why)",
            name(node)
        ),
        None => words,
    };
    let words = match event.not_fenced {
        Some(_) => after_confirmation(&words),
        None => words,
    };
    Course {
        words: format!("{}{fate}{words}", when(event)),
        is_bad: own_course.is_bad
            || others_course.is_bad
            || event.not_fenced.is_some()
            || event.reaction == Reaction::Unmanaged,
    }
}

/// The node on which a group stays without its member that has failed.
fn left_behind<'r>(
    event: &'r PlayedEvent,
    failing: &[&Service],
    after: &Places<'_>,
) -> Option<&'r str> {
    let [group] = failing else { return None };
    let is_stopped = after.of(event.subject.as_deref()?).is_empty();
    let stays = after.has(group.resources.first()?, event.at());
    (!group.is_clone && is_stopped && stays).then(|| event.at())
}

/// When that happens, if not after a start that fails too.
fn when(event: &PlayedEvent) -> &'static str {
    if event.is_at_once && event.reaction != Reaction::Unmanaged {
        "one failure is enough, no restart is tried: "
    } else {
        ""
    }
}

/// What happens to the node: `on-fail` can ask for that.
fn fate(event: &PlayedEvent) -> &'static str {
    match event.reaction {
        _ if event.not_fenced.is_some() => "its node has to be fenced, and ",
        _ if !event.fenced_by.is_empty() => "its node IS FENCED; ",
        Reaction::Standby => "its node GOES INTO STANDBY; ",
        Reaction::Unmanaged => "NOT RESTARTED: `is-managed` is `false`; ",
        _ => "",
    }
}

/// What becomes of the services that fail, and of those that they take along.
fn of_failing<'r>(
    own: &mut Changes<'r>,
    others: &mut Changes<'r>,
    here: &str,
    are_many: bool,
) -> Course {
    let goal = own.by_kind.keys().find_map(|(_, change)| match change {
        Change::Moves(way) => Some(way.to),
        Change::Promoted(node) | Change::RestartsPromoted(node) => Some(*node),
        _ => None,
    });
    let along = goal.map_or_else(Vec::new, |node| others.take_along(node));
    // What goes along stands behind the verb that it belongs to.
    let is_restart = |change: &Change<'_>| matches!(change, Change::OthersRestart(_));
    let restart = own.by_kind.keys().find(|(_, it)| is_restart(it)).copied();
    let restart = restart.filter(|_| !along.is_empty());
    let restart = restart.and_then(|key| Some((key.1, own.by_kind.remove(&key)?)));
    let mut course = own.course(here, 0);
    if !along.is_empty() {
        let takes = if are_many { "take" } else { "takes" };
        let is_takeover = along.iter().any(|it| it.ends_with(PROMOTED));
        let takeover = if is_takeover { ": a takeover" } else { "" };
        let along = short_list(&along, MOST_NAMES);
        // Two verbs are there already.
        let comma = if course.words.ends_with("promoted there") {
            ","
        } else {
            ""
        };
        course.words = format!(
            "{}{comma} and {takes} {along} along{takeover}",
            course.words
        );
    }
    if let Some((change, names)) = restart {
        let words = change.words(&short_list(&names, MOST_NAMES), false, here);
        course.words = format!("{}; {words}", course.words);
    }
    course
}

/// What becomes of the services that fail, and of the others.
fn changes<'r>(
    report: &'r DrillReport,
    event: &'r PlayedEvent,
    failing: &[&Service],
    (before, after): (&'r Places<'r>, &'r Places<'r>),
) -> (Changes<'r>, Changes<'r>) {
    let telling = Telling {
        event,
        origin: None,
        nodes: report.nodes.len(),
    };
    let (mut own, mut others) = (Changes::default(), Changes::default());
    for service in &report.services {
        let fails = failing.iter().any(|it| std::ptr::eq(*it, service));
        for part in parts(service, before, after) {
            let changes = telling.changes(&part);
            let known = if fails { &mut own } else { &mut others };
            known.add(event, &part, &changes);
            let restarts: fn(_) -> _ = match (fails, service.is_clone) {
                (true, true) => Change::OthersRestart,
                (true, false) => |_| Change::StaysDown,
                (false, _) => Change::Restarts,
            };
            known.add_restarts(&telling, &part, restarts);
        }
    }
    if own.by_kind.keys().any(|(_, it)| *it == Change::StaysDown)
        && let Some(names) = others
            .by_kind
            .remove(&(false, Change::Restarts(Spot::Alone)))
    {
        others.by_kind.insert((false, Change::Waits), names);
    }
    (own, others)
}
