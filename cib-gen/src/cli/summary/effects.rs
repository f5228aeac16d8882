//! The part of the summary for `--diff`: what the cluster does when the result is applied.

use cib_model::diff::{Diff, DiffOptions, Effects};
use cib_model::text::truncated_list;
use cib_model::{SourceFile, Version, parse};

use super::{Line, MAX_NAMES};
use crate::generate::output::Generated;

/// Returns the predicted actions and the traps. Returns nothing without a base, or if nothing changes.
pub(in crate::cli) fn lines(
    generated: &Generated,
    base: Option<&SourceFile>,
    pacemaker: Option<Version>,
) -> Vec<Line> {
    let Some(diff) = compare(generated, base, pacemaker).filter(|it| !it.changes.is_empty()) else {
        return Vec::new();
    };
    let actions = match &diff.effects {
        Ok(effects) => describe(effects),
        Err(reason) => format!("not known, because {reason}"),
    };
    let traps = diff
        .traps
        .iter()
        .map(|trap| ("side effect", format!("{}; {}", trap.message, trap.help)));
    [("actions", actions)].into_iter().chain(traps).collect()
}

fn compare(
    generated: &Generated,
    base: Option<&SourceFile>,
    pacemaker: Option<Version>,
) -> Option<Diff> {
    let result = SourceFile::new("generated", generated.configuration.as_str());
    let mut options = DiffOptions::default();
    options.pacemaker = pacemaker;
    Diff::new(&parse(base?).ok()?, &parse(&result).ok()?, &options).ok()
}

/// Lists the resources by action, as in `restart fence-a; start fence-b, fence-c`.
fn describe(effects: &Effects) -> String {
    let mut actions: Vec<_> = effects
        .actions
        .iter()
        .map(|it| (it.kind, it.resource.as_str()))
        .collect();
    actions.sort_unstable();
    actions.dedup();
    let by_kind = actions
        .chunk_by(|one, other| one.0 == other.0)
        .map(|actions| {
            let resources = actions.iter().map(|(_, resource)| (*resource).to_owned());
            format!(
                "{} {}",
                actions[0].0.name(),
                truncated_list(resources, MAX_NAMES)
            )
        });
    let mut parts: Vec<_> = by_kind.collect();
    if !actions.iter().any(|(kind, _)| kind.is_disruptive()) {
        parts.push("nothing stops, restarts or moves".to_owned());
    }
    parts.join("; ")
}
