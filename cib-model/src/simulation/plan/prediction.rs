//! Simulates the steps of a plan: what each does, and what must run in the end.

use std::collections::BTreeSet;

use super::script::Step;
use super::{PlanError, Planner, read};
use crate::cluster::node_files::with_files_of;
use crate::simulation::diff::changes::compare;
use crate::simulation::diff::{Effects, checksum_of_cluster, sections};
use crate::simulation::drill::InstanceRole;
use crate::simulation::drill::reconfigure::Reconfiguration;
use crate::text::shell_word;
use crate::text::sort::{SortedGroups, StableSort as _};

/// The maximum number of resources in one line of actions.
const MAX_RESOURCES_PER_LINE: usize = 8;

pub(super) struct Prediction {
    /// The checksum before the first step, and after each.
    pub(super) checksums: Vec<String>,
    /// The descriptions of the actions of each step.
    pub(super) actions: Vec<Vec<String>>,
    /// The lines of the script that check the result.
    pub(super) checks: Vec<String>,
}

impl Planner<'_> {
    pub(super) fn predict(&self, steps: &[Step]) -> Result<Prediction, PlanError> {
        let old = self.old.parsed();
        let mut results = Vec::new();
        for step in steps {
            results.push(sections::apply(old, &read(&step.result)?));
        }

        let clusters: Vec<_> = results
            .iter()
            .map(|result| with_files_of(self.cluster(result), self.old))
            .collect();

        let mut simulation = Reconfiguration::start(self.old, self.options.diff.now);

        let mut previous = self.old;
        let mut announced = BTreeSet::new();
        let mut actions = Vec::new();
        for cluster in &clusters {
            simulation =
                simulation.and_then(|mut state| state.apply(cluster, None).map(|()| state));
            actions.push(match &simulation {
                Ok(state) => {
                    let changes = compare(previous, cluster).changes;
                    let effects = Effects::new(state, [previous, cluster], &changes);
                    announced.extend(effects.actions.iter().map(|it| it.resource.clone()));
                    describe(Ok(&effects))
                }
                Err(why) => describe(Err(&why.reason)),
            });
            previous = cluster;
        }

        let checks = match &simulation {
            Ok(state) => expectations(state, &announced),
            Err(_) => vec![
                "warn 'not checked: whether the services run, because the effect of this plan is not known'".to_owned(),
            ],
        };
        let checksums = std::iter::once(self.old)
            .chain(&clusters)
            .map(|cluster| checksum_of_cluster(cluster, &self.options.diff.ignored))
            .collect();
        Ok(Prediction {
            checksums,
            actions,
            checks,
        })
    }
}

/// Returns the lines that check the `announced` resources, if they run in the end.
fn expectations(simulation: &Reconfiguration<'_, '_>, announced: &BTreeSet<String>) -> Vec<String> {
    let mut roles = SortedGroups::default();
    for instance in simulation.latest().initial_placement().instances {
        if instance.node.is_some() && announced.contains(instance.resource) {
            roles.push(instance.resource, instance.role);
        }
    }

    let mut lines = Vec::new();
    for (id, roles) in roles {
        // A cold start assumes that all nodes are online.
        let count = if simulation.is_from_status {
            roles.len()
        } else {
            1
        };
        lines.push(format!("expect_running {} {count}", shell_word(id)));
        if roles.contains(&InstanceRole::Promoted) {
            lines.push(format!("expect_promoted {}", shell_word(id)));
        }
    }
    lines
}

/// Describes the actions of one step, as in `restart data, db on node1`, or the reason why they are not known.
pub(super) fn describe(effects: Result<&Effects, &str>) -> Vec<String> {
    let effects = match effects {
        Ok(effects) => effects,
        Err(reason) => return vec![format!("the effect is not known, because {reason}")],
    };

    let mut lines = Vec::new();
    lines.extend(effects.fenced.iter().map(|node| format!("fence {node}")));
    lines.extend(
        effects
            .unfenced
            .iter()
            .map(|it| format!("unfence {}", it.node)),
    );

    let mut actions: Vec<_> = effects.actions.iter().collect();
    actions.stable_sort_by_key(|action| action.sequence);
    let groups = actions
        .chunk_by(|one, other| {
            (one.kind, &one.from, &one.to) == (other.kind, &other.from, &other.to)
        })
        .flat_map(|alike| alike.chunks(MAX_RESOURCES_PER_LINE));

    for group in groups {
        let resources: Vec<_> = group.iter().map(|action| &*action.resource).collect();
        let nodes = match (&group[0].from, &group[0].to) {
            (Some(from), Some(to)) if from != to => format!("from {from} to {to}"),
            (from, to) => format!(
                "on {}",
                from.as_deref().or(to.as_deref()).unwrap_or_default()
            ),
        };
        lines.push(format!(
            "{} {} {nodes}",
            group[0].kind.name(),
            resources.join(", ")
        ));
    }

    if lines.is_empty() {
        lines.push("no resource starts, stops or moves".to_owned());
    }
    if !effects.is_from_status {
        lines.push("(from a cold start: the old configuration has no status)".to_owned());
    }
    lines
}
