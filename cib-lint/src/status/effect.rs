//! Predicts what a remedy causes, by running the scheduler on a CIB with its changes.

use cib_model::Cluster;
use cib_model::drill::{Drill, PlanAction};
use cib_model::text::{Edit, quote_value};

use super::State;
use super::causes::Subject;
use super::diagnosis::Diagnosis;
use super::forecast::Forecast;
use super::snapshot::Snapshot;
use crate::linter::Config;
use crate::linter::analysis::OwnedCluster;

/// Describes the actions that the edits add to the forecast. `root` is the problem that they are meant to solve.
///
/// Returns `None` if the drill cannot predict them.
pub(super) fn simulate(
    snapshot: &Snapshot<'_>,
    before: &Forecast<'_>,
    config: &Config,
    edits: &[Edit],
    root: &Diagnosis<'_>,
) -> Option<String> {
    let copy = OwnedCluster::edited(snapshot.cluster, config, edits)?;
    describe(snapshot, before, copy.cluster(), root)
}

fn describe(
    snapshot: &Snapshot<'_>,
    before: &Forecast<'_>,
    cluster: &Cluster<'_>,
    root: &Diagnosis<'_>,
) -> Option<String> {
    let edited = Snapshot::new(cluster, snapshot.now);
    let after = Forecast::new(&edited, &Drill::at(cluster, snapshot.now, 0));
    if after.unknown.is_some() {
        return None;
    }

    let known: foldhash::HashSet<_> = before.actions.iter().map(key).collect();
    let actions = after.actions.iter().filter(|it| !known.contains(&key(it)));
    let mut fenced = after.fenced.iter().map(|it| it.node);
    let fenced = fenced.find(|node| before.fenced.iter().all(|it| it.node != *node));
    let mut clauses = Vec::from_iter(fenced.map(|it| format!("fences {}", quote_value(it))));
    clauses.extend(after.describe(&edited, &actions.collect::<Vec<_>>()));
    let stopped = match (&root.subject, root.state) {
        (Subject::Service(index), State::Down | State::Stopped | State::Stopping) => Some(*index),
        _ => None,
    };
    let still_stopped = stopped
        .filter(|it| after.nodes_of(*it, false).is_empty())
        .map(|it| quote_value(snapshot.services[it].id()));
    Some(match (still_stopped, clauses.join("; ")) {
        (None, actions) if actions.is_empty() => {
            match stopped.filter(|_| root.state == State::Stopping) {
                None => "no services are affected by this command".to_owned(),
                // The clauses have the actions that the edits add, but not those that they cancel.
                Some(index) if before.nodes_of(index, false).is_empty() => {
                    "Pacemaker then keeps the services running, or starts them again".to_owned()
                }
                Some(_) => return None,
            }
        }
        (None, actions) => format!("Pacemaker then {actions}"),
        (Some(id), actions) if actions.is_empty() => {
            format!("that alone does not start {id}: run `cib-lint status` again afterwards")
        }
        (Some(id), actions) => format!("Pacemaker then {actions}, but {id} stays stopped"),
    })
}

fn key<'a>(action: &PlanAction<'a>) -> (&'a str, &'static str, Option<&'a str>, Option<&'a str>) {
    (action.resource, action.kind.name(), action.from, action.to)
}
