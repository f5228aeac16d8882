//! Describes the harm that a change does without any failure: outages, lost management, and risks to replicated data.

use cib_model::Cluster;
use cib_model::diff::{ActionKind, ChangeKind, Diff, DiffOptions, Effects, Harm};
use cib_model::internal::{
    Phase, SortedGroups, doubtful_drbd_score, in_key_order, is_drbd_constraint, manual_stops,
    predictions,
};
use foldhash::{HashMap, HashSet};

use super::{Consequence, Kind, MAX_NAMES};
use crate::linter::project::Project;
use crate::text::phrases::{name, short_list};

/// Returns the outages, and what else happens without a further failure.
pub(super) fn immediate(diff: &Diff, old: &Project<'_>, new: &Project<'_>) -> Vec<Consequence> {
    let mut all = Vec::new();
    all.extend(outages(diff, false));
    all.extend(outages(diff, true));
    for prediction in predictions(diff) {
        let Ok(effects) = prediction.effects else {
            continue;
        };
        all.extend(of_kind(
            Kind::OutageBetweenSteps,
            outages_between_steps(effects, new),
        ));
        for node in &effects.pending_fencing {
            let pending = format!("the fencing of {} is pending, and may", name(node));
            let message = match prediction.phase {
                Phase::Now => format!("{pending} now succeed at once"),
                later => later.qualify(&format!("{pending} succeed")),
            };
            all.push(Consequence::new(Kind::NodeMayBeFenced, message).about(vec![node.clone()]));
        }
        all.extend(of_kind(Kind::Unmanaged, unmanaged(effects)));
        all.extend(of_kind(
            Kind::OutdatedData,
            doubtful_promotions(effects, old.cluster),
        ));
    }
    all.extend(of_kind(Kind::OutdatedData, removed_drbd_constraints(diff)));
    all
}

fn of_kind(kind: Kind, messages: Vec<String>) -> impl Iterator<Item = Consequence> {
    messages
        .into_iter()
        .map(move |message| Consequence::new(kind, message))
}

/// Describes the outages that the change asks for, or the others. Services with the same outcome share a line.
fn outages(diff: &Diff, is_requested: bool) -> Vec<Consequence> {
    let kind = |harm: &Harm| match harm {
        _ if is_requested => Kind::RequestedOutage,
        Harm::Separated(_) => Kind::Separation,
        _ => Kind::Outage,
    };

    let mut lines = Vec::new();
    let mut seen = HashSet::default();
    for prediction in predictions(diff) {
        let mut by_harm = SortedGroups::default();
        for outage in prediction
            .effects
            .iter()
            .flat_map(|effects| &effects.outages)
        {
            if outage.is_requested == is_requested
                && seen.insert((&outage.resource, kind(&outage.harm)))
            {
                by_harm.push(&outage.harm, outage.resource.clone());
            }
        }
        for (harm, names) in by_harm {
            let predicate = predicate(harm, &names);
            let message = format!("{} {predicate}", short_list(&names, MAX_NAMES));
            lines.push(Consequence::new(
                kind(harm),
                prediction.phase.qualify(&message),
            ));
        }
    }
    lines
}

fn outages_between_steps(effects: &Effects, script: &Project<'_>) -> Vec<String> {
    let mut groups: HashMap<_, Vec<_>> = HashMap::default();
    for interruption in &effects.interruptions {
        let lines = [interruption.from, interruption.until]
            .map(|span| (!span.is_none()).then(|| script.source.position(span.start()).line));
        let names = groups.entry((lines, &interruption.harm)).or_default();
        names.push(interruption.resource.clone());
    }

    let mut messages = Vec::new();
    for ((lines, harm), names) in in_key_order(groups) {
        let period = match lines {
            [Some(from), Some(until)] if from != until => {
                format!("from line {from} until line {until}")
            }
            [Some(line), _] => format!("during line {line}"),
            _ => "between two steps".to_owned(),
        };
        let predicate = predicate(harm, &names);
        messages.push(format!(
            "{period}, {} {predicate}",
            short_list(&names, MAX_NAMES)
        ));
    }
    messages
}

/// Describes the commands of a script that stop what the cluster manages.
pub(super) fn stops_by_hand(
    old: &Project<'_>,
    script: &Project<'_>,
    options: &DiffOptions,
) -> Vec<Consequence> {
    let Some(translation) = script.translation else {
        return Vec::new();
    };

    let mut all = Vec::new();
    for stop in manual_stops(old.cluster, translation, options) {
        let line = script.source.position(stop.span.start()).line;
        let program = name(&stop.program);
        let resource = name(&stop.resource);
        let advice = if stop.is_left_stopped {
            "start it again, or refresh it, before it is managed again"
        } else if stop.has_node {
            "disable it first, or leave it unmanaged until it runs again"
        } else {
            "disable it first, leave it unmanaged until it runs again, or write `ssh NODE` if the command runs elsewhere"
        };
        all.push(Consequence::new(
            Kind::ManualStop,
            format!("in line {line}, `{program}` stops `{resource}`, which Pacemaker would recover as failed; {advice}"),
        ));
    }
    all
}

fn unmanaged(effects: &Effects) -> Vec<String> {
    let unmanaged = &effects.unmanaged;
    let mut messages = Vec::new();
    for (names, predicate) in [
        (&unmanaged.nodes, "left in maintenance mode"),
        (
            &unmanaged.services,
            "left unmanaged, and would not be recovered",
        ),
    ] {
        if !names.is_empty() {
            let verb = if names.len() == 1 { "is" } else { "are" };
            messages.push(format!(
                "{} {verb} {predicate}",
                short_list(names, MAX_NAMES)
            ));
        }
    }
    messages
}

fn doubtful_promotions(effects: &Effects, old: &Cluster<'_>) -> Vec<String> {
    let mut messages = Vec::new();
    for action in &effects.actions {
        if action.kind == ActionKind::Promote
            && let Some(node) = &action.to
            && let Some(score) = doubtful_drbd_score(old, &action.resource, node)
        {
            messages.push(format!(
                "{} is promoted on {}, where it is not in sync (promotion score {score}) and can have old data",
                name(&action.resource),
                name(node)
            ));
        }
    }
    messages.dedup();
    messages
}

fn removed_drbd_constraints(diff: &Diff) -> Vec<String> {
    let mut messages = Vec::new();
    for change in &diff.changes {
        if change.kind == ChangeKind::Removed && is_drbd_constraint(&change.id) {
            messages.push(format!(
                "without {}, outdated data can be promoted; DRBD removes it after a resync",
                name(&change.id)
            ));
        }
    }
    messages
}

/// Returns what to say of resources that have an outage.
fn predicate(harm: &Harm, resources: &[String]) -> String {
    let (s, is) = if resources.len() == 1 {
        ("s", "is")
    } else {
        ("", "are")
    };
    match harm {
        Harm::NotPromoted => format!("{is} promoted nowhere"),
        Harm::Separated(other) => format!("run{s} apart from {other}"),
        _ => format!("run{s} nowhere"),
    }
}
