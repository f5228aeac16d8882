//! Finds what a change does to the outcome of a split.

use cib_model::text::{quote_value, truncated_list};
use cib_rules::internal::ids;

use super::regressions::Regressions;
use super::{Consequence, Kind, MAX_NAMES};
use crate::fencing::{FencingReport, Outcome};

/// The rules that find a fence race.
pub(crate) const RACE_RULES: [&str; 2] = [ids::FENCE_RACE, ids::FENCE_DELAYS_EQUAL];

/// Returns the new fence races, or else another survivor.
pub(super) fn find(regressions: &Regressions) -> Vec<Consequence> {
    let Regressions { worse, fencing, .. } = regressions;
    let has_survivor = fencing
        .as_ref()
        .is_some_and(|(_, new)| survivor(new).is_some());
    let is_race = |finding: &&Consequence| match finding.rule {
        // The rule also reports a race that starts only when someone repairs or enables a device.
        Some(ids::FENCE_RACE) => !has_survivor,
        rule => rule.is_some_and(|rule| RACE_RULES.contains(&rule)),
    };
    let mut all = Vec::new();
    for race in worse.iter().filter(is_race) {
        all.push(Consequence::new(Kind::FenceRace, race.message.clone()));
    }

    // Lost fencing and a race already imply this.
    if all.is_empty()
        && !worse.iter().any(|it| it.kind == Kind::FencingLost)
        && let Some((old, new)) = fencing
    {
        all.extend(changed_survivor(old, new));
    }
    all
}

fn changed_survivor(old: &FencingReport, new: &FencingReport) -> Option<Consequence> {
    let before = survivor(old)?;
    let after = match new.split.as_ref()?.outcome {
        Outcome::Either => "either node".to_owned(),
        _ => survivor(new)?,
    };
    let message = format!("{after} now survives a split (before: {before})");
    (before != after).then(|| Consequence::new(Kind::SurvivorChanges, message))
}

/// Names the nodes that the delays protect in a split.
fn survivor(report: &FencingReport) -> Option<String> {
    let split = report.split.as_ref()?;
    let half = match split.outcome {
        Outcome::FirstWins => &split.halves[0],
        Outcome::SecondWins => &split.halves[1],
        _ => return None,
    };
    Some(truncated_list(
        half.nodes.iter().map(|node| quote_value(node)),
        MAX_NAMES,
    ))
}
