//! Formats an outcome with one line for each effect.

use cib_model::internal::StableSort as _;

use super::groups::group_by;
use super::{Detail, Line};
use crate::drill::effect::{Effect, Kind, Place, Severity, Subject};
use crate::drill::outcome::Outcome;
use crate::text::phrases::{count, line, list, short_list};
use crate::text::terminal::Style;

/// The maximum number of names in a short line.
const MAX_NAMES: usize = 5;
/// The maximum number of lines that differ only in the node. More become one line.
const MAX_PLACES: usize = 3;
/// The maximum number of possible results to list.
const MAX_POSSIBLE: usize = 4;

/// The assumption of a resource failure, which its first change states.
pub(super) const IF_RESTART_FAILS: &str = "if it cannot restart: ";

/// Returns the lines of an outcome. `node` is the node of the event, if there is only one. `assumption` precedes the
/// first change.
pub(super) fn of_outcome(
    outcome: &Outcome<'_>,
    node: Option<&str>,
    assumption: &str,
    detail: Detail,
) -> Vec<Line> {
    let certain = &outcome.certain;
    let (reactions, changes) = certain.split_at(certain.partition_point(|it| !it.kind.is_change()));
    let mut lines = of_effects(reactions, node, detail, true);
    let is_unnoticed = reactions.iter().any(|it| it.kind.is_unnoticed());
    let is_ignored = is_unnoticed || outcome.has(Kind::LeftAlone) || outcome.has(Kind::Unmanaged);
    let condition = if is_unnoticed {
        "with a monitor, "
    } else if outcome.has(Kind::FencingCause) {
        "once it counts as fenced, "
    } else if outcome.has(Kind::Unfenceable) {
        "then "
    } else {
        ""
    };

    let first_change = lines.len();
    for alike in changes.chunk_by(|one, other| one.kind == other.kind) {
        // A cause explains another line, and is not something that happens.
        if alike[0].kind == Kind::OutageCause {
            lines.extend(outage_causes(changes, alike, detail));
            continue;
        }

        for mut change in of_effects(alike, node, detail, true) {
            change.text.insert_str(0, condition);
            lines.push(change);
        }
    }
    if let Some(line) = lines.get_mut(first_change) {
        line.text.insert_str(0, assumption);
    }

    if changes.is_empty() && outcome.doubt.is_none() && !is_ignored {
        lines.push(nothing_moves());
    }
    lines.extend(doubt(outcome));
    lines.extend(possible_results(outcome, node, detail));
    lines
}

/// Returns the lines for the causes of the outages among `changes`. A cause of all of them does not repeat their names.
fn outage_causes(changes: &[Effect<'_>], causes: &[Effect<'_>], detail: Detail) -> Vec<Line> {
    let mut outages = changes
        .iter()
        .filter(|it| it.kind.severity() == Severity::Outage)
        .peekable();
    let explains_all = outages.peek().is_some()
        && outages.all(|outage| causes.iter().any(|it| it.resource == outage.resource))
        && causes.iter().all(|it| it.place == causes[0].place);
    if !explains_all {
        return of_effects(causes, None, detail, true);
    }

    let cause = Effect {
        resource: "",
        ..causes[0]
    };
    of_effects(&[cause], None, detail, true)
}

pub(super) fn nothing_moves() -> Line {
    Line::new("nothing moves", Style::Normal)
}

/// Returns the reason why an outcome is open. A routine choice must not sound as if the failover were in doubt.
pub(super) fn doubt(outcome: &Outcome<'_>) -> Option<Line> {
    let reason = outcome.doubt?;
    Some(if outcome.is_routine_choice() {
        Line::new(line(reason), Style::Normal)
    } else {
        Line::unknown(reason)
    })
}

/// Lists the possible results. If there are many, it keeps the first and the worst of the others.
fn possible_results(outcome: &Outcome<'_>, node: Option<&str>, detail: Detail) -> Vec<Line> {
    let mut results: Vec<_> = outcome.possible.iter().collect();
    if detail == Detail::Short && results.len() > MAX_POSSIBLE {
        results[1..].stable_sort_by_key(|it| it.severity());
        results.truncate(MAX_POSSIBLE);
    }
    let has_conditions = results.iter().any(|it| it.condition.is_some());

    let mut lines = Vec::new();
    for (at, result) in results.iter().enumerate() {
        let mut own = of_effects(&result.effects, node, detail, false);
        if own.is_empty() {
            own.push(Line::new("nothing else changes", Style::Normal));
        }
        if has_conditions {
            let scores = result.condition.map_or("low scores".to_owned(), line);
            own.insert(0, Line::new(format!("with {scores}:"), Style::Normal));
        } else {
            let word = if at == 0 { "either " } else { "or " };
            own[0].text.insert_str(0, word);
        }

        for line in &mut own[1..] {
            line.is_nested = true;
            if !has_conditions {
                line.text.insert_str(0, "and ");
            }
        }
        lines.extend(own);
    }

    let more = outcome.possible.len() - results.len();
    if more > 0 {
        let text = format!("or {}", count(more, "other result"));
        lines.push(Line::new(text, Style::Normal));
    }
    lines
}

/// Returns a line for each kind and place. The effects are in display order.
pub(super) fn of_effects(
    effects: &[Effect<'_>],
    node: Option<&str>,
    detail: Detail,
    is_certain: bool,
) -> Vec<Line> {
    let mut lines = Vec::new();
    for alike in effects.chunk_by(|one, other| one.kind == other.kind) {
        let kind = alike[0].kind;
        let places = alike.chunk_by(|one, other| one.place == other.place);
        let mut places: Vec<_> = places.map(|it| (it[0].place, it)).collect();
        if detail == Detail::Short && places.len() > MAX_PLACES {
            places = vec![(Place::Unnamed, alike)];
        }

        for (place, effects) in places {
            let names: Vec<_> = group_by(effects, |it| it.resource)
                .into_iter()
                .map(|(name, _)| name.to_owned())
                .collect();
            let subject = Subject {
                is_plural: names.len() > 1,
                text: match detail {
                    Detail::Short => short_list(&names, MAX_NAMES),
                    Detail::Full => list(&names),
                },
            };
            let style = match kind.severity().style() {
                Style::Bad if !is_certain => Style::Doubtful,
                style => style,
            };
            let text = kind.describe(&subject, place, node, is_certain);
            lines.push(Line::new(text, style));
        }
    }
    lines
}
